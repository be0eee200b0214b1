package shell_test

import (
	"image"
	"reflect"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/shell/frame"
	"thuky/tui/internal/widget"
)

func TestSnapshot_IsUnchangedByDrawing(t *testing.T) {
	f := openDesk(newMeeting(t), nil).Frame().WithSize(120, 30)
	take := func() frame.Snapshot {
		return frame.Snapshot{
			Frame: f, Grid: widget.NewGrid(frame.Body(f)), Page: widget.Page{Title: "Agenda"},
			Header: []string{"The roof"}, Footer: []string{"typed" + widget.CursorMark}, Slide: []string{"Kite Club"},
			Dialog: frame.DrawnDialog{Lines: []string{"Who?"}, Cursor: tea.NewCursor(4, 0)},
		}
	}

	s := take()
	first := s.Draw()
	if !reflect.DeepEqual(s, take()) || !reflect.DeepEqual(s.Draw(), first) {
		t.Error("drawing changed the snapshot")
	}
	if got := image.Pt(first.Cursor.X, first.Cursor.Y); got != image.Pt(s.Grid.SidebarWidth+4, 28) {
		t.Errorf("the cursor is at %v, and the dialog at %v", got, first.DialogBounds)
	}
}
