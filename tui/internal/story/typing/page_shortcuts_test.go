package typing_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// wantPageText stops editing, and fails the test unless the page is open and reads want.
func wantPageText(s *story.Story, want string) {
	s.T.Helper()
	s.Press("esc")
	m := storytest.LastMeeting(s)
	got := m.ItemText(m.Items[0])
	s.Assert(got == want && m.Phase() == meeting.Running, "the page has %q in phase %v, want %q", got, m.Phase(), want)
}

func TestEditor_CtrlBAroundAWordDoesNotClose(t *testing.T) {
	t.Parallel()
	s := storytest.TypeOnEmptyPage(t, lang.English).Press("The ", "ctrl+b")
	s.Want("Press Ctrl+B again to close the meeting.")
	s.Press("total", "ctrl+b")
	s.Paste(" is 5.")
	s.Press("ctrl+b", "enter", "Next.")
	wantPageText(s, "The total is 5.\nNext.")
}

func TestEditor_SecondCtrlBOrF4AsksToClose(t *testing.T) {
	t.Parallel()
	s := storytest.TypeOnEmptyPage(t, lang.English).Press("Done.", "ctrl+b")
	s.Program.Press("ctrl+b")
	s.Want("Close the meeting?")
	storytest.TypeOnEmptyPage(t, lang.English).Press("Done.", "f4").Want("Close the meeting?")
}

func TestEditor_CtrlUSaysHowToUndo(t *testing.T) {
	t.Parallel()
	s := storytest.TypeOnEmptyPage(t, lang.English).Press("ctrl+u")
	s.WantNot("Ctrl+U")
	s.Type("The total")
	s.Press("ctrl+u").Want(text.DeletedNotUnderlined[lang.English])
	wantPageText(s.Press("ctrl+z"), "The total")
}

func TestEditor_TabFillsTheRowsOfATable(t *testing.T) {
	t.Parallel()
	s := storytest.TypeOnEmptyPage(t, lang.English).Press("| Item | Cost |", "enter")
	s.Press("Roof", "tab", "1,200", "tab", "Door", "tab", "90")
	wantPageText(s, "| Item | Cost |\n| Roof | 1,200\n| Door | 90")
}

func TestMouse_OpensPageAndNotesFromStartScreen(t *testing.T) {
	t.Parallel()
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		s := story.OpenIn(t, l, nil)
		storytest.ClickText(s, name.Capitalise(text.HomePage.Label[l]))
		s.Assert(len(s.MeetingIDs()) == 1, "the click opened no page")
		wantPageText(s.Press("Hello"), "Hello")

		s = story.OpenIn(t, l, nil)
		storytest.ClickText(s, name.Capitalise(text.OpenFileName.Label[l]))
		s.Want(text.OpenFilePick[l])
	}
}

func TestReplace_KeepsLeadingCapitalForLowerCaseQuery(t *testing.T) {
	t.Parallel()
	for want, keys := range map[string][]string{
		"Porch and porch": {"roof", "tab", "porch", "ctrl+a", "enter"},
		"Porch and roof":  {"roof", "tab", "porch", "enter", "esc"},
		"porch and porch": {"Roof", "tab", "porch", "ctrl+a", "enter"},
		"eBay and eBay":   {"roof", "tab", "eBay", "ctrl+a", "enter"},
	} {
		wantPageText(storytest.TypeOnEmptyPage(t, lang.English).Press("Roof and roof", "home", "ctrl+f").Press(keys...),
			want)
	}
}
