package command

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/meeting/paper/awards"
)

func TestWriteSummary_PrintsDecimalVotes(t *testing.T) {
	t.Parallel()
	rows := []awards.Proposed{
		{Meeting: "flats", Name: "Alma", Votes: 13670, Of: 120455, Decimals: 2},
		{Meeting: "club", Name: "Boris & Cleo", Votes: 1300, Of: 2500},
	}
	for name, test := range map[string]struct {
		width  int
		asJSON bool
		want   []string
	}{
		"terminal": {width: 100, want: []string{"136.7/1204.55", "1300/2500"}},
		"pipe":     {want: []string{"\t136.7\t1204.55\t", "\t1300\t2500\t"}},
		"JSON": {asJSON: true, want: []string{
			`"votes": 136.7,`, `"of": 1204.55`, `"name": "Boris & Cleo", "rank": 0, "votes": 1300, "of": 2500, "rule"`,
		}},
	} {
		var out strings.Builder
		p := &program{out: &output{w: &out, width: test.width}, errOut: &out, lang: lang.English}
		if err := p.writeSummary(rows, "", test.asJSON); err != nil {
			t.Fatal(err)
		}
		got := strings.ReplaceAll(out.String(), "\n    ", " ")
		for _, want := range test.want {
			if !strings.Contains(got, want) || strings.Contains(got, "decimals") {
				t.Errorf("%s: want %q and no scale in\n%s", name, want, got)
			}
		}
	}
}
