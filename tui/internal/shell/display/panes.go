package display

import (
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/frame"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// grid returns the sizes of the panes above a footer of the given height. A tall footer
// takes its lines from the minutes, so that the main pane keeps still.
func (d *Display) grid(f widget.Frame, footer int) widget.Grid {
	if !d.Screens.IsOpen() {
		return widget.Grid{MainWidth: f.W}
	}
	g := widget.NewGrid(frame.Body(f))
	if !d.showsLiveMinutes() {
		return g.WithoutMinutes()
	}
	g.MinutesHeight = max(0, g.MinutesHeight-(footer-frame.FooterHeight))
	return g
}

// showsLiveMinutes reports whether the minutes get a pane, if the window has space. Nobody
// has read them yet, so only the secretary may see them. A main pane that has the minutes
// itself takes both places.
func (d *Display) showsLiveMinutes() bool {
	isPrivate := !d.Screens.IsVisibleToRoom() && !d.Screens.IsDevice()
	return isPrivate && !d.Screens.ShowsEditor() && !d.Screens.Shows(ui.MinutesScreen)
}

// snapshot describes the console. It sets the height of c to that of the panes.
func (s *moment) snapshot(c *ui.Context) frame.Snapshot {
	shot := frame.Snapshot{Frame: s.Frame, Header: s.header(c).Draw(s.Frame), Footer: s.footer(c).Draw(s.Frame)}
	c.H = shot.BodyHeight()
	g := s.grid(s.Frame, len(shot.Footer))
	page, inline := s.bodyPage(c)
	shot.Grid, shot.Page = g, page

	switch top := s.Dialogs.Top(); {
	case inline:
		shot.Below = frame.DrawButtons(c.WithSize(g.MainWidth, 1), s.buttons())
	case top != nil:
		shot.Dialog = frame.DrawDialog(c.WithSize(g.MainWidth, c.H), top, s.Dialogs.BelowMenu(), s.buttons())
	case g.MinutesHeight > 0:
		shot.Below = s.drawLiveMinutes(c, c.WithSize(g.MainWidth, g.MinutesHeight))
	}

	if g.SidebarWidth > 0 || page.FocusesSidebar {
		shot.Sidebar = s.sidebar(c)
	}
	if g.SidebarWidth > 0 {
		shot.Slide = s.drawSmallSlide(c, g.SidebarWidth)
	}
	if g.MinutesWidth > 0 {
		shot.Right = s.drawLiveMinutes(c, c.WithSize(g.MinutesWidth, shot.BodyHeight()))
	}
	return shot
}

// buttons returns the buttons of the top dialog, or nil if none is open. While the secretary's line
// waits in front of that dialog, there is only one.
func (s *moment) buttons() []dialog.Key {
	if s.Dialogs.Top() == nil {
		return nil
	}

	if button, ok := s.Line.Button(); ok {
		return []dialog.Key{button}
	}
	return s.Dialogs.Buttons()
}
