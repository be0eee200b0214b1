package vote

import (
	"thuky/meeting"
	"thuky/meeting/paper/votes"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// secretDepartureWarnings returns the details of any departure from the proxies'
// instructions in the secret vote r: the cards concerned, or else the sum of the
// instructions. Only the secretary, who entered both, may read them.
func secretDepartureWarnings(c *ui.Context, r *meeting.Round) (lines []string) {
	if !r.Method.Secret() {
		return nil
	}
	check := c.Meeting.CheckInstructions(r)
	for _, d := range check.Departures {
		lines = append(lines, c.T(text.PaperDisobeys, d.Card, c.Meeting.CardHolderName(*r.Card(d.Card)),
			votes.DescribeVoteSplit(c, check.Weighting, d.Instructed)))
	}
	if lines == nil && check.Unmet {
		return []string{c.T(text.PollInstructed, votes.DescribeVoteSplit(c, check.Weighting, check.Instructed))}
	}
	return lines
}

// pileDepartureWarnings returns a warning for each card in pile that would go
// against its instructions if it were entered in r with the given marks. Only the
// secretary may read those. The room may read the advice that goes with them.
func pileDepartureWarnings(
	c *ui.Context, r *meeting.Round, marks tally.Marks, pile []meeting.PaperVotes,
) (private, advice []string) {
	for part, marks := range r.Split(marks) {
		trial := *part
		trial.Papers = nil
		for i, votes := range pile {
			trial.Papers = append(trial.Papers, meeting.Paper{Number: i + 1, Marks: marks, PaperVotes: votes})
		}
		for _, d := range c.Meeting.CheckInstructions(&trial).Departures {
			private = append(private, c.T(text.PileDisobeys, d.Card, c.Meeting.CardHolderName(*part.Card(d.Card)),
				text.PlainTextOnOneLine(part.Subject), votes.DescribeVoteSplit(c, part.Weighting, d.Instructed)))
		}
	}
	if private == nil {
		return nil, nil
	}
	return private, []string{c.T(text.PileDisobeysCheck)}
}
