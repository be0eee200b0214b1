package meeting

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

func mustStake(text string) Stake {
	s, err := parseStakeWithDecimalMark(text, ".")
	if err != nil {
		panic(err)
	}
	return s
}

// weighBy returns the event that gives the stakes to the members u1, u2 and so on.
func weighBy(w Weighting, stakes ...string) VotesWeighted {
	b := VotesWeighted{Weighting: w}
	for i, s := range stakes {
		b.Stakes = append(b.Stakes, MemberStake{ID(fmt.Sprint("u", i+1)), mustStake(s)})
	}
	return b
}

// partFor returns a proxy for part of a member's stake, held by someone who is not
// on the list.
func partFor(id, principal ID, part, holder string) HoldingGiven {
	b := proxyFor(principal, "")
	b.ID, b.Part, b.Holder.Name = id, mustStake(part), holder
	return b
}

func recordWeightedVotes(r *harness) {
	instructed := partFor("h2", "u3", "18.35", "Bà Mẫu")
	instructed.Instructed = []Instruction{{"i1", tally.Disagree}, {"i2", tally.None}}
	r.do(Created{defaultSetup()}, weighBy(Weighting{Measure: Shares, Rounding: RoundDown}, "45"),
		weighBy(Weighting{Measure: FloorArea, Total: mustStake("320"), QuorumInVotes: true},
			"45.6", "58.9", "68.35", "92.75", "45.6"),
		QuorumBasisSet{WithProxies}, partFor("h1", "u3", "50", "Luật sư Mẫu"),
		ProxyHolderPresenceMarked{Name: "Luật sư Mẫu", With: true}, instructed, ItemBegun{"i1"},
		UnitsMarked{[]ID{"u1", "u2", "u4"}, Present}, ProxyHolderPresenceMarked{Name: "Luật sư Mẫu", Present: true},
		openMotion("r1", ShowOfHands), TotalsEntered{"r1", votesForAndAgainst(3, 1)})
	r.declare("r1")
	r.do(Closed{})
}

func wantCards(t *testing.T, cards []Card, want ...string) {
	t.Helper()
	var got []string
	for _, c := range cards {
		got = append(got, fmt.Sprintf("%d: %d", c.Number, c.Votes))
	}
	if !slices.Equal(got, want) {
		t.Errorf("the cards are %q, want %q", got, want)
	}
}

func TestParseStake_ReadsBothConventions(t *testing.T) {
	const vi, en = lang.Vietnamese, lang.English
	for _, c := range []struct {
		measure     Measure
		l           lang.Lang
		typed, want string
	}{
		{FloorArea, vi, "68,35 m²", "68.35"},
		{FloorArea, vi, "68.35", "68.35"},
		{FloorArea, vi, "3.950", "3950"},
		{FloorArea, en, "3.950", "3.95"},
		{FloorArea, en, "3.950,7", "3950.7"},
		{FloorArea, vi, "3,950.725", "3950.725"},
		{FloorArea, vi, "0.125", "0.125"},
		{Shares, en, "30.000", "30000"},
		{Shares, vi, "8,355,675,094", "8355675094"},
		{Shares, vi, "1 000 000 cp", "1000000"},
		{Percentage, vi, "1.250%", "1.25"},
		{Shares, en, "", ""},
		{Shares, en, "-5", ""},
		{Shares, en, "1,2,3", ""},
		{Shares, en, "70 30", ""},
		{Shares, en, "1000000000001", ""},
		{Percentage, en, "0.1234567", ""},
	} {
		got, err := c.measure.ParseStake(c.l, c.typed)
		if errors.Is(err, ErrStake) != (c.want == "") || (err == nil && got.String() != c.want) {
			t.Errorf("%q in %s is %v (%v), want %q", c.typed, c.l, got, err, c.want)
		}
	}
}

