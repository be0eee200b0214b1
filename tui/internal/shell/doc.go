// Package shell groups the parts that the application (tui.App) connects. It has no code of its own.
//
// A sub-package may import the ledger, those of desk, console and screen, and those above it in this
// list, which a test enforces:
//
//   - status: the footer's message
//   - clock: the time of the open meeting
//   - clipboard: copying and pasting
//   - preferences: the language and the theme
//   - profiles: the voting rules to choose from
//   - handbook: the manual as pages of the help
//   - stored: reading a meeting and its drafts
//   - saving: writing one change at a time, and what follows a failure
//   - handover: packing a meeting or a book
//   - workspace: the screens of the open meeting, and where text goes
//   - shelltest: a workspace for the tests of the parts that need one
//   - secrecy: what the audience and assistants may read
//   - notes: the keys that start a private note
//   - frame: drawing from a snapshot
//
// None of them may import the application.
package shell
