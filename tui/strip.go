package tui

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/console/keyhelp"
	"thuky/tui/internal/console/nextstep"
	"thuky/tui/internal/console/projector"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// focusedPrivateInput returns the private input that has the focus below the
// slide, or the zero value if there is none.
func (a *App) focusedPrivateInput() projector.PrivateInput {
	if !a.isConsoleCovered() {
		return projector.PrivateInput{}
	}
	c := a.screenContext()
	s := a.secretaryControlsBelowSlide(c)
	switch top, item := a.dialogs.Top(), a.itemOfPublicWriting(c); {
	case !s.HasPrivateInput():
		return projector.PrivateInput{}
	case item != "":
		return projector.PrivateInput{Item: item, IsLine: s.Input.IsWriting}
	case s.Input.IsWriting:
		return projector.PrivateInput{IsLine: true}
	case top != nil:
		return projector.PrivateInput{Dialog: top, Label: s.Input.Label, Part: s.Input.Part}
	}
	return projector.PrivateInput{Screen: a.screens.index + 1, Label: s.Input.Label, Part: s.Input.Part}
}

// itemOfPublicWriting returns the item in whose minutes or speeches the secretary is writing. It
// returns "" if she is anywhere else, or if the text is confidential.
func (a *App) itemOfPublicWriting(c *ui.Context) meeting.ID {
	note, inNote := a.dialogs.Top().(*editor.NoteDialog)
	inLine := a.lineView(c).IsText()
	if !inNote && !inLine && !a.isEditingMinutes() {
		return ""
	}
	switch in := a.redactControlStrip(c, a.unredactedControlStrip(c)).Input; {
	case in != nil && in.IsWriting && inLine:
		return a.sectionForTyping(c).AgendaItemID()
	case in == nil || in.DrawEditor == nil:
		return ""
	case !inNote:
		return ui.OrZero(a.minutes.AgendaItemAtCursor(c.Meeting)).ID
	}
	key, _ := note.InputToAutosave()
	for _, speech := range c.Meeting.Speeches {
		if ui.NoteDraftKey(speech.ID) == key {
			return speech.Item
		}
	}
	return ""
}

// secretaryControlsBelowSlide returns the content of the control strip, the
// secretary's three rows below the slide. It comes from the top dialog, or else
// the current screen, and has no confidential text.
func (a *App) secretaryControlsBelowSlide(c *ui.Context) widget.ControlStrip {
	s := a.withoutUnreadWinners(c, a.redactControlStrip(c, a.unredactedControlStrip(c)))
	a.room.ApplyWritingChoice(s.Input)
	if s.HasPrivateNote() {
		s.Title, s.Keys = a.t(text.PrivateNoteStrip), []string{"enter"}
	}
	// An unmarked ballot paper has nothing to reveal, and the count needs the same
	// key for its result.
	isEmpty := s.Input != nil && s.Input.Text == "" && !a.room.Strip().IsRevealing()
	if isEmpty && a.dialogs.Top() == nil && a.isMarkingPaper(c) {
		s.Input.Private = false
	}
	return s
}

// unredactedControlStrip returns the content of the secretary's three rows
// below the audience's slide. The content comes from the top dialog, or else
// from the current screen. It may include confidential text, so it must not be
// drawn as it is.
func (a *App) unredactedControlStrip(c *ui.Context) widget.ControlStrip {
	line, screen := a.lineView(c), a.screens.current()
	if top := a.dialogs.Top(); top != nil {
		return line.StripOfDialog(c.Frame, top)
	}
	if own, ok := screen.(ui.StripScreen); ok {
		return line.AddToStrip(c.Frame, own.ToControlStrip(c))
	}
	return line.AddToStrip(c.Frame, screen.Page(c).ToControlStrip(c.Frame, a.t(ui.ScreenNames[a.screens.index])))
}

