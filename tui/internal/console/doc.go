// Package console groups the parts that work across the tabs of an open meeting.
// It has no code of its own.
//
// A sub-package may import those of screen, and those above it in this
// list, which a test enforces:
//
//   - history: event descriptions, undo and redo
//   - device: restrictions for helpers on other devices
//   - nextstep: the F4 key
//   - cascade: carrying a correction to the copies of its fact
//   - correct: correcting earlier entries
//   - keyhelp: the keys that the footer, the control strip and the help offer
//   - typing: the line in which characters gather
//   - names: doubtful names, which keep their places until the secretary answers
//   - menu: the F2 key
//   - checklist: preparing a formal meeting
//   - editorpane: the minutes editor on the agenda and minutes screens
//   - projector: the current slide, and the screen that shows it
//   - tour: the tips that lead a newcomer through the demo
//   - spellcheck: the word lists and the check of spelling
//
// None of them may import the application (tui) or its ledger.
package console
