package procedure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func guestNamed(name string) meeting.Body {
	id := meeting.ID(fmt.Sprintf("g%x", name[:2]))
	return meeting.GuestAdded{ID: id, Person: meeting.Person{Name: name}}
}

func TestNextStep_OffersMotionUnderItemThatNamesGuest(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.English, "board",
		"1. Welcome", "2. Approval of the contracts - Nick Shaw", "3. Finance report - Olga Linnet", "4. Other business")
	s := h.Record(guestNamed("Nick Shaw"), guestNamed("Olga Linnet")).Begin(1, 2).Open()
	storytest.WantText(t, s.App.Controls().NextStep(), "motion")

	s.Press("f4", "+", "enter").Declare()
	storytest.WantText(t, s.App.Controls().NextStep(), "Start item 3")
	s.Press("f4")
	storytest.WantText(t, s.App.Controls().NextStep(), "Start item 4")
	s.Assert(len(s.M().Speeches) == 0, "somebody is said to speak")
	storytest.WantText(t, storytest.PlainText(paper.Minutes(s.M())), "RESOLVED", "!spoke", "!speaking")
}

// stepsByItem returns the step that F4 offers at the start of each item of h, which has not opened.
func stepsByItem(h *storytest.Sitting) (steps []string) {
	for i := range h.M.Items {
		steps = append(steps, h.Begin(i+1).Open().App.Controls().NextStep())
	}
	return steps
}

func TestNextStep_GuestsAndOldActionsChangeOnlyTheirOwnItems(t *testing.T) {
	t.Parallel()
	english := []string{
		"1. Welcome", "2. Matters arising", "3. Report - Nick Shaw", "4. To approve the lease - Nick Shaw", "5. Close",
	}
	vietnamese := []string{
		"1. Khai mạc", "2. Báo cáo của ông Tạ Văn Quýt", "3. Phát biểu chỉ đạo của Lãnh đạo Bộ", "4. Bế mạc",
	}
	guest := lang.Text{"Tạ Văn Quýt", "Nick Shaw"}

	for l, agenda := range map[lang.Lang][]string{lang.English: english, lang.Vietnamese: vietnamese} {
		for _, kind := range seeded.Sample(meeting.TemplatesIn(l, nil, story.StartTime)) {
			h := storytest.PasteAgenda(t, l, kind.Key, agenda...)
			plain := stepsByItem(h.Copy())
			added := stepsByItem(h.Record(guestNamed(guest[l]), storytest.CarriedActions("book the hall")))

			for i, it := range h.M.Items {
				if it.Type != meeting.Directing && it.Type != meeting.FollowUp && plain[i] != added[i] {
					t.Errorf("%s, %q: F4 offers %q instead of %q", kind.Key, it.Name, added[i], plain[i])
				}
			}
			if l == lang.English && slices.Equal(plain, added) {
				t.Errorf("%s: the item for old actions does not offer them: %q", kind.Key, added)
			}
		}
	}
}

func TestClosingItem_ShowsRoomNoOldActions(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "year-end", "1. Khai mạc", "2. Thảo luận", "3. Bế mạc")
	s := h.Record(storytest.CarriedActions("sửa bảng tiêu chí")).Begin(1, 2, 3).Open().UseSecondScreen()

	for range 2 { // F4 asks whether to close
		choice, _ := s.App.Controls().RoomState()
		s.Assert(choice.VisibleScene(s.M()).Kind != roomview.Actions, "the room sees the old actions")
		s.Press("f4")
	}
	s.Assert(s.M().Phase() == meeting.Ended, "F4 does not lead to the close")
}

func TestUnnamedElection_StaysSkippedUntilClosingNamesIt(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.English, "board",
		"1. Welcome", "2. Delegate Assembly Election Ballot", "3. Other business")
	storytest.WantText(t, h.Copy().Begin(1, 2).Open().App.Controls().NextStep(), "List the elections")

	s := h.Open()
	for steps := 0; !strings.Contains(s.App.Controls().NextStep(), "List the elections"); steps++ {
		s.Assert(steps < 10, "F4 never asks which elections there are")
		s.Skip()
	}
	s.Skip().Show(ui.AgendaScreen).Press("home", "enter", "f4")
	s.Assert(s.M().RunningItem() != nil && s.M().RunningItem().ID == h.M.Items[1].ID, "the item has not begun")
	storytest.WantText(t, s.App.Controls().NextStep(), "Start item 3")

	s.Press("f4", "f8")
	s.WantWrapped("Delegate Assembly Election Ballot")
}
