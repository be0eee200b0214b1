package meeting

import (
	"strconv"

	"thuky/meeting/ballot"
	"thuky/meeting/tally"
)

// BallotType returns the type of ballot paper that the rule prescribes for a
// secret vote.
func (r Rule) BallotType() ballot.Type { return ballot.Of(r.Rule) }

// BallotType returns the type of the vote's ballot paper. For a vote without
// ballot papers it returns the plain type, which counts votes for and against.
func (r *Round) BallotType() ballot.Type { return ballot.Of(r.Rule) }

// Choices returns the marks that a line of the vote's ballot paper can have.
func (r *Round) Choices() []ballot.Choice { return r.BallotType().Choices(len(r.Candidates)) }

// Figures returns v, a result of the vote, as a table of figures.
func (r *Round) Figures(w ballot.Wording, v tally.Verdict) ballot.Result {
	if !r.Method.Secret() {
		return ballot.OpenResult(w, v, !r.CountsOnlyHands())
	}
	return r.BallotType().Result(w, v)
}

// ForCounting returns the ballot paper in the form that a [ballot.Type] reads.
func (p Paper) ForCounting() tally.Paper {
	return tally.Paper{Serial: strconv.Itoa(p.Number), Invalid: p.Spoiled, Marks: p.Marks}
}

// Whole returns a copy of the ballot paper with its implied marks filled in. For
// example, if voters strike out names, every other name gets a vote in favour.
func (r *Round) Whole(p Paper) Paper {
	p.Marks = r.BallotType().Complete(p.ForCounting())
	return p
}

// Invalid returns the reason why the ballot paper p is invalid, or "" if it is
// valid. The reason comes from the tellers who rejected it, or else from the
// voting rule.
func (r *Round) Invalid(p Paper) string { return r.BallotType().Judge(p.ForCounting()) }

func (r *Round) countPapers() (tally.Verdict, error) {
	return r.BallotType().Count(r.ballotVote(), func(yield func(tally.Paper) bool) {
		for _, p := range r.Papers {
			if !yield(p.ForCounting()) {
				return
			}
		}
	})
}

func (r *Round) countTotals(t tally.Totals) (tally.Verdict, error) {
	if r.CountsOnlyHands() {
		return r.countHandsOnly(r.withAbsentNominees(t))
	}
	return r.BallotType().CountTotals(r.ballotVote(), r.withAbsentNominees(t))
}

// ballotVote returns the facts about the vote that its count needs.
func (r *Round) ballotVote() ballot.Vote {
	return ballot.Vote{Subject: r.Subject, Heads: r.voterCounts(), Names: Names(r.Candidates)}
}
