// Package secrecy keeps confidential text and unannounced winners from the audience and from assistants.
//
// Slides and assistants' screens are drawn from the public view of the meeting. The secretary's own
// screens need all of it, so a [Guard] hides them whenever others can see her terminal.
//
// The control strip is hidden if its subject is confidential. The subject is the running item, the
// selected row or the next step. Dialogs and messages may quote other rows, so they are also searched
// for confidential text.
//
// Its tests are in tui/internal/shell/secrecy_test.go and tui/internal/story/privacy.
package secrecy
