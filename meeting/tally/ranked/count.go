package ranked

import (
	"fmt"
	"slices"

	"thuky/meeting/tally"
)

// Reasons for which a ranked ballot paper is invalid, besides
// [tally.ReasonBlank]. They apply only if the tellers gave no reason.
const (
	ReasonNoFirst      = "no-first"      // it has ranks, but no 1
	ReasonSeveralFirst = "several-first" // more than one candidate has the rank 1
)

// CandidatesByPreference returns the indexes of the candidates whom a ballot
// paper ranks 1, 2 and so on. It stops at the first rank that is missing or
// repeated. For example, the ranks 2, 1, 4 give the indexes 1, 0.
func CandidatesByPreference(marks tally.Marks) []int {
	return candidatesInRankOrder(marks, make([]int, len(marks)+1))
}

// candidatesInRankOrder returns the indexes of the candidates whom a ballot paper
// ranks 1, 2 and so on, up to the first missing or repeated rank. To avoid an
// allocation for each paper, it builds the result in buffer, which must be longer
// than marks.
func candidatesInRankOrder(marks tally.Marks, buffer []int) []int {
	const missing, repeated = 0, -1
	clear(buffer) // buffer[rank] becomes the number, from 1, of the line that has the rank
	for line, m := range marks {
		switch rank := m.LevelOrRank(); {
		case rank >= len(buffer): // some lower rank must be missing
		case buffer[rank] == missing:
			buffer[rank] = line + 1
		default:
			buffer[rank] = repeated
		}
	}
	order := buffer[1:]
	for i, number := range order {
		if number == missing || number == repeated {
			return order[:i]
		}
		order[i] = number - 1
	}
	return order
}

// InvalidReason returns the reason why the ranked ballot paper p is invalid, or "" if it
// is valid. A valid paper gives the rank 1 to exactly one candidate.
func InvalidReason(p tally.Paper) (reason string) {
	first := slices.Index(p.Marks, tally.MarkForGradeOrRank(1))
	switch {
	case p.Invalid != "":
		return p.Invalid
	case first >= 0 && slices.Contains(p.Marks[first+1:], tally.MarkForGradeOrRank(1)):
		return ReasonSeveralFirst
	case first >= 0:
		return ""
	case slices.ContainsFunc(p.Marks, func(m tally.Mark) bool { return m != tally.None }):
		return ReasonNoFirst
	}
	return tally.ReasonBlank
}

// Vote contains the facts about a ranked vote other than its ballot papers.
type Vote struct {
	Title  string
	Rule   tally.Rule // only Quota, Options and Weighted apply
	Heads  tally.Heads
	Names  []string // in ballot paper order
	Reopen string   // see [Election.Reopen]
}

// ruleForCountingFirstChoices returns a simple for/against voting rule, under
// which a first preference is a vote in favour. With this rule, a ranked count
// can reuse package tally to check the candidates' names and the numbers of
// ballot papers, and to count first preferences.
func (v Vote) ruleForCountingFirstChoices() tally.Rule {
	r := tally.Default(tally.Valid)
	r.Weighted = v.Rule.Weighted
	return r
}

// validatedCountingMethod returns the counting method of the ranked vote v,
// such as instant run-off. It returns an error if v has too many candidates, or
// if its rule is not valid for a ranked count.
func (v Vote) validatedCountingMethod() (System, error) {
	if len(v.Names) > MaxCandidates {
		return "", fmt.Errorf("%w: there are more than %d", tally.ErrNames, MaxCandidates)
	}
	return SystemOf(v.Rule)
}

// Count accumulates ranked ballot papers. It is not safe for concurrent use.
type Count struct {
	vote   Vote
	system System
	pile   Pile
	first  *tally.Count // counts each valid paper as a vote for its first preference
	marks  tally.Marks  // buffer for the paper that is passed to first
	order  []int        // buffer for the preferences of a paper
}

// New returns an empty Count for the ranked vote v. It returns an error if the
// voting rule or the list of candidates is invalid. See [SystemOf] and
// [tally.New] for the errors.
func New(v Vote) (*Count, error) {
	system, err := v.validatedCountingMethod()
	if err != nil {
		return nil, err
	}
	first, err := tally.New(v.Title, v.ruleForCountingFirstChoices(), v.Heads, v.Names)
	if err != nil {
		return nil, err
	}
	v.Names = slices.Clone(v.Names)
	lines := len(v.Names)
	return &Count{
		vote: v, system: system, first: first, marks: make(tally.Marks, lines), order: make([]int, lines+1),
	}, nil
}

// Add counts the ballot paper p. It returns the reason why p is invalid, or ""
// if p is valid. If votes are weighted, as by shares, a paper with n votes
// counts as n identical papers.
//
// Any error wraps [tally.ErrPaper]. Do not continue the count after an error.
// Add does not retain p.Marks.
func (c *Count) Add(p tally.Paper) (invalidReason string, err error) {
	if len(p.Marks) != len(c.marks) {
		return "", fmt.Errorf("%w: paper %s has %d marks for %d names",
			tally.ErrPaper, p.Serial, len(p.Marks), len(c.marks))
	}
	order := candidatesInRankOrder(p.Marks, c.order)
	clear(c.marks)
	if len(order) == 0 {
		p.Invalid = InvalidReason(p)
	} else {
		c.marks[order[0]] = tally.Agree
	}
	p.Marks = c.marks
	if invalidReason, err = c.first.Add(p); invalidReason != "" || err != nil {
		return invalidReason, err
	}
	return "", c.pile.Add(order, max(1, p.Votes)) // Votes is 0 unless the rule is weighted
}

