package roster

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// A series holds one number for each imported row.
type series []meeting.Points

// scoreColumnsAndTotals returns the numbers from which another column of the
// imported table might have been calculated: each column of scores, the totals
// that members gave themselves, and their final totals.
func (r *Roster) scoreColumnsAndTotals(rows []Row) []series {
	own, final := make(series, len(rows)), make(series, len(rows))
	all, byColumn := []series{own, final}, map[int]series{}
	for i, row := range rows {
		own[i], _ = r.sumScores(row.Scores, meeting.SelfScored)
		final[i], _ = r.sumScores(row.Scores, meeting.CrossChecked)
		for _, p := range row.Scores {
			if byColumn[p.Column] == nil {
				byColumn[p.Column] = make(series, len(rows))
				all = append(all, byColumn[p.Column])
			}
			byColumn[p.Column][i] = p.Points
		}
	}
	return all
}

// unsignedColumnNumbers returns the numbers in a column without their signs, or nil if a
// cell holds anything else. An empty cell counts as zero.
func unsignedColumnNumbers(lines []Line, at int) series {
	values := make(series, len(lines))
	for i, l := range lines {
		cell := strings.TrimLeft(l.cell(at), "+-–−")
		if cell == "" {
			continue
		}
		var err error
		if values[i], _, err = parsePoints(cell, slices.Contains(l.Numbers, at)); err != nil {
			return nil
		}
	}
	return values
}

// isRankSumOrDifferenceOf reports whether the column of numbers s was calculated
// from the columns in sources: it ranks the rows by one of them, or is the sum or
// difference of two. It requires enough rows and different values to make a
// coincidence unlikely. A few small scores easily resemble ranks, so ranks need
// more different values unless the column's heading says that it holds ranks.
func (s series) isRankSumOrDifferenceOf(sources []series, heading string) bool {
	const minRows, minPlaces = 3, 6
	if len(s) < minRows || slices.Min(s) == slices.Max(s) {
		return false
	}
	order, isHeadedRank := s.rowsInRankOrder(), rankHeading().MatchString(name.Search(heading))
	for i, a := range sources {
		if order != nil && s.isRankingOf(a, order) && (isHeadedRank || a.countDistinct() >= minPlaces) {
			return true
		}
		for _, b := range sources[:i] {
			difference := func(row int) meeting.Points { return max(a[row]-b[row], b[row]-a[row]) }
			if s.matchesFormula(difference) ||
				s.matchesFormula(func(row int) meeting.Points { return a[row] + b[row] }) {
				return true
			}
		}
	}
	return false
}

// rankHeading matches a word for a rank in text converted by name.Search.
var rankHeading = lazy.Regexp(`\b(?:rank\w*|place|placing|position|pos|order|hang|xh|thu tu|vi tri|vi thu)\b`)

// countDistinct returns the number of different values in s.
func (s series) countDistinct() int { return len(slices.Compact(slices.Sorted(slices.Values(s)))) }

// matchesFormula reports whether formula yields s in every row.
func (s series) matchesFormula(formula func(row int) meeting.Points) bool {
	for row, value := range s {
		if formula(row) != value {
			return false
		}
	}
	return true
}

// rowsInRankOrder returns the rows from first place to last, or nil if the numbers in
// s are not places. Tied rows may share a place.
func (s series) rowsInRankOrder() []int {
	const one = meeting.Points(1_00)
	order := make([]int, len(s))
	for i := range order {
		order[i] = i
	}
	slices.SortFunc(order, func(a, b int) int { return cmp.Compare(s[a], s[b]) })
	for i, row := range order {
		if s[row] < one || s[row]%one != 0 || s[row] > meeting.Points(i+1)*one {
			return nil
		}
	}
	return order
}

// isRankingOf reports whether the places in s rank scores from highest to lowest.
// order lists the row indexes from first place to last.
func (s series) isRankingOf(scores series, order []int) bool {
	for i, row := range order[1:] {
		above := order[i]
		isFalseTie := s[row] == s[above] && scores[row] != scores[above]
		if scores[row] > scores[above] || isFalseTie {
			return false
		}
	}
	return scores[order[0]] > scores[order[len(order)-1]]
}
