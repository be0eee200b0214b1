package screen_test

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// The slips of a hand that enters papers in front of a hall.

func TestAFullPileGoesToTheResultAndOneMoreIsAskedAbout(t *testing.T) {
	s := story.On(t, story.Counting(5, 5, 3, "a--", "a--", "a--", "-a-", "--a")).Press("5", "enter")
	s.Unchanged(func() { s.Press("enter") }) // "done": not a sixth, blank paper
	s.Want("Đề nghị tặng: Văn phòng Bộ")
	s.Press("ctrl+r") // and back to the papers
	s.Says(text.PaperAll, 5)
	s.Unchanged(func() { s.Press("1") })
	s.Says(text.AskExtra, 5, 6)
	s.Press("enter", "enter")
	s.That(len(s.M().Rounds[0].Papers) == 6, "the papers are %v", s.M().Rounds[0].Papers)
	s.Want("! ") // the head of the screen says that the papers do not balance
}

func TestNothingIsDeclaredOverAHalfMarkedPaper(t *testing.T) {
	s := story.On(t, story.Counting(5, 5, 3, "a--", "a--", "a--", "-a-")).Press("5", "enter", "2", "ctrl+r")
	s.Refuses("enter", text.ErrHalfMarked, 5)
	s.Press("esc", "enter")
	s.Declare()
	s.That(s.M().Rounds[0].State == meeting.Declared, "nothing was declared")
}

func TestANoteBeingTypedSurvivesAKill(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("space", "Trưởng Cụm báo cáo kết quả")
	s.Restart()
	s.Press("space")
	s.Want("Trưởng Cụm báo cáo kết quả")
	s.Press(", nêu ba hạn chế", "ctrl+s")
	s.That(s.M().Items[0].Note == "Trưởng Cụm báo cáo kết quả, nêu ba hạn chế", "the note is %q", s.M().Items[0].Note)
	s.Restart()
	s.Press("space")
	s.Press("esc") // nothing is left unsaved
	s.WantNot(text.FormLeave[lang.Vietnamese])
}

// A number typed before its box is open is the number all the same, and leads to no other screen.
func TestADigitTypedTooEarlyIsTheVotes(t *testing.T) {
	s := story.On(t, story.Nominated(5, 5, 3))
	s.Press("5", "enter", "enter", "4", "enter") // "Enter" for the box of the papers issued was forgotten
	s.That(*s.M().Rounds[0].Issued == 4, "%d papers were issued", *s.M().Rounds[0].Issued)
	s.Says(text.PaperNext, 1)

	s.Press("f5", "Thông qua chương trình")
	s.Press("tab", "right", "ctrl+s") // by roll call, where hands were meant
	s.Unchanged(func() { s.Press("1", "3") })
	s.Says(text.RollProgress, 0, 5)
	s.Press("esc", "2", "5", "home", "enter", "1", "2", "enter") // from the list a digit leads elsewhere
	s.That(slices.Equal(s.M().Rounds[0].Papers[0].Marks, story.Marks("aa-")), "the paper is %+v",
		s.M().Rounds[0].Papers)
	s.That(s.M().RunningItem().ID == story.Item(4) && s.M().Present() == 5, "something else has begun or ended")

	s = story.On(t, story.Begun(5, 5)).Press("f5")
	s.Fill("Thông qua chương trình")
	s.Press("esc", "4 1", "enter")
	s.That(s.M().Rounds[0].Totals.Names[0] == tally.Votes{Agree: 4, Disagree: 1}, "the hands are %+v",
		s.M().Rounds[0].Totals)
}

// Enter pressed twice is no blank paper where the next marks follow; and what follows a question is no answer to it.
func TestAFastHandAnswersNoQuestion(t *testing.T) {
	s := story.On(t, story.Counting(3, 3, 3)).Press("5", "enter")
	s.Enter("1", "", "2", "", "13")
	p := s.M().Rounds[0].Papers
	s.That(len(p) == 3 && slices.Equal(p[1].Marks, story.Marks("-a-")) && slices.Equal(p[2].Marks, story.Marks("a-a")),
		"the papers are %+v", p)
	s.Press("1") // one more than were issued
	s.Says(text.AskExtra, 3, 4)
	s.Unchanged(func() { s.Enter("2", "3") })
	s.Says(text.AskExtra, 3, 4)
	s.Press("enter", "enter")
	s.That(len(s.M().Rounds[0].Papers) == 4 && slices.Equal(s.M().Rounds[0].Papers[3].Marks, story.Marks("a--")),
		"the papers are %+v", s.M().Rounds[0].Papers)
}

