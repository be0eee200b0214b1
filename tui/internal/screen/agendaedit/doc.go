// Package agendaedit holds the forms and rules that the agenda screen shares with the
// preview of an imported agenda.
//
// A row is a piece of business under an item, such as a motion or an election; see
// [thuky/meeting.PlanRow]. A [RowEditor] builds the forms that change the rows of one
// item. Each form yields a [RowEdit], which the screen records at once, and the preview
// keeps until it is accepted.
//
// It may import [thuky/tui/internal/screen/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
//
// Its tests are in tui/internal/story/procedure/agenda_rows_test.go and
// tui/internal/story/procedure/rewording*_test.go.
package agendaedit
