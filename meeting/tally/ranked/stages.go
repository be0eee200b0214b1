package ranked

import (
	"cmp"
	"fmt"
	"slices"
)

// identicalBallots is a group of identical ballot papers in a ranked count. The
// papers are transferred together from one candidate to the voters' next
// choice.
type identicalBallots struct {
	papers int64
	next   uint32 // the index in the list of preferences at which to look for a continuing candidate
	value  uint32 // the Value of each paper, which is at most One
}

// endOfPaper follows the last preference of each bundle.
const endOfPaper = MaxCandidates

// candidate is the state of one candidate during a count.
type candidate struct {
	name       string
	votes      Value
	pile       []identicalBallots
	continuing bool // neither elected nor excluded
}

// counter carries out the stages of one count.
type counter struct {
	Result
	preferences []uint16
	lots        []Lot
	candidates  []candidate
	// holder maps each line of the ballot paper to the index of its candidate.
	// The two differ only after "Re-open nominations" has won a seat.
	holder     []int
	reopenLine int // the line of "Re-open nominations", or -1
	vacancies  int
	total      Value
}

// runCountingRounds counts the ranked ballot papers in bundles, one stage
// (round) at a time. It stops when the seats are filled, no candidate is left,
// or a tie must be broken by drawing lots.
func (c *counter) runCountingRounds(bundles []identicalBallots) {
	c.distributeToNextPreferences(bundles, One, One)
	c.endStage(Stage{Action: First})
	for c.total > 0 && c.vacancies > 0 && len(c.candidatesStillInCount()) > 0 {
		from, stage, ok := c.chooseNextTransfer()
		if !ok {
			break
		}
		c.transferPapers(&c.candidates[from], stage.Action)
		c.endStage(stage)
	}
	for _, cand := range c.candidates {
		c.Candidates = append(c.Candidates, cand.name)
	}
	for i, s := range c.Stages { // a further "Re-open nominations" had no votes before it entered
		c.Stages[i].Votes = append(s.Votes, make([]Value, len(c.candidates)-len(s.Votes))...)
	}
}

// transferPapers passes the ballot papers of an elected or excluded candidate
// to their next preferences. A winner keeps the votes needed to win, so their
// papers move at a reduced value.
func (c *counter) transferPapers(from *candidate, action Action) {
	pile, votes := from.pile, from.votes
	from.pile, from.continuing = nil, false
	if action == Surplus {
		from.votes = c.Quota
		c.distributeToNextPreferences(pile, votes-c.Quota, votes)
		return
	}
	from.votes = 0
	c.distributeToNextPreferences(pile, One, One)
}

// distributeToNextPreferences transfers each bundle of ballot papers to its
// next choice of candidate. It skips candidates who are already elected or
// excluded. The value of each ballot paper is multiplied by
// numerator/denominator.
func (c *counter) distributeToNextPreferences(bundles []identicalBallots, numerator, denominator Value) {
	for _, b := range bundles {
		if numerator != denominator {
			b.value = uint32(Value(b.value).timesFraction(numerator, denominator))
		}
		for ; c.preferences[b.next] != endOfPaper; b.next++ {
			if to := &c.candidates[c.holder[c.preferences[b.next]]]; to.continuing {
				to.votes += Value(b.papers) * Value(b.value)
				to.pile = append(ensureCapacity(to.pile, 1), b)
				break
			}
		}
	}
}

// endStage elects the candidates who have now won, and adds the stage to the
// result.
func (c *counter) endStage(s Stage) {
	for _, cand := range c.candidates {
		s.Votes = append(s.Votes, cand.votes)
	}
	s.NonTransferable, s.Elected = c.total-s.VotesHeldByCandidates(), []string{}
	if c.total > 0 {
		needed := c.Quota
		if c.System == InstantRunOff {
			needed = s.VotesHeldByCandidates()/2 + 1
		}
		c.elect(&s, c.filterCandidates(func(cand candidate) bool { return cand.continuing && cand.votes >= needed }))
		c.addNextReopenNominationsOption()
		c.elect(&s, c.unopposedCandidates())
	}
	c.Stages = append(c.Stages, s)
}

// elect gives a seat to each of the winners, from most votes to fewest.
func (c *counter) elect(s *Stage, winners []int) {
	slices.SortStableFunc(winners, func(a, b int) int {
		return cmp.Compare(c.candidates[b].votes, c.candidates[a].votes)
	})
	for _, i := range winners {
		c.candidates[i].continuing = false
		c.vacancies--
		s.Elected = append(s.Elected, c.candidates[i].name)
	}
}

// addNextReopenNominationsOption lets "Re-open nominations" win more than one seat.
// That option is counted like a candidate, and voters choose it to leave a seat
// unfilled.
//
// If the option has just won a seat and more seats remain, a new copy of it
// joins the count. The copy receives the winning option's surplus votes, and
// any votes that would later have transferred to that option.
func (c *counter) addNextReopenNominationsOption() {
	if c.reopenLine < 0 || c.vacancies == 0 {
		return
	}
	last := c.candidates[c.holder[c.reopenLine]]
	if c.System != ScottishSTV || last.continuing || last.votes < c.Quota {
		return
	}
	c.holder[c.reopenLine] = len(c.candidates)
	name := fmt.Sprintf("%s (%d)", c.candidates[c.reopenLine].name, len(c.candidates)-len(c.holder)+2)
	c.candidates = append(c.candidates, candidate{name: name, continuing: true})
}

