// Package desk groups the list of meetings, and the ways for files to go in and out.
// It has no code of its own.
//
// A sub-package may import those of console and screen, and those above it in this
// list, which a test enforces:
//
//   - newmeeting: the dialog that creates a meeting
//   - wordreview: the review of a Word file that has come back
//   - importer: the preview of a member list
//   - exporter: the export dialogs
//   - attach: attaching files, and the list of attachments
//   - home: the start screen
//   - openfile: choosing and recognising a file, and opening its preview
//   - earlier: keeping the open meeting up to date with earlier ones
//   - backups: automatic backups and the USB stick
//
// None of them may import the application (tui) or its ledger.
//
// The sub-packages are tested by the stories in tui/internal/story, and each names its
// own.
package desk
