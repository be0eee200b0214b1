package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/countview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// rewordedResults lists each result whose words differ from those that were declared, or that the
// secretary has put in her own words, beside the recorded result.
func rewordedResults(c *ui.Context) (l bulletList) {
	m := c.Meeting
	if c.VisibleToRoom {
		m = m.Public()
	}
	for _, r := range m.Rounds {
		var lines []string
		compare := func(recorded, printed string) {
			lines = append(lines, "  "+c.T(text.SignRecorded, text.PlainTextOnOneLine(recorded)),
				"  "+c.T(text.SignPrinted, text.PlainTextOnOneLine(printed)))
		}
		for _, change := range m.Rewordings(r) {
			if !change.IsSpelling && change.Was != "" {
				compare(c.PrivateNote(change.Was), change.Now)
			}
		}
		if own := ownWordsOn(m, r); own != "" && r.State == meeting.Declared {
			compare(countview.OutcomeText(c.Frame, m, r, r.Verdict), c.PrivateNote(own))
		}
		l.addIf(lines != nil, text.PlainTextOnOneLine(roomview.VoteHeading(c.Frame, r)))
		l = append(l, lines...)
	}
	return l
}

// ownWordsOn returns all that the minutes print about the vote r in the secretary's words. For a
// confidential vote, that includes the outcome that she reported in public.
func ownWordsOn(m *meeting.Meeting, r *meeting.Round) string {
	session, _ := m.ClosedSession(r.Item)
	lines := []string{session.Outcome}
	for _, key := range m.PassagesOn(r) {
		if w := m.Wording(key); !w.Omit {
			lines = append(lines, slices.DeleteFunc(slices.Clone(w.Lines), func(line string) bool {
				return strings.Contains(line, "|") && slices.Contains(w.Was, line) // an unchanged row of a table
			})...)
		}
	}
	return strings.TrimSpace(strings.Join(lines, " "))
}
