// Package speakers implements the [Screen] for the queue of speakers, their
// times and the notes of their speeches.
//
// It may import [thuky/tui/internal/screen/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
//
// Its tests are in tui/internal/story/procedure/speakers_test.go.
package speakers
