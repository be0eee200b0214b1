package voting_test

import (
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestGroups_ShowStoreAndChangeProposedRole(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5))
	s.Find(text.GroupsName.Label[0])
	s.Press("Khách")
	s.WantText(text.GroupRoles[meeting.GuestsGroup])
	s.Press("ctrl+s")
	s.Assert(s.M().Groups[0].Role == meeting.GuestsGroup, "the proposal was not stored: %v", s.M().Groups)
	s.Find(text.GroupsName.Label[0])
	s.Press("tab", "left", "ctrl+s")
	s.Assert(s.M().Groups[0].Role == meeting.OwnGroup, "the role was not changed: %v", s.M().Groups)
}

func TestAwardProposalForm_ShowsAndStoresProposedDecider(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5))
	s.Find(text.ProposalDetailsName.Label[0])
	s.Press("Hội đồng Thi đua - Khen thưởng Bộ", "tab")
	s.WantRow(text.Decider[0], "cấp có thẩm quyền")
	s.Press("ctrl+s")
	s.Assert(s.M().HouseStyle.Decider == "cấp có thẩm quyền", "stored %q", s.M().HouseStyle.Decider)
	s.Find(text.ProposalDetailsName.Label[0])
	s.FirstField()
	s.Press("tab", "ctrl+u", "ctrl+s")
	s.Assert(s.M().AwardDecider() == "", "clearing the field left %q", s.M().AwardDecider())
}

func TestAwardProposalForm_DeclinesNoSubmitterThatWasNotProposed(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Info.Organisation, s.Info.Agency, s.Info.Settings.Persons = "Hội đồng Thi đua - Khen thưởng", "", true
	}))
	s.Find(text.ProposalDetailsName.Label[0])
	s.Want(text.Submitter[0])
	s.WantNoEvents(func() { s.Press("ctrl+s") })
}

func TestAwardProposalForm_ShowsProposedSubmitterAndSigner(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Info.Organisation, s.Info.Agency, s.Info.Settings.Persons = "Hội đồng Thi đua - Khen thưởng Sở Y", "", true
	}))
	s.Find(text.ProposalDetailsName.Label[0])
	s.WantRow(text.Submitter[0], "Sở Y")
	s.FirstField()
	s.Press("tab", "tab", "tab", "tab", "tab")
	s.WantText(text.ProposedSignerHint, "THỦ TRƯỞNG CƠ QUAN")
	s.Press("ctrl+s")
	s.Assert(s.M().Info.Submitter == "Sở Y", "stored %q", s.M().Info.Submitter)
}
