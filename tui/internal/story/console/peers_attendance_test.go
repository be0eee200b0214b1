package console_test

import (
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestPeers_MarkingRestKeepsOtherComputersMarks(t *testing.T) {
	for _, excused := range [][]meeting.ID{{story.MemberID(5)}, {story.MemberID(4), story.MemberID(5)}} {
		s := storytest.StartMachines(t, story.Begun(5, 3), "a")[0]
		s.Press("f4").WantText(text.MarkRestTitle, 2)

		s.Backend.Record(t, story.MeetingID, s.Clock, meeting.UnitsMarked{Units: excused, Status: meeting.Excused})
		s.Press("up", "up", "enter")

		m := s.M()
		s.Assert(m.Counted(meeting.Excused) == len(excused), "an apology is lost")
		s.Assert(m.Present() == 5-len(excused), "%d are present", m.Present())
	}
}
