package vote

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// This file has the part of the start form that asks for the ballot papers issued.

// expectedBallot returns the vote on e as it would open by secret ballot, without written votes. It
// returns nil if no such vote can open.
func (a startAnswers) expectedBallot(c *ui.Context, e *meeting.Election) *meeting.Round {
	if !a.Rule.Method.Secret() {
		methods := possibleMethods(c, e)
		at := slices.IndexFunc(methods, meeting.Method.Secret)
		if at < 0 {
			return nil
		}
		a.Rule.Method = methods[at]
	}
	if lacksTellers(c) {
		a.teller.Name = "?" // the form asks for one
	}

	changes, _ := a.ruleEvents(c, e)
	changes = append(changes, a.tellerEvents(c)...)
	opening, err := a.openingEvents(c, e, changes)
	if err != nil {
		return nil
	}
	m, err := c.PreviewAtCursor(append(changes, opening...)...)
	if err != nil {
		return nil
	}
	return m.Round(a.round)
}

// issueQuestions returns the questions about the ballot papers issued for e. They propose the figures for
// expected, which may be nil. typedWritten finds the number of written votes among the form's values.
func issueQuestions(
	c *ui.Context, e *meeting.Election, expected *meeting.Round, typedWritten func(values []string) string,
) []startQuestion {
	proposed, hint := proposedPapers(c, expected, ""), c.T(text.IssuedLater)
	if proposed != "" {
		hint = c.T(text.IssuedEraseForLater)
	}
	voters := votersHint(c, "")
	if voters != "" && !e.Rule.Weighted {
		hint = voters + " " + hint
	}

	issued := ui.TextQuestion(text.IssuedLabel, proposed, hint+" "+c.T(text.ShuffleHint),
		func(a *startAnswers) *string { return &a.issued }).AsFigure()
	issued.ShortHint, issued.TextBox.AttractsDigits = hint, true
	issued.DeriveValue = func(values []string) string { return proposedPapers(c, expected, typedWritten(values)) }
	issued.Read = issued.Read.WithMeaningOfForm(func(values []string) string {
		if withWritten := votersHint(c, typedWritten(values)); withWritten != voters {
			return withWritten + " " + c.T(text.IssuedWithWritten)
		}
		return ""
	})
	if !e.Rule.Weighted {
		return []startQuestion{issued}
	}

	if expected != nil {
		issued.Hint = cardsHint(c, expected) + " " + hint
	}
	votes := ui.TextQuestion(text.IssuedVotesLabel, proposedVotes(c, expected), issued.Hint,
		func(a *startAnswers) *string { return &a.votes }).AsFigure()
	votes.DeriveValue = func(values []string) string {
		if issued.Text(values) == "" { // both are left for later
			return ""
		}
		return proposedVotes(c, expected)
	}
	return []startQuestion{issued, votes}
}

// withoutProposedPapers returns a without the ballot papers issued, if they are still the proposal for
// expected. Papers that have yet to be printed cannot have been issued.
func (a startAnswers) withoutProposedPapers(c *ui.Context, expected *meeting.Round) startAnswers {
	if a.issued == proposedPapers(c, expected, a.written) {
		a.issued, a.votes = "", ""
	}
	return a
}

// formatPapersIssued returns the ballot papers that a would issue in the vote expected, and any votes on
// them. It returns "" if there is no such figure.
func (a startAnswers) formatPapersIssued(c *ui.Context, expected *meeting.Round) string {
	if expected == nil || !a.Rule.Method.Secret() || a.issued == "" {
		return ""
	}
	issued, err := a.papersIssued(c, expected)
	if err != nil {
		return ""
	}

	parts := []string{c.T(text.StartIssues, issued.Issued)}
	if expected.Rule.Weighted {
		parts = append(parts, c.T(text.StartIssuesVotes, formatVotes(c, expected, issued.Votes)))
	}
	return strings.Join(parts, ", ")
}
