package procedure_test

import (
	"fmt"
	"slices"
	"strconv"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting/roster"
	"thuky/tui/internal/story"
)

func TestPreview_RefusesColumnThatExceedsLimit(t *testing.T) {
	fixture.OutsideSample(t)
	// The list is just within the limit until the second column is imported too.
	headings := []string{"Đơn vị", "Cột lạ"}
	for len(headings) < roster.MaxColumns {
		headings = append(headings, fmt.Sprintf("Tiêu chí %d (tối đa 10)", len(headings)))
	}
	lines := [][]string{headings}
	for row := range roster.MaxImportedCells / (roster.MaxColumns - 1) {
		cells := slices.Repeat([]string{"-"}, roster.MaxColumns)
		cells[0], cells[1] = "Chi hội "+strconv.Itoa(row), "1"
		lines = append(lines, cells)
	}
	s := story.Open(t, nil)
	s.SetRosterFile("/a.xlsx", story.Roster(lines...))
	s.Press("down", "enter", "enter", "enter", "right", "7")
	s.Want("hơn 1.000.000 ô")
}
