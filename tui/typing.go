package tui

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/screen/speakers"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// This file connects the secretary's line to the screens and the minutes; see package typing.
// [App.placeForTyping] decides where in the minutes her text goes.

// isTakingMinutes reports whether the meeting is open, and this device writes its minutes.
func (a *App) isTakingMinutes() bool {
	isOpen := a.inMeeting() && a.ledger.M.Phase() == meeting.Running
	return isOpen && a.opts.Station == nil && a.screens.correction == nil
}

// lineContext describes the focus to the line. A meeting must be open.
func (a *App) lineContext(c *ui.Context) typing.Context {
	top := a.dialogs.Top()
	lc := typing.Context{
		Context: c, IsOpen: a.isTakingMinutes(), Top: a.dialogs.Top, IsPrompted: a.nextStep.HasOpened(top),
		MayStartNote:   func() bool { return a.focusedLine().opensNoteAtStart() },
		IsConfidential: func() bool { return a.isLineConfidential(c) },
		Place:          func() (string, error) { return a.nameOfPlaceForTyping(c), a.checkTypingHasPlace(c) },
	}
	if top == nil && (!a.showsEditor() || a.currentEditorScreen().IsInPane()) {
		lc.Screen = &typing.Screen{
			Answer: func(typed string) (ui.Answer, bool) { return a.answerOnScreen(c, typed) },
			Waits:  a.screenWaitsFor(c),
		}
		if lc.Screen.Waits == typing.ForMarks && a.screens.correction == nil {
			lc.Screen.PaperDraftKey = a.screens.vote.PaperDraftKey(c)
		}
		lc.Screen.RepeatsVote = a.screens.correction != nil && a.screens.correction.AwaitsAnswers()
		lc.Screen.WritesLetters = !lc.IsOpen && a.writesLettersOutsideMeeting(c)
	}
	return lc
}

// lineView returns the line for drawing.
func (a *App) lineView(c *ui.Context) typing.View {
	if !a.inMeeting() {
		return typing.View{}
	}
	return a.line.View(a.lineContext(c))
}

// screenWaitsFor returns the kind of answer for which the current screen is waiting.
func (a *App) screenWaitsFor(c *ui.Context) typing.Wait {
	r := ui.OrZero(a.screens.shownVote(c.Meeting))
	switch {
	case a.isMarkingPaper(c):
		return typing.ForMarks
	case r.State == meeting.Open && !r.IsInDebate() && r.Method == meeting.Poll, a.takesName(c):
		return typing.ForName
	case r.State == meeting.Open && !r.IsInDebate():
		return typing.ForVote
	}
	return typing.ForNothing
}

// takesName reports whether a letter on the current list starts a name instead of a paragraph.
func (a *App) takesName(c *ui.Context) bool {
	switch {
	case a.screens.shows(ui.AttendanceScreen):
		return true
	case a.screens.shows(ui.SpeakersScreen):
		return c.Meeting.Speaking() == nil
	case a.screens.shows(ui.NominationsScreen):
		t := a.screens.nominations.SelectedTitle(c.Meeting)
		return t != nil && !t.Closed
	}
	return false
}

// answerOnScreen returns the meaning of typed on the current screen, and reports whether it has one.
// Unless the screen reads the line itself, an answer is the key of one action.
func (a *App) answerOnScreen(c *ui.Context, typed string) (ui.Answer, bool) {
	screen := a.screens.current()
	if own, ok := screen.(ui.AnswerScreen); ok {
		if answer, ok := own.Answer(c, typed); ok || (a.isMarkingPaper(c) && typed != "?") {
			return answer, ok
		}
	}
	if len([]rune(typed)) != 1 {
		return ui.Answer{}, false
	}
	act, found := ui.FindAction(screen.Actions(c), typed)
	if !found && !ui.IsLetter(typed) {
		act, found = ui.FindAction(a.globalActions(c), typed)
	}
	if !found || (ui.StartsNote(typed) && !act.OpensField) {
		return ui.Answer{}, false
	}
	answer := ui.Answer{Action: act}
	answer.DoKey = func(string) request.Request { return act.Press(typed) }
	return answer, true
}

