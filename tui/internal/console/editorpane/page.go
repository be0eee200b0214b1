package editorpane

import (
	"thuky/meeting/name"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// maxTextWidth is the greatest width of the editor's text, in cells.
const maxTextWidth = 118

// bodyFrame returns the area within the border of the editor.
func bodyFrame(c *ui.Context) widget.Frame {
	return c.WithSize(widget.NewGrid(c.Frame).WithoutMinutes().MainWidth-2, c.H-2)
}

// textAreaFrame returns the area in which the editor shows its text: the given
// area, less any suggestion, and the find bar if that is open.
func (e *Editor) textAreaFrame(body widget.Frame) widget.Frame {
	body = body.WithSize(min(body.W, maxTextWidth), max(1, body.H-len(e.suggestionLines(body))))
	if e.find != nil {
		return body.WithSize(body.W, body.H-findBarHeight)
	}
	return body
}

// bufferToDraw returns the buffer, without the words of its private notes if the
// audience can see the screen.
func (e *Editor) bufferToDraw(c *ui.Context) *editor.Buffer {
	if c.VisibleToRoom {
		return e.buffer.WithPrivateNotesMasked(c.Frame)
	}
	return e.buffer
}

// buildEditorPage returns the layout and content of the minutes editor, without
// its pane.
func (e *Editor) buildEditorPage(c *ui.Context) widget.Page {
	p := widget.Page{BodyHeight: c.H}
	p.DrawBody = func(body widget.Frame) []string {
		f := e.textAreaFrame(body)
		lines := e.bufferToDraw(c).Draw(f, e.find == nil)
		below := e.suggestionLines(body)
		if e.find != nil {
			below = append(below, e.find.draw(body)...)
		}
		if below == nil {
			return lines
		}
		return append(append(lines, make([]string, max(0, f.H-len(lines)))...), below...)
	}
	return p
}

// editorPage returns the page of the editor, whose pane is in the sidebar.
func (s *Screen) editorPage(c *ui.Context) widget.Page {
	p, current := s.editor.buildEditorPage(c), ui.OrZero(s.editor.AgendaItemAtCursor(c.Meeting)).ID
	p.Title = name.Normalize(s.editor.buffer.CursorSectionLabel(c.Frame))
	p.Note, p.FocusesSidebar = c.T(text.LiveMinutesDraft), s.pane.focused
	p.AdaptSidebar = func(sidebar *widget.Sidebar) { s.pane.adapt(sidebar, current) }
	if s.pane.focused {
		p.DrawBody = func(body widget.Frame) []string {
			return s.editor.bufferToDraw(c).Draw(s.editor.textAreaFrame(body), false)
		}
	}
	return p
}
