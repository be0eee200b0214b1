package console_test

import (
	"strconv"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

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

func TestList_DrawsFirstFrameWithoutReadingRecords(t *testing.T) {
	s := story.Open(t, story.ThreeYears())
	desk := readCounter{s.Backend, map[string]bool{}}
	app, err := tui.New(desk, tui.Options{Now: s.Now})
	s.Assert(err == nil, "%v", err)
	app.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
	s.Assert(strings.Contains(app.View().Content, "2019") && len(desk.read) == 0, "%v were read", desk.read)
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
				s.Press("f4", "ctrl+s")
				s.App.View()
				s.Assert(len(s.MeetingIDs()) == 2, "the next meeting was not made")
			}
		})
	}
}
