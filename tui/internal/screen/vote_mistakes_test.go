package screen_test

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// These tests cover the mistakes of a secretary who enters ballot papers in a
// hurry, in front of the room.

func TestPaperEntry_CompleteCountOpensResult(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "a--", "a--", "a--", "-a-", "--a")).Press("5", "enter")
	s.WantNoEvents(func() { s.Press("enter") }) // Enter means "done", not a sixth, blank paper
	s.Want("Đề nghị tặng: Văn phòng Bộ")
	s.Press("ctrl+r") // back to entering papers
	s.WantText(text.PaperAll, 5)
	s.WantNoEvents(func() { s.Press("1") })
	s.WantText(text.AskExtra, 5, 6)
	s.Press("enter", "enter")
	s.Assert(len(s.M().Rounds[0].Papers) == 6, "the papers are %v", s.M().Rounds[0].Papers)
	s.Want("! ") // the header warns that the papers do not balance
}

func TestDeclare_RefusedWithHalfMarkedPaper(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "a--", "a--", "a--", "-a-")).Press("5", "enter", "2", "ctrl+r")
	s.WantRefused("enter", text.ErrHalfMarked, 5)
	s.Press("esc", "enter")
	s.Declare()
	s.Assert(s.M().Rounds[0].State == meeting.Declared, "nothing was declared")
}

func TestAgenda_NoteDraftSurvivesRestart(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("space", "Trưởng Cụm báo cáo kết quả")
	s.Restart()
	s.Press("space")
	s.Want("Trưởng Cụm báo cáo kết quả")
	s.Press(", nêu ba hạn chế", "ctrl+s")
	s.Assert(s.ItemText(0) == "Trưởng Cụm báo cáo kết quả, nêu ba hạn chế", "the note is %q", s.ItemText(0))
}

// A digit that is typed before its form is open goes into that form. It does
// not switch screens.
func TestVote_EarlyDigitDoesNotSwitchScreen(t *testing.T) {
	s := story.Open(t, story.Nominated(5, 5, 3))
	s.Press("5", "enter", "enter", "4", "enter") // no Enter to open the form for the number issued
	s.Assert(*s.M().Rounds[0].Issued == 4, "%d papers were issued", *s.M().Rounds[0].Issued)
	s.WantText(text.PaperNext, 1)

	s.Press("f5", "Thông qua chương trình")
	s.Press("tab", "right", "ctrl+s") // a roll call, chosen by mistake for a show of hands
	s.WantNoEvents(func() { s.Press("1", "3") })
	s.WantText(text.RollProgress, 0, 5)
	s.Press("esc", "2", "5", "home", "enter", "1", "2", "enter") // in the list of votes, a digit does switch screens
	s.Assert(slices.Equal(s.M().Rounds[0].Papers[0].Marks, story.Marks("aad")),
		"the paper is %+v", s.M().Rounds[0].Papers)
	s.Assert(s.M().RunningItem().ID == story.ItemID(4) && s.M().Present() == 5,
		"the digits changed the agenda or the attendance")

	s = story.Open(t, story.Begun(5, 5)).Press("f5")
	s.Fill("Thông qua chương trình")
	s.Press("esc", "4 1", "enter")
	s.Assert(s.M().Rounds[0].Totals.Names[0] == tally.Votes{Agree: 4, Disagree: 1},
		"the hands are %+v", s.M().Rounds[0].Totals)
}

// A doubled Enter does not record a blank paper if more marks follow. Keys that
// are typed blindly into a question do not answer it.
func TestPaperEntry_FastTypingAnswersNoQuestion(t *testing.T) {
	s := story.Open(t, story.Counting(3, 3, 3)).Press("5", "enter")
	s.EnterPapers("1", "", "2", "", "13")
	p := s.M().Rounds[0].Papers
	s.Assert(len(p) == 3, "the papers are %+v", p)
	s.Assert(slices.Equal(p[1].Marks, story.Marks("dad")) && slices.Equal(p[2].Marks, story.Marks("ada")),
		"the papers are %+v", p)
	s.Press("1") // one more than were issued
	s.WantText(text.AskExtra, 3, 4)
	s.WantNoEvents(func() { s.EnterPapers("2", "3") })
	s.WantText(text.AskExtra, 3, 4)
	s.Press("enter", "enter")
	s.Assert(len(s.M().Rounds[0].Papers) == 4 && slices.Equal(s.M().Rounds[0].Papers[3].Marks, story.Marks("add")),
		"the papers are %+v", s.M().Rounds[0].Papers)
}

