package voting_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/story/storytest"
)

func TestRivalHands_MembersVotingAreThoseWhoRaisedOne(t *testing.T) {
	inEveryLanguage(t, func(t *testing.T, g gathering, _ lang.Lang) {
		for base, want := range map[tally.Base]int{
			tally.Valid: 7, tally.Returned: 7, tally.Voters: 7, tally.Present: 10, tally.Members: 12,
		} {
			s := g.elect(t, meeting.ShowOfHands, base, 1, 2).Press("4", "enter", "3", "f4", "enter")
			v := lastRound(s).Verdict
			s.Assert(lastRound(s).State == meeting.Declared, "out of %s, the result is not declared", base)
			s.Assert(v.Names[0].Base == want && v.Names[0].Elected == (want == 7), "out of %s: %+v", base, v)
		}
	})
}

func TestRivalHands_ForSeveralSeatsAskHowManyMembersVoted(t *testing.T) {
	s := gathering{language: meeting.Britain}.elect(t, meeting.ShowOfHands, tally.Voters, 2, 3)
	s.Press("5", "enter", "4", "enter", "2", "f4").Want("How many voted?")
	wantElected(s.Press("7", "enter"), "Cy Marsh", "Di Frost")
}

func TestRivalHands_StoredOutOfAllVotersKeepTheirVerdict(t *testing.T) {
	s := gathering{language: meeting.Britain}.elect(t, meeting.ShowOfHands, tally.Voters, 1, 2)
	hands := []tally.Votes{{Agree: 4, Uncounted: 6}, {Agree: 3, Uncounted: 7}}
	h := (&storytest.Sitting{T: t, M: s.M()}).Copy()
	h.Record(meeting.TotalsEntered{Round: "r1", Totals: tally.Totals{Returned: 10, Valid: 10, Names: hands}})

	if v := h.M.Round(h.Declare("r1")).Verdict; v.Names[0].Base != 10 || len(v.Elected) > 0 {
		t.Errorf("the verdict is %+v", v)
	}
}

func TestChoice_MinutesCountOnlyRaisedHands(t *testing.T) {
	t.Parallel()
	s := choosing(t, lang.English, "board", "Picnic", "Orchard", "Pond").Press("3", "enter", "1", "f4")
	s.Want("5 members, 4 voting")
	storytest.WantText(t, documentText(s.Press("enter").M(), "minutes"), "of 4 members voting", "75%")
}
