package typing_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// pastePage pastes lines on an empty English page, below four people who are present.
func pastePage(t *testing.T, lines ...string) *story.Story {
	t.Helper()
	s := takeMinutesNow(t, lang.English)
	s.Paste("Present: Alma Reed (chair), Boris Quill, Cleo Marsh, Dev Stone\n" + strings.Join(lines, "\n") + "\n")
	return s
}

// wantNeverRecorded fails the test if any event of m has the word.
func wantNeverRecorded(s *story.Story, m *meeting.Meeting, word string) {
	s.T.Helper()
	for _, step := range m.Trail() {
		s.Assert(!strings.Contains(string(step.Event.Body), word), "recorded: %s", step.Event.Body)
	}
}

func TestPrivateNote_StaysPrivateThroughEdits(t *testing.T) {
	t.Parallel()
	for name, keys := range map[string][]string{
		"cut and pasted": {"shift+down", "ctrl+x", "end", "ctrl+v"},
		"part copied":    {"end", "ctrl+left", "shift+end", "ctrl+c", "down", "end", "ctrl+v"},
		"pasted in form": {"shift+end", "ctrl+c", "f5", "That we pay ", "ctrl+v", "ctrl+s", "esc", "esc"},
		"typed in front": {"Ok.", "up", "down", "home", "right", "right", "right", "enter"},
		"mark deleted":   {"delete", "delete"},
		"mark overtyped": {"shift+right", "shift+right", "x"},
		"mark split":     {"right", "enter"},
		"mark replaced":  {"ctrl+f", "//", "tab", "x", "enter", "esc"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := pastePage(t, "# Roof", "It leaks.", "// he is useless", "Tiles are dear.")
			goToText(s, "useless")
			s.Press(keys...).WantRow("useless", "private")
			wantNeverRecorded(s, savedPage(s), "useless")
			s.Assert(strings.Contains(printedPage(s), "Tiles are dear."), "the next line is lost")
		})
	}
}

func TestPrivateNote_IsPublishedByCommand(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "# Roof", "// Action: Dev to ring").Press("up", "delete")
	s.Want("stays private")
	m := savedPage(s.Press("ctrl+e", "print this", "enter"))
	s.Assert(len(m.Actions) == 1 && m.Actions[0].Text == "Dev to ring", "the actions are %v", m.Actions)
}

func TestPrivateNote_SwallowsNoText(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "# Hall", "- Paint", "# Roof", "Agreed: to mend it.")
	before, old := printedPage(s), savedPage(s)
	for _, words := range []string{"Paint", "Roof", "to mend"} {
		goToText(s, words)
		s.Type("// check the price\n")
	}
	m := savedPage(s)
	s.Assert(printedPage(s) == before && strings.Count(s.Screen(), "// check the price") == 3, "%s", printedPage(s))
	s.Assert(m.Items[1].ID == old.Items[1].ID && m.Decisions[0].ID == old.Decisions[0].ID, "they were made anew")
}

func TestPrivateNote_AsksBeforeItIsReplaced(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "# Roof", "It leaks.", "// he is useless").Press("shift+up", "shift+up", "x")
	s.Want("Delete 1 private note?")
	s.Press("esc").Want("useless")
	s.Press("x", "ctrl+y").WantNot("useless", "It leaks")
}

func TestPrivateNote_LeavesAnnexWhole(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, committeeInSession()).Press("space")
	s.Find(text.AnnexAdd.Label[lang.English])
	s.Paste("Accounts\n// cousin one\nIncome\nThe end")
	s.Press("up", "end")
	s.Type("\n// cousin two\nCosts")
	s.Resize(80, 25)
	s.Want("// cousin one", "// cousin two")
	s.Press("esc")
	texts := s.M().TypedTextsInSection(meeting.AnnexSection)
	s.Assert(len(texts) == 1 && fmt.Sprint(texts[0].Lines) == "[Accounts Income Costs The end]", "annexes: %v", texts)
	wantNeverRecorded(s, s.M(), "cousin")
}

func TestPrivateNote_LeavesDecisionFromForm(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, committeeInSession(meeting.DecisionMade{ID: "d1", Text: "That rents rise"}))
	before := storytest.PrintedMinutes(s)
	s.Press("ctrl+f", "rents", "esc", "home").Type("// cousin")
	s.WantRow("// cousin", "private")
	s.Press("esc").Assert(storytest.PrintedMinutes(s) == before, "the minutes are %s", storytest.PrintedMinutes(s))
}

func TestPrivateNote_MadeByEditIsRefusedAndHiddenInForms(t *testing.T) {
	t.Parallel()
	for _, form := range []string{"f5", "ctrl+d"} {
		s := story.OpenMirrored(t, committeeInSession()).Press("space", "ctrl+r", form, "ctrl+u")
		s.Press("1// cousin", "home", "delete").WantNot("cousin")
		s.WantNoEvents(func() { s.Press("ctrl+s") })
		s.Press("ctrl+r").WantNot("cousin")
		s.Press("f9").WantNot("cousin")
	}
}

func TestHeading_AsksIfClosedSessionEnded(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		answer   []string
		isPublic bool
	}{
		"yes":       {[]string{"ctrl+y"}, true},
		"typing on": {},
		"later":     {[]string{"esc", "ctrl+e", "end the confidential", "enter", "ctrl+y"}, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := pastePage(t, "# Staff", "The caretaker was heard.")
			s.Find(text.ClosedSessionName[lang.English])
			s.Press("ctrl+s").WantRow("║ The caretaker")
			s.Want("confidential")
			s.Press("# Spring show", "enter").Want("Has the confidential part ended?")
			s.Wait(1)
			s.Press(c.answer...).Type("Hold it in May.")
			s.Assert(strings.Contains(s.LineWith("Hold it in May."), "║") != c.isPublic, "the margin is wrong")
			public := fmt.Sprint(paper.Minutes(savedPage(s)))
			isRight := strings.Contains(public, "in May") == c.isPublic && !strings.Contains(public, "caretaker")
			s.Assert(isRight, "the minutes are %s", public)
		})
	}
}