// writesLettersOutsideMeeting reports whether a letter starts a paragraph although this device is not
// taking the minutes. An assistant may note a speech, and a vote may be discussed after the close.
func (a *App) writesLettersOutsideMeeting(c *ui.Context) bool {
	switch {
	case a.screens.correction != nil:
		return false
	case a.currentEditorScreen() != nil, a.screens.shownVote(c.Meeting) != nil:
		return a.checkTypingHasPlace(c) == nil
	}
	lists := []int{ui.SpeakersScreen, ui.VoteScreen, ui.DecisionsScreen}
	return speakers.SpeechToNote(c) != nil && slices.Contains(lists, a.screens.index)
}

// pasteStartsParagraph reports whether msg, which arrives while no dialog or editor is open, is a paste
// for the minutes or for the note on a speech.
func (a *App) pasteStartsParagraph(msg tea.Msg) bool {
	if paste, _ := msg.(tea.PasteMsg); strings.TrimSpace(paste.Content) == "" || !a.inMeeting() {
		return false
	}
	if !a.isTakingMinutes() {
		return a.currentEditorScreen() == nil && a.writesLettersOutsideMeeting(a.screenContext())
	}
	return !a.screens.shows(ui.ScoresScreen) && !a.screens.shows(ui.AttendanceScreen)
}

// checkTypingHasPlace returns the reason why this device can write neither the minutes nor the note
// on a speech, or nil if it can.
func (a *App) checkTypingHasPlace(c *ui.Context) error {
	switch {
	case a.screens.correction != nil:
		return lang.Errorf(nil, text.CorrectingBlocks)
	case a.speechForTyping(c) != nil:
		return nil
	}
	return a.checkMinutesWritable(c)
}

// checkMinutesWritable returns the reason why this device cannot write in the
// minutes, or nil if it can.
func (a *App) checkMinutesWritable(c *ui.Context) error {
	if a.opts.Station != nil {
		return meeting.ErrSeat
	}
	return c.CheckMinutesEditable()
}

// addTypingHandlers adds the requests of the line.
func (a *App) addTypingHandlers(t handlerTable) {
	onRun(t, func(r typing.Deliver) tea.Cmd { return a.sendToFocus(r.Key) })
	onCall(t, func(r typing.Retype) { a.keyboard.Insert(r.Input...) })
	onRun(t, func(r typing.Perform) tea.Cmd {
		return a.trySavingMinutesThen(func() tea.Cmd { return a.runAction("enter", r.Action) })
	})
	onRun(t, func(r typing.Edit) tea.Cmd {
		keys := typing.KeysThatType(r.Text)
		a.keyboard.Insert(keys[1:]...)
		return a.writeParagraph(keys[0])
	})
	onRun(t, func(r typing.Write) tea.Cmd {
		c := a.screenContext()
		if speech := a.speechForTyping(c); speech != nil && !a.showsEditor() {
			return a.handle(speakers.AppendToNote(c, speech, r.Text))
		}
		place := a.placeForTyping(c)
		return a.handle(ui.AppendToMinutes{Section: place.Section, Entry: place.Entry, Text: r.Text})
	})
}

// writeParagraph starts a new paragraph with the character or paste msg. It does so in the
// note on the current speech or, if nobody is speaking, in the minutes.
func (a *App) writeParagraph(msg tea.Msg) tea.Cmd {
	c := a.screenContext()
	if err := a.checkTypingHasPlace(c); err != nil {
		a.showError(err)
		return nil
	}
	if a.showsEditor() { // its side pane has the focus
		return a.handle(a.currentEditorScreen().WriteFromPane(c, msg))
	}
	if speech := a.speechForTyping(c); speech != nil {
		a.dialogs.Open(speakers.NoteDialog(c, speech).StartParagraph())
		return a.sendToDialog(msg)
	}
	a.showEditorAtPlaceForTyping()
	a.minutes.isUnused = false
	return a.handle(a.minutes.WriteParagraph(a.screenContext(), msg))
}
