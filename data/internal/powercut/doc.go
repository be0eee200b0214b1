// Package powercut simulates power cuts in tests. It traces a program's system
// calls and produces the files that a power cut at any moment could leave.
//
// [StraceCommand] records a trace and [ParseTrace] reads it. A [Disk] replays
// the calls, and [Disk.FilesAfterCut] returns the surviving files. Any part of
// an unsynced write may be lost, in any order. File names may likewise be lost
// until their folder is synced. The trace comes from strace, so it shows what
// the kernel was really asked to do, whatever the program's libraries intend.
//
// The package imports only the standard library.
package powercut
