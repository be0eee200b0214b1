// Package nextstep implements the F4 key. [Action] turns the meeting's next due
// step into a labelled action, using the forms of the other screens.
//
// It may import [thuky/tui/internal/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
package nextstep
