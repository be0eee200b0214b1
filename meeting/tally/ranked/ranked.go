// Package ranked counts ballot papers on which voters number the candidates in
// order of preference. It implements instant run-off for one seat, and the single
// transferable vote (STV) of Scottish council elections (SSI 2007/42, rules 45
// to 52) for several.
//
// A count proceeds in stages. The first gives each paper to its first
// preference. Each later stage moves the papers of one candidate to their next
// preferences. A candidate is "continuing" until elected or excluded. Under STV,
// the "quota" is the number of votes that wins a seat, unlike [tally.Rule.Quota],
// which is the number of seats. A winner's "surplus" is their votes above it.
//
// A [Pile] holds orders of preference and counts them. A [Count] also judges
// individual ballot papers, and gives a [tally.Verdict]. All arithmetic uses
// integers. The package never draws a lot: the count stops at a tie that needs
// one, and continues when it is given the [Lot].
package ranked

import (
	"math"
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// Paper is the name under which a [tally.Rule] stores ranked ballot papers.
const Paper tally.PaperType = "ranked"

// System is a method of counting ranked ballot papers.
type System string

// The counting methods.
const (
	InstantRunOff System = "irv" // one seat; the winner needs more than half of the continuing votes
	ScottishSTV   System = "stv" // any number of seats; a winner needs the quota
)

// Name returns the name of the system, for use inside a sentence.
func (s System) Name() lang.Text {
	if s == InstantRunOff {
		return lang.Text{"loại dần (instant run-off)", "instant run-off"}
	}
	return lang.Text{"chuyển phiếu kiểu Scotland (STV)", "Scottish STV"}
}

// Options are the settings in [tally.Rule.Options] for ranked ballot papers.
type Options struct {
	// System is the counting method. If it is empty, one seat is counted by
	// instant run-off and several by Scottish STV.
	System System `json:"system,omitempty"`
}

// SystemOf returns the counting method of the rule r. It returns a
// [*tally.RuleError] if that method is unknown or cannot fill the rule's seats.
func SystemOf(r tally.Rule) (System, error) {
	var o Options
	err := r.Options.Decode(&o)
	switch {
	case err != nil, o.System != "" && o.System != InstantRunOff && o.System != ScottishSTV:
		return "", &tally.RuleError{Field: "system", Why: "must be irv or stv"}
	case r.Quota < 1:
		return "", &tally.RuleError{Field: "quota", Why: "must be given"}
	case o.System == InstantRunOff && r.Quota > 1:
		return "", &tally.RuleError{Field: "quota", Why: "must be 1 for an instant run-off"}
	case o.System == ScottishSTV, r.Quota > 1:
		return ScottishSTV, nil
	}
	return InstantRunOff, nil
}

// Limits of one count.
const (
	MaxCandidates              = 1000
	MaxVotes      tally.Weight = 10_000_000_000_000 // leaves room for five decimals in an int64
)

// Election holds everything that a count needs apart from the ballot papers.
type Election struct {
	System System
	Seats  int      // at least 1, and exactly 1 for an instant run-off
	Names  []string // distinct, in ballot paper order
	// Reopen is the one of Names that means "Re-open nominations", or "" if none
	// does. It is counted like a candidate, but can win several seats, each of
	// which stays vacant.
	Reopen string
	// Lots lists the lots drawn so far. A lot for a tie that does not arise, as
	// after the correction of a ballot paper, is ignored.
	Lots []Lot
}

// Pile holds the preferences on the valid ballot papers of one election. The
// zero value is an empty pile.
type Pile struct {
	preferences []uint16 // for each bundle, its lines in order and then endOfPaper
	bundles     []identicalBallots
	votes       tally.Weight
}

// Add adds paperCount ballot papers that all rank the candidates in the same
// order. One paper worth n votes counts as n papers.
//
// candidatesByPreference holds indexes into [Election.Names], first preference
// first. Add copies the slice. It returns [tally.ErrTooManyVotes] if the pile
// would exceed its limits.
func (p *Pile) Add(candidatesByPreference []int, paperCount tally.Weight) error {
	isFull := uint64(len(p.preferences)+len(candidatesByPreference)) >= math.MaxUint32
	if paperCount < 0 || paperCount > MaxVotes-p.votes || isFull {
		return tally.ErrTooManyVotes
	}
	p.votes += paperCount
	p.bundles = append(ensureCapacity(p.bundles, 1),
		identicalBallots{int64(paperCount), uint32(len(p.preferences)), uint32(One)})
	p.preferences = ensureCapacity(p.preferences, len(candidatesByPreference)+1)
	for _, line := range candidatesByPreference {
		p.preferences = append(p.preferences, uint16(line))
	}
	p.preferences = append(p.preferences, endOfPaper)
	return nil
}

// ensureCapacity returns s with room for the given number of extra elements. If
// it must allocate, it doubles the size, because the small steps of append
// would copy a large slice many times.
func ensureCapacity[T any](s []T, extra int) []T {
	if cap(s)-len(s) >= extra {
		return s
	}
	return append(make([]T, 0, 2*len(s)+extra), s...)
}

// Count counts the ranked ballot papers in p for the given election, and
// returns the votes at each stage. It leaves p unchanged. If there are no
// votes, nobody is elected. It panics if the election has more than
// MaxCandidates names, or if a preference is not an index of election.Names.
func (p *Pile) Count(election Election) Result {
	if len(election.Names) > MaxCandidates {
		panic("ranked: too many candidates")
	}
	c := counter{
		System: election.System, Seats: election.Seats,
		preferences: p.preferences, lots: election.Lots, vacancies: election.Seats, total: Value(p.votes) * One,
		reopenLine: slices.Index(election.Names, election.Reopen),
	}
	if election.System == ScottishSTV {
		c.Quota = Value(uint64(p.votes)/(uint64(election.Seats)+1)+1) * One
	}
	for line, name := range election.Names {
		c.candidates, c.holder = append(c.candidates, candidate{name: name, continuing: true}), append(c.holder, line)
	}
	c.runCountingRounds(p.bundles)
	return c.Result
}
