package ballots

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"thuky/meeting/lang"
	"thuky/meeting/roster"
)

// This file checks the rows of a grid of ranks for signs that they hold something else.

// rankSums adds up the columns of a grid of ranks, to recognise a total without a label.
type rankSums struct {
	rows      int
	sums      []int
	totalLine int // the line of the latest row if that row may be a total; otherwise 0
}

// add adds the ranks in the cells of the given line. A total has the sums of two or more
// rows, and is no ranking: it lacks a first choice, or exceeds the number of candidates.
func (s *rankSums) add(line int, cells []string) {
	if s.sums == nil {
		s.sums = make([]int, len(cells))
	}
	isSum, hasFirst, highest := s.rows > 1, false, 0
	for i, cell := range cells {
		n := numberIn(cell)
		isSum, hasFirst, highest = isSum && n == s.sums[i], hasFirst || n == 1, max(highest, n)
		s.sums[i] += n
	}
	s.rows, s.totalLine = s.rows+1, 0
	if isSum && highest > 0 && (!hasFirst || highest > len(cells)) {
		s.totalLine = line
	}
}

// numberIn returns the whole number in cell, or 0 if it holds anything else.
func numberIn(cell string) int {
	if cell == "" || cell[0] > '9' { // spares the error that Atoi would allocate
		return 0
	}
	n, _ := strconv.Atoi(trimZeroDecimals(cell))
	return n
}

// isRankGrid reports whether the table has a column of ranks for each candidate.
func (r *ballotReader) isRankGrid() bool {
	return r.system == &rankedSystem && r.shape == ColumnPerCandidate
}

// addToRankSums adds the ranks in line to r.rankSums. A row with a serial number or a
// form's timestamp is a ballot paper, whatever its ranks.
func (r *ballotReader) addToRankSums(line roster.Line) {
	r.rankSums.add(line.Number, r.electionCells(line.Cells))
	if r.rankSums.totalLine == 0 {
		return
	}
	if r.isForm() || (r.serial != noColumn && strings.ContainsFunc(line.Cells[r.serial], unicode.IsDigit)) {
		r.rankSums.totalLine = 0
	}
}

// skipsRank reports whether cells include a rank that is greater than the number of filled
// cells. In a row that ends early, such numbers may stand for candidates instead.
func skipsRank(cells []string) bool {
	filled := countFilled(cells)
	return slices.ContainsFunc(cells, func(cell string) bool { return numberIn(cell) > filled })
}

var (
	mayBeTotalText = lang.Text{
		"dòng cuối bằng tổng các dòng trên. Hãy xóa nếu là dòng tổng, hoặc chuyển lên trên nếu là phiếu",
		"the last row is the sum of the rows above. Delete it if it is a total, or move it up if it is a ballot paper",
	}
	mayListCandidatesText = lang.Text{
		"dòng này thiếu ô và bỏ qua một thứ tự, nên các số có thể là số của ứng viên. " +
			"Nếu đúng vậy, hãy thêm “--shape choices”; nếu không, hãy thêm các ô trống",
		"this row ends early and skips a rank, so its numbers may stand for candidates. " +
			"If they do, add “--shape choices”; otherwise add the empty cells",
	}
)
