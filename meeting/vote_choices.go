package meeting

import (
	"slices"

	"thuky/meeting/ballot"
	"thuky/meeting/tally"
)

// Choices lists what the meeting can do next in an election or award. The events that record a
// choice are checked by the same functions, so none of them is refused.
type Choices struct {
	// Methods are those by which the next round can be held; see [RoundOpened.By]. It is empty
	// if no round can follow.
	Methods []Method
	// Unopposed is true if the candidates can be declared elected without a vote.
	Unopposed bool
	// Ways are those in which the seats that the last round left open can be settled without
	// another. They never include RunOff.
	Ways []Way
	// Reopen is true if nominations can be reopened.
	Reopen bool
}

// NextChoices returns what the meeting can do next in t. It treats nominations as closed, and
// ignores what the meeting as a whole may lack, such as a quorum or tellers.
func (m *Meeting) NextChoices(t *Title) (c Choices) {
	if next := m.NextRoundCandidatesAndSeats(t); len(next.Candidates) > 0 {
		c.Methods = filter(Methods(), func(method Method) bool { return m.checkMethod(t, next, method) == nil })
		c.Unopposed = t.checkUnopposed(next) == nil
	}
	if last := m.LastRound(t); last != nil {
		ways := m.WaysFor(t.Office)
		c.Ways = filter(AllWays(), func(w Way) bool {
			suits := slices.Contains(ways, w) || slices.Contains(last.Ties, w)
			return suits && w != RunOff && m.checkWay(last, w) == nil
		})
	}
	c.Reopen = m.checkCanReopen(t) == nil
	return c
}

// checkMethod returns an error unless the round next of t can be held by the given method.
func (m *Meeting) checkMethod(t *Title, next Next, method Method) error {
	last, isContested := m.LastRound(t), next.Seats > 0 && len(next.Candidates) > next.Seats
	return firstError(
		t.Rule.heldBy(method).check(),
		refuseIf(next.RunOff && last != nil && !last.Offers(RunOff), ErrWay, RunOff),
		refuseIf(method == Consensus && isContested, ErrConsensusMany, len(next.Candidates), next.Seats),
	)
}

// checkUnopposed returns an error unless the candidates in the round next of t can be declared elected.
func (t *Title) checkUnopposed(next Next) error {
	return firstError(
		refuseIf(t.Office == Award || t.Rule.Nobody != "", ErrWrongMethod),
		refuseIf(len(next.Candidates) == 0, ErrNoCandidates, t.Name),
		refuseIf(len(next.Candidates) > next.Seats, ErrConsensusMany, len(next.Candidates), next.Seats),
	)
}

// checkWay returns an error unless the seats that r left open can be settled in the way w.
func (m *Meeting) checkWay(r *Round, w Way) error {
	t := m.Title(r.Title)
	switch {
	case t == nil:
		return refuse(ErrWrongMethod)
	case r.RatesEveryCandidate():
		return refuse(ErrRatesOnly)
	case m.openRoundOn(t) != nil:
		return refuse(ErrRoundOpen, t.Name)
	case m.LastRound(t) != r: // voided, or followed by another round
		return refuse(ErrRoundClosed)
	case r.Settlement != nil:
		return refuse(ErrSettled)
	case r.Verdict.Open == 0:
		return refuse(ErrNoSeats, t.Name)
	case !r.Offers(w):
		return refuse(ErrWay, w)
	case w == LeaveOpen:
		return nil
	}
	tied := r.TiedCandidates()
	allQualify := !slices.ContainsFunc(tied, func(c Candidate) bool { return !m.qualifiesFor(t, c) })
	isTied := len(tied) >= r.Verdict.Open && allQualify && !m.hasNewListAfter(r)
	refersAward := w == Council && t.Office == Award // nobody wins by it, so no pass mark applies
	return firstError(
		refuseIf(!isTied, ErrNoTie),
		refuseIf(!refersAward && !r.tieCanBeBroken(r.Verdict), ErrNoTie),
		refuseIf(w == HeadsWay && r.Number < 2, ErrOneBallot),
		m.checkTieWinnersHaveHigherScores(r, RoundSettled{Way: w, Chosen: m.bestScoresInTie(r)}),
	)
}

