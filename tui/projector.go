package tui

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// A projector is the secretary's answer to how the audience sees the room view.
// The last answer applies to all meetings, and each meeting asks again once.
type projector string

// The answers, as stored under projectorSetting. Older versions wrote only "on"
// and "off", and read any other value as "off".
const (
	noProjector       projector = "off"
	secondScreen      projector = "second"
	mirroredProjector projector = "on" // the audience sees this terminal
)

// projectorSetting is the key of the setting that holds the last answer.
const projectorSetting = "one-screen"

// projectorIntro is the entry of introState.seen which shows that the question
// has been answered for the open meeting.
const projectorIntro = "projector"

// loadProjector restores the last answer. If there is none, or it cannot be
// read, there is no projector.
func (a *App) loadProjector() error {
	saved, err := a.backend.Setting(projectorSetting)
	a.setProjector(noProjector)
	if p := projector(saved); p == secondScreen || p == mirroredProjector {
		a.setProjector(p)
	}
	return err
}

// setProjector makes p the current answer, without saving it.
func (a *App) setProjector(p projector) {
	a.projector = p
	a.privacy.SetSingleScreen(p == mirroredProjector)
}

// hasProjector reports whether an audience sees the room view: the secretary
// has said so, or the room view has its own window.
func (a *App) hasProjector() bool { return a.projector != noProjector || a.hasRoomWindow() }

// hasRoomWindow reports whether another terminal, or the browser on the second
// screen, shows the room view of the open meeting.
func (a *App) hasRoomWindow() bool {
	inBrowser := a.projector == secondScreen && a.roomPageAddress != ""
	return inBrowser || (a.opts.RoomPublisher != nil && a.opts.RoomPublisher.Watched(a.ledger.ID))
}

// projectorActions returns the commands that change the answer. The one for a
// second screen is always offered, because the browser may have been closed.
func (a *App) projectorActions() []ui.Action {
	choose := func(name lang.Text, p projector) ui.Action {
		return appAction(name, func() tea.Cmd { return a.chooseProjector(p) })
	}
	actions := []ui.Action{choose(text.ProjectorUseSecond, secondScreen)}
	if a.projector != mirroredProjector {
		actions = append(actions, choose(text.ProjectorUseMirror, mirroredProjector))
	}
	if a.projector != noProjector {
		actions = append(actions, choose(text.ProjectorUseNone, noProjector))
	}
	return actions
}

// chooseProjector applies and saves the answer p. For a second screen, it also
// opens the room view in the browser.
func (a *App) chooseProjector(p projector) tea.Cmd {
	a.setProjector(p)
	if a.rehearsal == nil && !slices.Contains(a.intro.seen, projectorIntro) {
		a.intro.seen = append(a.intro.seen, projectorIntro)
	}
	save := a.saveSetting(projectorSetting, string(p))
	switch p {
	case secondScreen:
		return tea.Batch(save, a.openSecondScreen())
	case mirroredProjector:
		a.status = statusMessage{text: a.t(text.ProjectorNowMirror)}
	case noProjector:
		a.status = statusMessage{text: a.t(text.ProjectorNowNone)}
	}
	return save
}

// askAboutProjector opens the projector question if r begins the meeting and
// the question has not been answered for it. It reports whether it asked. If
// so, r is recorded after the answer.
func (a *App) askAboutProjector(r ui.Record) bool {
	_, begins := r.Body.(meeting.ItemBegun)
	practice := a.rehearsal != nil || a.opts.Demo
	beginsMeeting := begins && !practice && a.ledger.M.Phase() == meeting.Planned
	if !beginsMeeting || slices.Contains(a.intro.seen, projectorIntro) {
		return false
	}
	if a.hasRoomWindow() && a.projector != mirroredProjector { // the second screen is already in use
		return false
	}
	var options []dialog.Option
	last := 0
	add := func(p projector, label, note lang.Text) {
		if p == a.projector {
			last = len(options)
		}
		choose := func() tea.Cmd { return tea.Batch(a.chooseProjector(p), a.recordEvent(r)) }
		options = append(options, dialog.Option{Label: a.t(label), Note: a.t(note), Result: request.Run(choose)})
	}
	add(noProjector, text.ProjectorNone, text.ProjectorNoneNote)
	add(secondScreen, text.ProjectorSecond, text.ProjectorSecondNote)
	add(mirroredProjector, text.ProjectorMirror, text.ProjectorMirrorNote)
	a.dialogs.Open(dialog.NewPick(a.t(text.ProjectorAsk), options, nil).StartAt(last))
	return true
}
