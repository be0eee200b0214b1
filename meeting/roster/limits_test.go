package roster_test

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting/roster"
	"thuky/meeting/seeded"
)

// wideSheet returns a full-width worksheet with one cell more than
// MaxImportedCells. The format heading names each column after the first.
func wideSheet(heading string) roster.Sheet {
	headings := []string{"Member"}
	for column := 1; column < roster.MaxColumns; column++ {
		headings = append(headings, fmt.Sprintf(heading, column))
	}
	s := newSheet(headings)
	for row := range roster.MaxImportedCells / roster.MaxColumns {
		cells := slices.Repeat([]string{"-"}, roster.MaxColumns)
		cells[0] = "Branch " + strconv.Itoa(row)
		s.Lines = append(s.Lines, roster.Line{Number: row + 2, Cells: cells})
	}
	s.Lines = append(s.Lines, roster.Line{Number: len(s.Lines) + 1, Cells: []string{"Last branch"}})
	return s
}

func TestFind_LimitsImportedCells(t *testing.T) {
	if !seeded.Exhaustive() {
		t.Skip("its input is huge; set", seeded.SlowVariable)
	}
	t.Parallel()
	s := wideSheet("Criterion %d (maximum 10)")
	_, err := roster.Find([]roster.Sheet{s}, "")
	if !errors.Is(err, roster.ErrManyCells) || !errors.Is(err, roster.ErrInput) {
		t.Errorf("one cell above the limit: %v", err)
	}
	s.Lines = s.Lines[:len(s.Lines)-1]
	if _, err := roster.Find([]roster.Sheet{s}, ""); err != nil {
		t.Errorf("at the limit: %v", err)
	}
}

func TestFind_DoesNotCountIgnoredColumns(t *testing.T) {
	if !seeded.Exhaustive() {
		t.Skip("its input is huge; set", seeded.SlowVariable)
	}
	t.Parallel()
	if _, err := roster.Find([]roster.Sheet{wideSheet("Question %d")}, ""); err != nil {
		t.Error(err)
	}
}

func TestNewPlan_LimitsAwardProblems(t *testing.T) {
	p := newTestMeeting(t).planImport([]string{"Member", "Entered for"}, []string{"Branch", strings.Repeat("a;", 200)})
	if e := p.Entries[0]; e.State != roster.New || len(e.Problems) != 50 {
		t.Errorf("the row is %s, with %d problems", e.State, len(e.Problems))
	}
}
