package console_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

func TestSave_ShowsNothingUntilOnDisk(t *testing.T) {
	s := story.Open(t, story.Created(5)).Show(ui.AttendanceScreen)
	s.HoldCommands()
	s.Press("space")
	s.Want("0 / 5 có mặt")
	s.WantNot("✓ có mặt", text.Saving[lang.Vietnamese])
	s.ReleaseCommands()
	s.Want("1 / 5 có mặt", "✓")
}

func TestSave_QueuesKeysInOrder(t *testing.T) {
	s := story.Open(t, story.Created(13)).Show(ui.AttendanceScreen)
	s.HoldCommands()
	s.TypeBurst("          ") // mark ten members at once
	s.Want("0 / 13 có mặt")
	s.ReleaseCommands()
	s.Want("10 / 13 có mặt")
	for i, u := range s.M().Units {
		if (u.Status == meeting.Present) != (i < 10) {
			t.Errorf("unit %d is %q", i, u.Status)
		}
	}
}

func TestSave_LosesNoMarkOfFastPapers(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 4)).Show(ui.VoteScreen).Press("enter")
	s.HoldCommands()
	s.TypeBurst("12\r23\r1\r3\r14\r") // five papers; every mark is saved as well
	s.ReleaseCommands()
	s.WantText(text.PaperAll, 5)
	var got []string
	for _, p := range s.M().Rounds[0].Papers {
		b, _ := p.Marks.MarshalText() // valid marks cannot fail
		got = append(got, string(b))
	}
	var want []string
	for _, p := range []string{"aadd", "daad", "addd", "ddad", "adda"} {
		b, _ := story.Marks(p).MarshalText() // valid marks cannot fail
		want = append(want, string(b))
	}
	s.Assert(strings.Join(got, " ") == strings.Join(want, " "), "the papers are %v, not %v", got, want)
}

func TestSave_DoesNotBlockDrawingOrClock(t *testing.T) {
	s := story.Open(t, story.SpeakersQueued()).Show(ui.SpeakersScreen).Press("enter")
	s.WantClock("05:00")
	s.HoldCommands()
	s.Press("space")
	s.Wait(59)
	s.Resize(90, 30)
	s.WantClock("04:00")
	s.ReleaseCommands()
	s.WantText(text.ClockPaused)
}

func TestSave_IsReportedIfSlow(t *testing.T) {
	s := story.Open(t, story.Created(5))
	s.Restart(s.ManualTimers)
	s.Show(ui.AttendanceScreen).Press("space", "space")
	early := s.TakeTimers() // timers of finished saves
	s.HoldCommands()
	s.Press("space")
	for _, msg := range early {
		s.Send(msg)
	}
	s.WantNot(text.Saving[lang.Vietnamese])
	for _, msg := range s.TakeTimers() {
		s.Send(msg)
	}
	s.WantText(text.Saving)
	s.ReleaseCommands()
	s.WantNot(text.Saving[lang.Vietnamese])
}

func TestSave_CountsAsSlowAfter300ms(t *testing.T) {
	var asked []time.Duration
	s := story.Open(t, story.Created(5))
	s.Restart(func(o *tui.Options) {
		o.After = func(d time.Duration, _ func(time.Time) tea.Msg) tea.Cmd { asked = append(asked, d); return nil }
	})
	s.Press("enter")
	if len(asked) < 2 || asked[0] != time.Second || asked[1] != 300*time.Millisecond {
		t.Errorf("the requested delays are %v", asked)
	}
}

func TestFailedSave_DropsQueuedKeys(t *testing.T) {
	s := story.Open(t, story.Created(5)).Show(ui.AttendanceScreen)
	s.Backend.Fail(story.Failure{Err: story.ErrDisk})
	s.HoldCommands()
	s.TypeBurst("     ") // five members, none of them saved
	s.ReleaseCommands()
	s.WantText(text.SaveFailed)
	s.Want(story.ErrDisk.Error())
	s.Backend.Fail()
	s.Press("esc")
	s.Want("0 / 5 có mặt")
	s.Assert(s.M().Present() == 0, "something was saved")
	s.Press("home", "space")
	s.Want("1 / 5 có mặt")
	s.Assert(s.M().Units[0].Status == meeting.Present, "the next key did something else")
}

func TestFailedSave_SucceedsIfEventWasStored(t *testing.T) {
	s := story.Open(t, story.Created(5)).Show(ui.AttendanceScreen)
	s.Backend.Fail(story.Failure{Err: story.ErrDisk, Written: true})
	s.Press("space")
	s.WantNot(text.SaveFailed[lang.Vietnamese])
	s.Want("1 / 5 có mặt")
	s.Backend.Fail()
	s.Press("space")
	s.Want("2 / 5 có mặt")
	s.Assert(s.M().Present() == 2, "%d are present", s.M().Present())
}

