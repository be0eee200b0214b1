package home

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/desk/newmeeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/request"
)

// BeginOpening notes a request to open a meeting. The returned function reports
// whether it is still the latest such request.
func (l *List) BeginOpening() (isLatest func() bool) {
	l.openings++
	number := l.openings
	return func() bool { return number == l.openings }
}

// ReloadIfStale is like [List.Reload], but returns nil if it was last called only a few seconds ago.
func (l *List) ReloadIfStale() tea.Cmd {
	const stale = 5 * time.Second
	now := l.now()
	if now.Sub(l.refreshedAt) < stale {
		return nil
	}
	l.refreshedAt = now
	return l.Reload()
}

// StartNewMeeting returns the request that opens the form for a new meeting, once it can inherit from the book.
func (l *List) StartNewMeeting(r newmeeting.Start) request.Request {
	return l.OnceRead(func(c *ui.Context) request.Request {
		return ui.OpenDialog{Dialog: l.NewMeetingForm(c, r.Plan)}
	})
}
