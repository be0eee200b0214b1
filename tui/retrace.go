package tui

import (
	"maps"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/console/names"
	"thuky/tui/internal/console/nextstep"
	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/ledger"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/retrace"
	"thuky/tui/internal/shell/stored"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// This file saves the way to the open dialog, and follows it again after a restart; see package retrace.

// pathState connects a [retrace.Tracker] to saving.
type pathState struct {
	retrace.Tracker
	found       *retrace.Path // the draft that the last run left, until it has been followed
	isRetracing bool          // the input is being given for the second time
	isOneOff    bool          // a restart must not repeat the latest input, such as one that changed what the room sees
	read        request.Read  // the latest, until the input that started it has been dealt with

	savedIn *meeting.Meeting // the meeting for which a path was last saved
	discard *ledger.Write    // deletes that path
}

// track calls do, which handles in, and adds in to the path if a restart could repeat it.
func (a *App) track(in retrace.Input, do func() tea.Cmd) tea.Cmd {
	if !a.screens.IsOpen() {
		return do()
	}

	a.followPath()
	switch top := a.dialogs.Top(); {
	case !a.path.IsAt(top):
		return do()
	case a.screens.IsEditingMinutes() && in.IsTyping():
		a.path.Lose()
		return do()
	case top == nil:
		a.path.Begin(a.pathStart())
	}
	return a.noteIfRepeatable(in, false, do)
}

// trackResult calls do, which handles the result of a [ui.Calculate]. That may start a save or an export, so it
// decides afresh whether a restart could repeat the input that started the calculation.
func (a *App) trackResult(do func() tea.Cmd) tea.Cmd {
	if !a.path.HasPendingInput() {
		return do()
	}
	in, hasSaved := a.path.TakePendingInput()
	return a.noteIfRepeatable(in, hasSaved, do)
}

// noteIfRepeatable calls do, which carries out in. It notes in unless that did something that must happen only
// once. hasSaved is true if in has already started a save.
func (a *App) noteIfRepeatable(in retrace.Input, hasSaved bool, do func() tea.Cmd) tea.Cmd {
	top, hadText := a.dialogs.Top(), a.hasUnsavedMinutes()
	a.path.read, a.path.isOneOff = nil, false
	cmd := do()
	switch {
	case a.path.isOneOff:
	case !hadText && a.hasUnsavedMinutes() && a.dialogs.Top() != top: // a command has changed the minutes
		a.path.Lose()
	case cmd == nil, a.saves.InProgress(), a.path.read != nil: // other work, such as an export, must not be repeated
		a.path.Note(in, hasSaved || a.saves.InProgress())
	}

	if cmd == nil && a.dialogs.Top() == top { // a private note may open before the next input
		a.followPath()
	}
	return cmd
}

// discardLineForNote empties the line, which has become a private note. If the path has the words of that
// note, it is lost, because they would return as text for the minutes.
func (a *App) discardLineForNote(c *ui.Context) request.Request {
	if typed, _ := a.lineView(c).Typed(); strings.Trim(typed, ui.PrivateNoteKey+" ") != "" {
		a.path.Lose()
	}
	return a.line.Discard(a.lineContext(c))
}

// read starts r. While a path is being followed, it leaves r to [App.withoutSaving].
func (a *App) read(r request.Read) tea.Cmd {
	a.path.read = r
	if a.path.isRetracing {
		return nil
	}
	return a.await(request.Await(r))
}

// unlessRetracing returns a handler that is like start, but does nothing while path is being followed. A key
// that has gone astray must not start work such as an export.
func unlessRetracing[R request.Request](path *pathState, start func(R) tea.Cmd) func(R) tea.Cmd {
	return func(r R) tea.Cmd {
		if path.isRetracing {
			return nil
		}
		return start(r)
	}
}

// pathStart returns the state for a path that begins now.
func (a *App) pathStart() retrace.Start {
	drafts := map[string]string{stored.PositionKey: a.screens.Position(), stored.SkippedKey: a.nextStep.EncodeAll()}
	drafts[typing.DraftKey] = ""
	if a.line.Gathered() != "" {
		drafts[typing.DraftKey] = a.lineDraft()
	}
	return retrace.Start{Drafts: drafts, Width: a.W, Height: a.H}
}

// followPath extends the path to the dialog that has the focus now.
func (a *App) followPath() {
	switch {
	case !a.screens.IsOpen():
		return
	case !a.keyboard.IsAwaiting():
	case a.path.read != nil: // its dialog has yet to open
		return
	case a.path.HasPendingInput(): // the work began after a save
		a.path.Lose()
	}

	top := a.names.BehindQuestion(&a.dialogs)
	isAside := top != nil && (top.Traits().IsOneOff || top == a.quitDialog || a.screens.Correction != nil)
	a.path.Follow(retrace.Scene{
		Top: top, Dialogs: a.dialogsWithInterrupted(), Seq: ui.LastEventButText(a.ledger.M),
		IsAside: isAside, IsNextStep: a.nextStep.HasOpened(top),
		Start: a.pathStart, Draft: func(key string) string { return a.ledger.Drafts[key] },
	})
}

// autosavePath saves the path if it has changed, and otherwise returns nil.
func (a *App) autosavePath() tea.Cmd {
	isReturning := a.dialogs.Top() == nil && len(a.detours) > 0 && a.screens.Correction == nil
	if isReturning || !a.screens.IsOpen() {
		return nil
	}

	a.followPath()
	draft := a.path.Draft()
	if draft == a.ledger.Drafts[retrace.DraftKey] || a.keyboard.IsAwaiting() {
		return nil
	}

	if a.rehearsal == nil {
		a.path.savedIn, a.path.discard = a.ledger.M, a.ledger.PrepareDraft(retrace.DraftKey, "")
	}
	return a.saves.Autosave(retrace.DraftKey, draft)
}

// discardPathOnLeaving deletes the path of a meeting that the secretary has left. It would lead to the
// command by which she left.
func (a *App) discardPathOnLeaving() tea.Cmd {
	discard := a.path.discard
	if discard == nil || a.path.savedIn == a.ledger.M {
		return nil
	}

	a.path.discard = nil
	return func() tea.Msg {
		discard.Run() // after a failure, that command's dialog is merely offered again
		return nil
	}
}

// followUnfinished saves the answers in the dialogs of the start screen, if they have changed. Once
// that screen is free, it reports any that the last run left.
func (a *App) followUnfinished() tea.Cmd {
	switch {
	case a.opts.Device != nil: // an assistant has no start screen
		return nil
	case a.screens.IsOpen():
		a.unfinished.Follow(&dialog.Stack{})
	case a.ledger.M == nil && !a.keyboard.IsAwaiting(): // otherwise a meeting or the next dialog is about to open
		a.reportUnfinished()
		a.unfinished.Follow(&a.dialogs)
	}
	return a.unfinished.Save()
}

// reportUnfinished opens the message about the unfinished answers of the last run. It leaves that for
// later if the audience could read it, or if it would come between a dialog or a file and its meeting.
func (a *App) reportUnfinished() {
	isFree := (a.dialogs.Top() == nil || a.opts.NewMeeting) && len(a.opts.ImportFiles) == 0
	if !isFree || a.screens.IsVisibleToRoom() {
		return
	}
	if message := a.unfinished.TakeMessage(a.consoleFrame()); message != nil {
		a.dialogs.Open(message)
	}
}

// reopenDialogs opens the dialogs that were open when the program last stopped, below any message. If
// that fails, it reports what was typed in them.
func (a *App) reopenDialogs() tea.Cmd {
	p := a.path.found
	if p == nil {
		return nil
	}
	a.path.found = nil

	messages, status, line := a.dialogs.SetAside(), a.status, a.line
	cmd, isBack := a.retrace(p)
	a.status = status

	if isBack {
		a.path.Return(*p, a.dialogs.Top())
		a.line.KeepWaitingOf(line)
		a.handle(names.WithContext(a.names.AskAgain))
	} else {
		a.goBackTo(a.ledger.Drafts)
		a.line = line
	}
	for _, message := range messages.All() {
		a.dialogs.Open(message)
	}

	if !isBack {
		a.handle(p.ReportLoss(a.consoleFrame(), a.line.Gathered()))
	}
	return cmd
}

// goBackTo closes all dialogs, and returns to the state that drafts describe. It reports false if
// their position is no longer there.
func (a *App) goBackTo(drafts map[string]string) bool {
	a.dialogs.Clear()
	a.dropDetoursAfter(0)
	a.line, a.nextStep = typing.Restore(drafts), nextstep.Restore(drafts[stored.SkippedKey])
	return a.screens.Restore(drafts[stored.PositionKey], drafts[stored.IntrosKey])
}

// retrace replays the input of p, and reports whether that has led to the same dialog with the
// same text. It saves nothing.
func (a *App) retrace(p *retrace.Path) (cmd tea.Cmd, isBack bool) {
	if len(p.Legs) == 0 || len(p.Drafts) == 0 || p.Seq != ui.LastEventButText(a.ledger.M) {
		return nil, false
	}

	view := a.room.Saved().View
	saved, width, height, queued := a.ledger.Drafts, a.W, a.H, a.keyboard.SetAside()
	a.ledger.Drafts, a.W, a.H, a.path.isRetracing = maps.Clone(saved), p.Width, p.Height, true
	maps.Copy(a.ledger.Drafts, p.Drafts)
	defer func() {
		a.ledger.Drafts, a.W, a.H, a.path.isRetracing = saved, width, height, false
		a.keyboard.PutBack(queued)
		a.room.RestoreView(view) // a key that went astray may have revealed a winner
	}()

	cmd, _ = a.guard(func() (background tea.Cmd) {
		if a.goBackTo(a.ledger.Drafts) {
			background, isBack = a.repeatLegs(p)
		}
		return background
	})
	return cmd, isBack
}

// repeatLegs replays each input of p in its dialog. It stops if another dialog has the focus. It
// also stops if an input starts work in the background, and then returns the command for that
// work.
func (a *App) repeatLegs(p *retrace.Path) (background tea.Cmd, isBack bool) {
	for _, leg := range p.Legs {
		for _, in := range leg.Inputs {
			if dialog.Describe(a.dialogs.Top()).Title != leg.Title {
				return nil, false
			}
			if cmd := a.repeat(in); cmd != nil {
				return cmd, false
			}
		}
	}

	top := dialog.Describe(a.dialogs.Top())
	return nil, a.dialogs.Top() != nil && top.Title == p.Title && top.Typed == p.Typed
}

// repeat replays the input in. It returns the command for any work that in starts, other than a
// save, or else nil.
func (a *App) repeat(in retrace.Input) tea.Cmd {
	switch {
	case in.OpensStep:
		if cmd := a.withoutSaving(a.reopenStep); cmd != nil {
			return cmd
		}
	case in.Click != "":
		return a.withoutSaving(func() tea.Cmd { return a.activateTarget(in.Click) })
	}

	for _, msg := range in.Messages() {
		if cmd := a.withoutSaving(func() tea.Cmd { return a.routeInput(msg) }); cmd != nil {
			return cmd
		}
	}
	return nil
}

// reopenStep opens the dialog of the next step.
func (a *App) reopenStep() tea.Cmd {
	if again := a.nextStep.ReopenTellerForm(); again != nil {
		return a.handle(again)
	}
	return a.runAction("", a.nextStepAction(a.screenContext()))
}

// withoutSaving calls do, completes any read that it starts, and drops any save. It also drops the keys
// that do types again, because the path has those too.
func (a *App) withoutSaving(do func() tea.Cmd) tea.Cmd {
	a.path.read = nil
	cmd := do()
	for a.path.read != nil { // its result may start another
		read := a.path.read
		a.path.read = nil
		result, _ := read().(request.Request)
		cmd = tea.Batch(cmd, a.handle(result))
	}

	if a.saves.InProgress() { // a save runs only when Bubble Tea receives its command
		a.saves.Abandon()
		cmd = nil
	}

	a.keyboard.SetAside()
	a.prepareForInput()
	return cmd
}
