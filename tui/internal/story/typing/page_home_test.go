package typing_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func startRoofPage(t *testing.T) *story.Story {
	t.Helper()
	return storytest.TypeOnEmptyPage(t, lang.English,
		"Present: Ann Reed (chair), Dev Shah, Bo Lund", "# Roof", "Action: Dev to ring", "# Drains", "")
}

// wantTypingUnder checks that typed words go under the item of the page with the given index.
func wantTypingUnder(s *story.Story, item int, words string) {
	s.T.Helper()
	s.Type(words + "\n")
	s.Press("f2", "esc") // saves
	m := storytest.LastMeeting(s)
	texts := m.TypedTextsInSection(meeting.ItemSection(m.Items[item].ID))
	s.Assert(slices.ContainsFunc(texts, func(t meeting.Text) bool { return slices.Contains(t.Lines, words) }),
		"the item has %v, without %q", texts, words)
}

func TestPage_HasOwnTabAmongUnnumberedTabs(t *testing.T) {
	startRoofPage(t).Want(" Page   People   Vote   Decisions   Minutes")
}

func TestPage_ReturnsOnEscOrClickFromEveryScreen(t *testing.T) {
	s := startRoofPage(t)
	for screen := range strings.SplitSeq("234567", "") {
		s.Press("esc", screen, "esc")
		wantTypingUnder(s, 1, screen+" came back")
	}
	storytest.ClickText(s.Press("esc").Show(ui.AttendanceScreen), "Page")
	wantTypingUnder(s, 1, "2 clicks")
}

func TestPage_ReturnsAfterDialogAndMotion(t *testing.T) {
	s := startRoofPage(t)
	s.Choose(text.GuestAdd).Press("Cy Moor", "ctrl+s")
	wantTypingUnder(s, 1, "1 guest came")
	s.Choose(text.MotionOpen).Press("To dig", "ctrl+s", "3 0 0", "enter")
	s.Declare()
	s.Assert(storytest.LastMeeting(s).Rounds[0].Carried(), "the motion is not carried")
	wantTypingUnder(s, 1, "2 spades are needed")
}

func TestPage_ReturnsAfterElection(t *testing.T) {
	s := startRoofPage(t)
	s.Choose(text.ElectionAdd).Press("Treasurer", "ctrl+s")
	s.Press("f4", "Dev Shah", "enter", "f4", "f4", "enter").Want("Dev Shah was elected")
	wantTypingUnder(s, 1, "3 cheers")
}

func TestPane_TakesClicks(t *testing.T) {
	s := startRoofPage(t)
	s.Resize(140, 40)
	s.Press("f2", "esc")
	storytest.ClickText(s, "[ ]")
	s.Assert(storytest.LastMeeting(s).Actions[0].Done, "the action is not ticked")
	wantTypingUnder(s, 1, "Still here")

	s = openPane(t, 160, 45)
	storytest.ClickText(s, "[ ] Joan Whitby")
	s.Want("▸ [ ] Joan Whitby")
	s.Resize(80, 24) // the pane has the whole window
	storytest.ClickText(s, s.M().Items[2].Name)
	wantTypingUnder(s, 2, "Went there")
}

func TestDetailsForm_FoldsRareFieldsUnderMore(t *testing.T) {
	s := startRoofPage(t).Choose(text.InfoName)
	s.Want("↓ More")
	s.WantNot("Quorum")
	s.Press("Spring meeting", "enter", "Elm Club", "enter", "enter", "The barn", "enter")
	info := storytest.LastMeeting(s).Info
	s.Assert(info.Title == "Spring meeting" && info.KnownOrganisation() == "Elm Club" && info.Place == "The barn",
		"the details are %+v", info)
	s.Choose(text.InfoName).Press("down", "down", "down", "down").Want("Quorum")
	s.WantNot("↓ More")
}

func TestPage_ReportsMissingWordListOnce(t *testing.T) {
	const notice = "no English word list"
	story.OpenIn(t, lang.English, nil, withWords(new("roof"))).Press("ctrl+n").WantNot(notice)
	s := story.OpenIn(t, lang.English, nil, withWords(new(""))).Press("ctrl+n")
	s.Want(notice)
	s.Press("Roof", "esc").Show(ui.AttendanceScreen).Press("esc").WantNot(notice)
	s.Restart(withWords(new("")))
	s.Want("Roof")
	s.WantNot(notice)
}

func TestPage_SecondEscStaysOutOfText(t *testing.T) {
	s := startRoofPage(t).Press("esc")
	s.Want("Type the minutes")
	s.WantNoEvents(func() { s.Press("esc").Show(ui.AttendanceScreen).WantTab("Members") })
}

func TestAgenda_PreviewsTypedLinesInOrder(t *testing.T) {
	s := storytest.TypeOnEmptyPage(t, lang.English, "# Roof", "Agreed: to mend it.", "Action: buy tiles.", "It leaks.")
	shown := strings.Join(strings.Fields(s.Press("esc").Screen()), " ")
	s.Assert(strings.Contains(shown, "Agreed: to mend it. Action: buy tiles. It leaks."), "the preview differs")
}
