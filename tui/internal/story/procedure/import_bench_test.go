package procedure_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

// longListOfPeople returns a heading and up to 10,000 people. They have 100 first names and 1,000 surnames.
func longListOfPeople(n int) [][]string {
	starts := strings.Fields("Al Bel Cor Dul El Fen Gal Hob Is Jor")
	syllables := strings.Fields("a be di fo ga ke li mo nu ra")
	rows := [][]string{{"Name", "Position"}}
	for i := range n {
		first := starts[i%10] + syllables[i/1000] + "n"
		last := starts[i/10%10] + syllables[i/100%10] + syllables[i%10] + "wick"
		rows = append(rows, []string{first + " " + last, "Member"})
	}
	return rows
}

// openClubOf shows the members of a planned meeting of the people in rows.
func openClubOf(b *testing.B, rows [][]string) *story.Story {
	b.Helper()
	bodies := story.WithSetup(story.Committee(5)[:1], func(s *meeting.Setup) { s.Units = nil })
	var members []meeting.RosterUnit
	for i, row := range rows {
		position := meeting.Person{Office: row[1]}
		members = append(members, meeting.RosterUnit{ID: story.MemberID(i), Name: row[0], Representative: position})
	}
	for part := range slices.Chunk(members, 5_000) { // an event has a limited size
		bodies = append(bodies, meeting.RosterImported{Units: part})
	}
	return story.OpenIn(b, lang.English, bodies).Show(ui.AttendanceScreen)
}

// BenchmarkImportMembers measures reading, previewing and saving a list of 10,000 people.
func BenchmarkImportMembers(b *testing.B) {
	rows := longListOfPeople(10_000)
	for b.Loop() {
		s := openClubOf(b, nil)
		s.SetRosterFile("/list.xlsx", story.Roster(rows...))
		s.Press("ctrl+o", "enter", "f4").Want("Added 10")
	}
}

// BenchmarkImportNewerList measures the same for a list that lacks every tenth member, all of whom are
// removed. Ten times the members should take at most twelve times as long.
func BenchmarkImportNewerList(b *testing.B) {
	for _, n := range []int{1_000, 10_000} {
		b.Run(strconv.Itoa(n), func(b *testing.B) {
			older := longListOfPeople(n)
			var newer [][]string
			for i, row := range older {
				if i%10 != 5 {
					newer = append(newer, row)
				}
			}

			var s *story.Story
			for b.Loop() {
				b.StopTimer()
				s = openClubOf(b, older[1:])
				b.StartTimer()

				s.SetRosterFile("/list.xlsx", story.Roster(newer...))
				s.Press("ctrl+o", "enter", "f4", "down", "down", "down", "enter", "f4")
			}
			s.Assert(len(s.M().Units) == n-n/10, "%d members remain", len(s.M().Units))
		})
	}
}
