package setup

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// pageTextQuestions returns the questions for the text at the top and the foot of every printed page.
func pageTextQuestions(f widget.Frame, style meeting.HouseStyle) []documentQuestion {
	question := func(label lang.Text, field func(*meeting.HouseStyle) *[]string) documentQuestion {
		return ui.ParsedQuestion(label, strings.Join(*field(&style), "\n"), f.T(text.PageTextHint),
			func(s *documentSettings, lines string) error {
				*field(&s.Style) = ui.NonBlankLines(lines)
				return nil
			}).WithLines(3)
	}
	return []documentQuestion{
		question(text.PageHeader, func(s *meeting.HouseStyle) *[]string { return &s.PageHeader }).
			WithID(text.PageHeaderField),
		question(text.PageFooter, func(s *meeting.HouseStyle) *[]string { return &s.PageFooter }),
	}
}
