package vote

import (
	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/tally"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// parseHandsWithoutAttendance parses the typed numbers of hands for, against
// and abstaining on one candidate of the vote r, when the number of members
// present is unknown. A missing number cannot then be worked out by
// subtraction, so the hands against are required unless the candidate with the
// most votes simply wins.
func parseHandsWithoutAttendance(r *meeting.Round, candidateIndex int, s string) (v tally.Votes, err error) {
	fields, required := ballot.SplitNumbers(s), 2
	if r.Rule.Threshold.Num == 0 && r.Title != "" {
		required = 1
	}
	counts := []*int{&v.Agree, &v.Disagree, &v.None}
	if len(fields) < required || len(fields) > len(counts) {
		return v, text.ErrHandsOnly
	}
	for j, field := range fields {
		if *counts[j], err = ui.ParseInt(field); err != nil {
			return v, err
		}
	}
	v.Recused = r.Recusals(r.Candidates[candidateIndex])
	return v, nil
}

// largestHandCount adds up the members for, against, abstaining and recused on
// each candidate, and returns the largest of these sums.
func largestHandCount(votes []tally.Votes) (most int) {
	for _, v := range votes {
		most = max(most, v.Agree+v.Disagree+v.None+v.Recused)
	}
	return most
}
