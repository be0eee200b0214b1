package tui_test

import (
	"strconv"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestARehearsalLeavesTheRecordUntouched(t *testing.T) {
	s := story.On(t, story.Nominated(5, 5, 3)).Press("5")
	before := len(s.Desk.Drafts)
	s.Find("dien tap")
	s.Unchanged(func() {
		s.Press("1", "home", "enter", "2", "end", "-", "5", "enter") // the last unit leaves
		s.Fill("0")
		s.Press("enter")
		s.Fill("4")
		s.Press("1", "2", "enter", "1", "3", "enter", "1", "enter", "ctrl+r", "enter", "enter")
		s.Says(text.ElectedAre, "Văn phòng Bộ")
	})
	s.That(len(s.Desk.Drafts) == before, "the drafts are %v", s.Desk.Drafts)

	s.Find("danh sach hoi nghi") // it is forgotten
	s.Press("enter")
	s.WantNot(text.Rehearsal[lang.Vietnamese])
	s.Press("5")
	s.That(len(s.M().Rounds) == 0, "a round was held")
	s.WantNot(text.RoundStates[meeting.Declared][lang.Vietnamese])
}

// Under the cover a rehearsal begins without showing the hall the console.
func TestARehearsalBeginsUnderTheCover(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("f9")
	s.Find("dien tap")
	s.Says(text.RehearsalShort)
	s.WantNot("F1 ")
	s.Press("f9")
	s.Want("F1 ")
}

func TestARehearsalSaysSoOnEveryScreen(t *testing.T) {
	s := story.On(t, story.Begun(5, 5))
	s.Find("dien tap")
	for i := range 7 {
		s.Press(strconv.Itoa(i + 1))
		s.Says(text.Rehearsal)
	}
	s.Press("ctrl+l")
	s.Want(text.Rehearsal[lang.English])
}

func TestARehearsalNeedsNoDisk(t *testing.T) {
	s := story.On(t, story.Begun(5, 5))
	s.Find("dien tap")
	s.Desk.Fail(story.Fault{Err: story.ErrDisk}, story.Fault{Err: story.ErrDisk})
	s.Press("2", "-")
	s.WantNot(text.SaveFailed[lang.Vietnamese])
	s.Want(text.Statuses[meeting.Left][lang.Vietnamese])
}

// The papers of a rehearsal would lie where those of the meeting lie.
func TestARehearsalExportsNothing(t *testing.T) {
	s := story.On(t, story.Begun(5, 5))
	s.Find("dien tap")
	s.Press("f7")
	s.That(len(s.Desk.Exported) == 0, "the minutes of a rehearsal were written")
}

func TestARehearsalIsNotRehearsed(t *testing.T) {
	s := story.On(t, story.Begun(5, 5))
	s.Find("dien tap")
	s.Press("f2", "dien tap", "enter")
	s.Want("! ", "▸") // the palette says why not
}

// What was rehearsed is not handed over: its papers would take the place of the meeting's own.
func TestARehearsalIsNotHandedOver(t *testing.T) {
	s := story.On(t, story.Begun(5, 5))
	s.Find("dien tap")
	s.Press("f8", "enter", "f8", "enter", "f8")
	s.Explains(text.ErrRehearsal)
	s.That(len(s.Desk.Handed) == 0, "it was handed over")
}
