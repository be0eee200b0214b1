package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/shell/stored"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestOptionalTellers_StaySkippedForLaterBallots(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "dai-hoi", "1. Bầu 01 Thủ quỹ", "2. Bầu 01 Kế toán")
	s := h.Begin(1).Nominate(1, 2).Open()
	storytest.PressNextUntil(s, "Name the tellers")
	s.Skip()

	openBallot := func(number int) {
		for presses := 0; len(s.M().Rounds) < number || s.App.Controls().Dialog() != nil; presses++ {
			s.Assert(presses < 12, "ballot %d does not open", number)
			s.Assert(!strings.Contains(s.Footer(), "Name the tellers"), "F4 asks for tellers again")
			s.Press("f4")
		}
	}
	openBallot(1)
	s.EnterPapers(slices.Repeat([]string{"1"}, len(h.M.Units))...)
	s.Declare()
	openBallot(2)
}

// Databases already hold these strings, so they must not follow a reworded label.
func TestChecklist_StoresSkippedRowsUnderFrozenKeys(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Created(0))
	storytest.OpenChecklistRow(s, text.UnitsSection).Skip()
	skipped := string(s.Backend.Drafts[story.MeetingID+"/"+stored.SkippedKey])
	s.Assert(skipped == "Members", "the row is stored as %q", skipped)

	s.Restart()
	s.Find("checklist")
	s.Assert(s.App.Controls().NextStep() != text.DueMembers[lang.Vietnamese], "the skip is forgotten")
}