// A key that is held down is pressed once: Enter enters one paper, and no blank ones after it, nor does it go through the agenda.
func TestAKeyThatIsHeldDownIsPressedOnce(t *testing.T) {
	s := story.On(t, story.Counting(5, 5, 3))
	hold := func(key string) {
		s.Press(key)
		for range 20 { // no second goes by
			s.Program.Press(key)
		}
	}
	s.Press("5", "enter", "1")
	hold("enter")
	s.That(len(s.M().Rounds[0].Papers) == 1, "there are %d papers", len(s.M().Rounds[0].Papers))
	s.Press("tab", "1")
	running := s.M().RunningItem().ID
	hold("enter")
	s.That(s.M().Item(running).State() == meeting.ItemDone && s.M().RunningItem() == nil, "the agenda is at %+v",
		s.M().RunningItem())
	s.Press("space", "Phiếu số 2 bị rách.")
	hold("esc") // what was typed is not thrown away
	s.Says(text.FormLeave)
}

// What Ctrl+Z takes back of the pile is in sight; what Ctrl+Y would push aside is kept.
func TestUndoBringsTheHandBackFirst(t *testing.T) {
	s := story.On(t, story.Counting(5, 5, 3, "aa-", "a-a"))
	papers := func(n int) {
		t.Helper()
		s.That(len(s.M().Rounds[0].Papers) == n, "there are %d papers", len(s.M().Rounds[0].Papers))
	}
	s.Press("ctrl+z") // on the agenda
	s.Says(text.PaperNext, 3)
	papers(2)
	s.Press("pgup", "3", "ctrl+z")
	s.Says(text.PaperNext, 3)
	papers(2)
	s.Press("ctrl+z")
	s.Says(text.PaperNext, 2)
	papers(1)
	s.Press("3")
	s.Refuses("ctrl+y", text.ErrHalfMarked, 2)
	s.Row("Vụ Hợp tác quốc tế", "[✓]")
	s.Press("3", "ctrl+y")
	papers(2)
}

// A command of another screen is done from the count without leaving it; a motion is left for it.
func TestASideStepLeadsBackToTheCount(t *testing.T) {
	s := story.On(t, story.Counting(5, 5, 3, "aa-")).Press("5", "enter", "2")
	s.Find("ghi dien bien")
	s.Fill("Tổ kiểm phiếu làm việc")
	s.That(s.M().Items[3].Note != "", "there is no note")
	s.Says(text.PaperNext, 2)
	s.Press("f5", "Thông qua chương trình")
	s.Press("tab", "right", "right", "ctrl+s", "enter", "enter", "enter") // everybody agrees
	s.That(s.M().Rounds[1].State == meeting.Declared, "the motion is %+v", s.M().Rounds[1])
	s.Press("esc")
	s.Says(text.PaperNext, 2)
	s.Row("Vụ Tổ chức cán bộ", "[✓]")
	s.Find("xuat") // papers that are ready do not come between two marks
	s.Press("enter")
	s.Says(text.Exported)
	s.Press("enter")
	s.That(slices.Equal(s.M().Rounds[0].Papers[1].Marks, story.Marks("-a-")), "the papers are %+v",
		s.M().Rounds[0].Papers)
}

// sheet is a paper as it was typed.
type sheet struct {
	marks   [3]tally.Mark
	invalid bool
}

// counter is a hand that enters papers, and what it has typed so far.
type counter struct {
	*story.Story
	rand *rand.Rand
	pile []sheet
	hand sheet     // the paper that is being marked
	done [][]sheet // the pile before each thing that Ctrl+Z would take back
}

const issued = 9

