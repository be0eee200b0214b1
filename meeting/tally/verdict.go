package tally

import (
	"cmp"
	"maps"
	"slices"
)

// Status is the overall outcome of a vote.
type Status string

// The possible outcomes. Ties and unfilled seats are results, not errors.
const (
	Decided Status = "decided" // every seat is filled, or there is no quota
	Short   Status = "short"   // seats remain open because too few names passed
	Tied    Status = "tied"    // more names are tied for the last seats than there are seats
)

// Verdict is the result of a vote. Its slices and its map are never nil.
type Verdict struct {
	Title          string         `json:"title"`
	Issued         *int           `json:"issued"` // nil if unknown
	Returned       int            `json:"returned"`
	Valid          int            `json:"valid"`
	Invalid        int            `json:"invalid"`
	InvalidReasons map[string]int `json:"invalid_reasons"`
	Blank          int            `json:"blank"`    // valid papers without any mark
	Balanced       bool           `json:"balanced"` // Problems is empty
	Problems       []string       `json:"problems"` // sorted; e.g. "returned>issued", "paper 7 twice"
	Names          []NameResult   `json:"names"`    // in ballot order
	Elected        []string       `json:"elected"`  // by descending votes, then in ballot order
	Tied           []string       `json:"tied"`     // names tied for the open seats, in ballot order
	Open           int            `json:"open"`     // unfilled seats that had a candidate; 0 without a quota
	Status         Status         `json:"status"`

	// Votes holds the votes of the ballot papers above. It is nil unless the rule
	// is weighted.
	Votes *WeightResult `json:"votes,omitempty"`

	// Unused is the number of votes that valid [Cumulative] papers did not give.
	Unused Weight `json:"unused,omitempty"`

	// Detail holds the part of the result that belongs to the type of ballot
	// paper, such as the stages of a ranked count. It is usually empty.
	Detail Object `json:"detail,omitempty"`
}

// NameResult is the result of a vote for one candidate or motion. Under a
// weighted rule, its figures are in votes, not people or ballot papers.
type NameResult struct {
	Name     string `json:"name"`
	Agree    int    `json:"agree"`
	Disagree int    `json:"disagree"`
	None     int    `json:"none"`
	Recused  int    `json:"recused,omitempty"` // open votes only; already subtracted from Base
	Away     int    `json:"-"`                 // see Votes.Away; already subtracted from Base
	Base     int    `json:"base"`
	Needed   int    `json:"needed"`  // votes in favour needed to pass
	Percent  Share  `json:"percent"` // Agree as a share of Base; for display only
	Passes   bool   `json:"passes"`
	Elected  bool   `json:"elected"`
	Computed Mark   `json:"computed,omitempty"` // see Votes.Computed
	// Uncounted is copied from Votes.Uncounted. If it is positive, the number
	// of votes cast is unknown, so Base and Needed are 0 under a rule whose
	// base is Cast, unless Totals.Voted gives that number.
	Uncounted int `json:"uncounted,omitempty"`
	NotVoting int `json:"not_voting,omitempty"` // see Votes.NotVoting
}

// Unfilled returns how many of the given seats remain empty after the vote.
// Unlike the Open field, it includes seats for which there was no candidate.
func (v Verdict) Unfilled(seats int) int { return max(0, seats-len(v.Elected)) }

// OverLast recomputes the result for a ballot paper whose last line is an
// option such as "none of these". That option cannot win a seat, and a
// candidate needs more votes than the option to pass. The parameter "quota" is
// the number of seats.
func (v Verdict) OverLast(quota int) Verdict {
	results := slices.Clone(v.Names)
	last := len(results) - 1
	for i, n := range results {
		results[i].Passes, results[i].Elected = n.Passes && n.Agree > results[last].Agree, false
	}
	v.Names, v.Elected, v.Tied = results[:last], []string{}, []string{}
	v.fillSeats(quota)
	v.Names = results
	return v
}