// unopposedCandidates returns the candidates still in the count if there are
// enough seats for all of them, and otherwise nil.
//
// It also returns nil while any of them competes with the option "Re-open
// nominations", because that option can win any number of seats.
func (c *counter) unopposedCandidates() []int {
	left := c.candidatesStillInCount()
	opposed := len(left) > 1 && c.includesReopenNominations(left)
	if opposed || len(left) > c.vacancies {
		return nil
	}
	return left
}

func (c *counter) candidatesStillInCount() []int {
	return c.filterCandidates(func(cand candidate) bool { return cand.continuing })
}

// filterCandidates returns the indexes of the candidates for whom keep returns true.
func (c *counter) filterCandidates(keep func(candidate) bool) (indexes []int) {
	for i, cand := range c.candidates {
		if keep(cand) {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// chooseNextTransfer picks the candidate whose ballot papers go to their next
// preferences. It returns that candidate's index and a new Stage for this step
// of the count. It picks the winner with the most surplus votes. If nobody has
// a surplus, it picks the candidate with the fewest votes, who is excluded.
//
// A tie is broken by the latest stage at which the tied candidates' votes
// differed, or else by drawing lots. If a draw is still needed, it sets
// c.Pending and ok is false.
func (c *counter) chooseNextTransfer() (candidateIndex int, nextStage Stage, ok bool) {
	nextStage.Action = Surplus
	tied := c.filterCandidates(func(cand candidate) bool { return c.System == ScottishSTV && cand.votes > c.Quota })
	if len(tied) == 0 {
		nextStage.Action, tied = Exclusion, c.candidatesStillInCount()
	}

	stage := len(c.Stages) - 1
	tied = c.Stages[stage].candidatesWithMostOrFewestVotes(tied, nextStage.Action)
	equalNow := c.candidateNames(tied)
	for len(tied) > 1 && stage > 0 {
		stage--
		tied = c.Stages[stage].candidatesWithMostOrFewestVotes(tied, nextStage.Action)
	}

	candidateIndex = tied[0]
	if len(tied) > 1 {
		tie := Tie{Action: nextStage.Action, Among: c.candidateNames(tied)}
		nextStage.Lot = findDrawnLotForTie(c.lots, tie)
		if nextStage.Lot != nil {
			candidateIndex = tied[slices.Index(tie.Among, nextStage.Lot.Drawn)]
		} else if !c.canExcludeTiedInAnyOrder(tied) {
			c.Pending = &tie
			return 0, nextStage, false
		}
	}

	nextStage.From = c.candidates[candidateIndex].name
	if len(equalNow) > 1 {
		nextStage.TiedWith = slices.DeleteFunc(equalNow, func(name string) bool { return name == nextStage.From })
	}
	if nextStage.TiedWith != nil && len(tied) == 1 {
		nextStage.DecidedAt = stage + 1
	}
	return candidateIndex, nextStage, true
}

// canExcludeTiedInAnyOrder reports whether the tied candidates have no votes and
// will all be excluded. The order of their exclusion then changes nobody's
// votes, so no lot is needed.
func (c *counter) canExcludeTiedInAnyOrder(tied []int) bool {
	others := slices.DeleteFunc(c.candidatesStillInCount(), func(i int) bool { return slices.Contains(tied, i) })
	return c.candidates[tied[0]].votes == 0 && (len(others) >= c.vacancies || c.includesReopenNominations(others))
}

// includesReopenNominations reports whether "Re-open nominations" is among the candidates.
func (c *counter) includesReopenNominations(candidates []int) bool {
	return c.reopenLine >= 0 && slices.Contains(candidates, c.holder[c.reopenLine])
}

// candidatesWithMostOrFewestVotes narrows candidates down by their votes after
// the stage s. If action is Surplus, it returns those with the most votes.
// Otherwise it returns those with the fewest.
func (s Stage) candidatesWithMostOrFewestVotes(candidates []int, action Action) []int {
	votes := make([]Value, len(candidates))
	for i, c := range candidates {
		if c < len(s.Votes) { // otherwise the candidate entered the count later
			votes[i] = s.Votes[c]
		}
	}
	extreme := slices.Min(votes)
	if action == Surplus {
		extreme = slices.Max(votes)
	}
	var found []int
	for i, c := range candidates {
		if votes[i] == extreme {
			found = append(found, c)
		}
	}
	return found
}

func (c *counter) candidateNames(indexes []int) []string {
	names := make([]string, len(indexes))
	for i, index := range indexes {
		names[i] = c.candidates[index].name
	}
	return names
}

// findDrawnLotForTie returns the element of lots that records which candidate
// was picked at random to break the given tie. It returns nil if no such draw
// has been made.
func findDrawnLotForTie(lots []Lot, tie Tie) *Lot {
	for _, lot := range lots {
		if lot.Action == tie.Action && slices.Equal(lot.Among, tie.Among) && slices.Contains(tie.Among, lot.Drawn) {
			return &lot
		}
	}
	return nil
}