// Verdict returns the result of the ranked count for the ballot papers added so
// far, with the winners in order of election. Pass the result to [ResultOf] to
// get the stages of the count.
//
// Ties may be broken by drawing lots. The lots argument gives the outcome of
// each draw so far. If another draw is needed, the result's status is
// [tally.Tied].
func (c *Count) Verdict(lots []Lot) tally.Verdict {
	return c.vote.verdictWithRankedOutcome(c.first.Verdict(), c.system, &c.pile, lots)
}

// CountBallotPapers counts the ranked vote v and returns its result. pile holds
// the valid ballot papers. invalidByReason gives the number of invalid ones for
// each reason. Every voter must have one vote: the rule must not be weighted.
// Errors come from [SystemOf] and [tally.OfTotals].
func CountBallotPapers(v Vote, pile *Pile, invalidByReason map[string]int, lots []Lot) (tally.Verdict, error) {
	system, err := v.validatedCountingMethod()
	if err != nil {
		return tally.Verdict{}, err
	}
	t := tally.Totals{Valid: int(min(pile.votes, tally.MaxCount+1)), Reasons: invalidByReason}
	for _, n := range invalidByReason {
		t.Invalid += n
	}
	t.Returned = t.Valid + t.Invalid
	t.Names = slices.Repeat([]tally.Votes{{None: t.Valid}}, len(v.Names))
	papers, err := tally.OfTotals(v.Title, v.ruleForCountingFirstChoices(), v.Heads, v.Names, t)
	if err != nil {
		return tally.Verdict{}, err
	}
	return v.verdictWithRankedOutcome(papers, system, pile, lots), nil
}

// verdictWithRankedOutcome counts the ranked ballot papers in pile, and returns
// verdict with the winners and other results filled in. The caller must first
// set the candidates' names and the ballot paper totals in verdict.
func (v Vote) verdictWithRankedOutcome(verdict tally.Verdict, system System, pile *Pile, lots []Lot) tally.Verdict {
	e := Election{System: system, Seats: v.Rule.Quota, Lots: lots}
	var people []string
	for i, n := range verdict.Names {
		e.Names = append(e.Names, n.Name)
		if v.Names[i] == v.Reopen {
			e.Reopen = n.Name
		} else {
			people = append(people, n.Name)
		}
	}

	result := pile.Count(e)
	verdict.Elected = []string{}
	for _, s := range result.Stages {
		for _, name := range s.Elected {
			if slices.Contains(people, name) {
				verdict.Elected = append(verdict.Elected, name)
			}
		}
	}
	for i := range verdict.Names {
		result.fillCandidateResult(&verdict.Names[i], i)
		verdict.Names[i].Elected = slices.Contains(verdict.Elected, e.Names[i])
	}

	verdict.Open, verdict.Detail = min(e.Seats, len(people))-len(verdict.Elected), tally.MustEncodeObject(result)
	if reopen := slices.Index(e.Names, e.Reopen); reopen >= 0 && result.reachedQuota(reopen) {
		verdict.Open = max(verdict.Open, 1) // even if every candidate won one of the other seats
	}
	switch {
	case result.Pending != nil:
		verdict.Status, verdict.Tied = tally.Tied, result.Pending.Among
	case verdict.Open > 0:
		verdict.Status = tally.Short
	}
	return verdict
}

// reachedQuota reports whether a candidate has enough votes to win a seat under
// the single transferable vote. That number of votes is called the quota. Under
// any other counting system, reachedQuota returns false.
func (r Result) reachedQuota(candidateIndex int) bool {
	return r.System == ScottishSTV && r.Stages[len(r.Stages)-1].Votes[candidateIndex] >= r.Quota
}

// fillCandidateResult fills in nameResult with one candidate's first
// preferences, their percentage, the votes needed and whether they won.
// nameResult.Base must already be the number of valid votes.
func (r Result) fillCandidateResult(nameResult *tally.NameResult, candidateIndex int) {
	nameResult.Agree = int(r.Stages[0].Votes[candidateIndex].integerPart())
	nameResult.Passes = r.StageAtWhichElected(nameResult.Name) >= 0
	nameResult.None = nameResult.Base - nameResult.Agree
	percent, _ := tally.Percent(nameResult.Agree, nameResult.Base)
	nameResult.Percent = tally.Share(percent)
	if r.System == ScottishSTV {
		nameResult.Needed = int(r.Quota.integerPart())
	}
}

// ResultOf decodes the stages (rounds) of a ranked count from v.Detail. It
// returns false if there are no stages, or if they do not match the candidates
// in v.
//
// The other fields of v have special meanings in a ranked count. v.Elected
// lists the winners in the order in which they were elected. The status is
// [tally.Tied] only while the count waits for lots to be drawn.
//
// For each candidate in v.Names, Agree is their number of first preferences,
// and Needed is the number of votes required to win at the first stage. If the
// choice "Re-open nominations" wins a seat, its Passes field is true, but it is
// never listed as elected.
func ResultOf(v tally.Verdict) (Result, bool) {
	var r Result
	if v.Detail.Decode(&r) != nil || len(r.Stages) == 0 || len(r.Candidates) < len(v.Names) {
		return Result{}, false
	}
	if slices.ContainsFunc(r.Stages, func(s Stage) bool { return len(s.Votes) != len(r.Candidates) }) {
		return Result{}, false
	}
	return r, true
}
