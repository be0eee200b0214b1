// Package shell groups the parts that the application (tui.App) connects. It has only their tests.
//
// A sub-package may import the ledger, those of desk, console and screen, and those above it in this
// list, which a test enforces:
//
//   - frame: laying out the console from values, and the footer's message
//   - mouse: telling clicks, double clicks and drags apart
//   - retrace: the way to the open dialog, which a restart follows again
//   - stored: reading meetings, drafts and voting rules, and packing meetings for a handover
//   - saving: writing one change at a time, the clock that times it, and what follows a failure
//   - peers: following the other computers that write the same meeting
//   - workspace: the screens of the open meeting, who can see them, and where text goes
//   - secrecy: what the audience and assistants may read
//   - notes: the keys that start a private note
//   - display: describing the workspace for drawing, the help, the language and the theme
//
// None of them may import the application.
package shell
