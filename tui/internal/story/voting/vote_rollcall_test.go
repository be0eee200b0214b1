package voting_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/story"
)

func TestRollCall_MovesOnAfterRedo(t *testing.T) {
	t.Parallel()
	rule := meeting.MotionRule()
	rule.Method = meeting.RollCallVote
	s := story.Open(t, append(story.Begun(5, 5), meeting.RoundOpened{ID: "r1", Question: "Mua máy in", Rule: &rule}))
	s.Press("f4").Sign("+").Press("ctrl+z", "ctrl+y").Sign("-")
	r := s.M().Rounds[0]
	s.Assert(slices.Equal(r.Vote(story.MemberID(1)).Marks, story.Marks("a")), "the second answer replaced the first")
	s.Assert(r.Answered(story.MemberID(2), 0), "the second member has not answered")
}
