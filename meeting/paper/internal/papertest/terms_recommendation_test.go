package papertest_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/awards"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/tally"
)

// recommendedLifeMember returns an English meeting that has chosen one member for an
// award with the given verb, either by a show of hands or without figures.
func recommendedLifeMember(t *testing.T, verb string, counted bool) *papertest.Meeting {
	t.Helper()
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Locale.Language, s.Info.Settings = meeting.Britain, meeting.Settings{Persons: true}
		s.Units, s.Officers = papertest.ParsePersonMembers("Cllr Ann Lee", "Cllr Bob Ray", "Cllr Cy Orr"), nil
		s.Elections[0].Name, s.Elections[0].Rule = "Life membership", meeting.MotionRule()
	}).At(8, 0, meeting.UnitsMarked{Units: []meeting.ID{"p1", "p2", "p3"}, Status: meeting.Present},
		meeting.ItemBegun{Item: "vote"}, meeting.VerbChosen{Election: "flag", Verb: verb},
		meeting.Nominated{Election: "flag", ID: "n", Unit: "p2"},
		meeting.NominationsClosed{Election: "flag"})
	if !counted {
		return h.At(8, 5, meeting.ResultStated{ID: "r", Election: "flag", Winners: []meeting.ID{"n"}})
	}
	totals := tally.Totals{Returned: 3, Valid: 3, Names: []tally.Votes{{Agree: 2, Disagree: 1}}}
	return h.At(8, 5, meeting.RoundOpened{ID: "r", Election: "flag"},
		meeting.TotalsEntered{Round: "r", Totals: totals}).
		Declare(8, 6, "r", "")
}

func TestMinutes_UseEnglishVerbOfRecommendation(t *testing.T) {
	for _, counted := range []bool{false, true} {
		for _, style := range []meeting.MinutesStyle{meeting.FullRecord, meeting.ConciseMinutes} {
			h := recommendedLifeMember(t, "recommends", counted)
			if h.M.MinutesStyle() != style {
				h.UseStyle(style)
			}
			minutes := strings.Join(papertest.BodyLines(paper.Minutes(h.M)), "\n")
			if !strings.Contains(minutes, "recommends Cllr Bob Ray for Life membership") {
				t.Errorf("the minutes lack the verb (counted %v, style %v):\n%s", counted, style, minutes)
			}
		}
	}
}

func TestProposal_HasOnlyWhatAnotherBodyDecides(t *testing.T) {
	for verb, want := range map[string]int{"recommends": 1, "đề nghị công nhận": 1, "chooses": 0, "xếp loại": 0} {
		m := recommendedLifeMember(t, verb, false).M
		if len(paper.Proposal(m)) != want || len(paper.KindNamed("list").Build(m)) != want ||
			len(awards.ProposedBy("m", m)) != want {
			t.Errorf("%q gives %d proposals, want %d", verb, len(paper.Proposal(m)), want)
		}
	}
}
