package tui_test

import (
	"errors"
	"testing"

	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// ownCopy stands in for the shared records of a seat by putting its cable back.
type ownCopy struct {
	at    *seat
	alone bool
}

func (*ownCopy) IsUnreachable(err error) bool { return errors.Is(err, errAway) }
func (c *ownCopy) GoOffline()                 { c.alone, c.at.away = true, nil }
func (c *ownCopy) Offline() bool              { return c.alone }
func (*ownCopy) LocalCopyPath() string        { return "/nhà/bản-sao.db" }

func withCopy(t *testing.T, d *story.Desk, clock *story.Watch) *machine {
	t.Helper()
	at := &seat{Desk: d, name: "a"}
	return enter(t, clock, at, func(o *tui.Options) { o.Copy = &ownCopy{at: at} })
}

func TestOneKeyGoesOnInTheCopyWithWhatWasTyped(t *testing.T) {
	d, clock := story.NewDesk(), &story.Watch{}
	d.Shelve(t, clock, story.Begun(5, 5)...)
	a := withCopy(t, d, clock)
	a.at.away = errAway
	a.Want("Không có quá nửa số máy chủ trả lời")
	a.Press("space", "Hội nghị vỗ tay", "ctrl+s")
	a.Want("/nhà/bản-sao.db", "Khi các máy chủ chạy lại")
	a.Press("esc") // she would rather wait
	a.Want("Hội nghị vỗ tay")
	a.WantNot(text.StatusAlone[0])
	first := clock.Now()
	a.WaitMinutes(1)
	a.Press("ctrl+s", "enter")
	a.That(!a.M().Head().At.After(first), "it is not the event of the first attempt, which the others may have")
	a.That(a.M().Items[0].Note == "Hội nghị vỗ tay", "the note is %q", a.M().Items[0].Note)
	a.WantNot("Ctrl+S", "quá nửa")
	a.Press("down")
	a.Says(text.StatusAlone)
	a.Press("ctrl+q")
	a.Want("Khi các máy chủ chạy lại")
}

func TestAHalfMarkedPaperGoesOnInTheCopy(t *testing.T) {
	d, clock := story.NewDesk(), &story.Watch{}
	d.Shelve(t, clock, story.Counting(5, 5, 3)...)
	a := withCopy(t, d, clock)
	a.Press("5", "enter", "1")
	a.at.away = errAway
	a.Press("2", "enter")
	a.Want(" 1. [✓]", " 2. [✓]")
	a.Press("enter")
	a.Want("thu về 1")
}

// She types on while the first mark waits for the servers.
func TestPapersTypedDuringAnOutageAreCountedInTheCopy(t *testing.T) {
	for answer, counted := range map[string]string{"enter": ".1. 1.. .1. ", "esc": ""} {
		d, clock := story.NewDesk(), &story.Watch{}
		d.Shelve(t, clock, story.Counting(5, 5, 3)...)
		a := withCopy(t, d, clock)
		a.Press("5", "enter")
		a.at.away = errAway
		a.HoldCommands()
		a.Press("2", "enter", "1", "enter", "2", "enter")
		a.ReleaseCommands()
		a.Press("enter") // of the next paper, before she has looked up
		a.Want("Các phím gõ trước khi")
		a.Press(answer)
		papers := ""
		for _, p := range a.M().OpenRounds()[0].Papers {
			marked, _ := p.Marks.MarshalText()
			papers += string(marked) + " "
		}
		a.That(papers == counted, "after %s the papers are %q", answer, papers)
	}
}

func TestKeysThatWaitedForAFailedSaveAreSaidToBeDropped(t *testing.T) {
	d, clock := story.NewDesk(), &story.Watch{}
	d.Shelve(t, clock, story.Counting(5, 5, 3)...)
	a := enter(t, clock, &seat{Desk: d, name: "a"})
	a.Press("5", "enter")
	a.at.away = errAway
	a.HoldCommands()
	a.Press("2", "enter", "1", "enter")
	a.ReleaseCommands()
	a.Want("Các phím gõ sau đó chưa được nhận")
}

func TestKeysThatWaitedForAPaperThatArrivesLateAreSaidToBeDropped(t *testing.T) {
	d, clock := story.NewDesk(), &story.Watch{}
	d.Shelve(t, clock, story.Counting(5, 5, 3)...)
	a := withCopy(t, d, clock)
	a.Press("5", "enter", "2")
	a.at.lose = true
	a.HoldCommands()
	a.Press("enter", "1", "enter")
	a.ReleaseCommands()
	a.Want("/nhà/bản-sao.db")
	a.at.away = nil
	a.Want("Các phím gõ sau đó chưa được nhận")
	a.Press("esc")
	a.Want("thu về 1")
}
