package console_test

import (
	"strconv"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

// withImportedMembers returns a meeting that has imported n members with their
// representatives and scores.
func withImportedMembers(n int) []meeting.Body {
	c := story.Conference(5)
	c.Units = nil
	var list meeting.RosterImported
	var points meeting.ScoresEntered
	for i := range n {
		p := meeting.Points(9000 + i%1000)
		list.Units = append(list.Units, meeting.RosterUnit{
			ID: story.MemberID(i + 1), Name: "Phòng Giáo dục và Đào tạo số " + strconv.Itoa(i+1), Phone: "0912 345 678",
			Representative: meeting.Person{Honorific: "ông", Name: "Nguyễn Văn Bình", Office: "Trưởng phòng"},
		})
		points.Scores = append(points.Scores, meeting.Score{
			Unit: story.MemberID(i + 1), Criterion: "c1", Stage: meeting.CrossChecked, Points: &p,
		})
	}
	return []meeting.Body{
		c, list, meeting.CriteriaSet{Criteria: []meeting.Criterion{{ID: "c1", Name: "Tổng điểm"}}}, points,
	}
}

// longListViews are the views with long lists. Each has the keys that open it
// and two keys that change it.
var longListViews = []struct {
	name string
	to   []string
	keys []string
}{
	{"agenda", []string{story.Show(ui.AgendaScreen)}, []string{"down", "up"}},
	{"attendance", []string{story.Show(ui.AttendanceScreen), "end"}, []string{"up", "down"}},
	{"speakers", []string{story.Show(ui.SpeakersScreen)}, []string{"f1", "esc"}},
	{"speaker-pick", []string{story.Show(ui.SpeakersScreen), story.Sign("+")}, []string{"1", "backspace"}},
	{"nominee-pick", []string{story.Show(ui.NominationsScreen), story.Sign("+")}, []string{"1", "backspace"}},
	{"nominate-many", []string{story.Show(ui.NominationsScreen), "ctrl+n"}, []string{"down", "up"}},
	{"pledge", []string{story.Show(ui.DecisionsScreen), "right"}, []string{"down", "up"}},
	{"minutes", []string{story.Show(ui.MinutesScreen)}, []string{"down", "up"}},
	{"paper", []string{story.Show(ui.MinutesScreen)}, []string{"right", "left"}},
	{"scores", []string{story.Show(ui.ScoresScreen)}, []string{"down", "up"}},
	{"scores-grid", []string{story.Show(ui.ScoresScreen), "enter"}, []string{"down", "up"}},
	{"history", []string{"f3"}, []string{"down", "up"}},
	{"palette", []string{"f2"}, []string{"d", "backspace"}},
	{"unit-form", []string{story.Show(ui.AttendanceScreen), "ctrl+e"}, []string{"a", "backspace"}},
}

// BenchmarkKeyWithLongLists is like BenchmarkKey, for a planned meeting with
// 10,000 imported members.
func BenchmarkKeyWithLongLists(b *testing.B) {
	d, now := storeUnchecked(b, withImportedMembers(10_000))
	for _, at := range longListViews {
		b.Run(at.name, func(b *testing.B) { benchKeys(b, cloneBackend(d), now, at.to, at.keys) })
	}
}
