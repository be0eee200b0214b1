package editorpane

import (
	"cmp"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/editor"
	"thuky/tui/internal/screen/ui"
)

// Caret returns the place of the cursor, for [Editor.ResumeAt]. It returns the zero Caret if an event has
// yet to move the cursor, because another screen is shown. The editor must be in edit mode.
func (e *Editor) Caret(c *ui.Context) editor.Caret {
	if e.loaded.seq < ui.LastEventButText(c.Meeting) && !e.HasUnsavedText() {
		return editor.Caret{}
	}

	caret := e.buffer.Caret()
	if e.HasUnsavedText() { // the draft of the text has the space, so the caret need not be saved after each word
		caret.FollowsSpace = false
	}
	return caret
}

// ResumeAt starts editing where the cursor was before a restart. For the zero Caret, that is a new line at
// the end of the current item. The minutes must be editable.
func (e *Editor) ResumeAt(c *ui.Context, caret editor.Caret) {
	caret.IsOnNewLine = caret.IsOnNewLine || caret.Section == ""
	caret.Section = cmp.Or(caret.Section, e.CurrentSection(c.Meeting))

	e.loadBufferWith(c, caret.Section)
	e.editing, e.resumedAt = true, &caret
	e.buffer.GoToSection(e.CurrentSection(c.Meeting)) // in case the caret's section has gone
	e.buffer.GoToCaret(caret)
	e.followCursor()
}

// separateFromResumedLine starts a paragraph if msg is the first key after a restart, and begins a
// new sentence. The secretary may not have noticed that her last line was still open.
func (e *Editor) separateFromResumedLine(msg tea.Msg) {
	key, _ := msg.(tea.KeyPressMsg)
	if e.resumedAt != nil && e.buffer.WouldRunOn(key.Text) {
		e.buffer.StartParagraph()
	}
	e.resumedAt = nil
}
