package voting_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestCorrection_TieAfterCloseSaysWhatToDo(t *testing.T) {
	t.Parallel()
	nominee := func(id meeting.ID, member int) meeting.Body {
		return meeting.Nominated{
			Election: "chair", ID: id, Unit: story.MemberID(member),
		}
	}
	hands := func(first, second int) meeting.Body {
		votes := []tally.Votes{{Agree: first, Disagree: 5 - first}, {Agree: second, Disagree: 5 - second}}
		return meeting.TotalsEntered{Round: "r1", Totals: tally.Totals{Returned: 5, Valid: 5, Names: votes}}
	}
	s := story.OpenIn(t, lang.English, append(withElections(), nominee("n1", 1), nominee("n2", 2),
		meeting.NominationsClosed{Election: "chair"}, meeting.RoundOpened{ID: "r1", Election: "chair"}, hands(3, 1)))
	s.Press("f4", "enter")
	s.Backend.Record(t, story.MeetingID, s.Clock,
		meeting.Closed{Draft: true}, meeting.CountReopened{Round: "r1", Reason: "misread"}, hands(2, 2))
	s.Restart(func(o *tui.Options) { o.Lang = lang.English })
	const advice = "The meeting has closed, so open seats stay unfilled."
	s.Press("ctrl+r", "enter").Want(text.DeclareQuestion[lang.English])
	s.Press("enter").Want(advice)
	s.Assert(s.M().Round("r1").Unsettled(), "the corrected count is %+v", s.M().Round("r1").Verdict)
}

func TestReopenedCount_CanBeFinished(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, storytest.ThreeWinners()).Press("f4", "enter")
	winners := len(s.M().Round("r1").Winners())
	s.Backend.Record(t, story.MeetingID, s.Clock, meeting.CountReopened{Round: "r1", Reason: "misread"})
	s.Restart(func(o *tui.Options) { o.Lang = lang.English })
	s.Assert(s.M().Round("r1").State == meeting.Open, "the count has not been reopened")

	s.Press("f4").Want(text.DeclareQuestion[lang.English])
	r := s.Press("enter").M().Round("r1")
	s.Assert(r.State == meeting.Declared && r.Reopened == nil && len(r.Winners()) == winners, "the vote is %+v", r)
}
