package ballots

import (
	"slices"
	"strings"
)

// proposeElections returns every set of the open columns that may be a ranked election.
func (s survey) proposeElections(open []int) []election {
	found := slices.Concat(s.findGrids(open), s.findChoiceRuns(open), s.findOrders(open))
	if len(found) == 1 {
		return found
	}
	// A single column of numbers beside another election is some other question.
	return slices.DeleteFunc(found, func(e election) bool {
		return e.shape == ColumnPerCandidate && len(e.columns) == 1
	})
}

// columnsWithRanks returns the columns that mostly hold ranks, or share a rank with
// a column that does. Their other cells are mistakes, which the count reports.
func (s survey) columnsWithRanks(columns []int) []int {
	ranks := s.answersIn(slices.DeleteFunc(slices.Clone(columns), func(column int) bool {
		return !s.mostly(column, isRank) && !s.hasRanksAmongFillers(column, len(columns))
	}))
	return slices.DeleteFunc(slices.Clone(columns), func(column int) bool {
		shared, _ := s.countAnswers(column, func(cell string) bool { return ranks[cell] && isRank(cell) })
		return shared == 0
	})
}

// hasRanksAmongFillers reports whether a column has ranks up to last, and otherwise only a
// word or two, such as "Pass", for the voters who gave none.
func (s survey) hasRanksAmongFillers(column, last int) bool {
	const maxFillers = 2
	ranks := 0
	for cell := range s.answers[column] {
		if m, ok := parseRank(cell); ok && m <= rankMark(last) && wordsAfterRank(cell) == "" {
			ranks++
		}
	}
	return ranks > 0 && len(s.answers[column])-ranks <= maxFillers && !namesChoice(s.header.Cells[column])
}

// findGrids returns the elections with a column for each candidate. The columns of
// one question in a form belong together, and so do all columns without a question.
func (s survey) findGrids(open []int) (grids []election) {
	ranked := s.columnsWithRanks(open)
	if at := slices.IndexFunc(ranked, func(column int) bool { return s.numbersVoters(column, open) }); at >= 0 {
		ranked = slices.Delete(ranked, at, at+1)
	}
	hasRanks := map[string]bool{}
	for _, column := range ranked {
		hasRanks[s.questionOf(column)] = true
	}
	byQuestion := map[string][]int{}
	for _, column := range open {
		question := s.questionOf(column)
		nobodyRanked := s.header.Cells[column] != "" && len(s.answers[column]) == 0
		isInGrid := question != "" && hasRanks[question]
		if nobodyRanked || isInGrid || slices.Contains(ranked, column) {
			byQuestion[question] = append(byQuestion[question], column)
		}
	}
	for _, columns := range byQuestion {
		if len(s.answersIn(columns)) > 0 {
			grids = append(grids, election{shape: ColumnPerCandidate, columns: columns})
		}
	}
	return grids
}

// findChoiceRuns returns the elections with a column for each choice. Their headings
// mention the ranks 1, 2 and so on, and their cells are not ranks.
func (s survey) findChoiceRuns(open []int) (runs []election) {
	ranked := s.columnsWithRanks(open)
	choices := slices.DeleteFunc(slices.Clone(open), func(column int) bool {
		return slices.Contains(ranked, column) || rankInHeading(s.header.Cells[column]) == 0
	})
	for _, column := range s.sortByRank(choices) {
		last := len(runs) - 1
		switch rank := rankInHeading(s.header.Cells[column]); {
		case rank == 1:
			runs = append(runs, election{shape: ColumnPerChoice, columns: []int{column}})
		case last >= 0 && rank == len(runs[last].columns)+1:
			runs[last].columns = append(runs[last].columns, column)
		}
	}
	return slices.DeleteFunc(runs, func(e election) bool {
		return len(e.columns) < 2 || len(s.answers[e.columns[0]]) == 0
	})
}

// findOrders returns the elections with the whole order in one cell. Several of the
// column's cells are lists, and the same few names fill them.
func (s survey) findOrders(open []int) (orders []election) {
	for _, column := range open {
		e := election{shape: OrderInOneCell, columns: []int{column}, separator: s.findSeparator(column)}
		uses, lists := map[string]int{}, 0
		for cell, n := range s.answers[column] {
			choices := slices.DeleteFunc(e.choices([]string{cell}), isUnranked)
			if len(choices) > 1 {
				lists += n
			}
			for _, choice := range choices {
				uses[choice] += n
			}
		}
		recurring := 0
		for _, n := range uses {
			recurring += min(n-1, 1)
		}
		if lists > 1 && 2*recurring > len(uses) {
			orders = append(orders, e)
		}
	}
	return orders
}

// findSeparator returns what separates the names in the cells of a column. It is a
// comma only if there is nothing else, because a name may contain one.
func (s survey) findSeparator(column int) string {
	for _, separator := range []string{";", ">", "|"} {
		if n, _ := s.countAnswers(column, func(cell string) bool { return strings.Contains(cell, separator) }); n > 0 {
			return separator
		}
	}
	return ","
}
