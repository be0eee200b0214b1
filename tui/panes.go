package tui

import (
	"image"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget"
)

// minPaneHeight is the height of a border around one line.
const minPaneHeight = 3

// grid returns the sizes of the panes above a footer of the given height. A tall footer
// takes its lines from the minutes, so that the main pane keeps still.
func (a *App) grid(footer int) widget.Grid {
	if !a.inMeeting() {
		return widget.Grid{MainWidth: a.W}
	}
	g := widget.NewGrid(widget.Frame{W: a.W - 2, H: a.H - headerHeight - footerHeight})
	if !a.showsLiveMinutes() {
		return g.WithoutMinutes()
	}
	g.MinutesHeight = max(0, g.MinutesHeight-(footer-footerHeight))
	return g
}

// showsLiveMinutes reports whether the minutes get a pane, if the window has space. Nobody
// has read them yet, so only the secretary may see them. A main pane that has the minutes
// itself takes both places.
func (a *App) showsLiveMinutes() bool {
	isPrivate := !a.isVisibleToRoom() && a.opts.Station == nil
	return isPrivate && !a.showsEditor() && !a.screens.shows(ui.MinutesScreen)
}

// DialogBounds returns the cells that dialogs took in the latest view. It is empty if that
// view had none.
func (a *App) DialogBounds() image.Rectangle { return a.screens.drawn.dialog }

// drawBody returns the panes between a header and a footer of the given heights, and the
// cursor of any dialog. In a very small window, a dialog also takes lines of the header.
func (a *App) drawBody(c *ui.Context, header, footer int) (lines []string, cursor *tea.Cursor) {
	c.H = a.H - header - footer
	g, f := a.grid(footer), c.Frame
	page, inline := a.bodyPage(c)
	var left, below, right []string
	if a.dialogs.Top() != nil && !inline {
		below, cursor = a.drawDialogs(c.H, g.MinutesHeight)
		below = below[:min(len(below), a.H-footer)]
		bounds := image.Rect(g.SidebarWidth, a.H-footer-len(below), g.SidebarWidth+g.MainWidth, a.H-footer)
		a.screens.drawn.dialog, cursor = bounds, movedCursor(cursor, bounds.Min)
		f.Theme, f.MarkClicks, f.H = f.Theme.Unfocused(), false, max(f.H, len(below))
		if len(below) > g.MinutesHeight { // the list needs the lines that remain
			page.Detail, page.RowName = nil, ""
		}
	} else if g.MinutesHeight > 0 {
		below = a.drawLiveMinutes(c, c.WithSize(g.MainWidth, g.MinutesHeight))
	}
	if g.SidebarWidth > 0 {
		left = a.drawLeftColumn(c, f.WithSize(g.SidebarWidth, f.H), page)
	}
	if g.MinutesWidth > 0 {
		right = a.drawLiveMinutes(c, c.WithSize(g.MinutesWidth, f.H))
	}
	switch main := f.WithSize(g.MainWidth, f.H-len(below)); {
	case main.H == 0:
	case page.FocusesSidebar && left == nil:
		lines = a.sidebar(c, page).Draw(main)
	default:
		lines, _ = page.Draw(main)
	}
	return widget.JoinColumns(f.H, left, append(lines, below...), right), cursor
}

// drawDialogs returns the top dialog and its cursor, for a body of the given height. The
// dialog covers at least minHeight lines, and leaves no sliver of a pane above it. If it is
// the menu of another dialog, that dialog comes first.
func (a *App) drawDialogs(bodyHeight, minHeight int) ([]string, *tea.Cursor) {
	f := a.dialogFrameIn(bodyHeight)
	box, cursor := a.dialogs.Top().View(f)
	lines := strings.Split(box, "\n")
	if owner, free := a.dialogBelowMenu(), bodyHeight-len(lines); owner != nil && free >= minPaneHeight {
		above := f.WithSize(f.W, free)
		above.Theme, above.MarkClicks = f.Theme.Unfocused(), false
		box, _ = owner.View(above)
		first := strings.Split(box, "\n")
		first = first[:min(len(first), free)]
		lines, cursor = append(first, lines...), movedCursor(cursor, image.Pt(0, len(first)))
	}
	if bodyHeight-len(lines) < minPaneHeight {
		minHeight = bodyHeight
	}
	return widget.Heighten(f.WithSize(f.W, minHeight), lines), cursor
}

// movedCursor returns a copy of cursor that is moved by offset, or nil if cursor is nil.
func movedCursor(cursor *tea.Cursor, offset image.Point) *tea.Cursor {
	if cursor == nil {
		return nil
	}
	moved := *cursor
	moved.X, moved.Y = moved.X+offset.X, moved.Y+offset.Y
	return &moved
}
