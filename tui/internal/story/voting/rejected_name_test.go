package voting_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// reopenAfterRejection votes down the first member, who alone stands for one seat, and then reopens
// nominations by keys.
func reopenAfterRejection(t *testing.T, l lang.Lang) *story.Story {
	t.Helper()
	h := storytest.PasteAgenda(t, l, lang.Text{"hop-chung", "annual"}[l],
		lang.Text{"1. Bầu Thủ quỹ", "1. Election of Treasurer"}[l]).Begin(1)
	election := h.Election(1).ID
	h.Record(meeting.Nominated{
		Election: election, ID: "first", Unit: story.MemberID(1),
	},
		meeting.NominationsClosed{Election: election})
	h.Record(meeting.RoundOpened{ID: "r1", Election: election}.By(h.M, meeting.ShowOfHands), meeting.TotalsEntered{
		Round: "r1", Totals: tally.Totals{Returned: 12, Valid: 12, Names: []tally.Votes{{Agree: 3, Disagree: 9}}},
	})
	h.Declare("r1")

	s := h.Open().Press("f4")
	storytest.PickEach(s, "reopen")
	return s
}

// wantNextCandidates closes the nominations, and fails the test unless the given members then stand.
func wantNextCandidates(s *story.Story, members ...int) {
	s.T.Helper()
	m := s.Press("f4").M()
	next, err := m.NextRound(m.Elections[0])
	isMember := func(c meeting.Candidate, member int) bool { return c.Unit == story.MemberID(member) }
	s.Assert(slices.EqualFunc(next.Candidates, members, isMember), "the candidates are %v, %v", next.Candidates, err)
}

func TestReopening_RejectedNameIsNoRival(t *testing.T) {
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		s := reopenAfterRejection(t, l)
		storytest.PickEach(s, s.M().Units[1].Name)
		wantNextCandidates(s, 2)

		h := (&storytest.Sitting{T: t, M: s.M()}).Copy()
		h.Record(meeting.RoundOpened{ID: "r2", Election: h.Election(1).ID}.By(h.M, meeting.ShowOfHands))
		s = h.Open().Press("f4")
		s.CountHands("5 7")
		m := s.M()
		s.Assert(m.Round("r2").State == meeting.Declared && m.Winners(m.Elections[0]) == nil, "five hands beat seven")
	}
}

func TestReopening_RejectedNameStandsIfNominatedAgain(t *testing.T) {
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		s := reopenAfterRejection(t, l)
		storytest.PickEach(s, s.M().Units[0].Name, s.M().Units[1].Name)
		wantNextCandidates(s, 1, 2)
	}
}

func TestReopening_RejectedNameIsNotElectedUnopposed(t *testing.T) {
	s := reopenAfterRejection(t, lang.English)
	storytest.PickEach(s, "Alma Reed")
	wantNextCandidates(s, 1)
	s.Assert(!s.M().IsUnopposed(s.M().Elections[0]), "a rejected name needs no vote")
}
