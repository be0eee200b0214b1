package editorpane

import (
	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/slice"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/dialog"
)

// KeepPrivateNotes adds private notes to the minutes, below the entry that they
// were typed for. If there is no such entry, they go under other business.
func (e *Editor) KeepPrivateNotes(c *ui.Context, r ui.KeepPrivateNotes) {
	section := meeting.OtherSection
	if s, _ := minutes.FindEntry(c.Entries(), r.Below); s != nil {
		section = s.ID
	}
	e.loadBufferWith(c, section)
	after := r.Below
	if after == meeting.HeadingKey(section) && e.buffer.SectionOf(after) == "" {
		after = "" // an untitled item shows no heading
	}
	e.addPrivateNotes(section, after, r.Lines)
}

// atEnd places a note at the end of its section, because no entry has this key.
const atEnd meeting.EntryKey = "end"

// AppendPrivateNotes adds each of the pasted lines as a private note at the end of a section.
func (e *Editor) AppendPrivateNotes(c *ui.Context, section meeting.SectionID, lines []string) {
	e.loadBuffer(&c.Snapshot)
	e.addPrivateNotes(section, atEnd, slice.Map(lines, name.Normalize))
}

func (e *Editor) addPrivateNotes(section meeting.SectionID, after meeting.EntryKey, lines []string) {
	notes := make([]editor.PrivateNote, len(lines))
	for i, line := range lines {
		notes[i] = editor.PrivateNote{Section: section, After: after, Text: line}
	}
	e.buffer.AddPrivateNotes(notes)
}

// PrivateNoteDialog returns a dialog that adds a private note at the end of a section.
func (e *Editor) PrivateNoteDialog(c *ui.Context, section meeting.SectionID) *dialog.PrivateNote {
	e.loadBuffer(&c.Snapshot)
	return e.privateNoteDialog(section, atEnd)
}

// PrivateNoteDialogAtCursor returns a dialog that adds a private note below the cursor's passage.
// The editor must be in edit mode.
func (e *Editor) PrivateNoteDialogAtCursor() *dialog.PrivateNote {
	entry := e.buffer.MinutesEntryAtCursor()
	return e.privateNoteDialog(entry.Section, entry.Key)
}

func (e *Editor) privateNoteDialog(section meeting.SectionID, after meeting.EntryKey) *dialog.PrivateNote {
	note := &editor.PrivateNote{Section: section, After: after}
	e.buffer.BeginPrivateNote(note)

	return dialog.NewPrivateNote(func(line string, isFinished bool) {
		note.Text = line
		if isFinished {
			e.buffer.FinishPrivateNote(note)
		}
	})
}

// HasOpenNote reports whether a private note of the minutes has yet to be ended, in its own dialog or
// at the cursor.
func (e *Editor) HasOpenNote() bool {
	if e.buffer == nil {
		return false
	}
	return e.buffer.HasUnfinishedNote() || (e.editing && e.buffer.IsOnPrivateNote())
}

// EncodePrivateNotes returns the private notes, encoded for autosaving under
// [ui.PrivateNotesDraftKey]. ok is false if the editor has not loaded them.
func (e *Editor) EncodePrivateNotes() (encoded string, ok bool) {
	if e.buffer == nil {
		return "", false
	}
	return e.buffer.EncodePrivateNotes(), true
}

// restorePrivateNotes adds the autosaved private notes to a new buffer.
func (e *Editor) restorePrivateNotes(c *ui.Snapshot) {
	e.buffer.RestorePrivateNotes(editor.DecodePrivateNotes(c.Draft(ui.PrivateNotesDraftKey)))
}

// IsInTableRow is [editor.Buffer.IsInTableRow]. The editor must be in edit mode.
func (e *Editor) IsInTableRow() bool { return e.buffer.IsInTableRow() }

// SlashDividesTable is [editor.Buffer.SlashDividesTable]. The editor must be in edit mode.
func (e *Editor) SlashDividesTable() bool { return e.buffer.SlashDividesTable() }
