package meeting

import (
	"slices"

	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// Nobody is a "none of these" option printed below the candidates on a ballot
// paper. It never wins a seat, but a candidate needs more votes than it to be
// elected.
type Nobody string

// The types of "none of these" option.
const (
	Reopen      Nobody = "reopen" // nominations reopen if it leaves a seat unfilled
	NoneOfThese Nobody = "none"
)

// Nobodies returns every type of "none of these" option.
func Nobodies() []Nobody { return []Nobody{Reopen, NoneOfThese} }

// Name returns the option's label on the ballot paper.
func (n Nobody) Name() lang.Text {
	if n == Reopen {
		return lang.Text{"Đề cử lại", "Re-open nominations"}
	}
	return lang.Text{"Không chọn ai", "None of these"}
}

// Ballot returns the lines of the ballot paper for the election t: the given
// candidates, followed by the "none of these" option if the voting rule has
// one. That option uses the election's ID.
func (m *Meeting) Ballot(t *Title, candidates []Candidate) []Candidate {
	if t.Rule.Nobody == "" || len(candidates) == 0 {
		return candidates
	}
	return append(slices.Clip(candidates), Candidate{ID: t.ID, Name: t.Rule.Nobody.Name().In(m.Info.Locale.Lang())})
}

// Standing returns the candidates of the vote, without the "none of these"
// option.
func (r *Round) Standing() []Candidate {
	return filter(r.Candidates, func(c Candidate) bool { return c.ID != r.Title })
}

// IsNobody reports whether the given name is the vote's "none of these" option
// rather than a candidate.
func (r *Round) IsNobody(name string) bool {
	return r.Nobody != "" && name == r.Candidates[len(r.Candidates)-1].Name
}

// Rejects reports whether the voters rejected the remaining candidates in the
// result v. That is so if seats are unfilled and no unelected candidate has
// more votes than the "none of these" option. If the type of ballot paper counts
// that option itself, it is so if the option has won a seat.
func (r *Round) Rejects(v tally.Verdict) bool {
	if r.Nobody == "" || v.Open == 0 {
		return false
	}
	if ballot.DefinitionOf(r.Rule).CountsNobody {
		return v.Names[len(v.Names)-1].Passes
	}
	line := v.Names[len(v.Names)-1].Agree
	return line > 0 && !slices.ContainsFunc(v.Names, func(n tally.NameResult) bool {
		return !n.Elected && n.Agree > line
	})
}

// Renominates reports whether the declared round r leaves seats for a new
// election, in which new candidates may stand.
func (r *Round) Renominates() bool {
	choseToReopen := r.reopensNominations && r.hasFreeSeats()
	return r.State == Declared && (choseToReopen || r.votedToReopen() || r.seatsForNewBallot() > 0)
}

// votedToReopen reports whether the voters chose to reopen nominations, and the
// meeting has not settled the seats in another way.
func (r *Round) votedToReopen() bool {
	return r.Nobody == Reopen && r.Settlement == nil && r.Rejects(r.Verdict)
}

// reopenNominations reopens the list of nominees for t, unless its candidates
// are the winners of another vote.
func (m *Meeting) reopenNominations(t *Title, e Event) {
	if t.From == "" && t.Closed {
		NominationsReopened{Title: t.ID}.apply(m, e)
	}
}
