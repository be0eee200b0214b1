package console_test

import (
	"testing"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func countEvents(s *story.Story, do func()) int {
	before := s.Backend.EventCount()
	do()
	return s.Backend.EventCount() - before
}

func TestHeldEnter_NeverConfirmsQuestion(t *testing.T) {
	for _, console := range []string{"", "windows"} {
		t.Setenv("THUKY_CONSOLE", console)
		for _, delay := range []int{250, 500, 660, 750} {
			s := story.Open(t, story.Begun(5, 5)).WithTimers()
			s.Press("f2", "be mac hoi nghi")
			s.WantNoEvents(func() { s.Hold("enter", delay) })
			s.Tap("enter", 0)
			s.Assert(s.M().Phase() == meeting.Ended, "a fresh press does not confirm after a delay of %d ms", delay)
		}
	}
}

func TestHeldEnter_SurvivesUnevenRepeats(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).WithTimers()
	s.Press("f2", "be mac hoi nghi")
	s.WantNoEvents(func() { s.Tap("enter", 1000, 500, 0, 0, 33, 33, 200, 0, 33, 240, 240) })
}

func TestHeldKey_RecordsOneAnswer(t *testing.T) {
	for _, method := range []meeting.Method{meeting.Poll, meeting.RollCallVote} {
		for _, key := range []string{"enter", "space", "-"} {
			s := story.Open(t, storytest.OpenMotionBy(method)).WithTimers()
			s.Show(ui.VoteScreen).Press("end", "enter", "down")
			n := countEvents(s, func() {
				s.Hold(key, 500)
				if key == "-" {
					s.Press("enter")
				}
			})
			s.Assert(n == 1, "holding %s in a %s recorded %d answers", key, method, n)
		}
	}
}

func TestHeldEnter_RecordsOneBallotPaper(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3)).WithTimers()
	s.Show(ui.VoteScreen).Press("enter", "1")
	n := countEvents(s, func() { s.Hold("enter", 500) })
	s.Assert(n == 1 && s.App.Controls().Dialog() == nil, "%d ballot papers were recorded", n)
	s.WantNoEvents(func() { s.Hold("enter", 500) }) // asks about an unmarked ballot paper
}

func TestHeldEnter_RegistersOneArrival(t *testing.T) {
	s := story.Open(t, story.Begun(5, 1)).WithTimers()
	s.Find(text.DoorName.Label[0])
	s.Press("thanh tra")
	n := countEvents(s, func() { s.Hold("enter", 500) })
	s.Assert(n == 1, "%d arrivals were recorded", n)
	s.WantText(text.DoorAddProxy)
	s.WantNot(text.DoorWhose[0])
}

func TestQuickEnter_CountsEveryTap(t *testing.T) {
	for _, method := range []meeting.Method{meeting.Poll, meeting.RollCallVote} {
		s := story.Open(t, storytest.OpenMotionBy(method)).WithTimers()
		s.Show(ui.VoteScreen).Press("end", "enter", "down")
		n := countEvents(s, func() { s.Tap("enter", 1000, 500, 130, 130, 400, 150, 950, 500) })
		s.Assert(n == 8, "%d of 8 answers in a %s were recorded", n, method)
	}
	s := story.Open(t, story.Begun(5, 5)).WithTimers()
	s.Press("f2", "be mac hoi nghi")
	s.Tap("enter", 1000, 500)
	s.Assert(s.M().Phase() == meeting.Ended, "a second press after half a second does not confirm")
}

func TestQuickEnter_PrecedesNextKey(t *testing.T) {
	s := story.Open(t, storytest.OpenMotionBy(meeting.RollCallVote)).WithTimers()
	s.Show(ui.VoteScreen).Press("end", "enter", "down", "enter")
	s.Pause(400 * time.Millisecond)
	s.Program.Press("enter")
	s.Tap("-", 50)
	s.Press("enter")
	trail := s.M().Trail()
	second, third := trail[len(trail)-2].Body.(meeting.AnswerGiven), trail[len(trail)-1].Body.(meeting.AnswerGiven)
	s.Assert(second.Unit == story.MemberID(2) && third.Mark != second.Mark && third.Unit == story.MemberID(3),
		"the answers are %+v and %+v", second, third)
}
