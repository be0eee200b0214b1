package minutes

import (
	"thuky/meeting"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/countview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// resultsToCompare lists, for the question before signing, each result whose words differ from those
// that were declared, or from those of the record.
func resultsToCompare(c *ui.Context) (l bulletList) {
	m := c.Meeting
	if c.VisibleToRoom {
		m = m.Public()
	}

	for _, r := range append(changesSinceDeclaration(c, m), EditedResults(c, m, AllDocuments())...) {
		r.Hers.Words = c.PrivateNote(r.Hers.Words)
		l.addIf(true, text.PlainTextOnOneLine(r.Section))
		for _, line := range append(r.Hers.Lines(), r.Record.Lines()...) {
			l = append(l, "  "+text.PlainTextOnOneLine(line))
		}
	}
	return l
}

// changesSinceDeclaration returns the words of results that were corrected after the vote, and the
// outcomes of confidential votes that the secretary reported in public. All documents agree on these.
func changesSinceDeclaration(c *ui.Context, m *meeting.Meeting) (results []EditedResult) {
	for _, r := range m.Rounds {
		add := func(declared, printed string) {
			results = append(results, EditedResult{
				Section: roomview.VoteHeading(c.Frame, r),
				Hers:    Side{Words: c.T(text.SignPrinted, printed)},
				Record:  Side{Words: c.T(text.SignRecorded, declared)},
			})
		}

		for _, change := range m.Rewordings(r) {
			if !change.IsSpelling && change.Was != "" {
				add(c.PrivateNote(change.Was), change.Now)
			}
		}
		if session, _ := m.ClosedSession(r.Item); session.Outcome != "" && r.State == meeting.Declared {
			add(countview.OutcomeText(c.Frame, m, r, r.Verdict), session.Outcome)
		}
	}
	return results
}
