package frame

import (
	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// typingHint returns a few words that say where the secretary's next word will go. The room may read
// them. It returns "" outside an open meeting, and in a dialog that keeps whatever she types.
func (s *Snapshot) typingHint(c *ui.Context) string {
	top := s.Dialogs.Top()
	if _, hasLine := dialog.LineOf(top, s.IsPrompted); !s.Screens.IsTakingMinutes() || (top != nil && !hasLine) {
		return ""
	}
	place := s.Screens.NameOfPlaceForTyping(c)
	switch {
	case top != nil, s.Screens.VoteCapturesDigits(c) && s.Screens.WaitsFor(c) != typing.ForNothing:
		return c.T(text.TypingSentence, place)
	case s.Screens.TakesName(c):
		return c.T(text.TypingName, place)
	default:
		return c.T(text.TypingWrites, place)
	}
}

// typingHintBeside returns the hint for the first row of the strip with the given content. It returns ""
// if the title leaves no space, or if there is an input or a question, whose cursor or keys say where text goes.
func (s *Snapshot) typingHintBeside(c *ui.Context, content widget.ControlStrip) string {
	const gaps = 6
	hint := s.typingHint(c)
	if content.Input != nil || s.Dialogs.Top() != nil || widget.Width(content.Title+content.Position+hint)+gaps > c.W {
		return ""
	}
	return hint
}