// mark presses the number of a name.
func (c *counter) mark(p *sheet) {
	i := c.rand.IntN(len(p.marks))
	c.Press(strconv.Itoa(i + 1))
	if p.marks[i] != tally.Agree {
		p.marks[i] = tally.Agree
		return
	}
	all := p.marks == [3]tally.Mark{tally.Agree, tally.Agree, tally.Agree}
	if p.marks[i] = tally.None; all && p != &c.hand { // the other names do not tell what this one has now
		c.Press("down", "enter")
	}
}

// decide notes that something is recorded from here on.
func (c *counter) decide() { c.done = append(c.done, slices.Clone(c.pile)) }

// seal enters the paper in hand, a blank one after the question.
func (c *counter) seal() {
	c.decide()
	if c.Press("enter"); c.hand == (sheet{}) {
		c.Press("enter")
	}
	c.pile, c.hand = append(c.pile, c.hand), sheet{}
}

// back turns to an earlier paper.
func (c *counter) back() int {
	at := c.rand.IntN(len(c.pile))
	for range len(c.pile) - at {
		c.Press("pgup")
	}
	return at
}

// aside does something else, which leads back to the paper in hand.
func (c *counter) aside() {
	if len(c.pile) > 0 && c.rand.IntN(2) == 0 { // an earlier paper, on which a mark is left at times
		p := c.pile[c.back()]
		for range c.rand.IntN(2) {
			c.mark(&p)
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
	case 4: // another screen, where Ctrl+Z takes no paper
		c.Press([]string{"tab", "shift+tab"}[c.rand.IntN(2)])
		if step, err := c.M().LastAction(); err == nil && strings.HasPrefix(step.Body.Kind(), "paper-") {
			c.Press("ctrl+z")
		} else {
			c.Press("5")
		}
	case 5:
		c.decide()
		c.Find("ghi dien bien")
		c.Fill("Kiểm phiếu, lần " + strconv.Itoa(len(c.done)))
	}
}

// Papers, invalid ones, corrections, side steps and undo, in any order: the pile is the one that was typed, and the hand is at the
// paper it was entering, with its marks.
func TestThePileIsTheOneThatWasTyped(t *testing.T) {
	t.Parallel()
	const steps = 40
	for seed := range story.Times(2, 100) {
		c := &counter{Story: story.On(t, story.Counting(issued, issued, 3)), rand: rand.New(rand.NewPCG(seed, 0))}
		c.Press("5", "enter")
		for range steps {
			full := len(c.pile) == issued
			switch what := c.rand.IntN(8); {
			case what == 0 && c.hand != (sheet{}):
				c.Press("ctrl+z")
				c.hand = sheet{}
			case what == 0 && len(c.done) > 0:
				c.Press("ctrl+z")
				n := len(c.done) - 1
				c.pile, c.done = c.done[n], c.done[:n]
			case what == 1:
				c.aside()
			case what == 2 && len(c.pile) > 0 || full:
				at := c.back()
				c.decide()
				c.mark(&c.pile[at])
				c.Press("enter")
				c.Fill("đọc nhầm")
			case what == 3:
				c.hand.invalid = true
				c.decide()
				c.Press("ctrl+x", "enter")
				c.pile, c.hand = append(c.pile, c.hand), sheet{}
			case what < 6:
				c.mark(&c.hand)
			default:
				c.seal()
			}
			c.check(seed)
		}
	}
}

// check compares the record and the screen with what was typed.
func (c *counter) check(seed uint64) {
	c.T.Helper()
	var held []sheet
	for _, p := range c.M().Rounds[0].Papers {
		held = append(held, sheet{[3]tally.Mark(p.Marks), p.Spoiled != ""})
	}
	c.That(slices.Equal(held, c.pile), "hand %d: the pile is %v, and %v was typed", seed, held, c.pile)
	if len(c.pile) < issued {
		c.Says(text.PaperNext, len(c.pile)+1)
	}
	for i, m := range c.hand.marks {
		box := "[ ]"
		if m == tally.Agree {
			box = "[✓]"
		}
		c.Row(story.UnitNames[i], box)
	}
}