// handleShowTextAndPageDownKeys handles the two keys of the control strip below
// the slide: Ctrl+R reveals private text, and PgDn turns the page of a long
// message. It reports whether it consumed the key.
func (a *App) handleShowTextAndPageDownKeys(key string) (used bool) {
	if !a.isConsoleCovered() {
		return false
	}
	strip := a.room.Strip()
	if key == "pgdown" && a.drawControlStrip(roomview.Footer{}, "").MessagePages > 1 {
		strip.TurnMessage()
		return true
	}
	strip.Wake(a.opts.Now())
	if slices.Contains(nextstep.Keys, key) || pageSteps[key] != 0 { // these only move the meeting on
		strip.Rest()
	}
	if key != projector.RevealKey {
		return false
	}
	focused := a.focusedPrivateInput()
	strip.ToggleReveal(focused)
	return focused != projector.PrivateInput{}
}

// drawControlStrip draws the secretary's control strip below the slide. A question
// may cover the slide's footer, so the strip repeats its notice and page number.
func (a *App) drawControlStrip(footer roomview.Footer, pageLabel string) (strip projector.DrawnStrip) {
	c := a.screenContext()
	colours := a.Theme.SlideName(a.room.Colours(a.roomContext()))
	c.Theme = a.Theme.ForStrip(colours, roomview.PanelColour(colours))
	s := a.secretaryControlsBelowSlide(c)
	if a.isStripAtRest(s) {
		strip.Rows = []string{"", quietly(c.Frame, a.restingRow(c)), ""}
	} else {
		keys, report := a.controlStripKeyRow(c, s)
		s.Message = append(s.Message, report)
		status := a.controlStripStatus(c.Frame, footer, pageLabel)
		if status == "" {
			status = quietly(c.Frame, a.typingHintBeside(c, s))
		}
		strip = a.room.Strip().Draw(c.WithSize(c.W, a.H), s, projector.Surround{
			Status: status, Keys: keys, Asks: a.dialogs.Top() != nil,
		})
	}
	for i, row := range strip.Rows {
		strip.Rows[i] = widget.StyleNested(c.Theme.Band, widget.Fit(" "+row, a.W))
	}
	return strip
}

// controlStripStatus returns the slide's page number and any status badges (such
// as a warning that saving failed). This text appears at the top
// right of the secretary's controls, below the audience's slide.
func (a *App) controlStripStatus(f widget.Frame, footer roomview.Footer, pageLabel string) string {
	var badges []string
	if a.room.Strip().IsRevealing() {
		badges = append(badges, f.Theme.Warn.Reverse(true).Render(" "+a.t(text.StripRevealed)+" "))
	}
	if a.saves.unsavedReason() != "" {
		badges = append(badges, f.Theme.Bad.Reverse(true).Render(" "+a.t(text.SaveFailed)+" "))
	} else if badge, _ := a.stick.Badge(a.consoleFrame(), a.watchedMeeting()); badge != "" {
		badges = append(badges, f.Theme.Warn.Render(widget.Strip(badge)))
	}
	if footer.ShortNotice != "" {
		badges = append(badges, f.Theme.Badge.Render(footer.ShortNotice))
	}
	return widget.JoinCells(f.RenderTone(widget.Plain, pageLabel), widget.JoinCells(badges...))
}

