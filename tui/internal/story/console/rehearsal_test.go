package console_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestRehearsal_LeavesRecordUnchanged(t *testing.T) {
	s := story.Open(t, story.Nominated(5, 5, 3)).Show(ui.VoteScreen)
	before := len(s.Backend.Drafts)
	s.Find("dien tap")
	s.WantNoEvents(func() {
		s.Show(ui.AgendaScreen).Press("home", "enter")
		s.Show(ui.AttendanceScreen).Press("end").Sign("-") // the last member leaves
		s.Show(ui.VoteScreen).Press("enter")
		s.Press("ctrl+s")
		s.Press("1", "2", "enter", "1", "3", "enter", "1", "enter").Declare()
		s.Want("✓ Văn phòng Bộ")
	})
	s.Assert(len(s.Backend.Drafts) == before, "the drafts are %v", s.Backend.Drafts)

	s.Find("danh sach hoi nghi") // discards the rehearsal
	s.Press("enter")
	s.WantNot(text.Rehearsal[lang.Vietnamese])
	s.Show(ui.VoteScreen)
	s.Assert(len(s.M().Rounds) == 0, "a round was held")
	s.WantNot(text.RoundStates[meeting.Declared][lang.Vietnamese])
}

func TestRehearsal_KeepsConsoleCovered(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f9")
	s.Find("dien tap")
	s.WantText(text.RehearsalShort)
	s.WantNot("F1 ")
	s.Press("f9")
	s.Want("F1 ")
}

func TestRehearsal_ShowsBadgeOnEveryScreen(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Find("dien tap")
	for i := range 7 {
		s.Show(i)
		s.WantText(text.RehearsalShort)
	}
	s.Resize(120, 33)
	s.WantText(text.Rehearsal)
	s.Press("ctrl+l")
	s.Want(text.Rehearsal[lang.English])
}

func TestRehearsal_NeedsNoDisk(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Find("dien tap")
	s.Backend.Fail(story.Failure{Err: story.ErrDisk}, story.Failure{Err: story.ErrDisk})
	s.Show(ui.AttendanceScreen).Sign("-")
	s.WantNot(text.SaveFailed[lang.Vietnamese])
	s.Want(text.Statuses[meeting.Left][lang.Vietnamese])
}

// Its documents would overwrite the real ones.
func TestRehearsal_RefusesExport(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Find("dien tap")
	s.Press("f7")
	s.Assert(len(s.Backend.Exported) == 0, "the minutes of a rehearsal were written")
}

func TestRehearsal_CannotBeNested(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Find("dien tap")
	s.Press("f2", "dien tap", "enter")
	s.Want("! ", "▸") // the menu says why not
}

// A handover exports documents, which would overwrite the real ones.
func TestRehearsal_RefusesHandover(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Find("dien tap")
	s.Press("f8", "enter", "f8", "ctrl+y", "f8")
	s.WantError(text.ErrRehearsal)
	s.Assert(len(s.Backend.Handovers) == 0, "it was handed over")
}
