package electiontest

import (
	"slices"

	"thuky/meeting/tally"
)

// This file counts without the program's calculator.

// voters is the number of members. All of them are present and vote, with equal weight.
const voters = 8

// A vote holds the number of voters who chose each candidate.
type vote map[string]int

// winners returns those whom v elects to the given number of seats. It takes only the pass mark from
// rule, because every total that a majority can refer to equals the number of voters.
func (v vote) winners(seats int, rule tally.Rule) []string {
	return v.winnersOutOf(voters, seats, rule)
}

// winnersOutOf is like winners, for a majority of the given base.
func (v vote) winnersOutOf(base, seats int, rule tally.Rule) (winners []string) {
	for name, votes := range v {
		margin := int64(votes)*rule.Threshold.Den - int64(base)*rule.Threshold.Num
		passes := votes > 0 && (margin > 0 || (margin == 0 && !rule.Strict))
		if passes && v.countWithAtLeast(votes) <= seats {
			winners = append(winners, name)
		}
	}
	slices.Sort(winners)
	return winners
}

// countWithAtLeast returns the number of candidates who have at least the given votes.
func (v vote) countWithAtLeast(votes int) (n int) {
	for _, other := range v {
		if other >= votes {
			n++
		}
	}
	return n
}

// tied returns the candidates who lead the others, after the winners, with equal votes. It returns nil
// if the open seats are enough for them.
func (v vote) tied(winners []string, openSeats int) (tied []string) {
	most := 0
	for name, votes := range v {
		if !slices.Contains(winners, name) {
			most = max(most, votes)
		}
	}
	for name, votes := range v {
		if votes == most && !slices.Contains(winners, name) {
			tied = append(tied, name)
		}
	}
	if len(tied) <= openSeats {
		return nil
	}
	slices.Sort(tied)
	return tied
}

// papers returns, for each voter, whether they chose each of the candidates. It spreads the votes
// evenly, so that nobody chooses more candidates than there are seats.
func (v vote) papers(candidates []string) [][]bool {
	papers := make([][]bool, voters)
	for i := range papers {
		papers[i] = make([]bool, len(candidates))
	}
	next := 0
	for at, name := range candidates {
		for range v[name] {
			papers[next%voters][at] = true
			next++
		}
	}
	return papers
}

// clearWin returns a vote in which everybody chooses the last candidates, one for each seat.
func clearWin(candidates []string, seats int) vote {
	v := vote{}
	for i, name := range candidates {
		v[name] = 0
		if i >= len(candidates)-seats {
			v[name] = voters
		}
	}
	return v
}