// Holding Enter records one ballot paper, with no blank ones after it. On the
// agenda it ends only one item.
func TestHeldKey_ActsOnce(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3))
	hold := func(key string) {
		s.Press(key)
		for range 20 { // the clock does not advance
			s.Program.Press(key)
		}
	}
	s.Press("5", "enter", "1")
	hold("enter")
	s.Assert(len(s.M().Rounds[0].Papers) == 1, "there are %d papers", len(s.M().Rounds[0].Papers))
	s.Press("tab", "1")
	running := s.M().RunningItem().ID
	hold("enter")
	s.Assert(s.M().Item(running).State() == meeting.ItemDone && s.M().RunningItem() == nil,
		"the agenda is at %+v", s.M().RunningItem())
	s.Press("+", "Phiếu số 2 bị rách.")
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
	s.Press("3", "ctrl+y")
	wantPapers(2)
}

// A command from another screen runs without leaving the count. After a motion,
// Esc returns to the count.
func TestPaperEntry_ResumesAfterOtherCommands(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "aa-")).Press("5", "enter", "2")
	s.Find("ghi dien bien")
	s.Press("Tổ kiểm phiếu làm việc", "esc")
	s.Assert(s.ItemText(3) != "", "there is no note")
	s.WantText(text.PaperNext, 2)
	s.Press("f5", "Thông qua chương trình")
	s.Press("tab", "right", "right", "ctrl+s", "enter", "enter", "enter") // everybody agrees
	s.Assert(s.M().Rounds[1].State == meeting.Declared, "the motion is %+v", s.M().Rounds[1])
	s.Press("esc")
	s.WantText(text.PaperNext, 2)
	s.WantRow("Vụ Tổ chức cán bộ", "[✓]")
	s.Find("xuat") // a finished export does not interrupt the paper being marked
	s.Press("enter")
	s.WantText(text.Exported)
	s.Press("enter")
	s.Assert(slices.Equal(s.M().Rounds[0].Papers[1].Marks, story.Marks("dad")),
		"the papers are %+v", s.M().Rounds[0].Papers)
}

// typedPaper is a ballot paper as the test typed it.
type typedPaper struct {
	marks   [3]tally.Mark
	invalid bool
}

// randomTeller enters ballot papers at random, and tracks what the program
// should have recorded.
type randomTeller struct {
	*story.Story
	rand      *rand.Rand
	pile      []typedPaper   // the papers entered so far
	current   typedPaper     // the paper that is being marked
	undoStack [][]typedPaper // the pile before each event that Ctrl+Z can undo
}

const papersIssued = 9

// toggleRandomMark presses the number of a random candidate, and updates p to
// match.
func (c *randomTeller) toggleRandomMark(p *typedPaper) {
	i := c.rand.IntN(len(p.marks))
	c.Press(strconv.Itoa(i + 1))
	allAgainst := [3]tally.Mark{tally.Disagree, tally.Disagree, tally.Disagree}
	if p.marks == [3]tally.Mark{} {
		p.marks = allAgainst
	}
	if p.marks[i] != tally.Agree {
		p.marks[i] = tally.Agree
		return
	}
	allAgreed := p.marks == [3]tally.Mark{tally.Agree, tally.Agree, tally.Agree}
	p.marks[i] = tally.Disagree
	if p == &c.current && p.marks == allAgainst { // nothing typed is left
		clear(p.marks[:])
	}
	// On an earlier paper with every name marked, the program cannot infer the
	// new mark from the other names, so it asks.
	if allAgreed && p != &c.current {
		c.Press("enter")
	}
}

// pushUndo remembers the pile before an action that records an event.
func (c *randomTeller) pushUndo() { c.undoStack = append(c.undoStack, slices.Clone(c.pile)) }

// submitPaper enters the current paper, and confirms it if it is blank.
func (c *randomTeller) submitPaper() {
	c.pushUndo()
	c.Press("enter")
	if c.current == (typedPaper{}) {
		c.Press("enter")
	}
	c.pile, c.current = append(c.pile, c.current), typedPaper{}
}

