// Package nextstep turns the step that [meeting.Meeting.Dues] proposes into the
// action of the F4 key. To alter what F4 proposes, change Dues. [Action] only
// labels the step and performs it, using the forms of the other screens.
//
// It may import [thuky/tui/internal/screen/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
package nextstep
