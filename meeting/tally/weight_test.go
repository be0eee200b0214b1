package tally_test

import (
	"errors"
	"reflect"
	"slices"
	"strconv"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting/tally"
)

func weightedRule(base tally.Base) tally.Rule {
	r := tally.Default(base)
	r.Weighted = true
	return r
}

// countPapers counts the papers, which it numbers from 1.
func countPapers(t rapid.TB, r tally.Rule, h tally.Heads, names []string, papers []tally.Paper) *tally.Count {
	c, err := tally.New("", r, h, names)
	if err != nil {
		t.Fatal(err)
	}
	for i, p := range papers {
		p.Serial = strconv.Itoa(i + 1)
		if _, err := c.Add(p); err != nil {
			t.Fatal(err)
		}
	}
	return c
}

// drawUnweightedRule draws a rule for papers with boxes, struck names or amounts.
func drawUnweightedRule(t *rapid.T) tally.Rule {
	r := tally.Default(rapid.SampledFrom(tally.Bases()).Draw(t, "base"))
	r.Threshold = rapid.SampledFrom([]tally.Fraction{{0, 1}, {1, 2}, {65, 100}}).Draw(t, "threshold")
	r.Strict, r.Quota = rapid.Bool().Draw(t, "strict"), rapid.IntRange(1, 3).Draw(t, "seats")
	r.Marks = rapid.IntRange(0, 3).Draw(t, "marks")
	r.Blank = rapid.SampledFrom([]tally.Blank{tally.BlankValid, tally.BlankInvalid}).Draw(t, "blank")
	r.Both = rapid.SampledFrom([]tally.Both{tally.BothPaper, tally.BothName}).Draw(t, "both")
	switch rapid.IntRange(0, 2).Draw(t, "type") {
	case 1:
		r.Strike = true
	case 2:
		r.Paper = tally.Cumulative
	}
	return r
}

// drawSinglePaper draws a ballot paper of one vote.
func drawSinglePaper(t *rapid.T, r tally.Rule, names int) tally.Paper {
	p := tally.Paper{Invalid: rapid.SampledFrom([]string{"", "", "", "torn"}).Draw(t, "invalid")}
	for range names {
		switch {
		case r.Paper == tally.Cumulative:
			p.Amounts = append(p.Amounts, tally.Weight(rapid.IntRange(0, 2).Draw(t, "amount")))
		case r.Strike:
			p.Marks = append(p.Marks, tally.Mark(rapid.IntRange(1, 2).Draw(t, "mark")))
		default:
			p.Marks = append(p.Marks, tally.Mark(rapid.IntRange(0, 3).Draw(t, "mark")))
		}
	}
	return p
}

func TestCount_PaperOfNVotesCountsAsNPapers(t *testing.T) {
	names := []string{"A", "B", "C"}
	rapid.Check(t, func(t *rapid.T) {
		rule := drawUnweightedRule(t)
		var singles, weighted []tally.Paper
		for range rapid.IntRange(0, 12).Draw(t, "papers") {
			p, n := drawSinglePaper(t, rule, len(names)), rapid.IntRange(1, 9).Draw(t, "votes")
			singles = append(singles, slices.Repeat([]tally.Paper{p}, n)...)
			p.Votes, p.Amounts = tally.Weight(n), slices.Clone(p.Amounts)
			for i := range p.Amounts {
				p.Amounts[i] *= p.Votes
			}
			weighted = append(weighted, p)
		}
		all, here := len(singles)+5, len(singles)+2
		heads := tally.Heads{Members: &all, Present: &here, Voters: &here, Issued: &here}
		want := countPapers(t, rule, heads, names, singles).Verdict()

		rule.Weighted = true
		allVotes, hereVotes := tally.Weight(all), tally.Weight(here)
		heads = tally.Heads{
			Votes: tally.HeadWeights{Members: &allVotes, Present: &hereVotes, Voters: &hereVotes, Issued: &hereVotes},
		}
		count := countPapers(t, rule, heads, names, weighted)
		got := count.Verdict()
		outcome := func(v tally.Verdict) []any { return []any{v.Names, v.Elected, v.Tied, v.Open, v.Status, v.Unused} }
		if !reflect.DeepEqual(outcome(got), outcome(want)) {
			t.Fatalf("weighted: %+v\nsingle papers: %+v", got, want)
		}
		votes := []int{int(got.Votes.Returned), int(got.Votes.Valid), int(got.Votes.Invalid), int(got.Votes.Blank)}
		papers := []int{want.Returned, want.Valid, want.Invalid, want.Blank}
		if !slices.Equal(votes, papers) || got.Returned != len(weighted) {
			t.Fatalf("%d papers carry %v, want %d papers with %v", got.Returned, votes, len(weighted), papers)
		}
		again, err := tally.OfTotals("", rule, heads, names, count.Totals())
		if err != nil || !reflect.DeepEqual(again, got) {
			t.Fatalf("from totals: %+v, %v\nfrom papers: %+v", again, err, got)
		}
	})
}