// controlStripKeyRow returns the third row of the control strip, with key hints on the
// left and the next step on the right. A short status message replaces the
// hints. An error or a long message does not go in the row; it is returned
// separately, as a message.
func (a *App) controlStripKeyRow(c *ui.Context, s widget.ControlStrip) (row string, overflow widget.Span) {
	step, hints := a.controlStripNextStepAndHints(c)
	line := a.lineView(c)
	if a.isLineConfidential(c) {
		line = line.WithoutAnswer()
	}
	hints = line.Hints(hints)
	step = widget.JoinCells(a.nextPageHint(), widget.Truncate(step, a.stripStepWidth()))
	width := c.W - widget.Width(step) - 1
	left := quietly(c.Frame, a.formatControlStripKeyHints(c, s, hints, width))
	_, report := a.statusText()
	if report == "" {
		_, report = a.systemWarning()
	}
	switch {
	case a.status.isError && a.mustHideFromAudience(c, a.status.text):
		overflow = widget.Bad.Span("! " + a.t(a.hiddenError(c, text.ConfidentialHidden)))
	case a.mustHideFromAudience(c, a.status.text), a.quotesSecret(report): // the key hints stay
	case a.status.isError:
		overflow = widget.Bad.Span("! " + a.status.text)
	case widget.Width(a.status.text) > width:
		overflow = widget.Plain.Span(a.status.text)
	case a.status.text != "", report != "" && a.dialogs.Top() == nil:
		// A warning may last an hour, so it must not cover the slide.
		left = c.Theme.Strong.Render(widget.Truncate(name.Normalize(report), width))
	}
	return widget.JoinLeftRight(left, quietly(c.Frame, step), c.W), overflow
}

// stripStepWidth returns the most cells that the next step takes in the control strip.
func (a *App) stripStepWidth() int { return a.W * 2 / 3 }

// controlStripNextStepAndHints returns the key hints that the secretary sees
// below the audience's slide.
//
// step is the label of F4, the key for the next step. It is "" if F4 does
// nothing in the open dialog. hints lists the other keys.
func (a *App) controlStripNextStepAndHints(c *ui.Context) (step string, hints []keyhelp.Hint) {
	top, keys := a.dialogs.Top(), a.keyContext(c)
	if top == nil {
		next := a.nextStepAction(c)
		actions := a.screens.current().Actions(c)
		hints = append(keys.ActionHints(actions, next), keyhelp.Hint{Key: keyhelp.MenuKeys[0], Name: text.MenuName})
		hints = append(hints, keys.RowShortcutHints(actions)...)
		for i, h := range hints {
			hints[i] = keyhelp.Hint{Key: h.Key, Name: cmp.Or(text.ShortLabels[h.Name], h.Name)}
		}
		step = keys.RenderStep(a.stepLabelForAudience(c, tactfulStep(c, next)))
		return step, hints
	}
	next, _ := top.Keys()
	if next.Name != "" {
		step = keys.RenderStep(a.audienceSafeSubmitLabel(c, next.Description))
	}
	return step, slices.DeleteFunc(keys.DialogHints(top), func(h keyhelp.Hint) bool {
		return h.Name == next.Description && h.Key != "enter"
	})
}

// formatControlStripKeyHints returns the row of key hints for s, the compact
// controls below the audience's slide. If s.Keys is set, only the hints for
// those keys are kept. A hint for leaving the slides is added. If s has private
// text, a hint for showing or hiding that text is added too. Hints that do not
// fit in width are dropped.
func (a *App) formatControlStripKeyHints(c *ui.Context, s widget.ControlStrip, hints []keyhelp.Hint, width int) string {
	hints = slices.DeleteFunc(hints, func(h keyhelp.Hint) bool { return a.quotesSecret(a.t(h.Name)) })
	hints = keyhelp.ForStrip(s, hints)
	if s.HasPrivateInput() && !s.HasPrivateNote() && !s.Input.IsSecret {
		reveal := keyhelp.Hint{Key: projector.RevealKey, Name: text.StripReveal}
		if a.room.Strip().IsRevealing() {
			reveal.Name = text.StripConceal
		}
		hints = slices.Insert(hints, 0, reveal)
	}
	beforeSpare := len(hints)
	for beforeSpare > 0 && hints[beforeSpare-1].IsSpare {
		beforeSpare--
	}
	hints = slices.Insert(hints, beforeSpare, keyhelp.Hint{Key: "f9", Name: text.StripLeave})
	return a.keyContext(c).StripRow(hints, width)
}
