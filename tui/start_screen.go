package tui

import (
	"time"

	"thuky/tui/internal/screen/home"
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
