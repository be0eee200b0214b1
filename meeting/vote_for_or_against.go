package meeting

import (
	"slices"

	"thuky/meeting/tally"
)

// If the most votes win, one vote would elect a name without rivals, however many were against it.
// The round for such names therefore stores a majority of the votes cast on each name, while the
// election keeps its rule. A round that stored no majority keeps its verdict.

// IsForOrAgainst reports whether each name in r only needs more votes for than against, because it
// has no rivals in an election that the most votes win. Such a vote has no share or pass mark to
// report: a single vote would be 100%.
func (r *Round) IsForOrAgainst() bool { return r.isForOrAgainst }

// NextRoundRule returns the rule for the next round of t, if it is held by the given method on the
// candidates nominated so far. forOrAgainst is the value that [Round.IsForOrAgainst] would report.
func (m *Meeting) NextRoundRule(t *Title, method Method) (rule Rule, forOrAgainst bool) {
	next := m.NextRoundCandidatesAndSeats(t)
	if len(next.Candidates) == 0 {
		return t.ruleForRound(t.Rule.Quota, method), false
	}

	rule = t.ruleForRound(next.Seats, method)
	isCombined := method.Secret() && m.SheetOf(t) != nil
	if isCombined || !m.needsVotesAgainst(rule, len(next.Candidates)) {
		return rule, false
	}
	return rule.forOrAgainst(), true
}

// needsVotesAgainst reports whether the meeting could not reject any of a round's candidates under
// rule, unless the votes against them count.
func (m *Meeting) needsVotesAgainst(rule Rule, candidates int) bool {
	switch {
	case rule.Threshold.Num > 0, rule.Method == Consensus:
		return false
	case rule.Quota > 0 && candidates > rule.Quota: // an objector votes for a rival
		return false
	case rule.Nobody != "": // an objector votes for "None of these"
		return false
	case rule.Paper != "": // a cumulative or ranked paper has no votes against
		return false
	case rule.Source != "": // the organisation elects by plurality on purpose
		return false
	}
	return m.Info.conventions().namedMajorities // in Vietnamese, "most votes" is always a choice
}

// forOrAgainst returns r with the majority under which a name needs more votes for than against.
func (r Rule) forOrAgainst() Rule {
	r.Base, r.Threshold, r.Strict = tally.Cast, tally.Fraction{Num: 1, Den: 2}, true
	return r
}

// isHeldForOrAgainst reports whether held, the rule of a round of t, came from [Rule.forOrAgainst].
func (t *Title) isHeldForOrAgainst(held Rule) bool {
	return t.Rule.Threshold.Num == 0 && held.Threshold.Num > 0 && held.Base == tally.Cast
}

// withVotesAgainst returns b as a vote for or against each name, if its election needs one.
// Otherwise it returns b unchanged.
func (b RoundOpened) withVotesAgainst(m *Meeting) RoundOpened {
	if b.Title != "" && b.Rule != nil && m.needsVotesAgainst(*b.Rule, len(b.Candidates)) {
		b.Rule, b.MostChoices = new(b.Rule.forOrAgainst()), 0
	}
	return b
}

// hasRejectedCandidate reports whether a candidate for the next round of t has lost a round without rivals.
func (m *Meeting) hasRejectedCandidate(t *Title) bool {
	return slices.ContainsFunc(m.DeclaredOn(t), func(r *Round) bool {
		stoodIn := func(c Candidate) bool { // a name that is nominated again has a new ID
			return indexByID(r.Candidates, c.ID) >= 0 || slices.Contains(Names(r.Candidates), c.Name)
		}
		return !r.HasRivals() && slices.ContainsFunc(m.NextRoundCandidatesAndSeats(t).Candidates, stoodIn)
	})
}

// rejectedCandidates returns the candidates whom the meeting voted down in r. They had no rivals, and
// failed with no more votes for than against.
func (r *Round) rejectedCandidates() (rejected []ID) {
	if r.State != Declared || r.HasRivals() || r.RatesEveryCandidate() {
		return nil
	}

	for i, n := range r.Verdict.Names {
		if !n.Passes && n.Agree <= n.Disagree && !slices.Contains(r.Winners(), n.Name) {
			rejected = append(rejected, r.Candidates[i].ID)
		}
	}
	return rejected
}

// endedNominations returns the nominees for t who were voted down before its nominations were
// reopened. It returns nil if there are none.
func (m *Meeting) endedNominations(t *Title) (ended map[ID]bool) {
	for _, r := range m.Rounds {
		if r.Title != t.ID || !r.dropsRejected {
			continue
		}

		if ended == nil {
			ended = map[ID]bool{}
		}
		for _, id := range r.rejectedCandidates() {
			ended[id] = true
		}
	}
	return ended
}
