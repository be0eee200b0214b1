package tui

import (
	"thuky/tui/internal/console/tour"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// This file connects the demo's tour to the screens; see package tour.

// resumeTour restores the tour of the meeting that has just been opened, or begins it at its candidates.
func (a *App) resumeTour() {
	a.tour = tour.Restore(a.ledger.Drafts[tour.DraftKey])
	if a.opts.StartsTour && a.ledger.ID == a.opts.MeetingID && a.tour.Draft() == "" {
		a.tour = tour.Begin(a.ledger.M)
		a.handle(ui.GoTo{Screen: ui.NominationsScreen, Election: a.ledger.M.Elections[0].ID})
	}
}

// tourTips returns the sentences of the tour, or nil if there are none.
func (a *App) tourTips(c *ui.Context) []string {
	if !a.screens.IsOpen() || a.rehearsal != nil {
		return nil
	}

	return a.tour.Tips(c, func() tour.Focus {
		top := a.dialogs.Top()
		return tour.Focus{
			Dialog: top, Step: a.stepOf(top), Next: a.nextDue(c), Screen: a.screens.Index,
			Election: a.screens.Nominations.Selection(c), Vote: ui.OrZero(a.screens.ShownVote(c.Meeting)).ID,
			CanLeave:    a.opts.Demo,
			HasLine:     a.line.Gathered() != "",
			ShowsSlide:  a.screens.IsConsoleCovered(),
			IsExporting: top != nil && a.openerOf(top).action.Command == text.ExportName,
		}
	})
}

// tourActions returns the commands of the tour, or nil if there is none.
func (a *App) tourActions(c *ui.Context) []ui.Action {
	return a.tour.Actions(c, request.Call(func() {
		if !a.screens.IsConsoleCovered() {
			a.handle(a.room.HandleKey(a.ledger.M, "f9", nil))
		}
	}))
}
