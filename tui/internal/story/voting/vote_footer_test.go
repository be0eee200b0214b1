package voting_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/meeting/tally/ranked"
	"thuky/tui/internal/story"
)

func offersKey(s *story.Story, key string) bool { return slices.Contains(s.App.Controls().Keys(), key) }

func TestFooter_OffersBackspaceOnlyAfterChoice(t *testing.T) {
	t.Parallel()
	rule := func(r *meeting.Rule) { r.Base, r.Paper, r.Marks = tally.Valid, ranked.Paper, 0 }
	s := story.Open(t, append(story.WithRule(rule),
		meeting.RoundOpened{ID: "r1", Election: story.MinistryAward}, meeting.PapersIssued{Round: "r1", Issued: 5}))
	s.Assert(!offersKey(s.Press("f4"), "backspace"), "Backspace is offered on an unmarked paper")
	s.Assert(offersKey(s.Press("2", "down"), "backspace"), "Backspace is not offered after a choice")
}

func TestFooter_OmitsAnswerThatCardHasGiven(t *testing.T) {
	t.Parallel()
	weighted := meeting.VotesWeighted{Measure: meeting.Shares}
	for i := range 3 {
		stake := meeting.MemberStake{Unit: story.MemberID(i + 1), Stake: meeting.WholeStake}
		weighted.Stakes = append(weighted.Stakes, stake)
	}
	rule := meeting.MotionRule()
	rule.Weighted = true
	s := story.Open(t, append(story.Begun(3, 3), weighted, meeting.RoundOpened{ID: "r1", Question: "Mua", Rule: &rule}))
	s.Assert(offersKey(s.Press("f4"), "-"), "a card cannot vote against")
	s.Assert(!offersKey(s.Sign("-").Press("home"), "-"), "the card's own answer is offered again")
}
