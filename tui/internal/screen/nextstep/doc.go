// Package nextstep implements the F4 key, which proposes the next step of a
// meeting. [meeting.Meeting.Dues] decides which step that is, so change
// it to alter what F4 proposes. [Action] only turns the step into a labelled
// action, using the forms of the other screens.
//
// It may import [thuky/tui/internal/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
package nextstep