// hasNewListAfter reports whether the meeting reopened nominations after r, and then added a name or
// took one off. The candidates who tied in r are then no longer the only choice.
func (m *Meeting) hasNewListAfter(r *Round) bool {
	t := m.Title(r.Title)
	return r.reopensNominations && slices.ContainsFunc(t.Nominees, func(n *Nominee) bool {
		hasStood := func(x *Round) bool { return indexByID(x.Candidates, n.ID) >= 0 }
		if n.Standing == Eligible {
			return !slices.ContainsFunc(m.DeclaredOn(t), hasStood)
		}
		return hasStood(r)
	})
}

// bestScoresInTie returns the tied candidates of r with the highest scores, one for each open seat.
func (m *Meeting) bestScoresInTie(r *Round) (best []ID) {
	tied := r.TiedCandidates()
	slices.SortStableFunc(tied, func(a, b Candidate) int {
		x, _ := m.Total(a.Unit)
		y, _ := m.Total(b.Unit)
		return int(y - x)
	})
	for _, c := range tied[:min(len(tied), r.Verdict.Open)] {
		best = append(best, c.ID)
	}
	return best
}

// checkCanReopen returns an error unless the nominations for t can be reopened. After a round, a seat
// must still be free.
func (m *Meeting) checkCanReopen(t *Title) error {
	last := m.LastRound(t)
	isBetweenRounds := last != nil && (last.Renominates() || last.hasFreeSeats())
	return firstError(
		refuseIf(last != nil && (t.From != "" || !isBetweenRounds), ErrListFrozen, t.Name),
		refuseIf(!t.Closed, ErrNominationsOpen, t.Name),
	)
}

// heldBy returns the rule for a round that is held by the given method. Without ballot papers, a
// majority of those issued becomes one of the voters, and a majority that leaves out blank papers
// becomes one of the votes cast.
func (r Rule) heldBy(method Method) Rule {
	wasSecret := r.Method.Secret()
	r.Method, r.Sealed = method, r.Sealed && method.Secret()
	switch {
	case method.Secret() && !wasSecret:
		return r.Contested()
	case method.Secret():
	case r.Base == tally.Issued:
		r.Base = tally.Voters
	case r.Base == tally.Marked, r.leavesOutBlanksAsInvalid():
		r.Base = tally.Cast
	}
	return r
}

// leavesOutBlanksAsInvalid reports whether r needs a share of the valid ballot papers, and makes blank ones
// invalid. It returns false for a rule with recusal, which never has ballot papers.
func (r Rule) leavesOutBlanksAsInvalid() bool {
	return r.Base == tally.Valid && r.Blank == tally.BlankInvalid && r.Threshold.Num > 0 && !r.Recuse
}

// baseAsHeld returns the base for a round of t. derived is its rule from ruleForRound, and held is its
// stored rule, or nil. Earlier releases counted abstentions as valid votes even if blank ballot papers
// were invalid. Such a round keeps that base, so that its verdict does not change.
func (t *Title) baseAsHeld(derived Rule, held *Rule) tally.Base {
	if held != nil && held.leavesOutBlanksAsInvalid() && t.Rule.Base == tally.Valid {
		return tally.Valid
	}
	return derived.Base
}

// ruleForRound returns the election's voting rule, adjusted for a round that fills the given number
// of seats by the given method.
func (t *Title) ruleForRound(seats int, method Method) Rule {
	r := t.Rule
	r.Rule = r.WithQuota(seats)
	r = r.heldBy(method)
	if !method.Secret() { // the type of paper and the limit on its marks do not apply
		r.Rule = ballot.WithOrdinaryBallotPaper(r.Rule)
		r.Marks = 0
	}
	return r
}
