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
	s.Press("ctrl+u", "3/11/2020", "enter").Want("Items: 1", "3 November 2020")
	s.Press("esc", "4/11/2020", "enter").Want("4 November 2020")
	s.Press("esc", "esc").Want("Open a file")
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
	s.Want("Items: 0", "Actions: 1")
	s.Assert(strings.Count(s.Press("down").Screen(), "Ann Reed") == 4, "the owner is not shown in the row and below")
	m := pageMeeting(s.Press("enter"))
	s.Assert(len(m.Actions) == 1 && m.Units[0].Status == meeting.Present, "the facts are missing")

	s = pasteNotes(t, "// above\nbelow").Press("3/11/2020", "enter", "enter")
	_, rest, _ := strings.Cut(s.Screen(), "// above")
	s.Assert(strings.Contains(rest, "below"), "the private note has moved")

	pasteNotes(t, "// only this").Press("3/11/2020", "enter", "enter").Want("// only this")
}

func TestNotes_RefusedIfTooLong(t *testing.T) {
	s := pasteNotes(t, strings.Repeat("a\n", editor.MaxPaste))
	s.Want(text.NotesFailed[lang.English])
	s.Assert(len(s.MeetingIDs()) == 0, "a meeting was created")
}

func TestNotes_PastedIntoFileListGiveTitleAndDate(t *testing.T) {
	s := story.OpenIn(t, lang.English, nil).Press("ctrl+o")
	s.Paste("Chess Club\nMinutes of the AGM\n3 November 2020\n1. Boards\nWorn.\n2. Clocks\nSlow.")
	s.Press("enter").Want("Items: 2", "Tuesday, 3 November 2020", "for you to mark")
	s.WantNot("To keep yours")
	s.Press("esc", "4/11/2020", "enter").Want("To keep yours")
	s.Press("down", "down", "4").Want("Wednesday, 4 November 2020")
	info := pageMeeting(s.Press("enter")).Info
	s.Assert(info.Title == "AGM" && info.Organisation == "Chess Club", "the meeting is %q of %q", info.Title,
		info.Organisation)
}

func TestNotes_OneKeyChangesRole(t *testing.T) {
	s := pasteNotes(t, "Ann Reed, the caretaker\nRoof - it leaks\nAnn will ring\nAgreed: last year\nPage 1\n"+
		"// aside\nWe shall buy:\n- tiles\n- nails").Press("3/11/2020", "enter")
	s.Press("7").Want("Not counted: the caretaker")
	s.Press("down", "1", "down", "down", "6", "down", "4", "down", "0", "down", "4", "down", "5")
	s.Want("Items: 1 · People: 1 · Decisions: 1 · Actions: 1 · Private notes: 1")
	m := pageMeeting(s.Press("enter"))
	s.WantNot("Page 1")
	s.Assert(m.Actions[0].Owner == "Ann Reed", "the action is %v", m.Actions[0])
	s.Assert(len(m.Decisions) == 1 && strings.Contains(m.Decisions[0].Text, "nails"), "decided %v", m.Decisions[0])
}

func TestNotes_TickedActionIsDone(t *testing.T) {
	s := pasteNotes(t, "Present: Ann Reed\nActions:\n- [x] Pay the rent\n- [ ] Ann to sweep")
	actions := pageMeeting(s.Press("3/11/2020", "enter", "enter")).Actions
	s.Assert(actions[0].Done && !actions[1].Done && actions[1].Owner == "Ann Reed", "the actions are %v", actions)
}

func TestNotes_AskAboutSeveralNamesInListItem(t *testing.T) {
	s := pasteNotes(t, "Attendees:\n- Ann, Boris, Cleo\nAlso there:\n- Dev Shah").Press("3/11/2020", "enter")
	s.Press("n").Want("People: 1", "If it lists several")
	s.Press("7", "end", "7").Want("People: 3", "It is only printed.") // text parts him from the roll
	s.Press("enter").WantNot("Present: Dev")
}
