package privacy_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// declareMirrored declares an election with three winners on a mirrored screen, and reveals none.
func declareMirrored(t *testing.T) (s *story.Story, winners []string) {
	s = story.OpenMirrored(t, storytest.ThreeWinners())
	s.Resize(160, 40)
	s.Press("f4", "enter")
	winners = s.M().Rounds[0].Winners()
	s.Assert(len(winners) == 3, "the winners are %q", winners)
	return s, winners
}

func TestStrip_NamesNoWinnerBeforeSlideDoes(t *testing.T) {
	s, winners := declareMirrored(t)
	s.Press("tab").WantStrip(text.WinnersUnreadHidden[lang.Vietnamese])
	for _, keys := range [][]string{
		{},
		{"f2"},
		{"esc", "f4"},
		{"tab"},
		{story.Show(ui.NominationsScreen)},
		{"down"},
		{story.Show(ui.VoteScreen)},
		{story.Show(ui.DecisionsScreen)},
		{"f9"},
	} {
		s.Press(keys...)
		s.WantNot(winners[1:]...)
	}
	s.Want("Màn hình này hiện những tên chưa đọc")
	s.Press("f9", "f4", "f4", "f4").Show(ui.DecisionsScreen)
	s.Assert(!strings.Contains(s.Strip(), text.WinnersUnreadHidden[lang.Vietnamese]), "the result stays hidden")
}

func TestStrip_NamesNoWinnerAfterRestartOrAnotherItem(t *testing.T) {
	s, winners := declareMirrored(t)
	s.Restart()
	s.Resize(160, 40)
	s.Show(ui.DecisionsScreen).WantNot(winners...)
	s.Show(ui.AgendaScreen).Press("end", "enter", "esc").Show(ui.DecisionsScreen).WantNot(winners...)
	s.Assert(s.M().RunningItem().ID == story.ItemID(5), "the next item has not begun")
	s.Press("f9").WantNot(winners...)
}

func TestMirroredConsole_MarksNoWinnerBeforeDeclaration(t *testing.T) {
	s := story.OpenMirrored(t, storytest.ThreeWinners())
	s.Press("f9", "f4").Want("Công bố kết quả?")
	s.WantNot("Đề nghị tặng", "✓ "+s.M().Rounds[0].Candidates[0].Name)

	s.Press("enter").WantNot(s.M().Rounds[0].Winners()...)
}

func TestStartForm_ProposesHiddenCountForLaterResult(t *testing.T) {
	for _, isLater := range []bool{true, false} {
		bodies := story.Nominated(5, 5, 3)
		if isLater {
			row := meeting.PlanRow{Type: meeting.Announcing, Item: story.ItemID(5)}
			bodies = append(bodies, storytest.BuildMeeting(t, bodies).EventToPlace(row))
		}
		s := story.OpenMirrored(t, bodies).Press("f4", "enter", "5", "f4", "12", "enter")

		r := s.M().Rounds[0]
		s.Assert(r.Sealed == isLater && len(r.Papers) == 1, "sealed: %v; ballot papers: %d", r.Sealed, len(r.Papers))
	}
}

func TestMirroredConsole_HidesTellersTotalsBeforeDeclaration(t *testing.T) {
	s := story.OpenMirrored(t, story.Nominated(5, 5, 3))
	s.Press("f4", "up", "f4", "4", "enter", "3", "enter", "1", "enter", "f9")
	s.Assert(s.M().Rounds[0].Counted(), "the totals were not recorded")

	for _, key := range []string{"esc", "f4"} {
		s.WantText(text.SealedNote)
		s.WantNot("80%")
		s.Press(key)
	}
}

func TestMirroredConsole_WarnsOfTieBeforeDeclaration(t *testing.T) {
	s := story.OpenMirrored(t, story.Tied(t))
	s.Resize(120, 32)
	s.Press("f9", "f4").WantText(text.DeclareTied)
}
