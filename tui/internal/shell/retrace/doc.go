// Package retrace remembers how the secretary reached the open dialog, so that a restart can return there.
//
// A dialog is made of closures, and so cannot be stored. A [Path] stores the input that opened and filled
// it instead. The application replays that input, with saving turned off, and keeps the result only if
// the same dialogs appear with the same text. A dialog therefore needs no code of its own to survive a crash.
//
// A path never includes input that recorded anything but text, started work other than a read, or
// belongs to a private note.
//
// The start screen has no path. [Unfinished] keeps its answers, so that the next start can quote them.
//
// Its tests are in tui/internal/story/wholemeeting and tui/internal/story/interruptions/restart_test.go.
package retrace
