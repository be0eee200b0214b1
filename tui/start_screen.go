package tui

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/console/keyhelp"
	"thuky/tui/internal/desk/home"
	"thuky/tui/internal/desk/newmeeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// startScreen is the list of meetings, together with the state of reading them.
type startScreen struct {
	*home.List
	openings    int       // counts requests to open a meeting
	refreshedAt time.Time // when the list was last reloaded
}

// beginOpening notes a request to open a meeting. The returned function reports
// whether it is still the latest such request.
func (s *startScreen) beginOpening() (isLatest func() bool) {
	s.openings++
	number := s.openings
	return func() bool { return number == s.openings }
}

// beginRefresh reports whether the list is old enough to be reloaded, and if so
// notes that it is reloaded now.
func (s *startScreen) beginRefresh(now time.Time) bool {
	const stale = 5 * time.Second
	if now.Sub(s.refreshedAt) < stale {
		return false
	}
	s.refreshedAt = now
	return true
}

// readBook returns a command that reads the records for the start screen, if it needs them.
func (a *App) readBook() tea.Cmd {
	if a.ledger.M != nil {
		return nil
	}
	return a.home.ReadIfNeeded()
}

// startHeader returns the top line of the start screen. It offers the other language
// unless a dialog is open, which could not change its own.
func (a *App) startHeader(c *ui.Context) string {
	if a.dialogs.Top() != nil {
		return a.home.Title(a.NewFrame(a.opts.Lang))
	}
	language := c.Clickable("key ctrl+l", keyhelp.Render(a.Theme, "ctrl+l", a.t(text.OtherLanguage)))
	return a.home.Header(a.consoleFrame(), language)
}

// openNewMeetingForm opens the form for a new meeting, once it can inherit from the book.
func (a *App) openNewMeetingForm(r newmeeting.Start) tea.Cmd {
	return a.handle(a.home.OnceRead(func(c *ui.Context) request.Request {
		return ui.OpenDialog{Dialog: a.home.NewMeetingForm(c, r.Plan)}
	}))
}
