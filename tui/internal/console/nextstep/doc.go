// Package nextstep turns the step that [meeting.Meeting.Dues] proposes into the
// action of the F4 key. To alter what F4 proposes, change Dues. A [Guide] leaves
// out the steps that the user has skipped, and adds optional ones. [Action] only
// labels a step and performs it, using the forms of the other screens.
//
// [thuky/tui/internal/console] says which packages it may import.
package nextstep
