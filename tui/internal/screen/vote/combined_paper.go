package vote

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// combinedPaperQuestion returns a question with two choices. The default puts
// all the given elections on one combined ballot paper. The other opens a vote
// on the election e alone.
func combinedPaperQuestion(
	c *ui.Context, e *meeting.Election, elections []*meeting.Election,
) ui.Question[startAnswers] {
	names := slice.Map(elections, func(o *meeting.Election) string { return o.Name })
	label := func(combined bool) string {
		if combined {
			return c.T(text.CombinedPaperHeading, len(elections))
		}
		return c.T(text.CombinedPaperAlone, e.Name)
	}
	q := ui.ChoiceQuestion(text.CombinedPaperLabel, "", []bool{true, false}, true, label,
		func(a *startAnswers, combined bool) { a.combined = combined })
	q.Choice.Notes, q.RarelyChanged = []string{strings.Join(names, "; "), ""}, true
	return q
}

// combinedPaperOpenedEvent returns the event payload that opens a vote on each
// of the given elections, all on one ballot paper. The first vote gets the given ID.
func combinedPaperOpenedEvent(c *ui.Context, id meeting.ID, elections []*meeting.Election) meeting.RoundOpened {
	body := meeting.RoundOpened{ID: id, Election: elections[0].ID}
	for _, e := range elections[1:] {
		body.With = append(body.With, meeting.RoundOpened{ID: c.NewID(), Election: e.ID})
	}
	return body
}

// rulePassageForRow returns a passage with the voting rule for the candidate in
// the given row. On a combined ballot paper, that is the rule of their election.
func rulePassageForRow(c *ui.Context, r *meeting.Round, row int) widget.Passage {
	for _, part := range r.Parts() {
		row -= len(part.Candidates)
		if row < 0 && part != r {
			return widget.NewPassage(widget.Faint.Span(part.Subject + ": " +
				text.FormatRuleShort(c, part.Method, part.Rule) + "."))
		}
	}
	return rulePassage(c, r)
}

// describeInvalidPart explains why p, a ballot paper that covers several
// elections, is invalid for one of them. It names that election, preferring one
// that is wrongly marked to one that is still blank. It returns "" if p is
// valid for all of them.
func describeInvalidPart(c *ui.Context, r *meeting.Round, p meeting.Paper) string {
	description := ""
	for part, marks := range r.Split(p.Marks) {
		reason := part.Invalid(meeting.Paper{Marks: marks})
		if reason == "" {
			continue
		}
		if description == "" || reason != tally.ReasonBlank {
			description = part.Subject + ": " + text.InvalidPaperReason(c.Lang, reason)
		}
	}
	return description
}

// totalsOnSamePaper returns the tellers' totals for another vote on the ballot paper of r, or nil
// if there are none.
func totalsOnSamePaper(c *ui.Context, r *meeting.Round) *tally.Totals {
	for _, part := range c.Meeting.OnSheet(r) {
		if part.ID != r.ID && part.Totals != nil {
			return part.Totals
		}
	}
	return nil
}

// checkSamePapersReturned returns an error if another vote on the ballot paper of r has a different
// number of papers returned. Totals that are entered again are exempt, because the secretary can only
// correct one vote at a time.
func checkSamePapersReturned(c *ui.Context, r *meeting.Round, returned int) error {
	if other := totalsOnSamePaper(c, r); other != nil && other.Returned != returned && r.Totals == nil {
		return lang.Errorf(tally.ErrTotals, text.CombinedPaperReturned, other.Returned)
	}
	return nil
}
