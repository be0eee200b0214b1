package writing

import (
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget"
)

// textWidth is the minimum width of the editor's text, in columns, when a wide
// window also shows the pane beside it.
const textWidth = 78

// emptyPage returns the page layout of the minutes editor, without any content.
func (e *Editor) emptyPage(c *ui.Context) widget.Page {
	return widget.Page{MinListWidth: textWidth, BodyHeight: c.H, Detail: []widget.Passage{}}
}

// textAreaFrame returns the area in which the editor shows its text: the given
// area, less any suggestion, and the find bar if that is open.
func (e *Editor) textAreaFrame(body widget.Frame) widget.Frame {
	body.H -= len(e.suggestionLines(body))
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
	p := e.emptyPage(c)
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
		return append(append(lines, make([]string, f.H-len(lines))...), below...)
	}
	return p
}

// editorPage returns the page of the editor with its pane. A wide window also shows
// the words that the chair is to say, if the meeting has a planned agenda.
func (s *Screen) editorPage(c *ui.Context) widget.Page {
	const margin = 4 // the columns around the text of the pane
	p, current := s.editor.buildEditorPage(c), s.editor.AgendaItemAtCursor(c.Meeting)
	if !p.HasSidePanel(c.W) {
		if s.pane.focused {
			lists := s.pane.passages(c.WithSize(min(c.W-margin, widget.MaxTextWidth), c.H-2), ui.OrZero(current).ID)
			return widget.Page{Intro: lists}
		}
		return p
	}
	f := c.WithSize(min(c.W-p.BodyWidth(c.W)-margin, widget.MaxTextWidth), c.H-1)
	if s.pane.focused {
		p.DrawBody = func(body widget.Frame) []string { return s.editor.bufferToDraw(c).Draw(body, false) }
		p.Detail = s.pane.passages(f, ui.OrZero(current).ID)
		return p
	}
	var script widget.Passage
	if current != nil && current == c.Meeting.RunningItem() && !c.Meeting.HasOpenAgenda() {
		script = c.ChairScript(paper.Cue(c.Meeting, meeting.Due{Item: current}))
	}
	if c.HasProjector && !c.VisibleToRoom { // leave space for the preview of the room view
		f.H -= f.H / 3
	}
	f.H -= script.Height(f)
	p.Detail = append(s.pane.passages(f, ui.OrZero(current).ID), script)
	return p
}
