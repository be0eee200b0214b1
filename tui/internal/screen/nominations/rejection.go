package nominations

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/rejection"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// As a nominee, "Re-open nominations" could be elected. The secretary is therefore asked whether such
// words mean the ballot paper's own line, which takes no seat.

// isRejection reports whether n is words such as "Re-open nominations".
func isRejection(n meeting.Nominee) bool { return rejection.Is(n.Name) }

// ballotLineRows returns a row for each line that rejects every candidate for e. A row adds that line to
// the ballot paper, and nominates the real names in list. The result is nil if list has only real names.
func ballotLineRows(c *ui.Context, e *meeting.Election, list reading) (rows []dialog.Option) {
	if !slices.ContainsFunc(list, isRejection) {
		return nil
	}

	standing := c.Meeting.Candidates(e)
	list = slices.DeleteFunc(slices.Clone(list), func(n meeting.Nominee) bool {
		return isRejection(n) || (n.Unit != "" && isCandidate(standing, n.Unit))
	})
	for _, nobody := range meeting.Nobodies() {
		rows = append(rows, ballotLineRow(c, e, nobody, list))
	}
	return rows
}

// ballotLineRow returns the row that adds the line nobody to the ballot paper of e, and nominates list.
func ballotLineRow(c *ui.Context, e *meeting.Election, nobody meeting.Nobody, list reading) dialog.Option {
	label := c.T(text.BallotLineAdd, nobody.Name())
	row := dialog.Option{Label: label, PublicLabel: label, Result: resumeNominating(e.ID)}

	var bodies []meeting.Body
	if len(list) > 0 {
		row.Label = c.T(text.BallotLineWithNames, nobody.Name())
		bodies = nominationsOf(c, e, list)
	}
	if e.Rule.Nobody != nobody {
		changed := meeting.ElectionChanged{NewElection: e.NewElection}
		changed.Rule.Nobody = nobody
		bodies = append(bodies, changed)
	}
	if bodies == nil { // the ballot paper has the line already
		return row
	}

	var err error
	if row.Result, err = c.RecordTogether(bodies, row.Result); err != nil {
		row.DisabledReason = c.Explain(err)
	}
	return row
}

// askAboutBallotLine returns nominateAll, which nominates the pasted list for e. If list has words that reject every
// candidate, it returns the question what they mean instead.
func askAboutBallotLine(c *ui.Context, e *meeting.Election, list reading, nominateAll request.Request) request.Request {
	answers := ballotLineRows(c, e, list)
	if answers == nil {
		return nominateAll
	}

	answers = append(answers, dialog.Option{Label: c.T(text.BallotLineIsName), Result: nominateAll})
	question := c.T(text.BallotLineAsk, list[slices.IndexFunc(list, isRejection)].Name)
	return ui.OpenDialog{Dialog: dialog.NewPick(question, answers, nil).Unselected()}
}
