package console_test

import (
	"errors"
	"testing"

	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// fakeLocalCopy is a LocalCopy that goes offline by making its machine's
// storage work again.
type fakeLocalCopy struct {
	backend *storytest.PeerBackend
	offline bool
}

func (*fakeLocalCopy) IsUnreachable(err error) bool { return errors.Is(err, storytest.ErrUnreachable) }

func (c *fakeLocalCopy) GoOffline() { c.offline, c.backend.Outage = true, nil }

func (c *fakeLocalCopy) Offline() bool { return c.offline }

func (*fakeLocalCopy) LocalCopyPath() string { return "/nhà/bản-sao.db" }

// startWithLocalCopy starts machine "a" on d with a fakeLocalCopy.
func startWithLocalCopy(t *testing.T, d *story.Backend, clock *story.Clock) *storytest.Machine {
	t.Helper()
	backend := &storytest.PeerBackend{Backend: d, Name: "a"}
	return storytest.StartMachine(t, clock, backend, func(o *tui.Options) {
		o.LocalCopy = &fakeLocalCopy{backend: backend}
	})
}

func TestLocalCopy_SavesTypedNoteOnEnter(t *testing.T) {
	d, clock := story.NewBackend(), &story.Clock{}
	d.AddMeetings(t, clock, story.Begun(5, 5)...)
	a := startWithLocalCopy(t, d, clock)
	a.Backend.Outage = storytest.ErrUnreachable
	a.Want("quá nửa số máy chủ")
	a.Press("space", "Hội nghị vỗ tay", "ctrl+s")
	a.Want("/nhà/bản-sao.db", "Khi các máy chủ chạy lại")
	a.Press("esc") // decline, and wait for the servers
	a.Want("Hội nghị vỗ tay")
	a.WantNot(text.StatusAlone[0])
	first := clock.Now()
	a.WaitMinutes(1)
	a.Press("ctrl+s", "ctrl+y")
	a.Assert(!a.M().Head().At.After(first), "the saved event is not that of the first attempt")
	a.Assert(a.ItemText(0) == "Hội nghị vỗ tay", "the note is %q", a.ItemText(0))
	a.WantNot("Ctrl+S", "quá nửa")
	a.Press("down")
	a.WantText(text.StatusAlone)
	a.Press("ctrl+q")
	a.Want("Khi các máy chủ chạy lại")
}

func TestLocalCopy_KeepsHalfMarkedBallotPaper(t *testing.T) {
	d, clock := story.NewBackend(), &story.Clock{}
	d.AddMeetings(t, clock, story.Counting(5, 5, 3)...)
	a := startWithLocalCopy(t, d, clock)
	a.Show(ui.VoteScreen).Press("enter", "1")
	a.Backend.Outage = storytest.ErrUnreachable
	a.Press("2").Want(" 1. [✓]", " 2. [✓]")
	a.Press("enter", "ctrl+y").Want("thu về 1")
	a.Press("pgup").Want(" 1. [✓]", " 2. [✓]")
}

// The secretary keeps typing while the first mark waits for the servers.
func TestLocalCopy_CountsPapersTypedDuringOutage(t *testing.T) {
	for answer, counted := range map[string]string{"ctrl+y": "010 100 010 ", "esc": ""} {
		d, clock := story.NewBackend(), &story.Clock{}
		d.AddMeetings(t, clock, story.Counting(5, 5, 3)...)
		a := startWithLocalCopy(t, d, clock)
		a.Show(ui.VoteScreen).Press("enter")
		a.Backend.Outage = storytest.ErrUnreachable
		a.HoldCommands()
		a.Press("2", "enter", "1", "enter", "2", "enter")
		a.ReleaseCommands()
		a.Press("enter") // meant for the next paper, typed without looking
		a.Want("Các phím gõ trước khi")
		a.Press(answer)
		papers := ""
		for _, p := range a.M().OpenRounds()[0].Papers {
			marked, _ := p.Marks.MarshalText()
			papers += string(marked) + " "
		}
		a.Assert(papers == counted, "after %s the papers are %q", answer, papers)
	}
}

func TestFailedSave_ReportsDroppedKeys(t *testing.T) {
	d, clock := story.NewBackend(), &story.Clock{}
	d.AddMeetings(t, clock, story.Counting(5, 5, 3)...)
	a := storytest.StartMachine(t, clock, &storytest.PeerBackend{Backend: d, Name: "a"})
	a.Show(ui.VoteScreen).Press("enter")
	a.Backend.Outage = storytest.ErrUnreachable
	a.HoldCommands()
	a.Press("2", "enter", "1", "enter")
	a.ReleaseCommands()
	a.Want("Các phím gõ sau đó chưa được nhận")
}

func TestLateSave_ReportsDroppedKeys(t *testing.T) {
	d, clock := story.NewBackend(), &story.Clock{}
	d.AddMeetings(t, clock, story.Counting(5, 5, 3)...)
	a := startWithLocalCopy(t, d, clock)
	a.Show(ui.VoteScreen).Press("enter", "2")
	a.Backend.LoseReply = true
	a.HoldCommands()
	a.Press("enter", "1", "enter")
	a.ReleaseCommands()
	a.Want("/nhà/bản-sao.db")
	a.Backend.Outage = nil
	a.Want("Các phím gõ sau đó chưa được nhận")
	a.Press("esc")
	a.Want("thu về 1")
}
