package tui

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/screen/questions"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// This file takes up a step again after an open question has interrupted it. Package questions decides
// which steps wait.

// askBeforeAction returns a request that asks an open question which act must not pass, or nil if there is none.
// After the answer, the action runs if it is still on offer. key is empty if it came from the menu.
func (a *App) askBeforeAction(key string, act ui.Action) request.Request {
	isSame := func(other ui.Action) bool {
		switch {
		case other.NeedsRow && key == "": // the cursor may be on another row than the one that was chosen
			return false
		case act.Step.Duty == "":
			return other.Command == act.Command
		}
		isSameElection := ui.OrZero(other.Step.Election).ID == ui.OrZero(act.Step.Election).ID
		return other.Step.Duty == act.Step.Duty && isSameElection && slices.Equal(other.Keys, act.Keys)
	}

	return questions.BeforeAction(a.screenContext(), act, request.Run(func() tea.Cmd {
		c := a.screenContext()
		actions := slices.Concat(a.screens.Current().Actions(c), a.globalActions(c))
		if i := slices.IndexFunc(actions, isSame); i >= 0 {
			return a.runAction(key, actions[i])
		}
		return nil
	}))
}

// backToAnsweredForm returns a request that reopens the form whose answer is being handled, or nil if there is
// none. The form keeps its input, but proposes its other figures afresh if it can.
func (a *App) backToAnsweredForm(c *ui.Context) request.Request {
	form := a.dialogs.AnsweredForm()
	if form == nil {
		return nil
	}

	opener, duty := a.openerOf(form), a.nextDue(c).Duty
	return request.Call(func() {
		var aside dialog.Stack
		aside.Open(form)
		isSameStep := a.nextDue(a.screenContext()).Duty == duty
		if a.dialogs.Top() != nil || !a.rebuild(aside, opener, isSameStep) {
			a.dialogs.Open(form)
		}
	})
}
