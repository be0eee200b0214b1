package editorpane

import (
	"thuky/meeting"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/screen/speakers"
	"thuky/tui/internal/screen/ui"
)

// changeToSave returns the unsaved edits of the minutes. If the secretary has typed in
// her note of a speech, it also returns the event that must record that note first. If
// someone else has changed the note meanwhile, her text rewords the entry instead.
func (e *Editor) changeToSave(c *ui.Context) (_ editor.MinutesChange, note meeting.Body) {
	change := e.buffer.EditsSinceLoad()
	edit, isEdited := e.buffer.EditedNote()
	for _, s := range c.Meeting.Speeches {
		if !isEdited || meeting.SpeechKey(s.ID) != edit.Key {
			continue
		}
		payload := speakers.NotePayload(s.ID, edit.Now)
		switch {
		case s.Note == edit.Now:
			return change.WithoutRewording(edit.Key), nil
		case s.Note == edit.Was && c.Meeting.Check(payload, c.Now) == nil:
			return change, payload
		}
	}
	return change, nil
}
