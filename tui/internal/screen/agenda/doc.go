// Package agenda implements the [Screen] that runs the agenda, and the [Form]
// that edits all its items as lines of text.
//
// It may import [thuky/tui/internal/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
package agenda
