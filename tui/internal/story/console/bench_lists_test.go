package console_test

import (
	"strconv"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/story"
)

// withImportedMembers returns a meeting that has imported n members with their
// representatives and scores.
func withImportedMembers(n int) []meeting.Body {
	c := story.Conference(5)
	c.Units = nil
	var list meeting.RosterTaken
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
	{"agenda", []string{"1"}, []string{"down", "up"}},
	{"attendance", []string{"2", "end"}, []string{"up", "down"}},
	{"speakers", []string{"3"}, []string{"f1", "esc"}},
	{"speaker-pick", []string{"3", "+"}, []string{"1", "backspace"}},
	{"nominee-pick", []string{"4", "+"}, []string{"1", "backspace"}},
	{"nominate-many", []string{"4", "ctrl+n"}, []string{"down", "up"}},
	{"pledge", []string{"6", "right"}, []string{"down", "up"}},
	{"minutes", []string{"7"}, []string{"down", "up"}},
	{"paper", []string{"7"}, []string{"right", "left"}},
	{"scores", []string{"8"}, []string{"down", "up"}},
	{"scores-grid", []string{"8", "enter"}, []string{"down", "up"}},
	{"history", []string{"f3"}, []string{"down", "up"}},
	{"palette", []string{"f2"}, []string{"d", "backspace"}},
	{"unit-form", []string{"2", "ctrl+e"}, []string{"a", "backspace"}},
}

// BenchmarkKeyWithLongLists is like BenchmarkKey, for a planned meeting with
// 10,000 imported members.
func BenchmarkKeyWithLongLists(b *testing.B) {
	d, now := storeUnchecked(b, withImportedMembers(10_000))
	for _, at := range longListViews {
		b.Run(at.name, func(b *testing.B) { benchKeys(b, cloneBackend(d), now, at.to, at.keys) })
	}
}
