package interruptions_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestFooter_NamesEnterAfterPlus(t *testing.T) {
	s := openClub(t, fieldItem)
	s.Resize(120, 30)
	s.Show(ui.DecisionsScreen).Want("+ then Enter add decision")
	s.Show(ui.AgendaScreen)
	s.Press("+", "enter", "Clubhouse roof", "f4")
	isAdded := func(it *meeting.Item) bool { return it.Name == "Clubhouse roof" }
	s.Assert(slices.ContainsFunc(s.M().Items, isAdded), "the item is missing")

	s.Press("f2", "screen: people").WantRow("▸", "2 Enter")
	s.Press("enter", "right").Want("Press + then Enter to add")
	story.OpenIn(t, lang.English, plannedClub()).Show(ui.AgendaScreen).WantNot("+ then Enter")
}

// A sign that waits in the line must be shown with its Enter, and any other without.
func TestFooter_NamesEnterExactlyIfSignWaits(t *testing.T) {
	t.Parallel()
	for _, sc := range seeded.Sample(story.ScreenScenarios()) {
		for _, key := range sc.Open(t, lang.English).App.Controls().Keys() {
			if len(key) != 1 {
				continue
			}

			s := sc.Open(t, lang.English)
			s.Resize(240, 40)
			isShown := strings.Contains(s.KeyHints(), " "+key+" ")
			namesEnter := strings.Contains(strings.ReplaceAll(s.KeyHints(), " then ", " "), " "+key+" Enter ")
			s.Press(key)
			waits := s.App.Controls().Gathered() == key && strings.Contains(s.KeyHints(), "Esc clear the line")
			s.Assert(!isShown || waits == namesEnter,
				"%s: %q waits: %v, but names Enter: %v", sc.Name, key, waits, namesEnter)
		}
	}
}

func TestFooter_SaysThatLettersStartName(t *testing.T) {
	s := openClub(t, electionItem, nominate("Cleo Vane"))
	s.Resize(200, 30)
	s.Show(ui.NominationsScreen).Want("Type a name")
	s.Show(ui.SpeakersScreen).Want("Type a name")
	s.Show(ui.AttendanceScreen).Press("right").Want("Type a name")
	s.Show(ui.DecisionsScreen).Want("Type the minutes")
}

func TestFooter_SaysThatNextStepRecordsPaper(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Counting(5, 5, 3)).Press("f4")
	s.Want("F4  Count:")
	s.Press("1").Want("F4  Record this ballot paper")
	s.Assert(len(s.Press("f4").M().Rounds[0].Papers) == 1, "F4 does something else")
}

func TestStatus_RefusalEndsWithItemButWarningStays(t *testing.T) {
	for notice, stays := range map[ui.Warn]bool{ui.Remark("Not bold."): false, {Text: "Not private."}: true} {
		s := openClub(t, fieldItem)
		s.Send(notice)
		s.Press("down").Want(notice.Text)

		s.Press("f2", "take now", "enter", "insur", "enter", "down")
		s.Assert(s.M().RunningItem().Name == "Insurance", "the item has not begun")
		s.Assert(strings.Contains(s.Screen(), notice.Text) == stays, "%q must stay: %v", notice.Text, stays)
	}
}

func TestReprintAdvice_EndsWithFirstPaper(t *testing.T) {
	closed := meeting.NominationsClosed{Election: story.MinistryAward}
	events := clubAt(electionItem, nominate("Cleo Vane"), nominate("Dev Shah"), nominate("Hugo Lund"), closed)
	s := story.OpenMirrored(t, events, inLanguage(lang.English))
	s.Resize(140, 30)
	s.Choose(text.NomineeWithdraw).Press("cleo", "enter", "enter")
	s.Press("f4", "7", "f4")
	s.WantStrip("Ballot paper changed")

	s.Press("1", "enter")
	s.Assert(len(s.M().Rounds[0].Papers) == 1, "no ballot paper is entered")
	s.WantNot("Ballot paper changed")
}
