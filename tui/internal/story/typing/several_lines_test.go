package typing_test

import (
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

func TestMotion_TakesSeveralLines(t *testing.T) {
	const table = "That we pay\n| Ruth Pemberton | £31.20 |\n| Priya Nair | £4.00 |"
	for name, test := range map[string]struct {
		enter func(*story.Story)
		want  string
	}{
		"Enter leaves one line": {func(s *story.Story) { s.Press("That we pay", "enter", "Priya") }, "That we pay"},
		"Enter after a colon": {
			func(s *story.Story) { s.Press("That we:", "enter", "a) pay", "enter", "b) go") },
			"That we:\na) pay\nb) go",
		},
		"Ctrl+J within the line": {
			func(s *story.Story) { s.Press("One.Two", "left", "left", "left", "ctrl+j", "end", ".") }, "One.\nTwo.",
		},
		"pasted list": {
			func(s *story.Story) { s.Paste("That we:\r\n1.\tpay\r\n2.\tgo\r\n") }, "That we:\n1. pay\n2. go",
		},
		"pasted table": {
			func(s *story.Story) { s.Type("That we pay"); s.Paste("Ruth Pemberton\t£31.20\nPriya Nair\t£4.00\n") },
			table,
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := story.OpenIn(t, lang.English, story.Committee(5)).Press("f5")
			test.enter(s)
			s.Press("f4")
			rounds := s.M().Rounds
			s.Assert(len(rounds) == 1, "no motion was put")
			s.Assert(rounds[0].Subject == test.want, "the motion is %q", rounds[0].Subject)
		})
	}
}

func TestMotion_ShowsItsLinesWithoutMarkup(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Committee(5)).Press("f5")
	s.Paste("That we **approve**:\n- the hedge\nLamp\t£31.20\nGate\t£4.00")
	s.Press("f4", "esc")
	s.Want("▌ That we approve:", "▌ - the hedge", "▌ Lamp · £31.20")
	s.Press("f9")
	s.WantRoom("motion", "That we approve:", "- the hedge", "Lamp · £31.20", "Gate · £4.00")

	s.Press("f9", "ctrl+e", "up", "enter", "- the pond", "f4") // the amended text has its lines
	reads := s.M().Rounds[1].Reads
	s.Assert(reads == s.M().Rounds[0].Subject+"\n- the pond", "the amended motion reads %q", reads)
	s.CountHands("5")
	s.Press("f4")
	s.CountHands("5")
	for _, screen := range []string{story.Show(ui.DecisionsScreen), "f3"} {
		if s.App.Controls().TakesDigitsAsText() {
			s.Press("esc")
		}
		s.Press(screen)
		s.Want("That we approve: - the hedge")
		s.WantNot("**")
	}
}

func TestDecisions_TakePastedListsAndTables(t *testing.T) {
	const pasted, want = "**Pay**\n- lamps\n  - one\nLamp\t£31.20\n", "**Pay**\n- lamps\n+ one\n| Lamp | £31.20 |"
	s := story.OpenIn(t, lang.English, story.Committee(5)).Show(ui.DecisionsScreen).Sign("+")
	s.Paste(pasted)
	s.Press("ctrl+s")
	s.Want("▌ + one", "Pay - lamps + one Lamp · £31.20")
	s.Press("left").Sign("+")
	s.Paste(pasted)
	s.Press("ctrl+s")
	s.Want("▌ + one")
	m := s.M()
	s.Assert(m.Decisions[0].Text == want, "the decision is %q", m.Decisions[0].Text)
	s.Assert(m.Actions[0].Text == want, "the action is %q", m.Actions[0].Text)
}

func TestMotion_SubmittedWithSeveralLines(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Committee(5)).
		Show(ui.AgendaScreen).Press("ctrl+o", "That we:", "enter", "- *pay*", "ctrl+s")
	s.Want("F4  ", "That we: - pay")
	s.Press("ctrl+o", "down", "enter", "enter", "- go", "ctrl+s")
	submitted := s.M().Items[0].Submissions[0]
	s.Assert(submitted.Question == "That we:\n- *pay*\n- go", "the motion is %q", submitted.Question)
}
