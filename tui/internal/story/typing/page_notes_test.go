package typing_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// pasteNotes pastes notes on the English start screen of an empty database.
func pasteNotes(t *testing.T, notes string) *story.Story {
	t.Helper()
	s := story.OpenIn(t, lang.English, nil)
	s.Paste(notes)
	return s
}

func TestNotes_NeedPastDateAndConsent(t *testing.T) {
	s := pasteNotes(t, "# Water\nleak")
	s.Press("enter").WantNot("Items: 1")
	s.Press("1/1/2099", "enter").Want("still to come")
	s.Press("3/11/2020", "enter").Want("Items: 1", "3 November 2020")
	s.Press("esc", "4/11/2020", "enter").Want("4 November 2020")
	s.Press("esc", "esc").Want(text.StartLabels[text.HomeNotes][lang.English])
	s.Assert(len(s.MeetingIDs()) == 0, "a meeting was created")
}

func TestNotes_ContinueOnPageAndSurviveRestart(t *testing.T) {
	s := pasteNotes(t, "// n1\nw1\n# H2\n// n2\nAgreed: w3\n//\tn3\n# H4\nw5").Press("3/11/2020", "enter")
	s.Want("Private notes: 3")
	s.Press("enter").Want("// n1", "H2")
	goToText(s, "w5")
	s.Press("end", " w6")
	wantItems(s, "H2: ", "H4: w5 w6")
	restartOnPage(s)
	s.Resize(100, 60)
	s.Press("ctrl+home")
	rest := s.Screen()
	for _, line := range []string{"// n1", "w1", "H2", "// n2", "Agreed: w3", "// n3", "H4", "w5 w6"} {
		_, after, found := strings.Cut(rest, line)
		s.Assert(found && !strings.Contains(after, line), "%q is missing, doubled or out of order", line)
		rest = after
	}
}

func TestNotes_WithoutHeadingsOrPublicText(t *testing.T) {
	s := pasteNotes(t, "Present:\tAnn Reed\nAction: Ann to ring").Press("3/11/2020", "enter")
	s.Want("Items: 0", "Ann to ring · Ann Reed")
	m := pageMeeting(s.Press("enter"))
	s.Assert(len(m.Directives) == 1 && m.Units[0].Status == meeting.Present, "the facts are missing")

	s = pasteNotes(t, "// above\nbelow").Press("3/11/2020", "enter", "enter")
	_, rest, _ := strings.Cut(s.Screen(), "// above")
	s.Assert(strings.Contains(rest, "below"), "the private note has moved")

	pasteNotes(t, "// only this").Press("3/11/2020", "enter", "enter").Want("// only this")
}

func TestNotes_RefusedIfTooLong(t *testing.T) {
	s := pasteNotes(t, strings.Repeat("a\n", editor.MaxPaste)).Press("3/11/2020", "enter")
	s.Want(text.NotesFailed[lang.English])
	s.Assert(len(s.MeetingIDs()) == 0, "a meeting was created")
}
