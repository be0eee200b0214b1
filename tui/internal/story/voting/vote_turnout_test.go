package voting_test

import (
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// putMotion opens a vote on a motion by a show of hands, a roll call or
// consensus.
func putMotion(s *story.Story, method meeting.Method) {
	s.T.Helper()
	s.Press("f5", "Thông qua báo cáo", "tab")
	for range map[meeting.Method]int{meeting.RollCallVote: 1, meeting.Consensus: 2}[method] {
		s.Press("right")
	}
	s.Press("ctrl+s")
	if method != meeting.ShowOfHands {
		s.Press("enter") // start taking answers
	}
	s.Assert(s.M().Rounds[0].Method == method, "the vote is by %s", s.M().Rounds[0].Method)
}

// toggleAttendance opens the attendance screen and marks the member with this
// number as having left or, if absent, as present.
func toggleAttendance(s *story.Story, member int) {
	s.T.Helper()
	s.Press("shift+tab").Show(ui.AttendanceScreen).
		Press("home") // leave the vote screen first, because it takes digits as input
	for range member - 1 {
		s.Press("down")
	}
	if s.M().Units[member-1].Status == meeting.Present {
		s.Sign("-")
		return
	}
	s.Press("space")
}

func TestTurnout_HandsExcludeMemberWhoLeft(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	putMotion(s, meeting.ShowOfHands)
	s.Press("esc", "esc")
	toggleAttendance(s, 5)
	s.Want("Cục Công nghệ thông tin về: cần 3/4")
	s.Press("ctrl+z")
	s.Want("cần 3/5")
	s.Press("ctrl+y")
	s.Want("cần 3/4")

	s.Show(ui.VoteScreen).Press("end", "enter", "enter")
	s.Fill("* 2")
	s.Press("esc").Want("5 đơn vị thành viên, 4 biểu quyết", "Cần trên 1/2 tổng số 4 đơn vị có mặt", "Được 2 (50%)")
	toggleAttendance(s, 1)
	s.Want("Văn phòng Bộ về: vẫn được tính; cần 3/4") // the hands were already counted
	s.Show(ui.VoteScreen).Press("space", "ctrl+u")
	s.Fill("2 1") // count again, among the three who remain
	s.Declare()
	s.WantText(text.MotionCarried)
	s.WantMinutes("có mặt khi biểu quyết: 03. Đã rời phòng họp: Văn phòng Bộ; Cục Công nghệ thông tin. "+
		"Đồng ý: 02; không đồng ý: 01",
		"Hội nghị thông qua")
}

func TestTurnout_HandsIncludeLateArrival(t *testing.T) {
	s := story.Open(t, story.Begun(5, 4))
	putMotion(s, meeting.ShowOfHands)
	s.Press("esc", "esc", "ctrl+l")
	toggleAttendance(s, 5)
	s.Want("Cục Công nghệ thông tin arrived: 3 of 5 needed")
	s.Show(ui.VoteScreen).Press("end", "enter", "enter")
	s.Fill("5 0")
	s.Assert(s.M().Rounds[0].Totals.Names[0].Agree == 5, "the hands are %+v", s.M().Rounds[0].Totals)
	s.Press("ctrl+l")
}

func TestTurnout_ConsensusFixedOnceAgreed(t *testing.T) {
	s := story.Open(t, story.Begun(5, 4))
	putMotion(s, meeting.Consensus)
	toggleAttendance(s, 5)
	s.Want("Cục Công nghệ thông tin đến: 5 biểu quyết")
	s.Show(ui.VoteScreen).Press("enter") // the room agrees
	s.WantText(text.AskYes.Label)
	s.WantText(text.MotionCarried)
	s.Want("5 biểu quyết")
	toggleAttendance(s, 1)
	s.Show(ui.VoteScreen).Press("enter") // the result is already showing
	s.WantText(text.DeclareQuestion)
	s.Press("enter")
	r := s.M().Rounds[0]
	s.Assert(r.State == meeting.Declared && r.Present == 5, "the round is %+v", r)
}

// The cursor stays on its member while others come and go. A member who leaves
// before being called is out of the vote, and one who arrives is called.
func TestTurnout_RollCallFollowsAttendance(t *testing.T) {
	s := story.Open(t, story.Begun(5, 4))
	putMotion(s, meeting.RollCallVote)
	s.Press("enter").Sign("-") // the first two members answer
	toggleAttendance(s, 3)
	s.Want("Vụ Hợp tác quốc tế về: cần 2/3")
	toggleAttendance(s, 2)
	s.Want("Vụ Tổ chức cán bộ về: vẫn được tính; cần 2/3") // this member has already answered
	toggleAttendance(s, 5)
	s.Want("Cục Công nghệ thông tin đến: gọi tên thì mới tính; cần 2/3")
	s.Show(ui.VoteScreen)
	s.WantRow("▸", "Thanh tra Bộ") // the first member who has not answered
	s.WantNot("Vụ Hợp tác quốc tế")
	s.WantText(text.RollProgress, 2, 3)
	s.Press("enter").Sign("-").Press("enter")
	s.Want("Cần trên 1/2 tổng số 4 đơn vị có mặt")
	s.WantRow("Không đồng ý", " 2 ")
	s.WantRow("Không ý kiến", " 0 ")
	s.Press("enter", "enter")
	s.WantMinutes("Đồng ý: 02; không đồng ý: 02; không ý kiến: 0", "Hội nghị không thông qua")
	s.Assert(!strings.Contains(s.MinutesText(), "Không trả lời"), "a member who left is listed as not answering")
}

// A member who arrives after everyone has answered may be called too, but
// counts only if called.
func TestTurnout_LateArrivalCountsOnlyIfCalled(t *testing.T) {
	s := story.Open(t, story.Begun(4, 3))
	putMotion(s, meeting.RollCallVote)
	s.Press("enter", "enter").Sign("-")
	toggleAttendance(s, 4)
	s.Show(ui.VoteScreen)
	s.WantRow("Thanh tra Bộ", text.RollLate[lang.Vietnamese])
	s.WantText(text.RollProgress, 3, 3)
	s.Press("ctrl+r")
	s.Want("Cần trên 1/2 tổng số 3 đơn vị có mặt", "Được 2 (66,67%)", "không ý kiến 0")
	s.Press("esc").Sign("-") // call the member after all
	s.Press("ctrl+r")
	s.Want("Cần trên 1/2 tổng số 4 đơn vị có mặt", "Được 2 (50%)")
	s.Press("ctrl+z", "enter", "ctrl+y")
	s.Assert(s.M().Rounds[0].Verdict.Names[0].Passes, "the motion is lost")
	s.WantMinutes("có mặt khi biểu quyết: 03. Không được gọi tên: Thanh tra Bộ. " +
		"Đồng ý: 02; không đồng ý: 01; không ý kiến: 0")
	s.Assert(!strings.Contains(s.MinutesText(), "Không trả lời"), "an uncalled member is listed as not answering")
}

func TestVote_DoubledEnterRecordsNoAnswer(t *testing.T) {
	for _, method := range []int{1, 2} { // roll call, consensus
		s := story.Open(t, story.Begun(5, 5)).Press("f5", "Thông qua báo cáo", "tab")
		for range method {
			s.Press("right")
		}
		s.Press("enter")
		s.Assert(len(s.M().Rounds) == 1, "no vote is open")
		s.WantNoEvents(func() {
			s.Advance(200 * time.Millisecond)
			s.Program.Press("enter")
		})
		s.Press("enter")
		s.Assert(s.M().Rounds[0].Counted(), "no answer was recorded")
	}
}

// After a stray key in a confirmation, Enter no longer confirms. The
// dialog says how to continue.
func TestConfirmation_IgnoresEnterAfterStrayKey(t *testing.T) {
	s := story.Open(t, story.Tied(t)).Press("f4", "x")
	s.WantNoEvents(func() { s.Press("enter", "enter") })
	s.Press("esc", "enter")
	s.Assert(s.M().Rounds[0].State == meeting.Declared, "the result is not declared")
}

func TestRollCall_KeepsCandidateWhenAttendanceChanges(t *testing.T) {
	s := story.Open(t,
		append(story.WithRule(func(r *meeting.Rule) { r.Method = meeting.RollCallVote }),
			meeting.RoundOpened{ID: "r1", Election: story.MinistryAward}))
	s.Show(ui.VoteScreen).Press("enter", "down", "enter", "enter", "enter", "enter").Sign("-").Press("enter").Sign("-")
	s.WantText(text.RollProgress, 1, 5)
	toggleAttendance(s, 5)
	toggleAttendance(s, 5)
	s.Show(ui.VoteScreen)
	s.WantText(text.RollProgress, 1, 5)
	s.WantRow("▸", story.MemberNames[1])
	s.Press("esc", "enter", "down")
	s.WantText(text.RollProgress, 1, 5)
}

func TestRoomView_KeepsOpenVoteWhenAttendanceChanges(t *testing.T) {
	s := story.Open(t, story.Begun(5, 4)).UseSecondScreen()
	s.WantText(text.RoomWouldSee, text.SceneRoll[lang.Vietnamese])
	putMotion(s, meeting.RollCallVote)
	s.Want("F9: biểu quyết")
	toggleAttendance(s, 5)
	s.Want("F9: biểu quyết")
}

// Keys that were meant for a form that refused to open must not act on the
// screen underneath.
func TestRefusedForm_SwallowsTypedAheadKeys(t *testing.T) {
	s := story.Open(t, story.Begun(5, 2)).Show(ui.AttendanceScreen).Press("end")
	s.Press("f5").WantError(meeting.ErrNoQuorum, 4, 5, 2)
	s.Press("Thông qua báo cáo 2", "enter")
	s.Assert(s.M().Present() == 2 && s.ItemText(0) == "Thông qua báo cáo 2", "the item has %q", s.ItemText(0))
	s.Press("esc", "esc", "space")
	s.Assert(s.M().Present() == 3, "%d are present", s.M().Present())
}

// Both Right and Enter move to the next candidate and start again at the first
// member.
func TestRollCall_NextCandidateStartsAtFirstMember(t *testing.T) {
	for _, key := range []string{"right", "enter"} {
		s := story.Open(t,
			append(story.WithRule(func(r *meeting.Rule) { r.Method = meeting.RollCallVote }),
				meeting.RoundOpened{ID: "r1", Election: story.MinistryAward}))
		s.Show(ui.VoteScreen).Press("enter", "down", "enter", "enter", "enter", "enter").Sign("-")
		s.WantText(text.RollProgress, 5, 5)
		s.WantNoEvents(func() { s.Press(key) })
		s.WantText(text.RollProgress, 0, 5)
		s.Want("▸  1 Văn phòng Bộ")
		s.Sign("-")
		r := s.M().Rounds[0]
		firstAgainst := r.Vote(story.MemberID(1)).Marks[1] == tally.Disagree
		lastAgainst := r.Vote(story.MemberID(5)).Marks[0] == tally.Disagree
		s.Assert(firstAgainst && lastAgainst && r.UnansweredOn(1) == 4, "the answers are %+v", r.Votes)
	}
}

// After an answer is undone or corrected, the cursor returns to the next member
// to be called.
func TestRollCall_CursorReturnsAfterCorrection(t *testing.T) {
	s := story.Open(t,
		append(story.WithRule(func(r *meeting.Rule) { r.Method = meeting.RollCallVote }),
			meeting.RoundOpened{ID: "r1", Election: story.MinistryAward}))
	symbols := map[tally.Mark]string{tally.Agree: "+", tally.Disagree: "-", tally.None: "0"}
	wantAnswers := func(want string) {
		t.Helper()
		var got strings.Builder
		for i := range 5 {
			mark := "."
			if r := s.M().Rounds[0]; r.Answered(story.MemberID(i+1), 0) {
				mark = symbols[r.Vote(story.MemberID(i + 1)).Marks[0]]
			}
			got.WriteString(mark)
		}
		s.Assert(got.String() == want, "the answers are %s, not %s", got.String(), want)
	}
	s.Show(ui.VoteScreen).Press("enter", "down", "enter", "enter").Sign("-")
	wantAnswers("++-..")
	s.Press("ctrl+z", "space")
	wantAnswers("++0..")
	s.Sign("-").Press("up", "up", "up").Sign("-").Press("enter") // correct the second member's answer to "against"
	wantAnswers("+-0-+")
}

func TestTurnout_LateArrivalIsOfferedBallotPaper(t *testing.T) {
	s := story.Open(t, story.Counting(5, 4, 3))
	toggleAttendance(s, 5)
	s.Want("Cục Công nghệ thông tin đến: F2 để phát phiếu")
	s.Resize(140, 24)
	s.WantForSelection("Phát phiếu cho Cục Công nghệ")
	s.Press("ctrl+n")
	toggleAttendance(s, 4)
	s.Want("Thanh tra Bộ về: vẫn được tính; cần 3/5")
	r := s.M().Rounds[0]
	s.Assert(*r.Issued == 5 && r.Present == 5, "the round is %+v", r)
	s.WantNoEvents(func() { s.Press("ctrl+n") })

	s.Show(ui.VoteScreen).Press("enter") // from the list of votes
	s.EnterPapers("12", "12", "12", "1")
	s.Press("ctrl+r")
	s.Want("5 đơn vị thành viên, 5 nhận phiếu", "Theo điểm danh, đã về trước khi có kết quả: Thanh tra Bộ.")
	s.Press("enter")
	s.WantText(text.DeclareFewer, 4, 5)
	s.Want("Thanh tra Bộ")
	s.Press("ctrl+y") // no reason is asked for
	s.Assert(s.M().Rounds[0].State == meeting.Declared && s.M().Rounds[0].Reason == "",
		"the round is %+v", s.M().Rounds[0])
	s.WantMinutes("Số phiếu phát ra: 05; thu về: 04", "Theo điểm danh, ra về trước khi có kết quả: Thanh tra Bộ.")
}
