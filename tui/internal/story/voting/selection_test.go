package voting_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// chairCounted returns a story that shows the declared result of the given ballot papers for chair.
func chairCounted(t *testing.T, papers ...string) *story.Story {
	bodies := append(storytest.CommitteeElection(2), meeting.ItemBegun{Item: story.ItemID(3)},
		meeting.RoundOpened{ID: "r1", Election: story.MinistryAward}, meeting.PapersIssued{
			Round:  "r1",
			Issued: len(papers),
		})
	for _, p := range papers {
		bodies = append(bodies, meeting.PaperSealed{Round: "r1", Marks: story.Marks(p)})
	}
	return story.OpenIn(t, lang.English, bodies).Press("f4", "enter")
}

func TestPostpone_TakesTiedElectionInView(t *testing.T) {
	s := chairCounted(t, "a-", "-a", "a-", "-a")
	s.PostponeElection()
	s.Press("Tied vote", "enter")
	m := s.M()
	s.Assert(m.IsPostponed(m.Elections[0]) && !m.IsPostponed(m.Elections[1]), "the wrong election is postponed")
	s.Assert(!strings.HasSuffix(s.App.Controls().NextStep(), " Chair"), "F4 still offers the tie")
	minutes := storytest.MinutesAsMarkdown(t, m)
	s.Assert(strings.Contains(minutes, "The election (Chair) was postponed. Reason: Tied vote."), "%s", minutes)
}

func TestPostpone_ChoosesNoNeighbourOfDecidedElection(t *testing.T) {
	s := chairCounted(t, "a-", "a-", "a-", "-a")
	s.PostponeElection()
	s.WantWrapped("Chair cannot be postponed.")
	s.WantNoEvents(func() { s.Press("enter", "No time", "enter") })
	s.WantWrapped(text.ChooseTarget[lang.English])
}

func TestPostpone_TakesElectionOfSelectedItem(t *testing.T) {
	s := story.OpenIn(t, lang.English, storytest.CommitteeElection(2)).GoTo(ui.AgendaScreen).SelectItem(3)
	s.PostponeElection()
	s.Press("No time", "enter")
	m := s.M()
	s.Assert(!m.IsPostponed(m.Elections[0]) && m.IsPostponed(m.Elections[1]), "the wrong election is postponed")
}

func TestReconsider_ChoosesNoNeighbourOfUndecidedMotion(t *testing.T) {
	s := storytest.InCommittee(t).Press("f5", "That the hall be hired", "f4", "f4", "4 1", "f4", "enter")
	s.Backend.Record(t, story.MeetingID, s.Clock,
		meeting.RoundOpened{ID: "m2", Question: "That the roof be mended", Rule: story.HandsRule()},
		meeting.MotionEnded{Round: "m2", State: meeting.NoDecision})
	s.Restart(func(o *tui.Options) { o.Lang = lang.English })
	s.GoTo(ui.VoteScreen).Press("end").Choose(text.ReverseName).Press("enter")
	s.WantNot(text.Reconsider[lang.English])
	s.Press("down", "enter").Want(text.Reconsider[lang.English])
}
