package voting_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// These tests cover the mistakes of a secretary who enters ballot papers in a
// hurry, in front of the room.

func TestPaperEntry_CompleteCountAsksToDeclare(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "a--", "a--", "a--", "-a-", "--a")).Show(ui.VoteScreen).Press("enter")
	s.WantNoEvents(func() { s.Press("enter") }) // Enter means "done", not a sixth, blank paper
	s.Want("Đề nghị tặng: Văn phòng Bộ")
	s.Press("esc") // back to entering papers
	s.WantText(text.PaperAll, 5)
	s.WantNoEvents(func() { s.Press("1", "enter") })
	s.WantText(text.AskExtra, 5, 6)
	s.Press("ctrl+y")
	s.Assert(len(s.M().Rounds[0].Papers) == 6, "the papers are %v", s.M().Rounds[0].Papers)
	s.Want("! ") // the header warns that the papers do not balance
}

func TestDeclare_RefusedWithHalfMarkedPaper(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "a--", "a--", "a--", "-a-")).Show(ui.VoteScreen).
		Press("enter", "2", "ctrl+r")
	s.WantRefused("enter", text.ErrHalfMarked, 5)
	s.Press("esc", "enter")
	s.Declare()
	s.Assert(s.M().Rounds[0].State == meeting.Declared, "nothing was declared")
}

// A digit that is typed before its form is open goes into that form. It does
// not switch screens.
func TestVote_EarlyDigitDoesNotSwitchScreen(t *testing.T) {
	s := story.Open(t, story.Nominated(5, 5, 3))
	s.Show(ui.VoteScreen).Press("enter", "enter", "backspace", "f4") // the papers are issued later
	s.Press("4", "enter")                                            // no Enter to open the form for the number issued
	s.Assert(*s.M().Rounds[0].Issued == 4, "%d papers were issued", *s.M().Rounds[0].Issued)
	s.WantText(text.PaperNext, 1)

	s.Press("f5", "Thông qua chương trình")
	s.Press("tab", "right", "ctrl+s") // a roll call, chosen by mistake for a show of hands
	s.WantNoEvents(func() { s.Press("1", "3") })
	s.WantText(text.RollProgress, 0, 5)
	s.Press("esc", "esc", "1", "2", "enter") // in the list of votes, a digit returns to the ballot papers
	s.Assert(slices.Equal(s.M().Rounds[0].Papers[0].Marks, story.Marks("aad")),
		"the paper is %+v", s.M().Rounds[0].Papers)
	s.Assert(s.M().RunningItem().ID == story.ItemID(4) && s.M().Present() == 5,
		"the digits changed the agenda or the attendance")

	s = story.Open(t, story.Begun(5, 5)).Press("f5")
	s.Fill("Thông qua chương trình")
	s.Press("4 1", "ctrl+s")
	s.Assert(s.M().Rounds[0].Totals.Names[0] == tally.Votes{Agree: 4, Disagree: 1},
		"the hands are %+v", s.M().Rounds[0].Totals)
}

// A doubled Enter does not record a blank paper if more marks follow. Keys that
// are typed blindly into a question do not answer it.
func TestPaperEntry_FastTypingAnswersNoQuestion(t *testing.T) {
	s := story.Open(t, story.Counting(3, 3, 3)).Show(ui.VoteScreen).Press("enter")
	s.EnterPapers("1", "", "2", "", "13")
	p := s.M().Rounds[0].Papers
	s.Assert(len(p) == 3, "the papers are %+v", p)
	s.Assert(slices.Equal(p[1].Marks, story.Marks("dad")) && slices.Equal(p[2].Marks, story.Marks("ada")),
		"the papers are %+v", p)
	s.Press("1", "enter") // one more than were issued
	s.WantText(text.AskExtra, 3, 4)
	s.WantNoEvents(func() { s.EnterPapers("2", "3") })
	s.WantText(text.AskExtra, 3, 4)
	s.Press("esc", "ctrl+y")
	s.Assert(len(s.M().Rounds[0].Papers) == 4 && slices.Equal(s.M().Rounds[0].Papers[3].Marks, story.Marks("add")),
		"the papers are %+v", s.M().Rounds[0].Papers)
}

// Holding Enter records one ballot paper, with no blank ones after it. On the
// agenda it ends only one item.
func TestHeldKey_ActsOnce(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3)).WithTimers()
	hold := func(key string) { s.Hold(key, 500) }
	s.Show(ui.VoteScreen).Press("enter", "1")
	hold("enter")
	s.Assert(len(s.M().Rounds[0].Papers) == 1, "there are %d papers", len(s.M().Rounds[0].Papers))
	s.Press("tab").Show(ui.AgendaScreen).SelectItem(1)
	hold("enter")
	s.Assert(s.M().RunningItem().ID == story.ItemID(2) && !s.App.Controls().IsInEditor(),
		"the agenda is at %+v", s.M().RunningItem())
	s.Sign("+").Press("Phiếu số 2 bị rách.")
	hold("esc") // must not discard the typed text
	s.WantText(text.FormLeave)
}

// Ctrl+Z first returns to the count, so that the user sees the paper that it
// would undo. Ctrl+Y refuses to overwrite a half-marked paper.
func TestPaperEntry_UndoReturnsToCountFirst(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "aa-", "a-a"))
	wantPapers := func(n int) {
		t.Helper()
		s.Assert(len(s.M().Rounds[0].Papers) == n, "there are %d papers", len(s.M().Rounds[0].Papers))
	}
	s.Press("ctrl+z") // on the agenda
	s.WantText(text.PaperNext, 3)
	wantPapers(2)
	s.Press("pgup", "3", "ctrl+z")
	s.WantText(text.PaperNext, 3)
	wantPapers(2)
	s.Press("ctrl+z")
	s.WantText(text.PaperNext, 2)
	wantPapers(1)
	s.Press("3")
	s.WantRefused("ctrl+y", text.ErrHalfMarked, 2)
	s.WantRow("Vụ Hợp tác quốc tế", "[✓]")
	s.Press("backspace", "ctrl+y")
	wantPapers(2)
}

// A command from another screen runs without leaving the count. After a motion,
// Esc returns to the count.
func TestPaperEntry_ResumesAfterOtherCommands(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "aa-")).Show(ui.VoteScreen).Press("enter", "2")
	s.Find("ghi dien bien")
	s.Press("Tổ kiểm phiếu làm việc", "esc")
	s.Assert(s.ItemText(3) != "", "there is no note")
	s.WantText(text.PaperNext, 2)
	s.Press("f5", "Thông qua chương trình")
	s.Press("tab", "right", "right", "ctrl+s", "down", "enter", "enter", "enter") // everybody agrees
	s.Assert(s.M().Rounds[1].State == meeting.Declared, "the motion is %+v", s.M().Rounds[1])
	s.Press("esc")
	s.WantText(text.PaperNext, 2)
	s.WantRow("Vụ Tổ chức cán bộ", "[✓]")
	s.Find("xuat") // a finished export does not interrupt the paper being marked
	s.Press("enter")
	s.WantText(text.Exported)
	s.Press("f4") // Enter would be in doubt after the command
	s.Assert(slices.Equal(s.M().Rounds[0].Papers[1].Marks, story.Marks("dad")),
		"the papers are %+v", s.M().Rounds[0].Papers)
}
