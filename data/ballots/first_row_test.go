package ballots_test

import (
	"strings"
	"testing"

	"thuky/data/ballots"
)

func TestCount_NeverLosesFirstPaperSilently(t *testing.T) {
	const (
		ordinary   = `{"base": "valid", "quota": 2}`
		graded     = `{"base": "valid", "levels": ["Good", "Fair", "Poor"]}`
		cumulative = `{"base": "valid", "system": "cumulative", "quota": 3}`

		refused, named, counted = "looks like a ballot paper", "was read as the heading", " valid. "
	)
	one, two := ballots.Layout{Columns: []int{1}}, ballots.Layout{Columns: []int{1, 2}}
	grid := ballots.Layout{Columns: two.Columns, Shape: ballots.ColumnPerCandidate}
	for _, c := range []struct {
		rule, table string
		layout      ballots.Layout
		want        string
	}{
		{ordinary, "Alma Reed\nBoris Quill\nAlma Reed\n", one, refused},
		{ordinary, "ALMA REED\nBoris Quill\nAlma Reed\n", one, refused},
		{ordinary, "Alma;Boris,t\nBoris,t\nCleo;Alma,t\n", one, refused},
		{ordinary, "Yes\nNo\nYes\n", one, refused},
		{ordinary, "No\nYes\nYes\n", one, refused},
		{ordinary, "Alma,\nBoris,late\nAlma,\nCleo,\n", one, "line 1, column 1: this row " + refused},
		{ordinary, "x,\n,x\n", two, "has no heading"},
		{ordinary, "1,0\n0,1\n", two, refused},
		{ordinary, "x,x\nx,-\n", two, refused},
		{graded, "Good,Poor\nPoor,Good\n", two, refused},
		{cumulative, "2,1\n1,2\n", two, refused},
		{runOff, "2,1\n1,2\n", grid, refused},
		{runOff, "alma,Boris\nBoris,Alma\n", two, refused},

		{ordinary, "Cleo\nAlma\nBoris\n", one, "Line 1, “Cleo”, " + named},
		{ordinary, "Approve,Voter\nApprove,1\nReject,2\n", one, named},
		{`{"base": "valid", "levels": ["A", "B"]}`, "A,B\nB,A\n", two, named},
		{ordinary, "For,Against\nx,\n,x\n", two, named},
		{graded, "Fair,Poor\nGood,Good\n", two, named},
		{cumulative, "3,0\n1,2\n", two, named},
		{runOff, "1,2\n1,2\n2,1\n1,2\n", grid, named},
		{runOff, "Cleo,Alma\nAlma,Boris\n", two, named},

		{ordinary, "Alma,Boris\nx,\n", two, counted},
		{ordinary, "paper,invalid,1\n1,,1\n", ballots.Layout{}, counted},
		{runOff, "1st choice,2nd choice\nAlma,Boris\n", two, counted},
	} {
		got := countWithLayout(t, c.rule, c.table, c.layout)
		if !strings.Contains(got, c.want) || (c.want == counted && strings.Contains(got, named)) {
			t.Errorf("%q: %s; want %q", c.table, got, c.want)
		}
	}
}

func TestCount_WordsAmongRanks(t *testing.T) {
	for _, rows := range []string{"1,2,W\n1,W,W\n2,1,3\n1,3,2\nW,2,1\n", "1,W,W\n1,W,W\nW,1,W\nW,W,W\nW,W,W\n"} {
		for _, layout := range []ballots.Layout{{}, {Columns: []int{1, 2, 3}}} {
			for word, want := range map[string][2]string{
				"No opinion": {"[Alma]", "Alma; Boris; Cleo"},
				"NO OPINION": {"[Alma]", "Alma; Boris; Cleo"},
				"Pass":       {"line 2", `"Pass" is not a rank`},
				"skipped":    {"line 2", `"skipped" is not a rank`},
			} {
				table := "Alma,Boris,Cleo\n" + strings.ReplaceAll(rows, "W", word)
				got := countWithLayout(t, runOff, table, layout)
				if !strings.Contains(got, want[0]) || !strings.Contains(got, want[1]) {
					t.Errorf("%q, %v: %s; want %q", table, layout, got, want)
				}
			}
		}
	}
}
