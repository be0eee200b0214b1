package tui

import (
	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// typingHint returns a few words that say where the secretary's next word will go. The room may read
// them. It returns "" outside an open meeting, and in a dialog that keeps whatever she types.
func (a *App) typingHint(c *ui.Context) string {
	top := a.dialogs.Top()
	if _, hasLine := dialog.LineOf(top, a.nextStep.HasOpened(top)); !a.isTakingMinutes() || (top != nil && !hasLine) {
		return ""
	}
	place := a.nameOfPlaceForTyping(c)
	switch {
	case top != nil, a.voteCapturesDigits(c) && a.screenWaitsFor(c) != typing.ForNothing:
		return c.T(text.TypingSentence, place)
	case a.takesName(c):
		return c.T(text.TypingName, place)
	default:
		return c.T(text.TypingWrites, place)
	}
}

// typingHintBeside returns the hint for the first row of the strip s. It returns "" if the title leaves
// no space, or if s has an input or a question, whose cursor or keys say where text goes.
func (a *App) typingHintBeside(c *ui.Context, s widget.ControlStrip) string {
	const gaps = 6
	hint := a.typingHint(c)
	if s.Input != nil || a.dialogs.Top() != nil || widget.Width(s.Title+s.Position+hint)+gaps > c.W {
		return ""
	}
	return hint
}

// nameOfPlaceForTyping returns the name of the place that takes the next paragraph, such as "item 3".
func (a *App) nameOfPlaceForTyping(c *ui.Context) string {
	place := ui.EditMinutes{Section: a.sectionForTyping(c)}
	if a.showsEditor() {
		place = ui.EditMinutes{Section: a.minutes.SectionAtCursor()}
	}
	it := c.Meeting.Item(place.Section.AgendaItemID())
	switch {
	case isConfidentialPlace(c.Meeting, place):
		return c.T(text.TypingConfidential)
	case !a.showsEditor() && a.speechForTyping(c) != nil:
		return c.T(text.TypingSpeech)
	case it != nil && c.Meeting.AwaitsDirections(it):
		return c.T(text.TypingDirections)
	case it == nil || text.ItemNumber(c.Meeting, it) == "":
		return c.T(text.TypingMinutes)
	}
	return c.T(text.TypingItem, text.ItemNumber(c.Meeting, it))
}