// computeVerdict returns the result of a vote from its totals, which must add
// up. The caller passes any problems found in the ballot papers. computeVerdict
// adds any contradictions between the numbers of voters and papers.
func (b voteSetup) computeVerdict(t Totals, problems []string) Verdict {
	v := Verdict{
		Title: b.title, Issued: b.heads.clone().Issued, Returned: t.Returned, Valid: t.Valid, Invalid: t.Invalid,
		InvalidReasons: map[string]int{}, Blank: t.Blank,
		Problems: append(b.heads.inconsistencies(t.Returned, ""), problems...),
		Names:    make([]NameResult, len(b.names)), Elected: []string{}, Tied: []string{},
	}
	maps.Copy(v.InvalidReasons, t.Reasons)
	if t.Votes != nil {
		v.Votes = &WeightResult{Issued: b.heads.Votes.clone().Issued, WeightTotals: t.Votes.clone()}
		v.Problems = append(v.Problems, b.heads.voteTotalContradictionCodes(t)...)
	}
	slices.Sort(v.Problems)
	v.Balanced = len(v.Problems) == 0

	t, b.heads = t.withVotesInPlaceOfPapers(), b.attendanceTotalsForCounting()
	if b.rule.Paper == Cumulative {
		v.Unused = Weight(t.Valid*b.rule.Quota - totalVotesInFavour(t))
	}
	for i, name := range b.names {
		v.Names[i] = b.nameResult(name, t, t.Names[i])
	}
	v.fillSeats(b.rule.Quota)
	return v
}

// nameResult returns the result for one candidate or motion: the total from
// which its majority is calculated, the votes needed, and whether it passes.
func (b voteSetup) nameResult(name string, t Totals, votes Votes) NameResult {
	base := 0
	switch b.rule.Base {
	case Cast:
		base = cmp.Or(t.Voted, votes.Agree+votes.Disagree+votes.Uncounted) // already excludes recusals

		// Nobody votes against on a cumulative paper, so every valid vote is cast.
		if b.rule.Paper == Cumulative {
			base = t.Valid - t.Blank
		}
	case Returned:
		base = t.Returned - votes.Recused - votes.Gone
	case Valid:
		base = t.Valid - votes.Recused - votes.Gone
	case Marked:
		base = t.Returned - t.Blank - t.Reasons[ReasonBlank]
	case Members:
		base = *b.heads.Members - votes.Recused - votes.Away // non-nil: checked by newVoteSetup
	default:
		base = *b.heads.countForBase(b.rule.Base) - votes.Recused - votes.Gone // non-nil: checked by newVoteSetup
	}
	base = max(base, 0)
	n := NameResult{
		Name: name, Agree: votes.Agree, Disagree: votes.Disagree, None: votes.None, Recused: votes.Recused,
		Base: base, Needed: b.rule.Needed(base), Computed: votes.Computed, Uncounted: votes.Uncounted,
		NotVoting: votes.NotVoting,
	}
	if b.rule.Base == Members {
		n.Away = votes.Away
	}
	n.Passes = base > 0 && n.Agree >= n.Needed
	if b.rule.Base == Cast && n.Uncounted > 0 && t.Voted == 0 {
		n.Base, n.Needed = 0, 0
	}
	percent, _ := Percent(n.Agree, n.Base)
	n.Percent = Share(percent)
	return n
}

// fillSeats fills up to the given number of seats with candidates who have
// enough votes, and sets v.Elected, v.Tied, v.Open and v.Status. It ranks
// candidates by votes in favour, never by percentage. Their order on the ballot
// paper never breaks a tie.
func (v *Verdict) fillSeats(quota int) {
	var passing []*NameResult
	for i := range v.Names {
		if v.Names[i].Passes {
			passing = append(passing, &v.Names[i])
		}
	}
	slices.SortStableFunc(passing, func(a, b *NameResult) int { return cmp.Compare(b.Agree, a.Agree) })

	seats := len(passing)
	if quota > 0 && quota < seats {
		seats = quota
		if cutoff := passing[quota-1].Agree; cutoff == passing[quota].Agree {
			seats = slices.IndexFunc(passing, func(n *NameResult) bool { return n.Agree == cutoff })
			for _, n := range passing {
				if n.Agree == cutoff {
					v.Tied = append(v.Tied, n.Name)
				}
			}
		}
	}
	for _, n := range passing[:seats] {
		n.Elected = true
		v.Elected = append(v.Elected, n.Name)
	}
	if quota > 0 {
		v.Open = min(quota, len(v.Names)) - seats
	}
	switch {
	case len(v.Tied) > 0:
		v.Status = Tied
	case v.Open > 0:
		v.Status = Short
	default:
		v.Status = Decided
	}
}
