package tui

import (
	"slices"
	"strconv"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/corrections"
	"thuky/tui/internal/screen/history"
	"thuky/tui/internal/screen/home"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/motions"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/screen/writeup"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// appAction returns an action with the given name and keys that calls a
// function. It is for commands that App performs itself instead of a screen.
func appAction(name lang.Text, do func() tea.Cmd, keys ...string) ui.Action {
	return ui.Action{Keys: keys, Name: name, Do: func() request.Request { return request.Run(do) }}
}

// globalActions returns the actions that work on every screen of a meeting.
func (a *App) globalActions(c *ui.Context) []ui.Action {
	if a.opts.Station != nil {
		return a.stationActions(c)
	}
	onVoteScreen := a.screens.shows(ui.VoteScreen)
	out := []ui.Action{
		appAction(text.HelpName, a.openHelp, helpKey, "?"),
		a.nextStepAction(c),
		appAction(text.PaletteName, a.openPalette, "f2", "ctrl+p"),
		a.undoAction(c), history.RedoAction(c, a.screens.vote, onVoteScreen), history.RetimeAction(c),
		history.OpenAction(c),
		motions.OpenAction(c), vote.RecordResultWithoutCountAction(c, a.screens.vote, onVoteScreen),
		setup.AmendAction(c),
		a.disableInRehearsal(appAction(text.ExportName, a.openExportMenu, "f7")),
		a.disableInRehearsal(appAction(text.BallotsPrint, a.exportBallotPapers)),
		minutes.CloseAction(c),
	}
	forward, back := []string{"tab"}, []string{"shift+tab"}
	// These screens have no tabs for the arrows to select.
	if a.screens.shows(ui.AgendaScreen) || a.screens.shows(ui.SpeakersScreen) {
		forward, back = append(forward, "right"), append(back, "left")
	}
	out = append(out, appAction(text.ScreenOn, a.screenStepper(1), forward...),
		appAction(text.ScreenBack, a.screenStepper(-1), back...))
	voting := a.voteCapturesDigits(c)
	for i, name := range ui.ScreenNames {
		show := appAction(text.ScreenGo.With(name), func() tea.Cmd {
			a.switchScreen(i, a.screens.vote.CurrentOpenRound(a.ledger.M))
			return nil
		})
		if !voting {
			show.Keys = []string{strconv.Itoa(i + 1)}
		}
		out = append(out, show)
	}
	out = append(out, a.resumeEditingActions()...)
	out = append(out, a.roomActions(c)...)
	for _, act := range a.opts.Devices.Actions(c) {
		out = append(out, a.disableInRehearsal(act))
	}
	out = append(out, setup.DetailsAction(c))
	out = append(out, attendance.PaletteActions(c)...)
	if c.Meeting.Phase() == meeting.Planned && !c.Meeting.IsEnteredAfterMeeting() {
		out = append(out, writeup.EnterPastMeetingAction(c))
	}
	out = append(out, minutes.DetailActions(c)...)
	out = append(out, minutes.TidyPunctuationAction(c), corrections.OpenAction(c, a.backend, a.minutes.Editor))
	out = append(out, a.handOverActions(c)...)
	out = append(out, a.spellingActions(c)...)
	out = append(out, a.confidentialActions(c)...)
	out = append(out, setup.HouseStyleActions(c)...)
	if a.opts.Demo {
		out = append(out, ui.Action{Name: text.HomeOwn, Do: func() request.Request { return home.LeaveDemo{} }})
	}
	return append(out,
		appAction(text.LanguageName, a.switchLanguage, "ctrl+l"),
		appAction(text.ThemeName, a.chooseTheme), appAction(text.SlideThemeName, a.chooseSlideTheme),
		appAction(a.toggleMouseLabel(), a.toggleMouse),
		a.disableInRehearsal(appAction(text.RehearseName, a.wrapToLeaveMeeting(a.startRehearsal))),
		a.disableInRehearsal(appAction(text.SecondBackupName, a.askSecondBackupDir)),
		a.disableInRehearsal(setup.PhrasesAction(c, a.backend)), a.disableInRehearsal(a.nextMeetingAction()),
		appAction(a.leaveMeetingLabel(), a.wrapToLeaveMeeting(a.leaveMeeting)),
		appAction(text.QuitName, a.confirmQuit, "ctrl+c", "ctrl+q"),
	)
}

// screenStepper returns a function that switches to a neighbouring tab. Pass 1
// for the next tab, or -1 for the previous one.
func (a *App) screenStepper(by int) func() tea.Cmd {
	return func() tea.Cmd {
		to := (a.screens.index + by + len(a.screens.all)) % len(a.screens.all)
		for !a.showsTab(to) {
			to = (to + by + len(a.screens.all)) % len(a.screens.all)
		}
		a.switchScreen(to, a.screens.vote.CurrentRound())
		return nil
	}
}

// nextMeetingAction returns the action that creates the next meeting from the
// open one. The list of meetings has the same command. The action is disabled
// until the open meeting has closed.
func (a *App) nextMeetingAction() ui.Action {
	act := appAction(text.AfterName, a.wrapToLeaveMeeting(func() tea.Cmd {
		id := a.ledger.ID
		return tea.Batch(a.leaveMeeting(), a.handle(a.home.StartNextMeeting(id)))
	}))
	if a.ledger.M.Phase() != meeting.Ended {
		act.DisabledReason = ui.FixedReason(meeting.ErrNotHeld)
	}
	return act
}

// homeActions returns the actions of the start screen.
func (a *App) homeActions() []ui.Action {
	switchLanguage := appAction(text.LanguageName, a.switchLanguage, "ctrl+l")
	switchLanguage.HideFromHelp = true // the header already names it
	palette := appAction(text.PaletteName, a.openPalette, "f2", "ctrl+p")
	palette.Rare = true // the footer always ends with it
	return append(a.home.Actions(a.screenContext()),
		appAction(text.HelpName, a.openHelp, helpKey, "?"),
		palette,
		switchLanguage,
		appAction(text.QuitName, func() tea.Cmd { return tea.Quit }, "ctrl+c", "ctrl+q"),
	)
}

// voteCapturesDigits reports whether digit keys enter votes instead of
// switching screens.
func (a *App) voteCapturesDigits(c *ui.Context) bool {
	return a.screens.shows(ui.VoteScreen) && a.screens.vote.CapturesDigits(c)
}

// isMarkingPaper reports whether a ballot paper is being entered, so that the
// next key would mark it.
func (a *App) isMarkingPaper(c *ui.Context) bool {
	return a.inMeeting() && a.screens.shows(ui.VoteScreen) && a.screens.vote.IsMarkingPaper(c)
}

// confirmQuit asks whether to quit. It replaces that question if it is already open.
func (a *App) confirmQuit() tea.Cmd {
	a.dialogs.Close(a.quitDialog)
	a.quitDialog = dialog.NewConfirm(a.clock.now, a.t(text.QuitQuestion), []string{a.quitWarning()},
		a.t(text.QuitName), request.Background(tea.Quit))
	a.dialogs.Open(a.quitDialog)
	return nil
}

// wrapToLeaveMeeting returns a function that saves the minutes and then calls leave.
// If a draft has failed to save, it asks first.
func (a *App) wrapToLeaveMeeting(leave func() tea.Cmd) func() tea.Cmd {
	return a.wrapToSaveMinutesFirst(func() tea.Cmd {
		if a.saves.draftFailure == "" || !a.hasUnsavedDraft() {
			return leave()
		}
		lines := []string{a.t(text.QuitUnsaved, a.saves.draftFailure)}
		a.dialogs.Open(dialog.NewConfirm(a.clock.now, a.t(text.LeaveUnsaved), lines, a.t(text.LeaveAnyway),
			request.Run(leave)))
		return nil
	})
}

// quitWarning returns a sentence about anything that is not saved or not backed up.
func (a *App) quitWarning() string {
	switch {
	case a.rehearsal != nil:
		return a.t(text.QuitRehearsal)
	case a.saves.unsavedReason() != "":
		return a.t(text.QuitUnsaved, a.saves.unsavedReason())
	case slices.ContainsFunc(a.dialogs.AllWithSuspended(), dialog.HasUndraftedInput):
		return a.t(text.QuitForm)
	}
	line := a.t(text.QuitLine)
	if a.opts.Demo {
		line = a.t(text.QuitDemo)
	}
	if a.isOffline() {
		line = a.t(text.QuitBehind) + " " + a.t(text.AloneBack)
	}
	if a.opts.BackupBehindSince != nil {
		if since := a.opts.BackupBehindSince(); !since.IsZero() {
			line = a.t(text.QuitBehind) + " " + a.t(text.StandbyBehind,
				a.consoleFrame().WithRealTimes().FormatTime(since))
		}
	}
	return line
}
