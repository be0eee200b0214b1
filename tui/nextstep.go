package tui

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/tui/internal/console/checklist"
	"thuky/tui/internal/console/keyhelp"
	"thuky/tui/internal/console/nextstep"
	"thuky/tui/internal/screen/agenda"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget"
)

// stepContext returns c with the further state from which the next step is chosen.
func (a *App) stepContext(c *ui.Context) *nextstep.Context {
	return &nextstep.Context{
		Context: c, Screen: a.screens.index, Voting: a.screens.vote, Nominations: a.screens.nominations,
		Dialog:      a.dialogs.Top(),
		ShowsError:  a.status.isError,
		HasAudience: c.HasProjector || a.isConsoleCovered(),
		UntidyLines: func() int { return a.cachedUntidyLineCount(c) },
	}
}

// nextDue returns the step of the procedure that F4 has reached.
func (a *App) nextDue(c *ui.Context) meeting.Due { return a.nextStep.Due(a.stepContext(c)) }

// nextStepAction returns the action of F4. A correction comes first, then a waiting
// device, and then the checklist.
func (a *App) nextStepAction(c *ui.Context) ui.Action {
	if s := a.screens.correction; s != nil {
		return s.NextStep(c, nextstep.Keys)
	}
	if admit, ok := a.admitAction(c); ok {
		return admit
	}
	if prepare, ok := a.screens.checklist.NextStep(c, a.screens.index); ok {
		return prepare
	}
	return a.nextStep.Action(a.stepContext(c))
}

// admitAction returns the action that asks whether to admit a waiting device, if there is one.
func (a *App) admitAction(c *ui.Context) (ui.Action, bool) {
	guest, question := a.opts.Devices.WaitingGuest(c)
	return a.nextStep.AdmitAction(c.Meeting, guest, question)
}

// steps returns the rows of the running item. [App.nextStepAction] is that of the first unfinished one.
func (a *App) steps(c *ui.Context) []ui.Step {
	switch {
	case !a.inMeeting():
		return nil
	case a.opts.Station != nil, a.screens.correction != nil:
		return ui.PlannedSteps(c.Meeting)
	}
	steps := a.nextStep.Steps(a.stepContext(c))
	if admit, ok := a.admitAction(c); ok {
		steps = slices.Insert(steps, 0, ui.Step{ID: "device", State: ui.StepReady, Action: admit})
	}
	if next := slices.IndexFunc(steps, func(s ui.Step) bool { return s.State == ui.StepReady }); next >= 0 {
		steps[next].IsNext = true
	}
	return steps
}

// skipAction returns the command that skips or postpones.
func (a *App) skipAction(c *ui.Context) ui.Action {
	var selected *meeting.Item
	if a.screens.shows(ui.AgendaScreen) && !a.isEditingMinutes() {
		selected = a.screens.agenda.SelectedItem(c.Meeting)
	}
	return a.nextStep.SkipAction(a.stepContext(c), selected)
}

// addStepHandlers adds the requests that concern the next step.
func (a *App) addStepHandlers(t handlerTable) {
	current := func() *nextstep.Context { return a.stepContext(a.screenContext()) }
	onRun(t, func(r nextstep.WithContext) tea.Cmd {
		if !a.inMeeting() {
			return nil
		}
		return a.handle(r(current()))
	})
	onCall(t, func(ui.FollowNominations) { a.nextStep.SelectDueElection(current()) })
	onCall(t, func(agenda.ShowUnplaced) {
		a.switchScreen(ui.AgendaScreen, "")
		a.screens.agenda.SelectUnplaced(a.ledger.M)
	})
	onCall(t, func(ui.SkipStep) { a.nextStep.SkipOpened() })
	onCall(t, func(r ui.OpenStepDialog) { a.dialogs.Open(r.Dialog); a.nextStep.TrackDialog(current(), r) })
	onCall(t, func(r ui.DocumentsExported) { a.nextStep.SkipPrinting(current(), r) })
	onCall(t, func(checklist.ChooseProjector) { a.handle(a.room.Ask(nil)) })
	onRun(t, func(nextstep.LeaveMeeting) tea.Cmd { return a.wrapToLeaveMeeting(a.leaveMeeting)() })
	onRun(t, func(nextstep.ReviewActions) tea.Cmd {
		if !a.isEditingMinutes() {
			return a.goTo(nextstep.ShowActions)
		}
		a.currentEditorScreen().ReviewActions(a.screenContext())
		return nil
	})
}

// nextStepHelp returns the first lines of the help: the next step, the chair's
// script for that step, and the current screen's introduction.
func (a *App) nextStepHelp(f widget.Frame) (lines []string) {
	if !a.inMeeting() || a.opts.Station != nil {
		return nil
	}
	c := a.screenContext()
	lines = widget.StyleLines(f.Theme.Strong,
		widget.Wrap(keyhelp.Name(nextstep.Keys[0])+" "+name.Normalize(a.t(a.nextStepAction(c).Name)), f.W))
	if cue := paper.Cue(a.ledger.M, a.nextDue(c)); cue != "" {
		lines = append(lines, widget.Wrap("  “"+cue+"”", f.W)...)
	}
	return append(append(lines, widget.Wrap(a.screenIntro(), f.W)...), "")
}
