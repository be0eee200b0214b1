package command

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"github.com/charmbracelet/x/exp/golden"

	"thuky/meeting/lang"
)

func TestTerminal_PrintsAlignedTables(t *testing.T) {
	t.Parallel()
	const width = 80
	db := filepath.Join(t.TempDir(), "a.db")
	runThuky(t, "--db", db, "restore", "../../data/archive/testdata/archive-2.jsonl")
	var out strings.Builder
	for _, code := range lang.Codes() {
		for _, args := range [][]string{
			{"list"}, {"verify"}, {"verify", "--fingerprint", "96 c7c3 3eed 6713 8d39"}, {"summary"},
		} {
			out.WriteString("$ thuky " + strings.Join(args, " ") + "\n")
			p := &program{out: &output{w: &out, width: width}, errOut: &out, errIsTerminal: true}
			if status := p.run(append(args, "--db", db, "--lang", code)); status != exitOK {
				t.Errorf("%q: exit status %d", args, status)
			}
		}
	}
	for line := range strings.Lines(out.String()) {
		if ansi.StringWidth(line) > width {
			t.Errorf("too wide: %s", line)
		}
	}
	golden.RequireEqual(t, out.String())
}

func TestPrintTable_KeepsWordsWholeOnNarrowTerminal(t *testing.T) {
	t.Parallel()
	var out strings.Builder
	p := &program{out: &output{w: &out, width: 5}}
	p.printTable(
		[]column{{lang.Same("Name"), wrapped}, {lang.Same("Empty"), wrapped}, {lang.Same("N"), rightAligned}},
		[][]string{{"Riverside Chess Club", "", "7"}, {"", "", "12"}},
	)
	want := "NAME        N\nRiverside   7\nChess\nClub\n           12\n"
	if out.String() != want {
		t.Errorf("got\n%swant\n%s", out.String(), want)
	}
}
