package procedure_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestDecision_WorkProgrammeIsOfSubstance(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5)).Show(ui.DecisionsScreen).Sign("+").
		Press("Thông qua chương trình công tác năm 2027", "ctrl+s")
	s.Assert(len(paper.KindNamed("extract").Build(s.M())) == 1, "the decision has no extract")
}

func TestDecision_ProposedProcedureIsShownStoredAndChangeable(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5)).Show(ui.DecisionsScreen).Sign("+").Press("Thông qua chương trình")
	s.WantText(text.Matters[meeting.OwnAgenda])
	s.Press("ctrl+s")
	s.WantText(text.Matters[meeting.OwnAgenda])
	trail := s.M().Trail()
	stored, _ := trail[len(trail)-1].Body.(meeting.Classified)
	s.Assert(stored.Matter == meeting.OwnAgenda && len(paper.KindNamed("extract").Build(s.M())) == 0, "stored %+v",
		stored)

	s.Press("f2", "thủ tục hay công việc", "enter", "enter", "left", "enter")
	s.Assert(len(paper.KindNamed("extract").Build(s.M())) == 1, "the decision has no extract")
	s.Press("ctrl+e", "end", ".", "ctrl+s")
	s.Assert(len(paper.KindNamed("extract").Build(s.M())) == 1, "rewording discarded the choice")
	s.Press("ctrl+z", "ctrl+z", "ctrl+z")
	s.Assert(len(s.M().Decisions) == 0, "the decision and its category were not undone together")
}

func TestMotion_ChosenCategoryOverridesProposal(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AsWriteUp(story.Begun(5, 5))).Press("f5", "Bầu Đoàn Chủ tịch")
	s.WantText(text.Matters[meeting.OtherProcedure])
	s.Press("f5", "=", "enter").Declare()
	s.Assert(s.M().Procedural(s.M().Decisions[0]), "the motion is not procedural")
	s.Press("f2", "thủ tục hay công việc", "enter", "right", "right", "enter")
	s.Assert(len(paper.KindNamed("extract").Build(s.M())) == 1, "the motion has no extract")
}

func TestElection_UnknownPostIsShownAsElection(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5)).Show(ui.NominationsScreen).Press("ctrl+o", "Chủ bút Kỷ yếu")
	s.WantText(text.Offices[meeting.OtherOffice])
	s.Press("ctrl+s")
	added := s.M().Elections[len(s.M().Elections)-1]
	s.Assert(added.Office == meeting.OtherOffice, "the type is %q", added.Office)
}

// awardDecided returns a closed meeting in which one member won the named award.
func awardDecided(t *testing.T, award string) *story.Story {
	t.Helper()
	bodies := story.WithSetup(story.Nominated(5, 5, 1), func(s *meeting.Setup) {
		s.Elections = s.Elections[:1]
		s.Elections[0].Name, s.Elections[0].Official = award, ""
	})
	election := story.Open(t, bodies).M().Elections[0]
	won := meeting.ResultStated{ID: "won", Election: election.ID, Winners: []meeting.ID{election.Nominees[0].ID}}
	return story.Open(t, append(bodies, won, meeting.Closed{Draft: true})).Show(ui.NominationsScreen)
}

func TestElection_AwardBecomesElectionAfterTheClose(t *testing.T) {
	t.Parallel()
	s := awardDecided(t, "Chủ bút Kỷ yếu")
	s.Press("f2", "bầu cử hay khen thưởng", "enter", "left", "enter")
	s.WantMinutes("Bầu Chủ bút Kỷ yếu")
	s.Assert(s.M().NextHeads() == nil, "the winner is taken for next year's deputy")
	s.Assert(len(paper.Proposal(s.M())) == 0, "an elected post is proposed as an award")
}

func TestProposal_AsksTheChosenGrantor(t *testing.T) {
	t.Parallel()
	for _, award := range []string{"Nhà giáo Ưu tú", "Huy chương Hữu nghị"} {
		s := awardDecided(t, award)
		asksPresident := func() bool {
			return strings.Contains(fmt.Sprint(paper.Proposal(s.M())), "Chủ tịch nước tặng")
		}
		s.WantText(text.Grantors[meeting.ByPresident])
		s.Assert(asksPresident(), "%s is not passed on to the President", award)
		s.Press("f2", "bầu cử hay khen thưởng", "enter", "tab", "left", "ctrl+s")
		s.Assert(s.M().Elections[0].Grantor == meeting.ByPrimeMinister && !asksPresident(), "the choice was ignored")
	}
}

func TestElection_ProposedGrantorIsShownAndStored(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5)).Show(ui.NominationsScreen).Press("ctrl+o", "Thầy thuốc Ưu tú")
	s.WantText(text.Grantors[meeting.ByPresident])
	s.Press("ctrl+s")
	added := s.M().Elections[len(s.M().Elections)-1]
	s.Assert(added.Grantor == meeting.ByPresident, "the grantor is %q", added.Grantor)
}

func TestAgenda_PasteShowsProposedTypes(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Created(5)).Show(ui.AgendaScreen)
	s.Paste("1. Minutes of the Finance Committee\n2. Pledge of Allegiance\n3. Treasurer's report")
	s.Press("end").Want("Loại mục: Báo cáo")
	s.Press("enter")
	for _, it := range s.M().Items[:2] {
		s.Assert(it.Type == meeting.Other, "%s is %s", it.Name, it.Type)
	}
}

func TestCouncil_ProposalCanBeChangedAfterTheClose(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Info.Organisation, s.Info.Settings.Persons = "Hội đồng hương Nghệ An", true
	}), meeting.Closed{Draft: true}))
	s.Press("f2", "loại tổ chức", "enter")
	s.WantText(text.Councils[meeting.OrdinaryCouncil])
	s.Press("left", "ctrl+s")
	s.Assert(s.M().Info.Council == meeting.NoCouncil, "the choice is %q", s.M().Info.Council)
}

func TestDecision_StricterProposalLeavesStoredDecisionsAlone(t *testing.T) {
	t.Parallel()
	for _, words := range []string{
		"Thông qua biên bản họp và đăng lên trang tin",
		"That the minutes be published on the website once approved",
		"That staff be appointed as tellers at all future meetings",
	} {
		s := story.Open(t, append(story.Begun(5, 5), meeting.DecisionMade{ID: "old", Text: words}))
		m := s.Show(ui.DecisionsScreen).Sign("+").Press(words, "ctrl+s").M()
		s.Assert(m.Procedural(m.Decisions[0]), "the stored decision %q became business", words)
		s.Assert(!m.Procedural(m.Decisions[1]), "the new decision %q is procedural", words)
		s.Press("f8").WantText(text.FactCounts, 1, 0)
	}
}
