// Package storytest holds the helpers that stories in more than one folder use. A
// helper for a single folder belongs beside its tests.
//
//   - meetings.go, members.go and votes.go prepare meetings.
//   - open.go starts a story at a common point.
//   - keys.go and forms.go press keys, click and fill in forms.
//   - documents.go checks what is printed.
//   - secrets.go watches for confidential text.
//   - devices.go and peers.go simulate terminals, drives and other computers.
//   - fuzzer.go presses random keys.
//   - report.go supports benchmarks and pictures.
//
// The package is for tests only.
package storytest
