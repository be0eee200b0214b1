package ballot

import "thuky/meeting/tally"

// Grader is a [Type] that rates every line instead of choosing winners. Such a
// vote has one round, no seats and no run-off. Screens and documents report
// [Result.Findings], and never call anybody elected or proposed for an award.
type Grader interface {
	Type

	// Levels returns the names of the levels that a line can end at, best first.
	// It returns nil if the vote gives only figures.
	Levels() []string
	// Grades returns the level of each line of v, counting from 1. It is 0 for a
	// line that the votes leave to the meeting, as in a tie.
	Grades(v tally.Verdict) []int
	// Regraded is like [Type.Result], after the meeting has given each line the
	// level in "decided". A line whose entry is 0 keeps the level of its votes.
	Regraded(w Wording, v tally.Verdict, decided []int) Result
}

// GraderOf returns the type of ballot paper that the rule r uses, if that type
// grades every candidate instead of choosing winners. Otherwise it reports
// false.
func GraderOf(r tally.Rule) (Grader, bool) {
	if r.Paper == "" {
		return nil, false
	}
	grader, ok := Of(r).(Grader)
	return grader, ok
}

// RatesEveryLine reports whether a vote under the rule r rates every line instead of
// choosing winners.
func RatesEveryLine(r tally.Rule) bool {
	_, ok := GraderOf(r)
	return ok
}
