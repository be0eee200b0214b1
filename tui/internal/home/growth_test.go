package home_test

import (
	"strconv"
	"testing"

	"thuky/meeting"
	"thuky/tui"
	"thuky/tui/internal/story"
)

// readCounter is a Desk that notes which records are read.
type readCounter struct {
	*story.Desk
	read map[string]bool
}

func (c readCounter) Events(id string) ([]meeting.Event, error) {
	c.read[id] = true
	return c.Desk.Events(id)
}

func TestList_ReadsOnlyVisibleRows(t *testing.T) {
	const meetings = 200
	s := story.On(t, nil)
	for i := range meetings {
		s.Desk.Held(t, "today"+strconv.Itoa(i), &story.Watch{}, story.Created(3)...)
	}
	desk := readCounter{s.Desk, map[string]bool{}}
	s.Run(desk, tui.Options{Now: s.Now})
	s.App.View()
	firstScreen := len(desk.read)
	if firstScreen == 0 || firstScreen > meetings/4 {
		t.Fatalf("%d of %d records were read for the first screen", firstScreen, meetings)
	}
	s.Press("end")
	s.App.View()
	if len(desk.read) == firstScreen {
		t.Error("no record was read for the rows that became visible")
	}
}

// BenchmarkNextMeetingOnScreen creates the next meeting from the start screen,
// saves it in memory and draws it.
func BenchmarkNextMeetingOnScreen(b *testing.B) {
	for _, members := range []int{2_000, 20_000} {
		b.Run(strconv.Itoa(members), func(b *testing.B) {
			created := story.Conference(0)
			for i := range members {
				member := meeting.NewUnit{ID: story.Unit(i + 1), Name: "Member " + strconv.Itoa(i+1)}
				created.Units = append(created.Units, member)
			}
			bodies := []meeting.Body{created, meeting.ItemBegun{Item: story.Item(1)}, meeting.Closed{}}
			for b.Loop() {
				b.StopTimer()
				s := story.On(b, bodies, story.Unnamed)
				b.StartTimer()
				s.Press("f4", "enter", "ctrl+s")
				s.App.View()
				s.That(len(s.Ids()) == 2, "the next meeting was not made")
			}
		})
	}
}