func TestFailedSave_IsReportedIfReloadFailsToo(t *testing.T) {
	s := story.Open(t, story.Created(5))
	s.Backend.Fail(story.Failure{Err: story.ErrDisk}, story.Failure{}, story.Failure{Err: story.ErrDisk})
	s.Press("enter")
	s.WantText(text.SaveFailed)
	s.Backend.Fail()
	s.Press("esc", "enter")
	s.Assert(s.M().RunningItem() != nil, "the meeting did not begin after the disk recovered")
}

func TestFailedSave_KeepsMarksOfUnrecordedPaper(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 4)).Show(ui.VoteScreen).Press("enter", "1")
	s.Backend.Fail(slices.Repeat([]story.Failure{{Err: story.ErrDisk}}, 9)...)
	s.Press("2").WantText(text.SaveFailed)
	s.WantNoEvents(func() { s.Press("enter") })
	s.Backend.Fail()
	s.Press("esc").WantText(text.PaperNext, 1)
	marks := s.Press("enter").M().Rounds[0].Papers[0].Marks
	s.Assert(slices.Equal(marks, story.Marks("aadd")), "the paper has %v", marks)
}

// A full disk may refuse a ballot paper, and then find room for a small draft.
func TestFailedSave_StaysInHeaderWhileItsDialogIsOpen(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 4)).Show(ui.VoteScreen).Press("enter").WithTimers()
	s.Backend.Fail(slices.Repeat([]story.Failure{{Err: story.ErrDisk}}, 99)...)
	s.Press("2")
	s.WantNoEvents(func() { s.Press("enter") })

	s.Backend.Fail()
	s.Pause(5 * time.Second) // the draft is saved again
	s.Assert(dialog.TraitsOf(s.App.Controls().Dialog()).IsStop, "no dialog reports the failure")
	s.WantNot(text.AllSaved[lang.Vietnamese])

	s.Press("esc", "enter").WantText(text.AllSaved)
	s.WantNot(text.SaveFailed[lang.Vietnamese])
}

func TestFailedAutosave_LeavesFooterOnceEventIsSaved(t *testing.T) {
	d, clock := story.NewBackend(), &story.Clock{}
	d.AddMeetings(t, clock, story.Begun(5, 5)...)
	a := startWithLocalCopy(t, d, clock)
	a.Backend.Outage = storytest.ErrUnreachable
	a.Press("Hội nghị vỗ tay", "enter").Want(text.SaveFailed[lang.Vietnamese] + ": ")

	a.Press("f4", "ctrl+y").WantText(text.AllSaved)
	a.WantNot(text.SaveFailed[lang.Vietnamese])
	a.WantMinutes("Hội nghị vỗ tay")
}

func TestFailedSave_DoesNotOpenNewMeeting(t *testing.T) {
	s := story.Open(t, nil)
	s.Backend.Fail(story.Failure{Err: story.ErrDisk})
	s.CreateMeeting("Hội nghị", "Cụm 1")
	s.WantText(text.SaveFailed)
	s.Press("esc") // the form keeps its text
	s.Want("Cụm 1")
	s.WantNot(text.AgendaName[lang.Vietnamese])
	s.Backend.Fail()
	s.HoldCommands()
	s.Press("ctrl+s")
	s.WantNot(text.AgendaName[lang.Vietnamese])
	s.ReleaseCommands()
	s.Want(text.AgendaName[lang.Vietnamese], "Hội nghị")
}

func TestFailedAutosave_DoesNotBlockNavigation(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Backend.Fail(story.Failure{}, story.Failure{Err: story.ErrDisk})
	s.Show(ui.SpeakersScreen)
	s.WantText(text.SaveFailed)
	s.Show(ui.AttendanceScreen) // switching screens still works
	s.Want("Văn phòng Bộ")
	s.Press("ctrl+q")
	s.WantText(text.QuitQuestion)
}

func TestFailedAutosave_KeepsQueuedLetters(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.AgendaScreen).Press("space")
	s.HoldCommands()
	s.Type("C")
	s.Backend.Fail(story.Failure{}, story.Failure{Err: story.ErrDisk})
	s.Type("hủ trì")
	s.ReleaseCommands()
	s.Want("Chủ trì")
}

func TestQuit_WarnsOfUnsavedChange(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Backend.Fail(story.Failure{Err: story.ErrDisk})
	s.Show(ui.AgendaScreen).FinishItem().Press("esc", "ctrl+q")
	s.WantNot(text.QuitLine[lang.Vietnamese])
	s.Want("Việc vừa làm chưa ghi được")
	s.Backend.Fail()
	s.Press("esc", "enter", "ctrl+q")
	s.Want(text.QuitLine[lang.Vietnamese])
}
