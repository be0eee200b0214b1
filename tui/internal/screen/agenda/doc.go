// Package agenda implements the [Screen] that plans and runs the agenda.
// Package agendaimport previews an agenda that is pasted or imported, and package
// agendaedit has the forms that both use.
//
// The outline is the order of the items, with their nesting levels and labels. A
// label is a number that the user typed, such as "2a.", in place of the automatic
// one. An item's type, such as voting, is a [thuky/meeting.ItemType].
//
// It may import [thuky/tui/internal/screen/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
//
// Its tests are in tui/internal/story/procedure/agenda*_test.go.
package agenda
