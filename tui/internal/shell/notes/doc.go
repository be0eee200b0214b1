// Package notes decides whether a key starts a private note, and whether it may come from a speaker's
// presentation remote. An editor keeps a note that starts a line as that line. Anywhere else, the note
// opens over the secretary's work. The notes in a paste are separated here too, so that no screen,
// picker or form receives one.
//
// Its tests are in tui/internal/shell/notes_test.go and
// tui/internal/story/privacy/*private_note*_test.go.
package notes
