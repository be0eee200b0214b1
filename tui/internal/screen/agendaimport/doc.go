// Package agendaimport previews an agenda that is pasted, read from a file or inherited,
// and turns it into events. Package agendatext reads the text.
//
// [PreviewPastedAgenda], [PreviewOpener] and [ReplacementOpener] open the preview. It
// yields an [Import], whose [Import.Payloads] replace the agenda of a meeting.
//
//   - preview*.go: the dialog
//   - import*.go, match.go: the events, and the existing items that they keep
//   - inherited.go: an agenda for the next meeting of a series
//
// It may import [thuky/tui/internal/screen/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
//
// Its tests are in tui/internal/story/procedure/agenda_import_test.go,
// tui/internal/story/procedure/programme_*_test.go and
// tui/internal/story/procedure/preview_*_test.go.
package agendaimport
