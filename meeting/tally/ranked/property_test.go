package ranked_test

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"testing"

	"thuky/meeting/seeded"
	"thuky/meeting/tally"
	"thuky/meeting/tally/ranked"
)

// election is a random vote with its ballot papers, some of which are invalid.
type election struct {
	ranked.Vote
	papers []tally.Paper
	lots   []ranked.Lot // drawn before the count asks for any
}

// forRandomElections calls check for seeded random elections. They are small, so
// that ties are common.
func forRandomElections(t *testing.T, check func(e election, rng *rand.Rand) (problem string)) {
	t.Helper()
	cases := uint64(300)
	if *seeded.Long {
		cases = 30_000
	}
	for seed := range cases {
		rng := rand.New(rand.NewPCG(seed, 1))
		lines := 1 + rng.IntN(8)
		e := election{Rule: tally.Rule{Quota: 1 + rng.IntN(4)}}
		if seed%3 == 0 {
			e.Reopen = "B"
		}
		for i := range lines {
			e.Names = append(e.Names, string(rune('A'+i)))
		}
		for i := range rng.IntN(60) {
			marks := make(tally.Marks, lines)
			for rank, line := range rng.Perm(lines)[:rng.IntN(lines+1)] {
				marks[line] = tally.MarkForGradeOrRank(rank + 1 + rng.IntN(20)/19) // sometimes a gap or a repeat
			}
			e.papers = append(e.papers, tally.Paper{Serial: strconv.Itoa(i), Marks: marks})
		}
		if problem := check(e, rng); problem != "" {
			t.Fatalf("seed %d: %s", seed, problem)
		}
	}
}

// finish counts e to the end. Each further lot draws the first of the tied candidates.
func (e election) finish(t *testing.T) (tally.Verdict, ranked.Result) {
	t.Helper()
	c, err := ranked.New(e.Vote)
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range e.papers {
		if _, err := c.Add(p); err != nil {
			t.Fatal(err)
		}
	}
	for lots := slices.Clone(e.lots); ; {
		v := c.Verdict(lots)
		result, _ := ranked.ResultOf(v)
		if result.Pending == nil {
			return v, result
		}
		lots = append(lots, ranked.Lot{Tie: *result.Pending, Drawn: result.Pending.Among[0]})
	}
}

// TestCount_NoVoteAppearsOrVanishes compares the non-transferable votes with the
// papers themselves, because the count derives them from the other votes.
func TestCount_NoVoteAppearsOrVanishes(t *testing.T) {
	forRandomElections(t, func(e election, _ *rand.Rand) string {
		e.Reopen = ""
		v, result := e.finish(t)
		trace := newPaperTrace(e, result)
		for i, s := range result.Stages {
			votes, lost := trace.after(i)
			switch {
			case s.VotesHeldByCandidates()+s.NonTransferable != ranked.Value(v.Valid)*ranked.One:
				return "the votes do not add up at stage " + strconv.Itoa(i+1)
			case !slices.Equal(votes, s.Votes) || lost != s.NonTransferable:
				return "following each paper gives other votes at stage " + strconv.Itoa(i+1)
			}
		}
		return ""
	})
}

// paperTrace follows each valid ballot paper through the stages of a result.
type paperTrace struct {
	ranked.Result
	orders [][]int // the preferences that each paper has left, beginning with its holder
	values []ranked.Value
	votes  []ranked.Value
	lost   ranked.Value
}

func newPaperTrace(e election, result ranked.Result) *paperTrace {
	trace := &paperTrace{Result: result, votes: make([]ranked.Value, len(e.Names))}
	for _, p := range e.papers {
		if ranked.InvalidReason(p) == "" {
			order := ranked.CandidatesByPreference(p.Marks)
			trace.orders, trace.values = append(trace.orders, order), append(trace.values, ranked.One)
			trace.votes[order[0]] += ranked.One
		}
	}
	return trace
}

