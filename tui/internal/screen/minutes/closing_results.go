package minutes

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/countview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// resultsToCompare lists, for the question before signing, each result that was corrected after it was
// declared, or whose words differ from those of the record.
func resultsToCompare(c *ui.Snapshot) (l bulletList) {
	m := c.Meeting
	if c.VisibleToRoom {
		m = m.Public()
	}

	results := slices.Concat(changesSinceDeclaration(c, m), correctedResults(c, m), EditedResults(c, m, AllDocuments()))
	for _, r := range results {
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
func changesSinceDeclaration(c *ui.Snapshot, m *meeting.Meeting) (results []EditedResult) {
	for _, r := range m.Rounds {
		add := func(declared, printed string) {
			results = append(results, EditedResult{
				Section: roomview.VoteHeading(c.Frame, r),
				Hers:    Side{Words: c.T(text.SignPrinted, printed)},
				Record:  Side{Words: c.T(text.SignRecorded, declared)},
			})
		}

		for _, change := range m.Rewordings(r) {
			if !change.IsSpelling {
				add(cmp.Or(c.PrivateNote(change.Was), c.T(text.SignOtherWords)), change.Now)
			}
		}
		if session, _ := m.ClosedSession(r.Item); session.Outcome != "" && r.State == meeting.Declared {
			add(countview.OutcomeText(c.Frame, m, r, r.Verdict), session.Outcome)
		}
	}
	return results
}

// correctedResults returns the full record's note on each correction of a count, a rule or a base.
// Concise minutes omit some of these notes.
func correctedResults(c *ui.Snapshot, m *meeting.Meeting) (results []EditedResult) {
	for _, change := range m.NetResultChanges() {
		if note := minutes.ResultChangeNote(m, change); note != "" && !change.KeepsResult() {
			heading := roomview.VoteHeading(c.Frame, change.Vote())
			results = append(results, EditedResult{Section: heading, Hers: Side{Words: note}})
		}
	}
	return results
}
