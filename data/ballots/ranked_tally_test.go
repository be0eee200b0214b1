package ballots_test

import (
	"strings"
	"testing"

	"thuky/data/ballots"
)

func TestCount_RefusesTallyBelowRankings(t *testing.T) {
	const (
		choices = "Timestamp,First choice,Second choice\n@,Cy,Di\n@,Di,Cy\n@,Cy,\n@,Di,\n@,Cy,Di\n"
		grid    = "Timestamp,Chair [Cy],Chair [Di]\n@,1,2\n@,2,1\n@,1,\n@,,1\n@,1,2\n"
		plain   = "First choice,Second choice\nCy,Di\nDi,Cy\nCy,\nDi,\nCy,Di\n"
	)
	for table, want := range map[string]string{
		choices + "\nCy,3,\nDi,2,\n": "line 8",
		choices + "Cy,3,\nDi,2,\n":   "line 7",
		choices + "3,Cy,\n2,Di,\n":   "line 7",
		choices + "Cy: 3\n":          "line 7",
		grid + "Round 1,3,2\n":       "line 7",
		plain + "\nCy,3\nDi,2\n":     "line 8",
		choices + "\n3/12/26,Cy,\n":  "[Cy] 6 valid",
		choices + "Total,5,3\n":      "[Cy] 5 valid",
	} {
		got := countWithLayout(t, runOff, strings.ReplaceAll(table, "@", "2026-12-03 10:01:00"), ballots.Layout{})
		if !strings.Contains(got, want) {
			t.Errorf("%q: got %q, want %s", table, got, want)
		}
	}
}
