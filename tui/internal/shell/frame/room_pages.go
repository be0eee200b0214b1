package frame

import (
	"thuky/tui/internal/console/keyhelp"
	"thuky/tui/internal/console/projector"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// TurnRoomPage turns the page of the audience's text if key is PgDn or PgUp, and reports
// whether it used the key. A list in a dialog keeps those keys, and a count keeps
// a key that leads to another ballot paper.
func (s *Snapshot) TurnRoomPage(key string) (used bool) {
	step := projector.PageStep(key)
	if step == 0 || s.Screens.BrowsesPapers(key) {
		return false
	}
	p, ok := s.turnablePage()
	if ok {
		s.Room.TurnPage(s.Screens.Meeting(), p, step)
	}
	return ok
}

// turnablePage returns the page that the audience sees. It reports false if PgDn and
// PgUp do not turn it now, or if the audience sees no page.
func (s *Snapshot) turnablePage() (p roomview.Picture, ok bool) {
	top := s.Dialogs.Top()
	_, isNote := top.(dialog.TextDialog)
	isFree := top == nil || isNote || s.Secrets.HidesTyping()
	isWatched := s.Screens.IsConsoleCovered() || (s.Room.IsInUse(s.Screens.Meeting()) && !s.Room.IsMirrored())
	if !isFree || !s.Screens.IsOpen() || s.Screens.IsStation() || !isWatched {
		return p, false
	}
	p = s.picture()
	return p, p.IsText() || p.Page.Of > 0
}

// nextPageHint returns the hint for the key that turns the audience's page, or "" if no
// page remains. It belongs beside the next step, which would leave those pages unseen.
func (s *Snapshot) nextPageHint() string {
	if p, ok := s.turnablePage(); !ok || p.Page.Number >= p.Page.Of {
		return ""
	}
	return keyhelp.Render(s.Theme, "pgdown", s.T(text.RoomNextPage))
}
