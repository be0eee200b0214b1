package voting_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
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

func TestRollCall_MemberChangesVote(t *testing.T) {
	s := story.Open(t, story.Begun(5, 4)).Press("f5", "Thông qua chương trình", "tab", "right", "ctrl+s", "down")
	r := s.M().Rounds[0]
	s.Assert(r.Method == meeting.RollCallVote && len(r.Electorate) == 4, "the round is %+v", r)
	s.Press("enter", "enter", "enter").Sign("-").Press("up").Sign("-").Press("home").Sign("-")
	v := s.M().Rounds[0]
	s.Assert(len(v.Votes) == 4 && v.Votes[0].Changes == 1, "the votes are %+v", v.Votes)
	s.Declare()
	storytest.WantNotInMinutes(s, "Đổi ý kiến")
}

// An extra Enter after the last member must not change that member's vote from
// against to for.
func TestRollCall_ExtraEnterKeepsLastAnswer(t *testing.T) {
	s := story.Open(t, story.Begun(5, 4)).
		Press("f5", "Thông qua chương trình", "tab", "right", "ctrl+s", "down", "enter", "enter", "enter").Sign("-")
	s.WantNoEvents(func() { s.Press("enter") })
	s.WantText(text.DeclareQuestion)
	s.Press("esc", "end").Sign("+")
	v := s.M().Rounds[0].Votes[3]
	s.Assert(v.Marks[0] == tally.Agree && v.Changes == 1, "the last member's vote is %+v", v)
}

func TestRollCall_SwitchesToAlphabeticalOrder(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f5", "Thông qua chương trình", "tab", "right", "ctrl+s", "down")
	s.WantRow("▸", "Văn phòng Bộ")
	s.Press("ctrl+o")
	s.WantRow("▸", "Cục Công nghệ thông tin")
	s.Press("enter")
	s.Assert(s.M().Rounds[0].Votes[0].Unit == story.MemberID(5), "the votes are %+v", s.M().Rounds[0].Votes)
}
