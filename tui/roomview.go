package tui

import (
	"encoding/json"
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/tui/internal/countview"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/nextstep"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// Package roomview decides what the audience sees and whether that covers the
// console. This file handles the room view's keys and updates its window.

// roomChoiceDraftKey is the key of the draft that holds what the secretary
// chose to show in the room view.
const roomChoiceDraftKey = "stage"

// countVisibilitySetting is the key of the setting that holds how much of the
// last secret count the audience saw.
const countVisibilitySetting = "count-sight"

// roomActions returns the actions that control the room view. They are always
// enabled.
func (a *App) roomActions(c *ui.Context) []ui.Action {
	act := func(name lang.Text, do func() request.Request, keys ...string) ui.Action {
		return ui.Action{Keys: keys, Name: name, Do: do}
	}
	toggleCover := func() request.Request { a.privacy.ToggleCover(a.consoleState()); return nil }
	toggleSlide := func() request.Request { a.privacy.ToggleSlide(a.consoleState()); return nil }
	out := []ui.Action{act(text.RoomCover, toggleCover, "f9", "ctrl+g"), act(text.RoomHide, toggleSlide, "f12")}
	return slices.Concat(out, sceneActions(c), a.projectorActions())
}

// handleRoomKey handles F9 and F12 immediately, even over a dialog or during a
// save. While the title slide covers this terminal, it swallows all other
// input, including pastes. It reports whether it used msg.
func (a *App) handleRoomKey(msg tea.Msg) (done bool) {
	if !a.inMeeting() || a.opts.Station != nil {
		return false
	}
	if key, ok := msg.(tea.KeyPressMsg); ok {
		switch key.String() {
		case "f9", "ctrl+g":
			a.privacy.ToggleCover(a.consoleState())
			return true
		case "f12":
			a.privacy.ToggleSlide(a.consoleState())
			return true
		case nextstep.Keys[0], nextstep.Keys[1]:
			if a.uncoverForNextStep() {
				return true
			}
		}
	}
	return a.privacy.RefuseInput(a.consoleState())
}

// uncoverForNextStep lifts the room view so that the secretary sees the next
// step before taking it. It reports whether that used up the key. It never
// reveals private text: such a dialog gets the key while it stays covered.
func (a *App) uncoverForNextStep() bool {
	// The audience must keep seeing the winners while they are read out.
	if !a.isConsoleCovered() || nextstep.IsReadingOut(a.screenContext()) {
		return false
	}
	top := a.dialogs.Top()
	// Ballot papers are entered under the cover.
	if a.privacy.SingleScreen && top == nil && a.isMarkingPaper(a.screenContext()) {
		return false
	}
	if a.holdsPrivateText(top) {
		return a.privacy.RefuseInput(a.consoleState())
	}
	if slices.ContainsFunc(a.dialogs.All(), a.holdsPrivateText) { // a question above a note needs F9
		return true
	}
	if a.screenIndex == ui.MinutesScreen && a.privateContent() != nil { // the minutes contain the notes
		a.switchScreen(ui.AgendaScreen, "")
	}
	if a.isConsoleCovered() {
		a.privacy.ToggleCover(a.consoleState())
	}
	return true
}

// holdsPrivateText reports whether d shows text that the audience must not read.
func (a *App) holdsPrivateText(d dialog.Dialog) bool {
	if form, ok := d.(*dialog.Form); ok {
		return form.HasPrivateText()
	}
	private, ok := d.(discreetDialog)
	return ok && private.Discreet()
}

// saveSetting returns a command that saves a setting and reports any error.
func (a *App) saveSetting(key, value string) tea.Cmd {
	backend := a.backend
	return tea.Cmd(request.Try(func() error { return backend.SaveSetting(key, []byte(value)) }))
}

// showScene pins the scene that a screen requests, or unpins it if the scene is
// zero. A forced title slide stays in front.
func (a *App) showScene(s ui.ShowScene) {
	next := roomview.Choice{}
	if s.Scene != (roomview.Scene{}) {
		next = roomview.PinScene(a.ledger.M, s.Scene)
		next.WinnersRead = s.WinnersShown
	}
	next.ForceSlide = a.privacy.Choice.ForceSlide
	a.privacy.Choice = next
}

// visibleScene returns the scene that the room view shows on this terminal.
func (a *App) visibleScene() roomview.Scene { return a.privacy.Choice.VisibleScene(a.ledger.M) }

// consoleState returns the facts that decide whether the room view covers the
// console.
func (a *App) consoleState() roomview.ConsoleState {
	return roomview.ConsoleState{
		Scene:         a.visibleScene(),
		Private:       a.privateContent(),
		HasRoomWindow: a.hasRoomWindow(),
	}
}

// isConsoleCovered reports whether this terminal shows the room view instead of
// the console.
func (a *App) isConsoleCovered() bool {
	return a.inMeeting() && a.privacy.CoversConsole(a.consoleState())
}

// A discreetDialog may contain text that the audience must not see, such as
// unfinished input or a list of notes. Discreet reports whether it does now.
type discreetDialog interface{ Discreet() bool }

// privateContent identifies what on the console the audience must not see: a
// discreet dialog at any depth, the ballot paper being marked, or the draft
// minutes, which contain the notes. It returns nil if there is no such content
// or no audience.
func (a *App) privateContent() any {
	if !roomview.AudiencePresent(a.ledger.M, a.clock.now()) {
		return nil
	}
	for _, open := range slices.Backward(a.dialogs.All()) {
		if d, ok := open.(discreetDialog); ok && d.Discreet() {
			return d
		}
	}
	if a.screenIndex == ui.MinutesScreen {
		return a.screens[a.screenIndex]
	}
	if a.privacy.SingleScreen && a.dialogs.Top() == nil && a.isMarkingPaper(a.screenContext()) {
		return a.vote.CurrentRound()
	}
	return nil
}

// RoomPicture returns the content of the room view, and reports whether it
// covers this terminal.
func (a *App) RoomPicture() (p roomview.Picture, covers bool) {
	if !a.inMeeting() {
		return p, false
	}
	f := a.roomFrame()
	p = roomview.Describe(f.Lang, roomview.State{
		M:          a.ledger.M,
		Choice:     a.privacy.Choice,
		Visibility: a.privacy.Visibility,
		Now:        a.clock.now(),
		Rehearsal:  a.rehearsal != nil,
	})
	covers = a.isConsoleCovered()
	if covers {
		p.Footer.CoveredHint = a.coveredHint(f)
	}
	return p, covers
}

// coveredHint returns a hint about the covered console that reveals no content:
// text is being typed, a question is waiting, a ballot paper is being marked or
// a key was refused. It returns "" if there is nothing to report.
func (a *App) coveredHint(f widget.Frame) string {
	top, console := a.dialogs.Top(), a.consoleState()
	switch {
	case a.privacy.ShowsSlide(console):
		if a.privacy.InputRefused {
			return f.T(text.RoomBehindSlide)
		}
	case top != nil:
		if form, ok := top.(*dialog.Form); ok && form.CancelPending() {
			return f.T(text.RoomWaiting)
		} else if ok && form.Failed() {
			return f.T(text.RoomRefused)
		}
		if d, ok := top.(discreetDialog); ok && d.Discreet() {
			return f.T(text.RoomWriting)
		}
		return f.T(text.RoomWaiting)
	case a.status.isError:
		return f.T(text.RoomRefused)
	case a.screenIndex == ui.VoteScreen:
		c := a.screenContext()
		c.Lang = f.Lang
		return a.vote.PaperStatus(c)
	case a.privacy.HidesPrivateContent(console): // the draft minutes
		return f.T(text.RoomWaiting)
	}
	return ""
}

// updateRoomView brings the room view up to date, on this terminal and in its
// own window.
func (a *App) updateRoomView() {
	if !a.inMeeting() {
		return
	}
	showsResult := a.screenIndex == ui.VoteScreen && a.vote.CurrentRound() == a.privacy.Choice.Scene.ID
	if a.privacy.Choice.WinnersRead > 0 && !showsResult {
		a.showScene(ui.ShowScene{}) // leaving a result ends the reading of its winners
	}
	a.privacy.ExpireDismissals(a.consoleState())
	a.pageTimer.Update(a.ledger.M, a.privacy.Choice, a.clock.now())
	if a.opts.RoomPublisher == nil {
		return
	}
	a.publishViewState(roomview.ViewState{
		Choice:          a.privacy.PublicChoice(),
		Visibility:      a.privacy.Visibility,
		Theme:           a.ThemeName.Resolve(a.DarkBackground),
		Lang:            a.ledger.M.Info.Locale.Lang().String(),
		Rehearsal:       a.rehearsal != nil,
		RehearsalEvents: a.rehearsal.encodeEvents(a.ledger.M),
	})
}

// resetRoomWindow shows the title slide in the room window when the user leaves
// a meeting.
func (a *App) resetRoomWindow() {
	if a.opts.RoomPublisher != nil && a.ledger.M != nil && a.ledger.M.Head().Seq > 0 {
		a.publishViewState(roomview.ViewState{
			Choice: roomview.Choice{ForceSlide: true}, Lang: a.ledger.M.Info.Locale.Lang().String(),
		})
	}
}

// publishViewState sends v to the room window, unless it is unchanged.
func (a *App) publishViewState(v roomview.ViewState) {
	if v == a.sentViewState {
		return
	}
	sent := v
	sent.Now, sent.SentAt = a.clock.now(), a.opts.Now()
	raw, err := json.Marshal(sent)
	if err == nil {
		err = a.opts.RoomPublisher.Show(a.ledger.ID, raw)
	}
	if err != nil {
		a.showError(err)
		return
	}
	a.sentViewState = v
}

// roomViewLabel returns the header's description of the visible scene. On
// a single screen, it also names the pinned scene that F9 would show.
func (a *App) roomViewLabel() string {
	choice, format := a.privacy.PublicChoice(), text.RoomSees
	if !a.privacy.SingleScreen && !a.consoleState().HasRoomWindow { // no other screen is known
		format = text.RoomWouldSee
	}
	shown := choice.VisibleScene(a.ledger.M)
	name := sceneName(a.consoleFrame(), a.ledger.M, shown)
	pinned := choice.Scene.Kind != "" && choice.Scene == shown && choice.WinnersRead == 0
	switch {
	case a.privacy.SingleScreen && pinned:
		return a.t(text.RoomSeesThis) + " · ■ F9 " + name
	case a.privacy.SingleScreen:
		return a.t(text.RoomSeesThis)
	case choice.ForceSlide || pinned:
		return "■ " + a.t(format, name)
	}
	return a.t(format, name)
}

// countSnapshot returns the totals of the vote on the console, from which its
// bars are animated.
func (a *App) countSnapshot() countview.Snapshot {
	if a.ledger.M == nil {
		return countview.Snapshot{}
	}
	return countview.TakeSnapshot(a.ledger.M, a.vote.CurrentRound())
}

// restoreRoomView restores the room view's state from its draft.
func (a *App) restoreRoomView() {
	a.privacy.Restore(a.ledger.Drafts[roomChoiceDraftKey])
	a.sentViewState, a.pageTimer = roomview.ViewState{}, roomview.PageTimer{}
}
