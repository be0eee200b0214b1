package voting_test

import (
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// twoHolders returns a British meeting whose two members have 7,199 and 2,400 shares. The
// first has 74.997% of the votes, and the quorum is three quarters of them.
func twoHolders(attending meeting.UnitsMarked) []meeting.Body {
	shares := meeting.VotesWeighted{Measure: meeting.Shares, QuorumInVotes: true}
	for i, n := range []meeting.Stake{7199, 2400} {
		shares.Stakes = append(shares.Stakes,
			meeting.MemberStake{Unit: story.MemberID(i + 1), Stake: n * meeting.WholeStake})
	}
	created := storytest.NumberedPeople(2, "Holder %d", meeting.Britain, tally.Fraction{Num: 3, Den: 4})
	return []meeting.Body{created, shares, meeting.ItemBegun{Item: story.ItemID(1)}, attending}
}

func TestPercentage_LostResolutionStaysBelowMajority(t *testing.T) {
	rule := meeting.MotionRule()
	rule.Method, rule.Weighted = meeting.SecretPapers, true
	rule.Base, rule.Threshold, rule.Strict = tally.Cast, tally.Fraction{Num: 3, Den: 4}, false
	s := story.OpenIn(t, lang.English, append(twoHolders(storytest.Present(1, 2)),
		meeting.RoundOpened{ID: "r1", Question: "That the articles be adopted", Rule: &rule},
		meeting.PapersIssued{Round: "r1", Issued: 2, Votes: 9599}))
	s.Show(ui.VoteScreen).Press("enter", "1", "enter", "1", "enter", "2", "enter", "-", "enter")
	s.Declare()
	const figures = "7,199 votes for (74.99%), 2,400 against (25.01%)"
	s.Want(figures)
	storytest.WantInBothMinutes(s, figures)
	storytest.WantInDocument(t, paper.Counts(s.M())[0], figures)
	storytest.WantInDocument(t, paper.KindNamed("log").Build(s.M())[0], "7,199 (74.99%)")
	s.Press("f9").Want("74.99%")
	percent := export.DataOf(s.M()).Rounds[0].Count.Verdict.Names[0].Percent
	s.Assert(percent == "75", "the export has %q instead of its documented rounding", percent)
}

func TestPercentage_MissedQuorumStaysBelowThreshold(t *testing.T) {
	s := story.OpenIn(t, lang.English, twoHolders(storytest.Present(1, 1)))
	s.WantRoom("roll", "74.99%")
	storytest.WantInDocument(t, paper.KindNamed("registration").Build(s.M())[0],
		"They held 7,199 of the 9,599 voting shares (74.99%).")
}
