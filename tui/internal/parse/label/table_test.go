package label_test

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/parse/label"
)

func TestReadActionTable_MergedCellReachesEachAction(t *testing.T) {
	table, _ := label.ReadActionTable([]string{
		"| Task | Owner | Due |", "|---|", "| Paint | Ann | 5 May |", "| Sweep |^^ Ann |^^ 5 May |",
	})
	if got := strings.Join(table.Lines(lang.English), "\n"); strings.Count(got, "(owner: Ann; due: 5 May)") != 2 {
		t.Errorf("got %q", got)
	}
}
