package screen_test

import (
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// voted is a motion put to a vote in one of the ways a room votes: by hands, by name, or all as one.
func voted(s *story.Story, method meeting.Method) {
	s.T.Helper()
	s.Press("f5", "Thông qua báo cáo", "tab")
	for range map[meeting.Method]int{meeting.RollCallVote: 1, meeting.Consensus: 2}[method] {
		s.Press("right")
	}
	s.Press("ctrl+s")
	s.That(s.M().Rounds[0].Method == method, "the vote is by %s", s.M().Rounds[0].Method)
}

// tick changes whether a unit is there, on the screen of the attendance.
func tick(s *story.Story, unit int) {
	s.T.Helper()
	s.Press("shift+tab", "2", "home") // digits are the vote's where it is shown
	for range unit - 1 {
		s.Press("down")
	}
	if s.M().Units[unit-1].Status == meeting.Present {
		s.Press("-")
		return
	}
	s.Press("space")
}

func TestHandsAreCountedAmongThoseWhoAreStillThere(t *testing.T) {
	s := story.On(t, story.Begun(5, 5))
	voted(s, meeting.ShowOfHands)
	s.Press("esc", "esc")
	tick(s, 5)
	s.Want("Cục Công nghệ thông tin về: cần 3 trên 4")
	s.Press("ctrl+z")
	s.Want("cần 3 trên 5")
	s.Press("ctrl+y")
	s.Want("cần 3 trên 4")

	s.Press("5", "end", "enter", "enter")
	s.Fill("* 2")
	s.Press("enter")
	s.Want("5 đơn vị thành viên, 4 biểu quyết", "Cần trên 1/2 tổng số 4 đơn vị có mặt", "Được 2 (50%)")
	tick(s, 1)
	s.Want("Văn phòng Bộ về: vẫn được tính; cần 3 trên 4") // the hands were up
	s.Press("5", "+", "ctrl+u")
	s.Fill("2 1") // counted once more, of the three who are left
	s.Declare()
	s.Says(text.MotionCarried)
	s.Minute("có mặt khi biểu quyết: 03. Đã rời phòng họp: Văn phòng Bộ; Cục Công nghệ thông tin. Đồng ý: 02; không đồng ý: 01",
		"Hội nghị thông qua")
}

func TestWhoComesWhileHandsAreAwaitedIsCounted(t *testing.T) {
	s := story.On(t, story.Begun(5, 4))
	voted(s, meeting.ShowOfHands)
	s.Press("esc", "esc", "ctrl+l")
	tick(s, 5)
	s.Want("Cục Công nghệ thông tin came: 3 of 5 needed")
	s.Press("5", "end", "enter", "enter")
	s.Fill("5 0")
	s.That(s.M().Rounds[0].Totals.Names[0].Agree == 5, "the hands are %+v", s.M().Rounds[0].Totals)
	s.Press("ctrl+l")
}

func TestAConsensusIsOneStepFromItsResult(t *testing.T) {
	s := story.On(t, story.Begun(5, 4))
	voted(s, meeting.Consensus)
	tick(s, 5)
	s.Want("Cục Công nghệ thông tin đến: 5 biểu quyết")
	s.Press("5", "enter") // the hall agrees
	s.Says(text.AskYes)
	s.Says(text.MotionCarried)
	s.Want("5 biểu quyết")
	tick(s, 1)
	s.Press("5", "enter") // the result is there
	s.Says(text.DeclareQuestion)
	s.Press("enter")
	r := s.M().Rounds[0]
	s.That(r.State == meeting.Declared && r.Present == 5, "the round is %+v", r)
}

// The hand stays on its unit while others come and go; who left before its call is not in the vote, who came is called.
func TestARollCallFollowsTheAttendance(t *testing.T) {
	s := story.On(t, story.Begun(5, 4))
	voted(s, meeting.RollCallVote)
	s.Press("enter", "-") // the first two
	tick(s, 3)
	s.Want("Vụ Hợp tác quốc tế về: cần 2 trên 3")
	tick(s, 2)
	s.Want("Vụ Tổ chức cán bộ về: vẫn được tính; cần 2 trên 3") // it has answered
	tick(s, 5)
	s.Want("Cục Công nghệ thông tin đến: gọi tên thì mới tính; cần 2 trên 3")
	s.Press("5")
	s.Row("▸", "Thanh tra Bộ") // the first that has not answered
	s.WantNot("Vụ Hợp tác quốc tế")
	s.Says(text.RollProgress, 2, 3)
	s.Press("enter", "-", "enter")
	s.Want("Cần trên 1/2 tổng số 4 đơn vị có mặt", "Không đồng ý 2, không ý kiến 0")
	s.Press("enter", "enter")
	s.Minute("Đồng ý: 02; không đồng ý: 02; không ý kiến: 0", "Hội nghị không thông qua")
	s.That(!strings.Contains(s.MinutesRead(), "Không trả lời"), "who had left is said to have given no answer")
}

// Who comes after all have answered may be called too; if it is not, nothing changes.
func TestALateArrivalThatIsNotCalledChangesNothing(t *testing.T) {
	s := story.On(t, story.Begun(4, 3))
	voted(s, meeting.RollCallVote)
	s.Press("enter", "enter", "-")
	tick(s, 4)
	s.Press("5")
	s.Row("Thanh tra Bộ", text.RollLate[lang.Vietnamese])
	s.Says(text.RollProgress, 3, 3)
	s.Press("ctrl+r")
	s.Want("Cần trên 1/2 tổng số 3 đơn vị có mặt", "Được 2 (66,67%)", "không ý kiến 0")
	s.Press("esc", "-") // it is called after all
	s.Press("enter")
	s.Want("Cần trên 1/2 tổng số 4 đơn vị có mặt", "Được 2 (50%)")
	s.Press("ctrl+z", "enter", "enter")
	s.That(s.M().Rounds[0].Verdict.Names[0].Passes, "the motion is lost")
	s.Minute("có mặt khi biểu quyết: 03. Không được gọi tên: Thanh tra Bộ. Đồng ý: 02; không đồng ý: 01; không ý kiến: 0")
	s.That(!strings.Contains(s.MinutesRead(), "Không trả lời"), "who was not called is said to have given no answer")
}

// The Enter that opened a vote, pressed twice, answers for nobody.
func TestAnEnterTooManyAnswersForNobody(t *testing.T) {
	for _, method := range []int{1, 2} { // by name, all as one
		s := story.On(t, story.Begun(5, 5)).Press("f5", "Thông qua báo cáo", "tab")
		for range method {
			s.Press("right")
		}
		s.Press("tab", "enter")
		s.That(len(s.M().Rounds) == 1, "no vote is open")
		s.Unchanged(func() {
			s.Moment(200 * time.Millisecond)
			s.Program.Press("enter")
		})
		s.Press("enter")
		s.That(s.M().Rounds[0].Counted(), "nothing is answered")
	}
}

// An Enter behind a key that was meant for something else confirms nothing, and she is told how to go on.
func TestAStrayKeyBeforeAQuestionIsTold(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("f8", "6")
	s.Says(text.ConfirmAstray, text.CloseMeetingName[lang.Vietnamese])
	s.Unchanged(func() { s.Press("enter") })
	s.Press("enter")
	s.That(!s.M().Adjourned.IsZero(), "it goes on")
}

// The hand goes back to the name that was being voted on.
func TestTheNameVotedOnStaysWhoeverComes(t *testing.T) {
	s := story.On(t,
		append(story.Ruled(func(r *meeting.Rule) { r.Method = meeting.RollCallVote }),
			meeting.RoundOpened{ID: "r1", Title: story.Ministry}))
	s.Press("5", "enter", "enter", "enter", "enter", "enter", "-", "enter", "-")
	s.Says(text.RollProgress, 1, 5)
	tick(s, 5)
	tick(s, 5)
	s.Press("5")
	s.Says(text.RollProgress, 1, 5)
	s.Row("▸", story.UnitNames[1])
	s.Press("esc", "enter")
	s.Says(text.RollProgress, 1, 5)
}

// An open vote stays before the hall while the attendance is taken.
func TestAnOpenVoteStaysInSight(t *testing.T) {
	s := story.On(t, story.Begun(5, 4))
	s.Says(text.RoomWouldSee, text.SceneRoll[lang.Vietnamese])
	voted(s, meeting.RollCallVote)
	s.Want("F9 phòng xem: biểu quyết")
	tick(s, 5)
	s.Want("F9 phòng xem: biểu quyết")
}

// What is typed for a box that did not open acts on nothing under it.
func TestWhatIsTypedForARefusedBoxDoesNothing(t *testing.T) {
	s := story.On(t, story.Begun(5, 2)).Press("2", "end")
	s.Unchanged(func() {
		s.Press("f5")
		s.Explains(meeting.ErrNoQuorum, 4, 5, 2)
		s.Press("Thông qua báo cáo 2", "enter")
	})
	s.Press("esc", "space")
	s.That(s.M().Present() == 3, "%d are present", s.M().Present())
}

// Each name is begun at its first unit: by its key, or by the one that went from unit to unit.
func TestTheNextNameIsCalledFromTheFirstUnitOn(t *testing.T) {
	for _, key := range []string{"right", "enter"} {
		s := story.On(t,
			append(story.Ruled(func(r *meeting.Rule) { r.Method = meeting.RollCallVote }),
				meeting.RoundOpened{ID: "r1", Title: story.Ministry}))
		s.Press("5", "enter", "enter", "enter", "enter", "enter", "-")
		s.Says(text.RollProgress, 5, 5)
		s.Unchanged(func() { s.Press(key) })
		s.Says(text.RollProgress, 0, 5)
		s.Want("▸  1 Văn phòng Bộ")
		s.Press("-")
		r := s.M().Rounds[0]
		s.That(r.Vote(story.Unit(1)).Marks[1] == tally.Disagree && r.Vote(story.Unit(5)).Marks[0] == tally.Disagree && r.UnansweredOn(1) == 4,
			"the answers are %+v", r.Votes)
	}
}

// After an answer that was taken back or set right the hand is where it was: at whom is to answer.
func TestACorrectedAnswerIsThatUnits(t *testing.T) {
	s := story.On(t,
		append(story.Ruled(func(r *meeting.Rule) { r.Method = meeting.RollCallVote }),
			meeting.RoundOpened{ID: "r1", Title: story.Ministry}))
	said := func(want string) {
		t.Helper()
		var got strings.Builder
		for i := range 5 {
			mark := "."
			if r := s.M().Rounds[0]; r.Answered(story.Unit(i+1), 0) {
				mark = map[tally.Mark]string{tally.Agree: "+", tally.Disagree: "-", tally.None: "0"}[r.Vote(story.Unit(i + 1)).Marks[0]]
			}
			got.WriteString(mark)
		}
		s.That(got.String() == want, "the answers are %s, not %s", got.String(), want)
	}
	s.Press("5", "enter", "enter", "enter", "-")
	said("++-..")
	s.Press("ctrl+z", "space")
	said("++0..")
	s.Press("-", "up", "up", "up", "-", "enter") // the second had said no
	said("+-0-+")
}

func TestWhoComesLateIsOfferedAPaper(t *testing.T) {
	s := story.On(t, story.Counting(5, 4, 3))
	tick(s, 5)
	s.Want("Cục Công nghệ thông tin đến: Ctrl+N để phát phiếu", "Ctrl+N phát phiếu cho Cục Công nghệ")
	s.Press("ctrl+n")
	tick(s, 4)
	s.Want("Thanh tra Bộ về: vẫn được tính; cần 3 trên 5")
	r := s.M().Rounds[0]
	s.That(*r.Issued == 5 && r.Present == 5, "the round is %+v", r)
	s.Unchanged(func() { s.Press("ctrl+n") })

	s.Press("5", "enter") // from the list of votes
	s.Enter("12", "12", "12", "1")
	s.Press("ctrl+r")
	s.Want("5 đơn vị thành viên, 5 nhận phiếu", "Theo điểm danh, đã về trước khi có kết quả: Thanh tra Bộ.")
	s.Press("enter")
	s.Says(text.DeclareFewer, 4, 5)
	s.Want("Thanh tra Bộ")
	s.Press("enter") // no reason is asked for
	s.That(s.M().Rounds[0].State == meeting.Declared && s.M().Rounds[0].Reason == "", "the round is %+v",
		s.M().Rounds[0])
	s.Minute("Số phiếu phát ra: 05; thu về: 04", "Theo điểm danh, ra về trước khi có kết quả: Thanh tra Bộ.")
}
