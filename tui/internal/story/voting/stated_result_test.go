package voting_test

import (
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestStated_IsOfferedForOpenMotion(t *testing.T) {
	t.Parallel()
	for _, keys := range [][]string{{"="}, {"f4", "="}, {"esc", story.Sign("=")}} {
		s := story.Open(t, story.Begun(5, 5)).Press("f5", "Mua máy tính")

		s.Press("ctrl+s").Press(keys...).Press("ctrl+s").Declare()
		s.WantMinutes("Hội nghị thống nhất: Mua máy tính.")
		s.Assert(s.M().Rounds[0].Method == "", "%v records a method", keys)
	}
}

func TestStated_WriteUpProposesNoMethod(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AsWriteUp(story.Begun(5, 5))).Press("f5", "Mua máy tính", "f5", "right", "enter")
	s.Declare().WantMinutes("Hội nghị thống nhất: Mua máy tính.")
}

func TestStated_AwardWithVerbForAllMembers(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5)).Show(ui.NominationsScreen).Press("ctrl+o", "Hoàn thành tốt", "tab", "0")
	s.Press("shift+tab", "shift+tab", "đề nghị công nhận", "ctrl+s", "ctrl+a")
	s.WantRefused("ctrl+a", meeting.ErrNoChange)
	s.Sign("=").Press("enter", "down", "enter").Declare()
	s.WantMinutes("thống nhất đề nghị công nhận Hoàn thành tốt đối với 05 đơn vị")
}

func TestStated_NextStepOfWriteUpAsksHowAwardWasDecided(t *testing.T) {
	t.Parallel()
	for _, byVote := range []bool{false, true} {
		s := story.Open(t, storytest.AsWriteUp(story.Nominated(5, 5, 2)))
		s.Press("f4")
		s.Want("ghi tên được chọn")
		if byVote {
			s.Press("right")
		}
		s.Press("enter", "enter")
		if !byVote {
			s.Press("down", "enter").Declare()
		}
		rounds := s.M().Rounds
		s.Assert(len(rounds) == 1 && (rounds[0].Stated == nil) == byVote, "the votes are %+v", rounds)
	}
}

func TestStated_ElectionFormChangesOnlyVerb(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5)).Show(ui.NominationsScreen).Press("ctrl+e", "shift+tab", "xếp loại", "ctrl+s")
	s.Assert(s.M().Elections[0].VerbForAwardResult() == "xếp loại", "the verb is %q",
		s.M().Elections[0].VerbForAwardResult())
}

func TestStated_NextStepOfWriteUpAsksHowItemWasDecided(t *testing.T) {
	t.Parallel()
	const name = "Thông qua quy chế"
	item := meeting.NewItem{ID: "rules", Name: name, Type: meeting.ItemTypeOf(name)}
	s := story.Open(t, append(storytest.AsWriteUp(story.Begun(5, 5)),
		meeting.ItemInserted{NewItem: item}, meeting.ItemBegun{Item: item.ID}))
	s.Press("f4")
	s.WantText(text.StatedWord)
	s.Press("=", "enter").Declare()
	s.Assert(len(s.M().Rounds) == 1 && s.M().Rounds[0].Stated != nil, "the votes are %+v", s.M().Rounds)
}

func TestStated_RoundAfterVoidBallotHasNoFiguresInTellersReport(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Counting(5, 5, 3, "aa-", "aa-", "aa-", "aa-", "aa-")).Press("f4", "enter")
	s.Press("delete", "Nhầm phiếu", "ctrl+s", "tab").Show(ui.NominationsScreen).Sign("=").
		Press("space", "enter", "down", "enter").Declare()
	s.Assert(len(s.M().Rounds) == 2 && s.M().Rounds[1].Stated != nil, "no winners were stated")
	_, second, _ := strings.Cut(export.Text(paper.Counts(s.M())[0]), "Lần 2:")
	s.Assert(strings.Contains(second, "không kiểm phiếu") && strings.Contains(second, s.M().Rounds[1].Winners()[0]),
		"the report does not name the winners: %s", second)
	s.Assert(!strings.Contains(second, "ồng ý") && !strings.Contains(second, "Thể lệ"),
		"the report has a count or a rule: %s", second)
}
