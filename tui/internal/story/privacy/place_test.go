package privacy_test

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// writeThreeItems types a page, and leaves the cursor in its last item.
func writeThreeItems(t *testing.T) *story.Story {
	t.Helper()
	return storytest.TypeOnEmptyPage(t, lang.English, "# Roof", "It leaks.", "# Hall", "It is cold.", "# Pay",
		"A rise.", "")
}

func restartInEnglish(s *story.Story) {
	s.Restart(story.StartAtHome, func(o *tui.Options) { o.Lang = lang.English })
}

// wantCurrentItem checks that the menu and the next sentence both go to the item with the given index.
func wantCurrentItem(s *story.Story, index int) {
	s.T.Helper()
	s.Choose(text.ConfidentialName).Press("staffing", "ctrl+s", "The pelican left.", "esc")
	m := storytest.LastMeeting(s)
	s.Assert(m.Secrets().HasItem(m.Items[index].ID), "another item became confidential")
	s.Assert(strings.Contains(m.ItemText(m.Items[index]), "pelican"), "the sentence is in another item")
}

func TestPlace_StaysInItemAfterLeavingText(t *testing.T) {
	for _, keys := range []string{"esc", "esc esc", "esc 7", "esc 2 esc", "esc 7 f2 esc 1", "esc 7 ctrl+n esc"} {
		t.Run(keys, func(t *testing.T) { wantCurrentItem(writeThreeItems(t).Press(story.Keys(keys)...), 2) })
	}
}

func TestPlace_FollowsSelectionOnPage(t *testing.T) {
	wantCurrentItem(writeThreeItems(t).Press("esc", "up").Show(ui.AttendanceScreen).Press("esc"), 1)
}

func TestPlace_SurvivesRestart(t *testing.T) {
	s := writeThreeItems(t)
	restartInEnglish(s)
	wantCurrentItem(s, 2)
}

func TestPlace_FollowsSearchResult(t *testing.T) {
	for _, keys := range [][]string{{"esc"}, {"f8", "enter", "Kite Club", "ctrl+s"}} {
		wantCurrentItem(writeThreeItems(t).Press(keys...).Choose(text.HomeName).Press("cold", "enter"), 1)
	}
}

func TestPlace_TextStaysBetweenAmendmentAndResult(t *testing.T) {
	s := storytest.InCommittee(t).Show(ui.AgendaScreen).
		Press("The kitchen was discussed.", "f5", "That we buy a kettle", "ctrl+s", "esc")
	s.Press("Ann spoke for it.").Find("propose an amendment")
	s.Press("up", "end", " in May", "ctrl+s", "f4", "3 0 2")
	s.Press("ctrl+s", "f4", "enter", "Dev and Eva abstained.", "f4", "5 0 0")
	s.Press("ctrl+s", "f4", "enter")
	s.Press("Ben will shop.", "esc")
	rest := storytest.PrintedMinutes(s)
	s.Assert(strings.Count(rest, "AMENDMENT") == 1, "the minutes are %s", rest)
	for _, want := range []string{"kettle", "Ann spoke", "AMENDMENT", "Eva abstained", "kettle in May", "Ben will"} {
		_, after, found := strings.Cut(rest, want)
		s.Assert(found, "%q is out of order in %s", want, storytest.PrintedMinutes(s))
		rest = after
	}
}

func TestImport_WarnsOfHeadingThatOnlySaysConfidential(t *testing.T) {
	const warning = "“Staff (confidential)” is still public"
	s := story.OpenIn(t, lang.English, nil)
	s.Paste("# Roof\nIt leaks.\n# Staff (confidential)\nA complaint was heard.")
	s.Press("18/12/2020", "ctrl+s", "enter").Want(warning)

	s = story.OpenIn(t, lang.English, story.Committee(5)[:1])
	s.Paste("1. Roof\n2. Staff (confidential)")
	s.Press("ctrl+s").Want(warning)
}
