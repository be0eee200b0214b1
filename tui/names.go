package tui

import (
	"cmp"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/tui/internal/console/menu"
	"thuky/tui/internal/console/names"
	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/retrace"
	"thuky/tui/internal/widget/dialog"
)

// This file connects the doubtful names to the dialogs, the minutes and the room; see package names.

func (a *App) namesContext(c *ui.Context) *names.Context {
	return &names.Context{
		Context: c, Dialogs: &a.dialogs,
		IsRetracing: a.path.isRetracing, Exposure: a.exposureOf,
		Place: func() (meeting.SectionID, bool, error) {
			return a.screens.SectionForTyping(c), a.screens.SpeechForTyping(c) != nil, a.screens.CheckMinutesWritable(c)
		},
	}
}

// exposureOf returns what the audience may read of a name line in the given section.
func (a *App) exposureOf(section meeting.SectionID) dialog.Exposure {
	isCovered := a.screens.IsConsoleCovered()
	isConfidential := a.ledger.M.OutermostConfidentialItem(section.AgendaItemID()) != nil
	switch {
	case !a.screens.IsVisibleToRoom():
		return dialog.Unseen
	case isConfidential && (isCovered || a.room.HidesSecrets()):
		return dialog.Secret
	case isCovered && a.room.Strip().IsRevealing():
		return dialog.Revealed
	}
	return dialog.Seen
}

// routeToNames offers msg to the names, and reports whether they have used it.
func (a *App) routeToNames(c *ui.Context, msg tea.Msg) (_ tea.Cmd, used bool) {
	if !c.TakesNameLines() || a.screens.Correction != nil || a.line.Gathered() != "" {
		return nil, false
	}
	if req, used := a.names.Handle(a.namesContext(c), msg); used {
		cmd := a.handle(req)
		a.path.isOneOff = !a.saves.InProgress() // a restart repeats only the keys that write a line
		return cmd, true
	}

	key, _ := msg.(tea.KeyPressMsg)
	if key.String() != names.Key || a.dialogs.Top() == nil || !a.opensMainMenu() || a.isAskingForRow() {
		return nil, false
	}
	for _, act := range a.names.Actions(c) { // like any command, it sets the dialog aside and then rebuilds it
		a.startDetour(menu.Run{Screen: menu.AnyScreen, Action: act})
		return a.handle(act.Do()), true
	}
	return nil, false
}

// handleNames carries out r. A box that an answer opens again continues the way to the earlier one.
func (a *App) handleNames(r names.WithContext) tea.Cmd {
	req := r(a.namesContext(a.screenContext()))
	if ui.RecordedBy(req) != nil {
		a.path.Note(retrace.InputOf(tea.KeyPressMsg{Code: tea.KeyEnter}), true)
	}
	return a.handle(req)
}

// nameNotice returns the reminder of the name lines for the focus.
func (a *App) nameNotice(c *ui.Context) typing.NameNotice {
	var election meeting.ID
	if step := a.stepOf(a.dialogs.Top()); step.Duty == due.OpenVote || step.Duty == due.DeclareElected {
		election = step.Election.ID
	}
	return a.names.Notice(a.namesContext(c), election)
}

// stepOf returns the step that the dialog d performs. It returns the zero Step if that is unknown, or d is nil.
func (a *App) stepOf(d dialog.Dialog) due.Step {
	if d == nil {
		return due.Step{}
	}
	return cmp.Or(a.nextStep.StepOf(d), a.openerOf(d).action.Step)
}
