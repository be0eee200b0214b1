package roster

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
)

// This file checks the content of the rows for signs that they were misread.

// runningSums adds up the figures of the members' rows, to recognise a total
// whatever it is called.
type runningSums struct {
	section, all figureSums
	withSkipped  figureSums // also has the hidden rows and treasury shares, which a total may include
}

// figureSums holds the sums of the figures in some rows.
type figureSums struct {
	rows   int
	stake  meeting.Stake
	scores map[int]meeting.Points // by Points.Column
}

func (s *runningSums) add(row Row) {
	s.section.add(row)
	s.all.add(row)
	s.withSkipped.add(row)
}

// skip takes note of a row that is not imported. A total ends the current section.
func (s *runningSums) skip(row Row, reason LeftKind) {
	switch reason {
	case sumOfRows, Total:
		s.section = figureSums{}
	case Hidden, Treasury:
		s.withSkipped.add(row)
	}
}

// equal reports whether row has the sums of the current section or of all rows.
func (s *runningSums) equal(row Row) bool {
	return s.section.equal(row) || s.all.equal(row) || s.withSkipped.equal(row)
}

func (s *figureSums) add(row Row) {
	if !row.hasFigures() {
		return
	}
	if s.scores == nil {
		s.scores = map[int]meeting.Points{}
	}
	s.rows, s.stake = s.rows+1, min(s.stake+row.Stake, meeting.MaxStake)
	for _, p := range slices.Concat(row.Scores, row.Sums) {
		s.scores[p.Column] += p.Points
	}
}

// equal reports whether s covers at least two rows and row has its sums. A stake with
// decimals may be off by a hundredth for each row, since the rows may be rounded.
func (s *figureSums) equal(row Row) bool {
	if s.rows < 2 {
		return false
	}
	if row.Stake > 0 {
		var rounding meeting.Stake
		if s.stake%meeting.WholeStake != 0 || row.Stake%meeting.WholeStake != 0 {
			rounding = min(meeting.Stake(s.rows)*meeting.WholeStake/100, row.Stake/1000)
		}
		return max(row.Stake-s.stake, s.stake-row.Stake) <= rounding
	}
	figures := slices.Concat(row.Scores, row.Sums)
	return slices.ContainsFunc(figures, func(p Points) bool { return p.Points > 0 }) &&
		!slices.ContainsFunc(figures, func(p Points) bool { return p.Points != s.scores[p.Column] })
}

// judgeRowThatEqualsSum returns sumOfRows unless row, whose figures are the sums of the rows
// above, has a member's name. It marks the row if that name could still be a label.
func (r *Roster) judgeRowThatEqualsSum(l Line, row *Row) LeftKind {
	words := splitIntoWords(row.Unit)
	isName := isShapedLikeName(row.Unit) || words.mentionsOrganisationOrPlace()
	switch {
	case r.hints.isMemberRow[l.Number]:
	case !isName, words.startsWith(totalStart):
		return sumOfRows
	case !isPersonalName(row.Unit):
		row.Problems = append(row.Problems, r.newCellProblem(sumOfRowsAbove, l, r.columnOf(Unit), row.Unit))
	}
	return ""
}

// isNumberedOrCoded reports whether l has a row number, or a flat or code of its own,
// which a subtotal would lack.
func (r *Roster) isNumberedOrCoded(l Line) bool {
	return r.hasRowNumber(l) || slices.ContainsFunc(r.Columns, func(c Column) bool {
		cell := l.cell(c.At)
		isOwn := c.cells.content == figure && c.cells.distinct
		isAccount := c.Field == Ignored && hasLetter(cell)
		return isOwn && isCode(cell) && (c.isGroup || isAccount)
	})
}

// continuationKind returns why l is skipped if its name is merged with the row above
// and it has no figures of its own. It returns "" for any other line.
func (r *Roster) continuationKind(l Line) LeftKind {
	if !slices.Contains(l.MergedUp, r.columnOf(Unit)) {
		return ""
	}
	kind, isPerson := Footnote, false
	for _, c := range r.Columns {
		isPerson = isPerson || (c.Field == Unit && c.isPersonName)
		switch {
		case c.Field == Ignored, l.cell(c.At) == "", slices.Contains(l.MergedUp, c.At):
		case c.Field == Stake, c.Field == Score, c.Field == Sum:
			return ""
		default:
			kind = continued
		}
	}
	if kind == continued && !isPerson && !r.hints.people { // it is reported as a duplicate
		return ""
	}
	return kind
}

