package procedure_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// The stories in this file check that a default or a guess does not become a fact of the minutes.

// followStepsTo presses F4 until the screen shows words.
func followStepsTo(s *story.Story, words string) {
	s.T.Helper()
	for presses := 0; !strings.Contains(s.Screen(), words); presses++ {
		s.Assert(presses < 12, "F4 never leads to %q", words)
		s.Press("f4")
	}
}

func TestAward_VotedByHandsReachesProposal(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "year-end", "1. Khai mạc",
		"2. Thông qua tiêu chí xét công nhận Chiến sĩ thi đua",
		"3. Biểu quyết đề nghị công nhận Tập thể Lao động tiên tiến (01 đơn vị) (giơ tay)", "4. Bế mạc")
	if len(h.M.ElectionsInUse()) != 1 || len(h.M.PlannedMotions(h.M.Items[1])) != 1 {
		t.Fatalf("the plan is %v, want a motion and an award", h.M.Plan())
	}

	award := h.Election(1)
	if award.Rule.Method != meeting.ShowOfHands {
		t.Fatalf("the method is %s", award.Rule.Method)
	}
	h.Begin(1, 3).Nominate(1).Record(meeting.RoundOpened{ID: "hands", Election: award.ID})
	storytest.CountAndDeclare(h.M, h.M.Round("hands"))

	storytest.WantText(t, textOf(h.M, "proposal"), "Tập thể Lao động tiên tiến", "Lê Văn Ổi")
}

func TestBallot_RefusesFigureAsHeadTeller(t *testing.T) {
	t.Parallel()
	s := storytest.PasteAgenda(t, lang.Vietnamese, "year-end",
		"1. Khai mạc", "2. Bỏ phiếu kín chọn 01 đơn vị đề nghị tặng Cờ thi đua", "3. Bế mạc").
		Record(meeting.OfficerRemoved{Officer: meeting.ID(meeting.Chair)}).
		Record(meeting.OfficerRemoved{Officer: meeting.ID(meeting.Secretary)}).
		Begin(1, 2).Nominate(1).Open()
	followStepsTo(s, text.IssuedLabel[lang.English])
	s.Answer(text.IssuedLabel, "12").Press("enter", "1", "enter")

	s.Want("“1” is not a name.")
	s.Assert(len(s.M().With(meeting.Teller)) == 0, "the tellers are %v", s.M().With(meeting.Teller))
}

func TestListedDecision_WithOwnerAtEndIsRecorded(t *testing.T) {
	t.Parallel()
	for marker, actions := range map[string]int{"- ": 1, "a) ": 0} {
		s := storytest.PasteAgenda(t, lang.English, "board", "1. Welcome", "2. Fees").Begin(1, 2).Open()
		s.Press("Agreed:", "enter", marker+"To raise the fee. Action: Clerk", "enter", "To paint it.", "enter", "esc")
		m := s.M()
		s.Assert(len(m.Decisions) == 2 && len(m.Actions) == actions, "%q gives %d decisions and %d actions",
			marker, len(m.Decisions), len(m.Actions))
	}
}
