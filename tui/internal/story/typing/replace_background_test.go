package typing_test

import (
	"slices"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/desk/home"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

func TestReplaceAll_KeysWaitWhileFooterShowsWork(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Press("Quỷ lớp", "esc", "ctrl+f", "quỷ", "tab", "quỹ")

	s.HoldCommands()
	s.Press("ctrl+a", "enter", " còn dư")
	s.WantText(text.Calculating)
	s.WantNot("còn dư")

	s.ReleaseCommands()
	s.WantNot(text.Calculating[lang.Vietnamese])
	s.Press("esc")
	storytest.WantEntries(s, storytest.ReportItem, "Quỹ lớp còn dư")
}

func TestHistory_FooterShowsWorkInsteadOfEarlierMessage(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Press("Quỷ lớp", "esc", "ctrl+f", "quỷ", "tab", "quỹ", "ctrl+a", "enter", "esc", "ctrl+z")

	s.HoldCommands()
	s.Press("f3")
	s.WantText(text.Calculating)
}

func TestReplaceAll_KeepsEditThatArrivesMeanwhile(t *testing.T) {
	t.Parallel()
	machines := storytest.StartMachines(t, storytest.AtReport(), "a", "b")
	a, b := machines[0], machines[1]
	a.Press("Quỷ lớp", "esc", "ctrl+f", "quỷ", "tab", "quỹ", "ctrl+a")
	a.WantText(text.ReviewTitle)

	a.HoldCommands()
	a.Press("enter")
	a.AllowNewCommands()
	b.Press("space", " và quỷ đội", "esc")
	a.Want("quỷ đội")
	a.ReleaseCommands()

	storytest.WantEntries(a.Story, storytest.ReportItem, "Quỷ lớp và quỷ đội")
}

func TestSigning_StoresEditThatArrivesMeanwhile(t *testing.T) {
	t.Parallel()
	machines := storytest.StartMachines(t, append(storytest.AtReport(), meeting.Closed{Draft: true}), "a", "b")
	a, b := machines[0], machines[1]
	a.Press("f8")

	a.HoldCommands()
	a.Press("ctrl+y")
	a.AllowNewCommands()
	b.Press("Ghi muộn", "esc")
	a.Want("Ghi muộn")
	a.ReleaseCommands()

	a.Assert(!a.M().Signing.IsZero(), "the minutes are not signed")
	a.WantMinutes("Ghi muộn")
}

func TestSigning_LateResultOfRehearsalIsDropped(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(storytest.AtReport(), meeting.Closed{Draft: true})).WithTimers()
	s.Choose(text.RehearseName).Press("f8")

	s.HoldCommands()
	s.Press("ctrl+y").WantText(text.Calculating)
	s.AllowNewCommands()
	s.Pause(10 * time.Second) // input stops waiting
	s.Choose(text.RehearseEnd).Send(home.OpenMeeting{ID: story.MeetingID})
	s.Want("chưa ký")
	s.ReleaseCommands()

	s.Assert(s.M().Signing.IsZero(), "the real minutes are signed")
}

func TestCalculate_FrameReadsCopyOfMeeting(t *testing.T) {
	t.Parallel()
	var got *ui.Snapshot
	story.Open(t, storytest.AtReport()).Send(ui.Calculate(func(c *ui.Snapshot) request.Request {
		got = c
		return nil
	}))

	if got.Frame != got.ForMeeting(got.Meeting) {
		t.Error("the frame formats times from the open meeting, which the event loop modifies")
	}
}

func TestCalculate_LaterRequestsOfBatchFollowResult(t *testing.T) {
	t.Parallel()
	var order []int
	step := func(n int) request.Request { return request.Call(func() { order = append(order, n) }) }
	calculate := func(result ...request.Request) request.Request {
		return ui.Calculate(func(*ui.Snapshot) request.Request { return request.Batch(result) })
	}

	story.Open(t, storytest.AtReport()).Send(request.Batch{
		step(1), request.Batch{calculate(step(2), calculate(step(3)), step(4)), step(5)}, calculate(), step(6),
	})
	if !slices.Equal(order, []int{1, 2, 3, 4, 5, 6}) {
		t.Errorf("the steps ran in the order %v", order)
	}
}

func TestCalculate_PanicLeavesFooterToLaterWork(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport(), func(o *tui.Options) { o.OnPanic = func(error, []byte) {} })
	s.Send(ui.Calculate(func(*ui.Snapshot) request.Request { panic("test") }))
	s.Press("esc")

	s.HoldCommands()
	s.Send(request.Batch{ui.Notify{Text: "Đang đọc tệp"}, request.Await(func() tea.Msg { return nil })})
	s.Want("Đang đọc tệp")
}
