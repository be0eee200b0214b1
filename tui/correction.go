package tui

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/console/correct"
	"thuky/tui/internal/console/history"
	"thuky/tui/internal/console/menu"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// addCorrectionHandlers adds the requests that correct earlier entries. While a correction is
// under way, it is the current screen.
func (a *App) addCorrectionHandlers(t handlerTable) {
	onRun(t, func(r ui.Correct) tea.Cmd { return a.handle(correct.Ask(a.screenContext(), a.screens.Correction, r)) })
	onRun(t, func(r ui.ReviewCorrection) tea.Cmd { return a.handle(correct.Review(r)) })
	onRun(t, func(r ui.ReviewChanges) tea.Cmd { return a.handle(correct.ReviewChanges(r)) })
	onCall(t, func(r correct.FocusField) {
		if form := dialog.FormIn(a.dialogs.Top()); form != nil {
			form.StartAtValue(r.Matches)
		}
	})

	onCall(t, func(r correct.Begin) {
		info := a.ledger.M.Info
		r.Session.HasLaterMeeting = slices.ContainsFunc(a.home.Meetings, func(s meeting.Summary) bool {
			return s.ID != a.ledger.ID && s.Organisation == info.Organisation && s.Start.After(info.Start)
		})
		a.screens.Correction = r.Session
		a.dialogs.Clear()
	})
	onCall(t, func(correct.End) { a.screens.Correction = nil })
}

// actionsDuringCorrection returns the global actions that cannot change the real meeting.
func (a *App) actionsDuringCorrection(c *ui.Context) menu.Grouped {
	return menu.Grouped{
		menu.Meeting: {
			a.nextStepAction(c), a.undoAction(c), c.CorrectAction(a.screens.Correction), history.OpenAction(),
		},
		menu.Program: {
			a.helpAction(), a.menuAction(),
			appAction(text.QuitName, a.confirmQuit, "ctrl+q", "ctrl+c"),
		},
	}
}
