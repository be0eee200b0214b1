package tui

import (
	"thuky/tui/internal/console/keyhelp"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// pageSteps lists the keys that turn the audience's pages. Presentation remotes send them.
var pageSteps = map[string]int{"pgdown": 1, "pgup": -1}

// turnRoomPage turns the page of the audience's text if key is PgDn or PgUp, and reports
// whether it used the key. A list in a dialog keeps those keys, and a count keeps
// a key that leads to another ballot paper.
func (a *App) turnRoomPage(key string) (used bool) {
	step := pageSteps[key]
	if step == 0 || a.browsesPapers(key) {
		return false
	}
	p, ok := a.turnablePage()
	if ok {
		a.room.TurnPage(a.ledger.M, p, step)
	}
	return ok
}

// browsesPapers reports whether key would show another ballot paper of the count on screen.
func (a *App) browsesPapers(key string) bool {
	if !a.inMeeting() || a.screens.shownVote(a.ledger.M) == nil {
		return false
	}
	act, found := ui.FindAction(a.screens.current().Actions(a.screenContext()), key)
	return found && act.Err() == nil
}

// turnablePage returns the page that the audience sees. It reports false if PgDn and
// PgUp do not turn it now, or if the audience sees no page.
func (a *App) turnablePage() (p roomview.Picture, ok bool) {
	top := a.dialogs.Top()
	_, isNote := top.(dialog.TextDialog)
	isFree := top == nil || isNote || a.hidesTyping()
	isWatched := a.isConsoleCovered() || (a.room.IsInUse(a.ledger.M) && !a.room.IsMirrored())
	if !isFree || !a.inMeeting() || a.opts.Station != nil || !isWatched {
		return p, false
	}
	p = a.roomPictureOfFrame()
	return p, p.IsText() || p.Page.Of > 0
}

// nextPageHint returns the hint for the key that turns the audience's page, or "" if no
// page remains. It belongs beside the next step, which would leave those pages unseen.
func (a *App) nextPageHint() string {
	if p, ok := a.turnablePage(); !ok || p.Page.Number >= p.Page.Of {
		return ""
	}
	return keyhelp.Render(a.Theme, "pgdown", a.t(text.RoomNextPage))
}
