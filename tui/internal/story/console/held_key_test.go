package console_test

import (
	"slices"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/kit"
	"thuky/tui/internal/text"
)

// A timedStory is a story whose short timers fire as its clock advances.
type timedStory struct {
	*story.Story
	timers []storyTimer
}

type storyTimer struct {
	due time.Duration
	msg func(time.Time) tea.Msg
}

func openTimed(t *testing.T, bodies []meeting.Body) *timedStory {
	t.Helper()
	s := &timedStory{Story: story.Open(t, bodies)}
	s.Restart(func(o *tui.Options) {
		o.NoAnimation = true
		o.After = func(d time.Duration, msg func(time.Time) tea.Msg) tea.Cmd {
			if d < time.Second {
				s.timers = append(s.timers, storyTimer{s.Elapsed + d, msg})
			}
			return nil
		}
	})
	return s
}

// pause lets the given number of milliseconds pass.
func (s *timedStory) pause(milliseconds int) {
	for range milliseconds {
		s.Advance(time.Millisecond)
		for {
			at := slices.IndexFunc(s.timers, func(t storyTimer) bool { return t.due <= s.Elapsed })
			if at < 0 {
				break
			}
			timer := s.timers[at]
			s.timers = slices.Delete(s.timers, at, at+1)
			s.Send(timer.msg(s.Now()))
		}
	}
}

// tap presses key after each pause, which is in milliseconds, and then waits.
func (s *timedStory) tap(key string, pauses ...int) {
	for _, pause := range pauses {
		s.pause(pause)
		s.Program.Press(key)
	}
	s.pause(1000)
}

// hold holds key down until it has repeated for a second. delay is the number of
// milliseconds before the first repeat.
func (s *timedStory) hold(key string, delay int) {
	s.tap(key, append([]int{1000, delay}, slices.Repeat([]int{33}, 30)...)...)
}

func (s *timedStory) countEvents(do func()) int {
	before := s.Backend.EventCount()
	do()
	return s.Backend.EventCount() - before
}

func TestHeldEnter_NeverConfirmsQuestion(t *testing.T) {
	for _, console := range []string{"", "windows"} {
		t.Setenv("THUKY_CONSOLE", console)
		for _, delay := range []int{250, 500, 660, 750} {
			s := openTimed(t, story.Begun(5, 5))
			s.Press("f2", "be mac hoi nghi")
			s.WantNoEvents(func() { s.hold("enter", delay) })
			s.tap("enter", 0)
			s.Assert(s.M().Phase() == meeting.Ended, "a fresh press does not confirm after a delay of %d ms", delay)
		}
	}
}

func TestHeldEnter_SurvivesUnevenRepeats(t *testing.T) {
	s := openTimed(t, story.Begun(5, 5))
	s.Press("f2", "be mac hoi nghi")
	s.WantNoEvents(func() { s.tap("enter", 1000, 500, 0, 0, 33, 33, 200, 0, 33, 240, 240) })
}

func TestHeldKey_RecordsOneAnswer(t *testing.T) {
	for _, method := range []meeting.Method{meeting.Poll, meeting.RollCallVote} {
		for _, key := range []string{"enter", "space", "-"} {
			s := openTimed(t, kit.OpenMotionBy(method))
			s.Press("5", "end", "enter")
			n := s.countEvents(func() { s.hold(key, 500) })
			s.Assert(n == 1, "holding %s in a %s recorded %d answers", key, method, n)
		}
	}
}

func TestHeldEnter_RecordsOneBallotPaper(t *testing.T) {
	s := openTimed(t, story.Counting(5, 5, 3))
	s.Press("5", "enter", "1")
	n := s.countEvents(func() { s.hold("enter", 500) })
	s.Assert(n == 1 && s.App.Controls().Dialog() == nil, "%d ballot papers were recorded", n)
	s.WantNoEvents(func() { s.hold("enter", 500) }) // asks about an unmarked ballot paper
}

func TestHeldEnter_RegistersOneArrival(t *testing.T) {
	s := openTimed(t, story.Begun(5, 1))
	s.Find(text.DoorName[0])
	s.Press("thanh tra")
	n := s.countEvents(func() { s.hold("enter", 500) })
	s.Assert(n == 1, "%d arrivals were recorded", n)
	s.WantText(text.DoorAddProxy)
	s.WantNot(text.DoorWhose[0])
}

func TestQuickEnter_CountsEveryTap(t *testing.T) {
	for _, method := range []meeting.Method{meeting.Poll, meeting.RollCallVote} {
		s := openTimed(t, kit.OpenMotionBy(method))
		s.Press("5", "end", "enter")
		n := s.countEvents(func() { s.tap("enter", 1000, 500, 130, 130, 400, 150, 950, 500) })
		s.Assert(n == 8, "%d of 8 answers in a %s were recorded", n, method)
	}
	s := openTimed(t, story.Begun(5, 5))
	s.Press("f2", "be mac hoi nghi")
	s.tap("enter", 1000, 500)
	s.Assert(s.M().Phase() == meeting.Ended, "a second press after half a second does not confirm")
}

func TestQuickEnter_DoublePressNeverConfirms(t *testing.T) {
	for _, pause := range []int{120, 160, 240} {
		s := openTimed(t, story.Begun(5, 5))
		s.Press("f2", "be mac hoi nghi")
		s.tap("enter", 1000, pause)
		s.Assert(s.M().Phase() != meeting.Ended, "a second press after %d ms confirms", pause)
	}
}

func TestQuickEnter_PrecedesNextKey(t *testing.T) {
	s := openTimed(t, kit.OpenMotionBy(meeting.RollCallVote))
	s.Press("5", "end", "enter", "enter")
	s.pause(400)
	s.Program.Press("enter")
	s.tap("-", 50)
	trail := s.M().Trail()
	second, third := trail[len(trail)-2].Body.(meeting.AnswerGiven), trail[len(trail)-1].Body.(meeting.AnswerGiven)
	s.Assert(second.Unit == story.MemberID(2) && third.Mark != second.Mark && third.Unit == story.MemberID(3),
		"the answers are %+v and %+v", second, third)
}
