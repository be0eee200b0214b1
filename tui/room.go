package tui

import (
	"image"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/console/projector"
	"thuky/tui/internal/desk/home"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/stored"
	"thuky/tui/internal/shell/workspace"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Package projector controls what the audience sees. This file tells it what the rest of
// App is doing, and strip.go fills the control strip below the slide.

// RoomPublisher sends the room view's state to its separate window, if one is open.
type RoomPublisher = projector.Publisher

// A RoomPage serves the room view of the open meeting to a browser on this computer.
type RoomPage = projector.Page

// savedProjector returns the projector's part of a meeting's drafts.
func savedProjector(drafts map[string]string) projector.Saved {
	return projector.Saved{
		View: drafts[stored.RoomChoiceKey], Answer: drafts[home.ProjectorDraftKey],
		WasAsked: workspace.WasAskedAboutProjector(drafts[stored.IntrosKey]),
	}
}

func (a *App) roomContext() projector.Context {
	return projector.Context{
		Meeting: a.screens.PublicMeeting(), Now: a.clock.Now(), Dialog: a.dialogs.Top(),
		Theme: a.ThemeName, DarkBackground: a.DarkBackground, Window: image.Pt(a.W, a.H),
	}
}

// isRoomInput reports whether the key or paste msg goes to the projector.
func (a *App) isRoomInput(msg tea.Msg) bool {
	key, _ := msg.(tea.KeyPressMsg)
	return a.screens.IsOpen() && a.opts.Device == nil && a.room.TakesKey(key.String())
}

// saveSetting returns a command that saves a setting and reports any error.
func (a *App) saveSetting(key, value string) tea.Cmd {
	backend := a.backend
	return tea.Cmd(request.Try(func() error { return backend.SaveSetting(key, []byte(value)) }))
}

// RoomPicture returns the content of the room view, and reports whether it
// covers this terminal.
func (a *App) RoomPicture() (p roomview.Picture, covers bool) {
	if !a.screens.IsOpen() {
		return p, false
	}
	return a.room.Picture(a.roomContext()), a.screens.IsConsoleCovered()
}

// updateRoomView brings the room view up to date on every display.
func (a *App) updateRoomView() {
	if !a.screens.IsOpen() {
		return
	}
	m := a.ledger.M
	work := projector.Work{Vote: ui.OrZero(a.screens.ShownVote(m)).ID, RehearsalEvents: a.rehearsal.encodeEvents(m)}
	work.Putting, work.IsCorrecting = a.nextStep.MotionBeingPut(a.dialogs.Top()), a.screens.Correction != nil
	work.Nominating = meeting.ID(dialog.TopicOf(a.dialogs.Top()))
	if list, ok := a.screens.Current().(*attendance.Screen); ok {
		work.ShowsMembers = list.ShowsMembers()
	}
	if a.screens.Shows(ui.NominationsScreen) && a.dialogs.Traits().TakesFreeText {
		work.Nominating = ui.OrZero(a.screens.Nominations.SelectedElection(m)).ID
	}
	a.showError(a.room.Follow(a.roomContext(), work))
	// A field keeps the focus while its dialog's menu is open.
	keepsFocus := a.screens.IsConsoleCovered() && a.dialogs.BelowMenu() != nil
	if a.room.Strip().MayReveal() && !keepsFocus {
		a.room.Strip().FollowFocus(a.secrets.FocusedPrivateInput())
	}
}
