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

// skipPreparation skips every step before the first item, and returns the steps that F4 offered.
func skipPreparation(s *story.Story) string {
	s.T.Helper()
	var steps []string
	for !strings.Contains(s.NextStepLine(), "Bắt đầu mục") {
		steps = append(steps, s.NextStepLine())
		s.Assert(len(steps) < 12, "F4 offers %q", steps)
		s.Skip()
	}
	return strings.Join(steps, "\n")
}

func TestChecklist_AsksAgainOnlyForOfficersAndElections(t *testing.T) {
	t.Parallel()
	created := story.WithSetup(plannedCluster("Bình xét", "Bầu cử", "Phát biểu chỉ đạo"), func(s *meeting.Setup) {
		s.Elections = story.Conference(5).Elections[:1]
	})
	s := story.Open(t, append(created, meeting.BusinessPlaced{Rows: []meeting.PlanRow{
		{Type: meeting.Balloting, Item: story.ItemID(1), Election: story.MinistryAward},
		{Type: meeting.Balloting, Item: story.ItemID(2), Offer: meeting.UnnamedElection},
	}}))
	const vi = lang.Vietnamese
	storytest.WantText(t, skipPreparation(s), text.DueGuests[vi])

	s.Restart()
	storytest.WantText(t, skipPreparation(s), "!"+text.DueGuests[vi],
		text.DueChair[vi], text.DueSecretary[vi], text.DueTellers[vi], "Ghi các nội dung bầu")

	storytest.OpenChecklistRow(s, text.GuestsSection).Press("Tạ Văn Quý", "f4")
	s.Assert(len(s.M().Guests) == 1, "the skipped row takes no guest")
}

// The key and the first value are in users' databases, and must not change.
func TestChecklist_LoadsStoredDraftOfSkippedRows(t *testing.T) {
	t.Parallel()
	for draft, asks := range map[string]bool{"Guests": false, "Buffet\nGuests\n": false, "": true, "\xff\n\n": true} {
		s := story.Open(t, plannedCluster("Thảo luận", "Phát biểu chỉ đạo"))
		s.Backend.Drafts[story.MeetingID+"/skipped"] = []byte(draft)
		s.Restart()

		steps := skipPreparation(s)
		s.Assert(strings.Contains(steps, text.DueGuests[lang.Vietnamese]) == asks, "%q gives\n%s", draft, steps)
	}
}
