package frame

import (
	"image"
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// A Snapshot has the content of the console at one moment.
type Snapshot struct {
	widget.Frame // the whole console

	Header, Footer []string
	Grid           widget.Grid
	Page           widget.Page // the main pane
	Dialog         DrawnDialog // zero if no dialog is open
	Below          []string    // the buttons or the minutes under the main pane, if no dialog is there
	Right          []string    // the minutes beside the main pane
	Sidebar        widget.Sidebar
	Slide          []string // the small copy of the room view under the sidebar; may be nil
}

// A Console is a [Snapshot] that has been drawn.
type Console struct {
	Lines        []string
	Cursor       *tea.Cursor     // nil if nothing takes text
	DialogBounds image.Rectangle // empty if no dialog is open
}

// BodyHeight returns the height of the panes. In a very small window, a dialog also takes lines of the header.
func (s Snapshot) BodyHeight() int { return max(s.H-len(s.Header)-len(s.Footer), len(s.dialogLines())) }

// dialogLines returns the lines of the dialog that fit above the footer.
func (s Snapshot) dialogLines() []string {
	return s.Dialog.Lines[:min(len(s.Dialog.Lines), s.H-len(s.Footer))]
}

// HasPagedText reports whether the main pane has the focus, and a text that takes several pages.
func (s Snapshot) HasPagedText() bool {
	if s.Dialog.Lines != nil {
		return false
	}
	_, pages := s.Page.Draw(s.WithSize(s.Grid.MainWidth, s.BodyHeight()-s.Grid.MinutesHeight))
	return pages != 1
}

// Draw returns the console.
func (s Snapshot) Draw() (c Console) {
	body, bottom := s.drawBody(), s.H-len(s.Footer)
	c.Lines = slices.Concat(s.Header[:bottom-len(body)], body, s.Footer)
	c.Cursor = widget.ExtractCursorMark(c.Lines)

	if height := len(s.dialogLines()); height > 0 {
		left := s.Grid.SidebarWidth
		c.DialogBounds = image.Rect(left, bottom-height, left+s.Grid.MainWidth, bottom)
		c.Cursor = movedCursor(s.Dialog.Cursor, c.DialogBounds.Min)
	}
	return c
}

// drawBody returns the panes between the header and the footer.
func (s Snapshot) drawBody() []string {
	f, page, below := s.WithSize(s.W, s.BodyHeight()), s.Page, s.Below
	if s.Dialog.Lines != nil {
		f, below = unfocused(f), s.dialogLines()
		if len(below) > s.Grid.MinutesHeight { // the list needs the lines that remain
			page = page.OnlyList()
		}
	}

	var left, middle []string
	if s.Grid.SidebarWidth > 0 {
		left = s.drawLeftColumn(f.WithSize(s.Grid.SidebarWidth, f.H), page)
	}
	switch main := f.WithSize(s.Grid.MainWidth, f.H-len(below)); {
	case main.H == 0:
	case page.FocusesSidebar && left == nil:
		middle = s.drawSidebar(main, page)
	default:
		middle, _ = page.Draw(main)
	}

	return widget.JoinColumns(f.H, left, append(middle, below...), s.Right)
}

// drawLeftColumn fills f with the sidebar beside page, and any copy of the room view.
func (s Snapshot) drawLeftColumn(f widget.Frame, page widget.Page) []string {
	if s.Slide == nil {
		return s.drawSidebar(f, page)
	}
	room := widget.Border{Title: s.T(text.RoomPane)}.Draw(f.WithSize(f.W, SlidePaneHeight), s.Slide)
	return append(s.drawSidebar(f.WithSize(f.W, f.H-SlidePaneHeight), page), room...)
}

// drawSidebar fills f with the sidebar, as page adapts it.
func (s Snapshot) drawSidebar(f widget.Frame, page widget.Page) []string {
	bar := s.Sidebar
	bar.Focused = page.FocusesSidebar
	if page.AdaptSidebar != nil {
		page.AdaptSidebar(&bar)
	}
	return bar.Draw(f)
}