// openEarlierPaper turns back to a random paper and returns its index.
func (c *randomTeller) openEarlierPaper() int {
	at := c.rand.IntN(len(c.pile))
	for range len(c.pile) - at {
		c.Press("pgup")
	}
	return at
}

// takeDetour does something unrelated at random, and then returns to the
// current paper.
func (c *randomTeller) takeDetour() {
	if len(c.pile) > 0 && c.rand.IntN(2) == 0 { // view an earlier paper, and sometimes abandon a change to it
		p := c.pile[c.openEarlierPaper()]
		for range c.rand.IntN(2) {
			c.toggleRandomMark(&p)
		}
		c.Press([]string{"esc", "ctrl+z"}[c.rand.IntN(2)])
		return
	}
	switch c.rand.IntN(6) {
	case 0:
		c.Press("f1", "right", "esc")
	case 1:
		c.Press("f3", "esc")
	case 2: // the list of votes
		c.Press("esc", "enter")
	case 3:
		if len(c.pile) > 0 {
			c.Press("ctrl+r", "esc")
		}
	case 4: // another screen, where Ctrl+Z returns to the count and undoes no paper
		c.Press([]string{"tab", "shift+tab"}[c.rand.IntN(2)])
		if step, err := c.M().LastAction(); err == nil && strings.HasPrefix(step.Body.Kind(), "paper-") {
			c.Press("ctrl+z")
		} else {
			c.Press("5")
		}
	case 5: // the minutes, whose text is outside the undo stack
		c.Find("ghi dien bien")
		c.Press("Kiểm phiếu.", "esc") // Esc returns to the paper
	}
}

// The test mixes valid and invalid papers, corrections, detours and undo at
// random. After each step, the saved papers must be those that were typed, and
// the screen must show the current paper with its marks.
func TestPaperEntry_RandomSessionsMatchModel(t *testing.T) {
	t.Parallel()
	const steps = 40
	for seed := range story.Repeats(2, 100) {
		c := &randomTeller{
			Story: story.Open(t, story.Counting(papersIssued, papersIssued, 3)), rand: rand.New(rand.NewPCG(seed, 0)),
		}
		c.Press("5", "enter")
		for range steps {
			full := len(c.pile) == papersIssued
			choice := c.rand.IntN(8)
			correctEarlier := choice == 2 && len(c.pile) > 0
			switch {
			case choice == 0 && c.current != (typedPaper{}):
				c.Press("ctrl+z")
				c.current = typedPaper{}
			case choice == 0 && len(c.undoStack) > 0:
				c.Press("ctrl+z")
				n := len(c.undoStack) - 1
				c.pile, c.undoStack = c.undoStack[n], c.undoStack[:n]
			case choice == 1:
				c.takeDetour()
			case correctEarlier || full:
				at := c.openEarlierPaper()
				c.pushUndo()
				c.toggleRandomMark(&c.pile[at])
				c.Press("enter")
				c.Fill("đọc nhầm")
			case choice == 3:
				c.current.invalid = true
				c.pushUndo()
				c.Press("ctrl+x", "enter")
				c.pile, c.current = append(c.pile, c.current), typedPaper{}
			case choice < 6:
				c.toggleRandomMark(&c.current)
			default:
				c.submitPaper()
			}
			c.wantModelState(seed)
		}
	}
}

// wantModelState fails the test unless the record and the screen match what was
// typed.
func (c *randomTeller) wantModelState(seed uint64) {
	c.T.Helper()
	var saved []typedPaper
	for _, p := range c.M().Rounds[0].Papers {
		saved = append(saved, typedPaper{[3]tally.Mark(p.Marks), p.Spoiled != ""})
	}
	c.Assert(slices.Equal(saved, c.pile), "seed %d: the saved papers are %v, but %v was typed", seed, saved, c.pile)
	if len(c.pile) < papersIssued {
		c.WantText(text.PaperNext, len(c.pile)+1)
	}
	for i, m := range c.current.marks {
		boxes := map[tally.Mark]string{tally.None: "[ ]", tally.Agree: "[✓]", tally.Disagree: "[–]"}
		c.WantRow(story.MemberNames[i], boxes[m])
	}
}
