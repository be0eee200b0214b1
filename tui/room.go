package tui

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/console/projector"
	"thuky/tui/internal/desk/home"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/countview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Package projector controls what the audience sees. This file tells it what the rest of
// App is doing, and strip.go fills the control strip below the slide.

// RoomPublisher sends the room view's state to its separate window, if one is open.
type RoomPublisher = projector.Publisher

// A RoomPage serves the room view of the open meeting to a browser on this computer.
type RoomPage = projector.Page

// roomChoiceDraftKey is the key of the draft that holds what the secretary
// chose to show in the room view.
const roomChoiceDraftKey = "stage"

// savedProjector returns the projector's part of a meeting's drafts.
func savedProjector(drafts map[string]string) projector.Saved {
	return projector.Saved{
		View: drafts[roomChoiceDraftKey], Answer: drafts[home.ProjectorDraftKey],
		WasAsked: slices.Contains(strings.Fields(drafts[introsDraftKey]), projectorIntro),
	}
}

func (a *App) roomContext() projector.Context {
	return projector.Context{
		Meeting: a.publicMeeting(), Now: a.clock.now(), Dialog: a.dialogs.Top(),
		Theme: a.ThemeName, DarkBackground: a.DarkBackground,
	}
}

// isRoomInput reports whether the key or paste msg goes to the projector.
func (a *App) isRoomInput(msg tea.Msg) bool {
	key, _ := msg.(tea.KeyPressMsg)
	return a.inMeeting() && a.opts.Station == nil && a.room.TakesKey(key.String())
}

// saveSetting returns a command that saves a setting and reports any error.
func (a *App) saveSetting(key, value string) tea.Cmd {
	backend := a.backend
	return tea.Cmd(request.Try(func() error { return backend.SaveSetting(key, []byte(value)) }))
}

// isConsoleCovered reports whether this terminal shows a slide instead of the console.
func (a *App) isConsoleCovered() bool { return a.inMeeting() && a.room.CoversConsole(a.dialogs.Top()) }

// isVisibleToRoom reports whether the audience is assumed to see this terminal.
// That is the case if a projector mirrors it, and whenever it shows the room
// view.
func (a *App) isVisibleToRoom() bool { return a.room.IsMirrored() || a.isConsoleCovered() }

// RoomPicture returns the content of the room view, and reports whether it
// covers this terminal.
func (a *App) RoomPicture() (p roomview.Picture, covers bool) {
	if !a.inMeeting() {
		return p, false
	}
	return a.room.Picture(a.roomContext()), a.isConsoleCovered()
}

// updateRoomView brings the room view up to date on every display.
func (a *App) updateRoomView() {
	if !a.inMeeting() {
		return
	}
	m := a.ledger.M
	work := projector.Work{Vote: ui.OrZero(a.screens.shownVote(m)).ID, RehearsalEvents: a.rehearsal.encodeEvents(m)}
	work.Putting = a.nextStep.MotionBeingPut(a.dialogs.Top())
	if list, ok := a.screens.current().(*attendance.Screen); ok {
		work.ShowsMembers = list.ShowsMembers()
	}
	if a.screens.shows(ui.NominationsScreen) && dialog.TakesName(a.dialogs.Top()) {
		work.Nominating = ui.OrZero(a.screens.nominations.SelectedTitle(m)).ID
	}
	a.showError(a.room.Follow(a.roomContext(), work))
	keepsFocus := a.isConsoleCovered() && a.dialogBelowMenu() != nil // a field, while its dialog's menu is open
	if a.room.Strip().MayReveal() && !keepsFocus {
		a.room.Strip().FollowFocus(a.focusedPrivateInput())
	}
}

// countSnapshot returns the current totals of the vote on the secretary's
// screen. The vote's bars are animated from one snapshot to the next.
func (a *App) countSnapshot() countview.Snapshot {
	if a.ledger.M == nil {
		return countview.Snapshot{}
	}
	return countview.TakeSnapshot(a.ledger.M, a.screens.vote.CurrentRound())
}
