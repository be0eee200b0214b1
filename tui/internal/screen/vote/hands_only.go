package vote

import (
	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/tally"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// parseHandCountsIfAttendanceUnknown parses a show of hands on one candidate or
// motion, such as "12 3 1" (for, against, abstaining). It is for a vote r in
// which the number of members present is unknown.
//
// A missing number cannot then be found by subtraction. The hands against are
// therefore required, unless the candidate with the most votes simply wins.
func parseHandCountsIfAttendanceUnknown(r *meeting.Round, candidateIndex int, s string) (v tally.Votes, err error) {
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

// maxVotersOnAnyCandidate returns the most members who were counted on any one
// candidate in a show of hands. It includes those for, against, abstaining, and
// barred from voting on that candidate.
func maxVotersOnAnyCandidate(votes []tally.Votes) (most int) {
	for _, v := range votes {
		most = max(most, v.Agree+v.Disagree+v.None+v.Recused)
	}
	return most
}
