package console_test

import (
	"strconv"
	"testing"

	"thuky/meeting"
	"thuky/tui"
	"thuky/tui/internal/story"
)

// readCounter is a Desk that notes which records are read.
type readCounter struct {
	*story.Backend
	read map[string]bool
}

func (c readCounter) Events(id string) ([]meeting.Event, error) {
	c.read[id] = true
	return c.Backend.Events(id)
}

func TestList_ReadsOnlyVisibleRows(t *testing.T) {
	const meetings = 200
	s := story.Open(t, nil)
	for i := range meetings {
		s.Backend.Record(t, "today"+strconv.Itoa(i), &story.Clock{}, story.Created(3)...)
	}
	desk := readCounter{s.Backend, map[string]bool{}}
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
				member := meeting.NewUnit{ID: story.MemberID(i + 1), Name: "Member " + strconv.Itoa(i+1)}
				created.Units = append(created.Units, member)
			}
			bodies := []meeting.Body{created, meeting.ItemBegun{Item: story.ItemID(1)}, meeting.Closed{}}
			for b.Loop() {
				b.StopTimer()
				s := story.Open(b, bodies, story.StartAtHome)
				b.StartTimer()
				s.Press("f4", "enter", "ctrl+s")
				s.App.View()
				s.Assert(len(s.MeetingIDs()) == 2, "the next meeting was not made")
			}
		})
	}
}
