package writing

import (
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/screen/ui"
)

// KeepPrivateNotes adds private notes to the minutes, below the entry that they
// were typed for. If there is no such entry, they go under other business.
func (e *Editor) KeepPrivateNotes(c *ui.Context, r ui.KeepPrivateNotes) {
	e.loadBuffer(c)
	section := meeting.OtherSection
	if s, _ := paper.FindEntry(c.Entries(), r.Below); s != nil {
		section = s.ID
	}
	after := r.Below
	if after == meeting.HeadingKey(section) && e.buffer.SectionOf(after) == "" {
		after = "" // an untitled item shows no heading
	}
	notes := make([]editor.PrivateNote, len(r.Lines))
	for i, line := range r.Lines {
		notes[i] = editor.PrivateNote{Section: section, After: after, Text: line}
	}
	e.buffer.AddPrivateNotes(notes)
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
func (e *Editor) restorePrivateNotes(c *ui.Context) {
	e.buffer.RestorePrivateNotes(editor.DecodePrivateNotes(c.Draft(ui.PrivateNotesDraftKey)))
}
