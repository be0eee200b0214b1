// Package papertest holds what the tests of package paper and of its internal
// packages share. Only tests may import it. It imports package paper, so those
// tests are in external test packages.
//
//   - meeting.go, entry.go: a [Meeting] that records events and edits its minutes
//   - club.go, conference.go, council.go, federation.go, persons.go: examples
//   - document.go, golden.go: a document as text, and golden files
//   - concise.go, layout.go: checks that run on every example
package papertest
