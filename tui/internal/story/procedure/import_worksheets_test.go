package procedure_test

import (
	"testing"

	"thuky/meeting/roster"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestPreview_ReachesWorksheetWithoutHeadings(t *testing.T) {
	s := story.Open(t, story.Created(1))
	sheets := []roster.Sheet{{Name: "a", File: "f", Open: true}, {Name: "b", File: "f"}, {Name: "c", File: "f"}}
	for i, rows := range [][][]string{
		{{"Đơn vị"}, {"Vụ A"}}, {{"ghi chép"}}, {{"M01", "Anand"}, {"M02", "Kofi"}, {"M03", "Milana"}},
	} {
		for n, cells := range rows {
			sheets[i].Lines = append(sheets[i].Lines, roster.Line{Number: n + 1, Cells: cells})
		}
	}
	s.Backend.Rosters = map[string]roster.Roster{}
	for _, sheet := range []string{"", "b", "c"} {
		s.Backend.Rosters["/nhà/a.xlsx"+sheet], _ = roster.Find(sheets, sheet)
	}
	s.Show(ui.AttendanceScreen).Press("ctrl+o", "enter", "tab")
	s.WantText(text.RosterNoUnit)
	s.Press("tab", "right", "1", "4", "enter")
	s.Assert(len(s.M().Units) == 4 && s.M().Units[1].Name == "Anand", "the members are %+v", s.M().Units)
}
