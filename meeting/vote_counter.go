package meeting

import "thuky/meeting/tally"

// A counter is one way of counting a vote. It supplies what differs between the
// methods of voting, so that a rule about voters, interests or proxies can be
// written once and ask the counter. A counter has no state: the entries are in
// the [Round].
type counter interface {
	voterList

	// count returns the result of the entries made so far in r.
	count(r *Round) (tally.Verdict, error)
	// awaitsEntries reports whether some votes in r have yet to be entered.
	awaitsEntries(r *Round) bool
	// departures returns the entries on the motion r that can be traced to a
	// card or a name, and that go against a proxy's instructions.
	departures(r *Round) []Departure
}

// The counters. Each embeds the voterList that says who takes part.
type (
	paperCounter    struct{ votersWithPapers } // secret, with each ballot paper entered
	pollCounter     struct{ votersInRoom }
	rollCallCounter struct{ votersCalled }

	totalsCounter struct { // secret, with only the tellers' totals
		votersWithPapers
		untraceable
	}
	handsCounter struct {
		votersInRoom
		untraceable
	}
	consensusCounter struct {
		votersAsked
		untraceable
	}
	statedCounter struct { // a result without figures
		votersInRoom
		untraceable
	}
)

// counterFor returns the counter for a method of voting.
func counterFor(method Method) counter {
	switch method {
	case SecretPapers:
		return paperCounter{}
	case SecretTotals:
		return totalsCounter{}
	case Poll:
		return pollCounter{}
	case RollCallVote:
		return rollCallCounter{}
	case Consensus:
		return consensusCounter{}
	}
	return handsCounter{}
}

// counter returns the way in which r is counted.
func (r *Round) counter() counter {
	if r.Stated != nil {
		return statedCounter{}
	}
	return counterFor(r.Method)
}

// counter returns the way in which a vote under the rule r is counted.
func (r Rule) counter() counter {
	if r.IsWeightedNonSecretVote() {
		return pollCounter{}
	}
	return counterFor(r.Method)
}

func (paperCounter) count(r *Round) (tally.Verdict, error) {
	switch {
	case r.Issued == nil:
		return tally.Verdict{}, refuse(ErrIssuedFirst)
	case r.parts != nil:
		return r.countCombinedPaper()
	}
	return r.countTotalsOrPapers()
}

func (paperCounter) awaitsEntries(r *Round) bool {
	lacksPapers := r.Second == nil && r.Issued != nil && len(r.Papers) < *r.Issued
	return !r.Counted() || lacksPapers || r.Recounting()
}

func (totalsCounter) count(r *Round) (tally.Verdict, error) {
	if r.Issued == nil {
		return tally.Verdict{}, refuse(ErrIssuedFirst)
	}
	return r.countTotalsOrPapers()
}

func (totalsCounter) awaitsEntries(r *Round) bool { return !r.Counted() }

func (handsCounter) count(r *Round) (tally.Verdict, error) {
	if r.Consensus != nil { // the chair judged the hands without counting them
		return r.consensusVerdict(), nil
	}
	return r.countTotalsOrPapers()
}

func (handsCounter) awaitsEntries(r *Round) bool { return !r.Counted() }

func (pollCounter) count(r *Round) (tally.Verdict, error) { return r.countPoll() }

func (pollCounter) awaitsEntries(r *Round) bool { return !r.Counted() || r.MaxCardsYetToVote() > 0 }

func (rollCallCounter) count(r *Round) (tally.Verdict, error) {
	return r.verdictFromTotals(r.rollCallTotals())
}

func (rollCallCounter) awaitsEntries(r *Round) bool { return !r.Counted() || r.Unanswered() > 0 }

func (consensusCounter) count(r *Round) (tally.Verdict, error) { return r.consensusVerdict(), nil }

func (consensusCounter) awaitsEntries(r *Round) bool { return !r.Counted() }

func (statedCounter) count(r *Round) (tally.Verdict, error) { return r.verdictWithoutVoteCounts(), nil }

func (statedCounter) awaitsEntries(*Round) bool { return false }

// countTotalsOrPapers returns the result of the totals of r. If there are none,
// it counts the ballot papers, of which there may be none either.
func (r *Round) countTotalsOrPapers() (tally.Verdict, error) {
	if r.Totals != nil {
		return r.verdictFromTotals(*r.Totals)
	}
	return r.countPapers()
}
