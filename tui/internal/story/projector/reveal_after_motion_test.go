package projector_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestReveal_BeginsIfAnotherResultWasLastShown(t *testing.T) {
	rule := meeting.MotionRule()
	totals := tally.Totals{Returned: 5, Valid: 5, Names: []tally.Votes{{Agree: 5}}}
	bodies := append(story.Counting(5, 5, 3, "aa-", "aa-", "aa-", "aa-", "aa-"),
		meeting.RoundOpened{ID: "m1", Question: "Tăng quỹ", Rule: &rule},
		meeting.TotalsEntered{Round: "m1", Totals: totals})
	m := storytest.BuildMeeting(t, bodies)
	declared, err := m.Declare(m.Round("m1"), "")
	if err != nil {
		t.Fatal(err)
	}

	s := story.Open(t, append(bodies, declared)).Show(ui.VoteScreen)
	s.Press("f4").Declare()

	choice, _ := s.App.Controls().RoomState()
	s.Assert(s.M().Round("r1").State == meeting.Declared, "the election is not declared")
	s.Assert(choice.WinnersRead == roomview.BeforeWinners, "the room has %+v", choice)
}
