package minutes

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/tally"
)

func TestEntry_KnowsDecimalVotes(t *testing.T) {
	r := &meeting.Round{
		Rule: tally.Rule{Weighted: true}, Weighting: meeting.Weighting{Measure: meeting.FloorArea, Decimals: 2},
		Verdict: tally.Verdict{Names: []tally.NameResult{{Agree: 13670, Base: 20000}}},
	}
	for line, want := range map[string]bool{
		"Carried with 136.7 of 200 votes.": false,
		"Có 136,7 phiếu tán thành.":        false,
		"Carried with 13670 votes.":        true,
	} {
		e := &Entry{Lines: []string{line}, round: r}
		if got := e.hasNumberNotInRecord(nil); got != want {
			t.Errorf("hasNumberNotInRecord(%q) = %t, want %t", line, got, want)
		}
	}
}
