package voting_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

func TestElection_ProposesLastMethod(t *testing.T) {
	t.Parallel()
	events := story.WithSetup(withElections(), func(s *meeting.Setup) { s.Items[3].Name = "Bầu cử" }) // not a ballot
	s := story.Open(t, events).Show(ui.NominationsScreen).Press("ctrl+o", "Auditor", "ctrl+s")
	method := s.M().Elections[2].Rule.Method
	s.Assert(method == meeting.ShowOfHands, "the new election is by %s", method)
}

func TestElection_ReplacesMotionOfItsItem(t *testing.T) {
	t.Parallel()
	bodies := story.WithSetup(withElections(), func(s *meeting.Setup) {
		s.Items[1].Name, s.Items[1].Type = "Appointment of a convenor", meeting.Other
	})
	s := story.Open(t, append(bodies, meeting.ItemBegun{Item: story.ItemID(2)},
		meeting.Nominated{Election: "chair", ID: "n", Unit: story.MemberID(1)},
		meeting.NominationsClosed{Election: "chair"},
		meeting.ResultStated{ID: "r", Election: "chair", Winners: []meeting.ID{"n"}}))
	putsMotion := func(d due.Step) bool { return d.Duty == due.PutMotion }
	s.Assert(!slices.ContainsFunc(due.Steps(s.M()), putsMotion), "a motion is still due")
}
