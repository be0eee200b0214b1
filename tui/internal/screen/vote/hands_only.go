package vote

import (
	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/tally"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// parseHandsOnly parses the hands for, against and abstaining on candidate i,
// when the number present is unknown. No figure can be derived from the others,
// so the hands against are required unless the most votes win.
func parseHandsOnly(r *meeting.Round, i int, s string) (v tally.Votes, err error) {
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
	v.Recused = r.Recusals(r.Candidates[i])
	return v, nil
}

// mostHands returns the largest number of members who are accounted for on any
// one candidate.
func mostHands(votes []tally.Votes) (most int) {
	for _, v := range votes {
		most = max(most, v.Agree+v.Disagree+v.None+v.Recused)
	}
	return most
}
