package console_test

import (
	"strconv"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/teadriver"
)

// BenchmarkOpenMenu measures the time from F2 until the menu is drawn, in a meeting of 5,000 members
// who are all present.
func BenchmarkOpenMenu(b *testing.B) {
	created, everyone := story.Conference(5), meeting.UnitsMarked{Status: meeting.Present}
	created.Units = nil
	for i := 1; i <= 5000; i++ {
		member := meeting.NewUnit{ID: story.MemberID(i), Name: "Đại biểu số " + strconv.Itoa(i)}
		created.Units = append(created.Units, member)
		everyone.Units = append(everyone.Units, story.MemberID(i))
	}
	events := []meeting.Body{
		created, meeting.ItemBegun{Item: story.ItemID(1)}, everyone, meeting.ItemBegun{Item: story.ItemID(3)},
	}

	for _, screen := range []struct {
		name string
		tabs int
	}{{"agenda", 0}, {"people", 1}} {
		b.Run(screen.name, func(b *testing.B) {
			s := story.Open(b, events)
			for range screen.tabs {
				s.Press("tab")
			}

			for b.Loop() {
				s.Send(teadriver.Key("f2"))
				s.App.View()

				b.StopTimer()
				s.Assert(s.App.Controls().Dialog() != nil, "the menu did not open")
				s.Press("esc")
				b.StartTimer()
			}
		})
	}
}
