// Package papertest holds what the tests of package paper and of its internal
// packages share. Only tests may import it. It imports package paper, so those
// tests are in external test packages.
//
// If a package also has internal tests, Go compiles every package between it
// and this one again. Its tests that need this package are then better placed
// in meeting/paper, as in prose_letterhead_test.go.
//
//   - meeting.go, entry.go: a [Meeting] that records events and edits its minutes
//   - club.go, conference.go, council.go, federation.go, persons.go: examples
//   - document.go, golden.go: a document as text, and golden files
//   - concise.go, layout.go: checks that run on every example
package papertest
