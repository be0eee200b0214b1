package minutes

import (
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// TidyPunctuationAction returns the command that suggests where to add capital
// letters and full stops in the text that the secretary typed into the minutes.
func TidyPunctuationAction(c *ui.Context) ui.Action {
	return ui.Action{
		Command: text.TidyName, DisabledReason: c.CheckMinutesEditable,
		Do: func() request.Request { return ui.TidyMinutes{} },
	}
}

// A TidiedLine is a line of the minutes before and after tidying.
type TidiedLine struct{ Before, After string }

// LinesChangedByTidying returns each line of the minutes that the proposed
// corrections would change, with its text before and after. The lines keep
// their order.
func LinesChangedByTidying(proposals []minutes.Tidying) (lines []TidiedLine) {
	for _, t := range proposals {
		for i, before := range t.Before {
			if before != t.After[i] {
				lines = append(lines, TidiedLine{before, t.After[i]})
			}
		}
	}
	return lines
}

// CountUntidyLines returns the number of lines that [TidyPunctuationAction]
// would change. It is 0 once the minutes are signed.
func CountUntidyLines(c *ui.Context) int {
	if c.CheckMinutesEditable() != nil {
		return 0
	}
	return len(LinesChangedByTidying(minutes.ProposeTidying(c.Meeting, c.Entries())))
}

// untidyTextReminderLines returns extra lines for a confirmation dialog. They
// remind the user that [TidyPunctuationAction] can add missing capitals and
// full stops to the minutes. It returns nil if none are missing.
func untidyTextReminderLines(c *ui.Context) []string {
	if n := CountUntidyLines(c); n > 0 {
		return []string{"", c.T(text.TidyReminder, n)}
	}
	return nil
}
