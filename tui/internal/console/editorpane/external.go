package editorpane

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// An ExternalEditor returns a request that lets the user edit text in another
// program. When that program exits, done is called with the edited text or an
// error. The request that done returns is then run.
type ExternalEditor func(text string, done func(edited string, err error) request.Request) request.Request

// externalEditorAction returns the action that opens the passage under the
// cursor in the user's own text editor.
func (e *Editor) externalEditorAction(c *ui.Context) ui.Action {
	act := ui.Action{Command: text.EditorExternal}
	switch {
	case e.external == nil || c.VisibleToRoom:
		act.DisabledReason = ui.FixedReason(text.ErrNoExternalEditor)
	case e.buffer.MinutesEntryAtCursor().Fixed != nil:
		act.DisabledReason = ui.FixedReason(e.buffer.MinutesEntryAtCursor().Fixed)
	}
	act.Do = func() request.Request {
		entry, original := e.buffer.MinutesEntryAtCursor(), strings.Join(e.buffer.CursorEntryLines(), "\n")
		return e.external(original+"\n", func(edited string, err error) request.Request {
			if err != nil {
				return request.Error{Err: &meeting.Refusal{Why: text.ErrExternalEditor, Details: []any{err}}}
			}
			lines := strings.Split(strings.Trim(dialog.ConvertPasteToMarkup(edited), "\n"), "\n")
			lines = markup.WithNotesOnOwnLines(lines, strings.Split(original, "\n")...)
			return e.editAndSave(func() {
				// Another machine may have changed the entry meanwhile.
				if e.buffer.MinutesEntryAtCursor().Key == entry.Key &&
					strings.Join(e.buffer.CursorEntryLines(), "\n") == original {
					e.buffer.ReplaceCursorEntry(lines)
				} else {
					e.buffer.StartParagraph()
					e.buffer.InsertPastedText(strings.Join(lines, "\n"))
					e.finishLines(true)
				}
			}, nil)
		})
	}
	return act
}
