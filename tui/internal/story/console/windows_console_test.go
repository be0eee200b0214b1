package console_test

import (
	"slices"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// The capital letter after a press of Shift still replaces the suggested text.
func TestWindowsConsole_IgnoresLoneModifier(t *testing.T) {
	s := storytest.OnWindowsConsole(t, story.Created(5))
	s.Press("ctrl+e")
	for _, letter := range "Huế" {
		storytest.SendBurst(s, "\x00"+string(letter))
	}
	storytest.SendBurst(s, "\x00\x13") // Ctrl+S
	name := s.M().Items[0].Name
	s.Assert(name == "Huế", "the item is called %q", name)
}

func TestWindowsConsole_PastesRowsAsOneUndoStep(t *testing.T) {
	s := storytest.OnWindowsConsole(t, story.WithScores(story.Begun(5, 5)))
	scores := func() (out []meeting.Points) {
		for i := range 3 {
			for _, c := range []meeting.ID{"c1", "c2"} {
				p, _ := s.M().Score(story.MemberID(i+1), c, meeting.SelfScored)
				out = append(out, p)
			}
		}
		return out
	}
	before := scores()
	s.Show(ui.ScoresScreen).Press("ctrl+e")
	storytest.SendBurst(s, "9,5\t10\r9,4\t20\r9,2\t30\r")
	storytest.SendBurst(s, "\x1a\x13")
	s.Assert(slices.Equal(scores(), before), "one undo leaves %v", scores())
	s.Press("ctrl+e")
	storytest.SendBurst(s, "9,5\t10\r9,4\t20\r9,2\t30\r")
	storytest.SendBurst(s, "\x13")
	s.Assert(slices.Equal(scores(), []meeting.Points{950, 1000, 940, 2000, 920, 3000}), "the scores are %v", scores())
}

// A busy computer may pause in the middle of a row.
func TestWindowsConsole_PasteSurvivesPause(t *testing.T) {
	var short []tea.Msg // messages from timers of up to 100 ms
	s := storytest.OnWindowsConsole(t, story.WithScores(story.Begun(5, 5)), func(o *tui.Options) {
		later := o.After
		o.After = func(d time.Duration, msg func(time.Time) tea.Msg) tea.Cmd {
			if d <= 100*time.Millisecond {
				short = append(short, msg(time.Time{}))
			}
			return later(d, msg)
		}
	})
	s.Show(ui.ScoresScreen).Press("ctrl+e")
	s.TypeBurst("9,5\t1")
	for _, alarm := range short {
		s.Send(alarm)
	}
	storytest.SendBurst(s, "0\r9,4\t20\r")
	storytest.SendBurst(s, "\x13")
	var scores []meeting.Points
	for i := range 2 {
		for _, c := range []meeting.ID{"c1", "c2"} {
			p, _ := s.M().Score(story.MemberID(i+1), c, meeting.SelfScored)
			scores = append(scores, p)
		}
	}
	s.Assert(slices.Equal(scores, []meeting.Points{950, 1000, 940, 2000}), "the scores are %v", scores)
}

// A pasted tab must not move to the next field.
func TestWindowsConsole_PastedListKeepsColumns(t *testing.T) {
	s := storytest.OnWindowsConsole(t, nil)
	s.Press("enter", "enter", "f4", "Cụm 2", "ctrl+s", "f4")
	storytest.SendBurst(s, "\x00Sở Nội vụ\tông \x00An\r\x00Sở Tài chính\tbà \x00Bình\r")
	s.Want("Sở Nội vụ | ông An", "Sở Tài chính | bà Bình")
}

// An input method deletes and retypes letters quickly, and a user may tap one
// key ten times.
func TestWindowsConsole_FastKeysAreNotPaste(t *testing.T) {
	s := storytest.OnWindowsConsole(t, story.WithScores(story.Begun(5, 5)))
	s.Show(ui.ScoresScreen).Press("ctrl+e")
	storytest.SendBurst(s, "5\x7f6")
	storytest.SendBurst(s, "\r")
	storytest.SendBurst(s, "7\r")
	storytest.SendBurst(s, "\x13")
	a, _ := s.M().Score(story.MemberID(1), "c1", meeting.SelfScored)
	b, _ := s.M().Score(story.MemberID(2), "c1", meeting.SelfScored)
	s.Assert(a == 600 && b == 700, "the scores are %v and %v", a, b)

	s.Show(ui.DecisionsScreen).Sign("+") // a multi-line field, which Tab leaves
	s.Wait(1)
	storytest.SendBurst(s, "++++++++++")
	storytest.SendBurst(s, "!\t")
	storytest.SendBurst(s, "\x13")
	s.Assert(s.M().Decisions[0].Text == "++++++++++!", "the decision is %q", s.M().Decisions[0].Text)
}

func TestClipboard_PastesOnCtrlVAndRightClick(t *testing.T) {
	content := "Chào cờ"
	s := storytest.OnWindowsConsole(t, story.Created(5), func(o *tui.Options) {
		o.Clipboard = func() (string, error) { return content, nil }
	})
	s.Press("ctrl+e", "ctrl+v", "tab")
	content = "Chủ trì"
	s.Send(tea.MouseClickMsg{Button: tea.MouseRight})
	s.Press("ctrl+s")
	it := s.M().Items[0]
	s.Assert(it.Name == "Chào cờ" && it.Who == "Chủ trì", "the item is %+v", it)
}

func TestWindowsConsole_DrawsMarksWithAvailableGlyphs(t *testing.T) {
	s := storytest.OnWindowsConsole(t, story.Counting(5, 5, 3))
	s.Show(ui.VoteScreen).Press("enter", "1", "down", "-", "down", "*")
	s.Want("[√] Văn phòng Bộ", "[–] Vụ Tổ chức cán bộ", "[*] Vụ Hợp tác quốc tế")
}
