package console_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// openVoteBy returns a meeting with an open vote on three candidates that uses
// method.
func openVoteBy(method meeting.Method) []meeting.Body {
	bodies := story.WithRule(func(r *meeting.Rule) { r.Method, r.Quota = method, 3 })
	return append(bodies, meeting.RoundOpened{ID: "r1", Election: story.MinistryAward})
}

func TestNextStep_MarksMembersFromAnyAttendanceTab(t *testing.T) {
	s := story.Open(t, append(story.Created(5), meeting.ItemBegun{Item: story.ItemID(1)}))
	s.Show(ui.AttendanceScreen).Press("left", "f4")
	s.WantTab("Đơn vị")
	s.Assert(s.M().Present() == 5, "%d are present", s.M().Present())
}

// F4 only explains how to enter what a member says.
func TestNextStep_NeverCastsVote(t *testing.T) {
	s := story.Open(t, openVoteBy(meeting.RollCallVote)).Show(ui.VoteScreen).Press("enter")
	s.WantNoEvents(func() { s.Press("f4", "f4") })
	s.WantText(text.RollWait, story.MemberNames[0])
	s.Press("enter").WantNoEvents(func() { s.Press("f4", "f4") })
	s.WantText(text.DeclareQuestion)

	s = story.Open(t, openVoteBy(meeting.Consensus)).Show(ui.VoteScreen).Press("enter")
	s.WantNoEvents(func() { s.Press("f4", "f4") })
	s.WantText(text.AskWait)
	s.Press("enter", "f4")
	s.WantText(text.DeclareQuestion)
}

// With no voters left or no ballot papers issued, F4 leads to correcting or
// cancelling the vote.
func TestNextStep_HandlesVoteWithoutVoters(t *testing.T) {
	prompts := map[meeting.Method]lang.Text{meeting.RollCallVote: text.Reason, meeting.SecretPapers: text.IssuedLabel}
	for method, asks := range prompts {
		allLeft := meeting.UnitsMarked{Units: storytest.MarkPresent(5).Units, Status: meeting.Left}
		s := story.Open(t, append(openVoteBy(method), allLeft)).Show(ui.VoteScreen).Press("enter", "f4", "ctrl+s", "f4")
		s.WantText(asks)
	}
}

func TestNextStep_FinishesExtraPaperBeforeResult(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 2, "a-", "a-", "a-", "a-", "a-")).Show(ui.VoteScreen).
		Press("enter", "1", "ctrl+y")
	s.Want("F4  Ghi phiếu này")
	s.Press("f4", "ctrl+y")
	s.Assert(len(s.M().Rounds[0].Papers) == 6, "%d papers are entered", len(s.M().Rounds[0].Papers))
}

// F4 leaves an earlier ballot paper that was only viewed. It keeps a
// correction, and the result waits for it.
func TestNextStep_KeepsPaperCorrection(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 2, "a-", "a-", "a-")).Show(ui.VoteScreen).Press("enter", "pgup", "f4")
	s.WantText(s.M().Round("r1").BallotType().KeysForTypingPaper().Prompt, 4)
	s.EnterPapers("1", "1")
	s.Press("pgup", "2")
	s.Want("F4  Ghi phiếu này")
	s.Press("ctrl+r")
	s.WantRefused("enter", text.ErrHalfMarked, 5)
	s.Press("esc", "f4")
	s.Assert(len(s.M().Rounds[0].Papers[4].Marks) == 2 && s.M().Rounds[0].Papers[4].Marks[1] == story.Marks("a")[0],
		"it is %v", s.M().Rounds[0].Papers[4])
	s.Want("F4  Công bố kết quả")
}