func FuzzParseStake_ReadsWhatItFormats(f *testing.F) {
	f.Add("3.950,7")
	f.Add("1,000")
	f.Fuzz(func(t *testing.T, typed string) {
		for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
			s, err := FloorArea.ParseStake(l, typed)
			if again, _ := FloorArea.ParseStake(l, s.Format(l)); err == nil && again != s {
				t.Errorf("%q is %v, but %q is %v", typed, s, s.Format(l), again)
			}
		}
	})
}

func TestVotesOf_FollowsTheRounding(t *testing.T) {
	for rounding, want := range map[Rounding]string{Unrounded: "1.045,6", RoundDown: "1.045", RoundNearest: "1.046"} {
		r := newHarness(t)
		r.do(Created{defaultSetup()}, weighBy(Weighting{Measure: FloorArea, Rounding: rounding}, "1045.6", "68.35"))
		votes := r.m.VotesOf(r.m.Unit("u1"))
		got := r.m.Weighting.FormatVotes(lang.Vietnamese, votes)
		if again, err := r.m.Weighting.ParseVotes(lang.Vietnamese, got); got != want || again != votes {
			t.Errorf("rounding %q gives %s, read back as %d (%v); want %s", rounding, got, again, err, want)
		}
	}
}

func TestHoldingGiven_SplitsVotesBetweenCards(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u3")
	r.do(weighBy(Weighting{Measure: Shares, Total: mustStake("1000"), QuorumInVotes: true},
		"310", "205", "96", "80", "54"), QuorumBasisSet{WithProxies}, partFor("h1", "u2", "150", "Ông Một"))
	r.wantRefusal(partFor("h2", "u2", "56", "Bà Hai"), ErrMoreThanOwned)
	r.wantRefusal(partFor("h2", "u2", "5", "Ông Một"), ErrVoteGivenTwice)
	r.wantRefusal(partFor("h2", "u2", "0.5", "Bà Hai"), ErrVoteFraction)
	r.wantRefusal(proxyFor("u2", "u1"), ErrVoteGivenTwice)
	r.wantRefusal(votesByPost("h2", 1), ErrPrincipalNeeded)
	r.wantRefusal(weighBy(r.m.Weighting, "310", "149"), ErrHasHolding)
	r.do(partFor("h2", "u2", "55", "Bà Hai"))
	r.wantRefusal(openMotion("r1", ShowOfHands), ErrTooFewVotesPresent) // 611 of the 667 needed
	r.do(proxyFor("u4", "u3"), openMotion("r1", ShowOfHands))
	vote := r.m.Round("r1")
	wantCards(t, vote.Cards, "1: 310", "3: 176", "6: 150", "7: 55")
	wantVoters(t, vote, 2, 0, 2)
	if want := (VoteTotals{Members: 1000, Present: 406, Voters: 691}); vote.InVotes != want {
		t.Errorf("the totals are %+v, want %+v", vote.InVotes, want)
	}
	r.do(ProxyHolderPresenceMarked{Name: "Bà Hai"})
	wantCards(t, vote.Cards, "1: 310", "3: 176", "6: 150")
	r.do(UnitsMarked{[]ID{"u2"}, Present})
	wantCards(t, r.m.Cards(), "1: 310", "2: 205", "3: 176")
}

func TestCard_CountsInstructionsWithOneVoteEach(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u2")
	against, elsewhere, outside := proxyFor("u3", "u1"), proxyFor("u4", "u1"), partFor("h1", "u5", "0", "Luật sư Mẫu")
	against.Instructed = []Instruction{{"i1", tally.Disagree}}
	elsewhere.Instructed = []Instruction{{"i2", tally.Agree}}
	r.do(QuorumBasisSet{WithProxies}, against, elsewhere, outside, openMotion("r1", ShowOfHands))
	vote := r.m.Round("r1")
	wantCards(t, vote.Cards, "1: 3", "2: 1", "6: 1")
	if c := vote.Card(1); c.Instructed != (Split{Against: 1}) || c.UninstructedVotes() != 2 {
		t.Errorf("the first card is %+v", c)
	}
}