func TestCount_OneVoteDecidesAmongTrillions(t *testing.T) {
	const half = tally.MaxWeight / 2
	for _, extra := range []tally.Weight{0, 1} {
		papers := []tally.Paper{
			{Votes: half + extra, Marks: tally.Marks{tally.Agree}}, {Votes: half, Marks: tally.Marks{tally.Disagree}},
		}
		count := countPapers(t, weightedRule(tally.Valid), tally.Heads{}, []string{"A"}, papers)
		if n := count.Verdict().Names[0]; n.Passes != (extra == 1) || tally.Weight(n.Agree) != half+extra {
			t.Errorf("%d more in favour: %+v", extra, n)
		}
		_, err := count.Add(tally.Paper{Serial: "3", Votes: 2, Marks: tally.Marks{tally.Agree}})
		if !errors.Is(err, tally.ErrTooManyVotes) {
			t.Errorf("beyond the limit: %v", err)
		}
	}
}

func TestAdd_RejectsVotesThatDoNotFitRule(t *testing.T) {
	plain, weighted, cumulative := tally.Default(tally.Valid), weightedRule(tally.Valid), weightedRule(tally.Valid)
	cumulative.Paper, cumulative.Quota = tally.Cumulative, 2
	agree := tally.Marks{tally.Agree}
	for i, c := range []struct {
		rule  tally.Rule
		paper tally.Paper
	}{
		{plain, tally.Paper{Votes: 2, Marks: agree}},
		{weighted, tally.Paper{Marks: agree}},
		{weighted, tally.Paper{Votes: -1, Invalid: "torn", Marks: agree}},
		{weighted, tally.Paper{Votes: 1, Marks: agree, Amounts: []tally.Weight{1}}},
		{cumulative, tally.Paper{Votes: 1, Marks: agree}},
		{cumulative, tally.Paper{Votes: 1, Amounts: []tally.Weight{-1}}},
		{cumulative, tally.Paper{Votes: 1, Amounts: []tally.Weight{1, 1}}},
	} {
		c.paper.Serial = "1"
		_, err := countPapers(t, c.rule, tally.Heads{}, []string{"A"}, nil).Add(c.paper)
		if !errors.Is(err, tally.ErrPaper) {
			t.Errorf("case %d: %v", i, err)
		}
	}
}

func TestJudge_HugeAmountsDoNotOverflow(t *testing.T) {
	rule := weightedRule(tally.Valid)
	rule.Paper, rule.Quota = tally.Cumulative, 2
	p := tally.Paper{Votes: 5, Amounts: []tally.Weight{1<<63 - 1, 1<<63 - 1, 4}}
	if reason, _ := rule.Judge(p); reason != tally.ReasonOverGiven {
		t.Errorf("reason %q", reason)
	}
}

func TestVerdict_PapersAndVotesEachBalance(t *testing.T) {
	papers := []tally.Paper{{Votes: 70, Marks: tally.Marks{tally.Agree}}, {Votes: 30, Marks: tally.Marks{tally.None}}}
	for _, c := range []struct {
		papers int
		votes  tally.Weight
		want   []string
	}{
		{2, 100, nil},
		{3, 120, nil},
		{1, 100, []string{"returned>issued"}},
		{3, 99, []string{"returned_votes>issued_votes"}},
		{2, 101, []string{"issued_votes>returned_votes"}},
	} {
		heads := tally.Heads{Issued: &c.papers, Votes: tally.HeadWeights{Issued: &c.votes}}
		v := countPapers(t, weightedRule(tally.Issued), heads, []string{"A"}, papers).Verdict()
		if !slices.Equal(v.Problems, c.want) || v.Balanced != (c.want == nil) {
			t.Errorf("%d papers and %d votes issued: %q", c.papers, c.votes, v.Problems)
		}
	}
}

func TestOfTotals_OpenVoteInBillionsOfShares(t *testing.T) {
	const asked tally.Weight = 8_000_000_000
	rule, names := weightedRule(tally.Present), []string{"A"}
	minority := tally.Votes{Disagree: tally.Weight(3e9).ClampToInt(), None: 5e8, Recused: 1e9}
	votes, err := tally.FillMajority(asked.ClampToInt(), minority, tally.Agree)
	if err != nil {
		t.Fatal(err)
	}
	totals := tally.Totals{
		Returned: 9, Valid: 9, Votes: &tally.WeightTotals{Returned: asked, Valid: asked}, Names: []tally.Votes{votes},
	}
	heads := tally.Heads{Present: new(9)}
	if _, err := tally.OfTotals("", rule, heads, names, totals); !errors.Is(err, tally.ErrRule) {
		t.Errorf("people were accepted as the base of a weighted rule: %v", err)
	}
	heads.Votes.Present = new(asked)
	v, err := tally.OfTotals("", rule, heads, names, totals)
	if err != nil {
		t.Fatal(err)
	}
	if n := v.Names[0]; n.Agree != 3.5e9 || n.Base != 7e9 || n.Passes || n.Computed != tally.Agree {
		t.Errorf("exactly half: %+v", n)
	}
	totals.Names[0].None++
	_, err = tally.OfTotals("", rule, heads, names, totals)
	if sum, ok := errors.AsType[*tally.SumError](err); !ok || sum.Sum != tally.SumName || !sum.InVotes {
		t.Errorf("one vote too many: %v", err)
	}
	totals.Votes = nil
	if _, err := tally.OfTotals("", rule, heads, names, totals); !errors.Is(err, tally.ErrTotals) {
		t.Errorf("totals without votes: %v", err)
	}
}
