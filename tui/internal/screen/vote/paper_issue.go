package vote

import (
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// enterBallotPapersIssuedAction returns the action that records or corrects the
// number of ballot papers issued for r.
func enterBallotPapersIssuedAction(c *ui.Context, r *meeting.Round) ui.Action {
	issued := 0
	if r.Issued != nil {
		issued = *r.Issued
	}
	var probeVotes meeting.Votes
	if r.Rule.Weighted {
		probeVotes = 1
	}
	check := c.CheckFunc(meeting.PapersIssued{Round: r.ID, Issued: issued + 1, Votes: probeVotes})
	return ui.DialogAction([]string{"ctrl+o"}, text.IssueEdit, check, func() dialog.Dialog {
		if r.Rule.Weighted {
			return issuedPapersAndVotesForm(c, r)
		}
		n := issued
		if n == 0 {
			n = r.Voters()
		}
		fields := []dialog.Field{
			{Label: text.IssuedLabel, Value: strconv.Itoa(n), Hint: c.T(text.IssuedHint, r.Voters())},
		}
		if r.Unknown.Present { // there is no number to propose
			fields[0].Hint = ""
			if r.Issued == nil {
				fields[0].Value = ""
			}
		}
		if r.Method == meeting.SecretPapers { // documents list the papers in the order of entry
			fields[0].Hint = strings.TrimSpace(fields[0].Hint + " " + c.T(text.ShuffleHint))
		}
		return c.NewForm(c.T(text.IssueEdit), fields, func(val []string) (meeting.Body, error) {
			n, err := ui.ParseInt(val[0])
			return meeting.PapersIssued{Round: r.ID, Issued: n}, err
		})
	}).AsStep(meeting.Due{Duty: meeting.IssuePapers, Round: r})
}

// issuedPapersAndVotesForm returns a form for how many ballot papers were
// handed out in the vote r, and how many votes they carry. It is for voters
// with unequal votes, as with shares.
func issuedPapersAndVotesForm(c *ui.Context, r *meeting.Round) dialog.Dialog {
	papers, votes := r.CountCardsWithVotes(), r.InVotes.Voters
	hint := strings.TrimSpace(c.T(text.IssuedCardsHint, papers, formatVotes(c, r, votes)) + " " +
		identifiableVotersWarning(c, r))
	if r.IssuedVotes > 0 {
		papers, votes = tally.Papers(*r.Issued), r.IssuedVotes
	}
	return c.NewForm(c.T(text.IssueEdit), []dialog.Field{
		{Label: text.IssuedLabel, Value: strconv.Itoa(int(papers)), Hint: hint},
		{Label: text.IssuedVotesLabel, Value: formatVotes(c, r, votes), Hint: hint},
	}, func(values []string) (_ meeting.Body, err error) {
		b := meeting.PapersIssued{Round: r.ID}
		if b.Issued, err = ui.ParseInt(values[0]); err != nil {
			return nil, &dialog.FieldError{Field: 0, Err: err}
		}
		if b.Votes, err = parseVotes(c, r, values[1]); err != nil {
			return nil, &dialog.FieldError{Field: 1, Err: err}
		}
		return b, nil
	})
}

// identifiableVotersWarning returns a warning if some voters in the secret vote
// r can be identified by the number of votes on their ballot papers. Otherwise
// it returns "".
func identifiableVotersWarning(c *ui.Context, r *meeting.Round) string {
	if n := r.CountPapersThatRevealVoter(); n > 0 {
		return c.T(text.TraceableWarning, n, r.CountCardsWithVotes())
	}
	return ""
}