// after moves the papers of the given stage, and returns the votes of the
// candidates and the votes lost so far. Call it for each stage in order.
func (p *paperTrace) after(stage int) (votes []ranked.Value, lost ranked.Value) {
	from := slices.Index(p.Candidates, p.Stages[stage].From)
	if from < 0 {
		return p.votes, p.lost
	}
	held, kept := p.votes[from], ranked.Value(0)
	if p.Stages[stage].Action == ranked.Surplus {
		kept = p.Quota
	}
	isOut := func(line int) bool {
		elected, excluded := p.StageAtWhichElected(p.Candidates[line]), p.StageOfExclusion(p.Candidates[line])
		hasSeat, isExcluded := elected >= 0 && elected < stage, excluded >= 0 && excluded <= stage
		return hasSeat || isExcluded
	}
	p.votes[from], p.lost = kept, p.lost+held-kept
	for i, order := range p.orders {
		if len(order) == 0 || order[0] != from {
			continue
		}
		if kept > 0 {
			p.values[i] = p.values[i] * (held - kept) / held
		}
		p.orders[i] = slices.DeleteFunc(order, isOut)
		if len(p.orders[i]) > 0 {
			p.votes[p.orders[i][0]] += p.values[i]
			p.lost -= p.values[i]
		}
	}
	return p.votes, p.lost
}

func TestCount_OrderOfPapersChangesNothing(t *testing.T) {
	forRandomElections(t, func(e election, rng *rand.Rand) string {
		before, _ := e.finish(t)
		rng.Shuffle(len(e.papers), func(i, j int) { e.papers[i], e.papers[j] = e.papers[j], e.papers[i] })
		if after, _ := e.finish(t); !reflect.DeepEqual(before, after) {
			return "shuffling changed the verdict"
		}
		return ""
	})
}

func TestCount_FillsEachSeatOnce(t *testing.T) {
	forRandomElections(t, func(e election, _ *rand.Rand) string {
		v, result := e.finish(t)
		won, lost := 0, ranked.Value(0)
		for _, s := range result.Stages {
			if s.NonTransferable < lost {
				return "non-transferable votes returned to the count"
			}
			won, lost = won+len(s.Elected), s.NonTransferable
		}
		switch {
		case won > e.Rule.Quota || v.Open < 0:
			return "there are more winners than seats"
		case v.Valid > 0 && e.Reopen == "" && v.Open > 0:
			return "a seat is open although a candidate is left"
		}
		return ""
	})
}

func TestCount_WeightedPaperEqualsIdenticalPapers(t *testing.T) {
	forRandomElections(t, func(e election, rng *rand.Rand) string {
		copies := election{Vote: e.Vote}
		e.Rule.Weighted = true
		for i, p := range e.papers {
			e.papers[i].Votes = tally.Weight(1 + rng.IntN(4))
			copies.papers = append(copies.papers, slices.Repeat([]tally.Paper{p}, int(e.papers[i].Votes))...)
		}
		_, weighted := e.finish(t)
		if _, repeated := copies.finish(t); !reflect.DeepEqual(weighted, repeated) {
			return "the stages differ"
		}
		return ""
	})
}

func TestCount_SkippedLotChangesNoFigure(t *testing.T) {
	skipped := 0
	forRandomElections(t, func(e election, _ *rand.Rand) string {
		e.papers = e.papers[:len(e.papers)/8]
		before, without := e.finish(t)
		for _, s := range without.Stages {
			if s.TiedWith != nil && s.Lot == nil && s.DecidedAt == 0 {
				tie := ranked.Tie{Action: s.Action, Among: append([]string{s.From}, s.TiedWith...)}
				e.lots = append(e.lots, ranked.Lot{Tie: tie, Drawn: s.TiedWith[0]})
				skipped++
			}
		}
		after, with := e.finish(t)
		sameFigures := func(a, b ranked.Stage) bool {
			return slices.Equal(a.Votes, b.Votes) && slices.Equal(a.Elected, b.Elected)
		}
		if !slices.Equal(before.Elected, after.Elected) || !slices.EqualFunc(without.Stages, with.Stages, sameFigures) {
			return "drawing the lots changed the count"
		}
		return ""
	})
	if skipped == 0 {
		t.Error("no count skipped a lot")
	}
}