// findDoubtfulCells returns a problem for each cell of a member's line that is imported
// but may not mean what it seems to.
func (r *Roster) findDoubtfulCells(l Line, row Row) (doubts []Problem) {
	if r.typedByHand { // the secretary has just seen every cell
		return nil
	}
	at := r.columnOf(Stake)
	switch {
	case at < 0 || row.isRefused():
	case isEmptyOrPlaceholder(l.cell(at)):
		doubts = append(doubts, r.newCellProblem(noStake, l, at, ""))
	case slices.Contains(l.MergedUp, at):
		doubts = append(doubts, r.newCellProblem(sharedStake, l, at, l.cell(at)))
	}
	if r.mayJoinTwoNames(l) {
		doubts = append(doubts, r.newCellProblem(joinedName, l, r.columnOf(Unit), row.Unit))
	}
	if r.mayNotBeName(l, row) {
		doubts = append(doubts, r.newCellProblem(oddName, l, r.columnOf(Unit), row.Unit))
	}
	return doubts
}

// doubtLeadingTotal marks the first member if it has the sums of two or more rows below
// it. l is its line. The row is still imported, because one member may hold half the votes.
func (r *Roster) doubtLeadingTotal(l Line) {
	if r.typedByHand || r.hints.isMemberRow[l.Number] || r.isNumberedOrCoded(l) || isPersonalName(r.Rows[0].Unit) {
		return
	}
	var below figureSums
	first := &r.Rows[0]
	for _, row := range r.Rows[1:] {
		below.add(row)
		if below.equal(*first) {
			doubt := r.newCellProblem(sumOfRowsBelow, l, r.columnOf(Unit), first.Unit)
			doubt.Other = strconv.Itoa(below.rows)
			first.Problems = append(first.Problems, doubt)
			return
		}
	}
}

// mayJoinTwoNames reports whether the member's name in l is made of pieces that could be
// two people: the lines of a cell, or columns that no heading calls parts of a name.
func (r *Roster) mayJoinTwoNames(l Line) bool {
	const wordsOfTwoNames = 4
	pieces, words, isGuess := 0, 0, false
	for _, c := range r.Columns {
		if c.Field != Unit || !c.isPersonName || l.cell(c.At) == "" {
			continue
		}
		pieces, words, isGuess = pieces+1, words+len(strings.Fields(l.cell(c.At))), isGuess || c.Inferred
		if slices.Contains(l.Joined, c.At) {
			pieces, isGuess = pieces+1, true
		}
	}
	return isGuess && pieces > 1 && words >= wordsOfTwoNames
}

// hasSeveralFigures reports whether a cell had several lines and has several groups of
// digits, which would be read as one number.
func hasSeveralFigures(l Line, at int) bool {
	isNotFigure := func(word string) bool { return !hasDigit(word[:1]) }
	return slices.Contains(l.Joined, at) && len(slices.DeleteFunc(strings.Fields(l.cell(at)), isNotFigure)) > 1
}

// looksLikeMemberRow reports whether a line above the header has a text and figures in
// the same columns as the first row below it.
func looksLikeMemberRow(l Line, rows []Line) bool {
	if len(rows) == 0 || len(l.Cells) < 2 || len(l.Cells) != len(rows[0].Cells) || strings.HasSuffix(l.Cells[0], ":") {
		return false
	}
	texts, figures := 0, 0
	for at, cell := range l.Cells {
		switch below := rows[0].Cells[at]; {
		case cell == "" || below == "":
		case hasLetter(cell) != hasLetter(below), datePattern().MatchString(cell) != datePattern().MatchString(below):
			return false
		case hasLetter(cell):
			texts++
		default:
			figures++
		}
	}
	return texts > 0 && figures > 0
}
