package ballots

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting/lang"
)

// This file settles which columns of a table hold a ranked election. It accepts a
// proposal only if it is the only one, and the content leaves no doubt.

// findRankedElection returns the ranked election that it finds among open.columns.
// open.shape is the shape that the user gave, or empty. isStandard is true if the
// table has the standard header, under which every column is meant to be counted.
func (s survey) findRankedElection(open election, isStandard bool) (election, error) {
	found := s.proposeElections(open.columns)
	if len(found) == 1 && open.shape == ColumnPerChoice && found[0].shape == ColumnPerCandidate {
		found[0] = election{shape: ColumnPerChoice, columns: s.sortByRank(found[0].columns)} // numbered candidates
	}
	found = slices.DeleteFunc(found, func(e election) bool { return open.shape != "" && e.shape != open.shape })

	isGrid := len(found) == 1 && found[0].shape == ColumnPerCandidate
	mayBeGrid := len(found) == 0 && cmp.Or(open.shape, ColumnPerCandidate) == ColumnPerCandidate
	isUnansweredForm := open.columns[0] > 0 && len(s.answersIn(open.columns)) == 0
	switch {
	case isStandard && isGrid, mayBeGrid && (isStandard || isUnansweredForm):
		return election{shape: ColumnPerCandidate, columns: open.columns}, nil
	case len(found) > 1:
		return election{}, s.ambiguityError(found)
	case len(found) == 0:
		return election{}, s.fileError(lang.Text{
			"không rõ cột nào ghi thứ tự ưu tiên. Hãy chọn các cột bằng --columns, ví dụ --columns %s",
			"it is not clear which columns hold the ranking. Choose them with --columns, as in --columns %s",
		}, formatColumns(open.columns))
	case isGrid && open.shape == "" && s.headingsAreRanks(found[0].columns):
		return election{}, s.ambiguityError(found)
	}

	if open.columns[0] == 0 && s.mayBeTransposed(found[0]) {
		return election{}, s.fileError(lang.Text{
			"có thể mỗi cột là một phiếu. Hãy chuyển bảng để mỗi dòng là một phiếu, " +
				"hoặc thêm --columns %s nếu đã như vậy",
			"each column may be a ballot paper. Transpose the table so that each row is one, " +
				"or add --columns %s if it already is",
		}, formatColumns(found[0].columns))
	}
	if doubtful := s.findDoubtfulColumns(found[0], open.columns); len(doubtful) > 0 {
		return election{}, s.doubtfulColumnError(found[0], doubtful)
	}
	return found[0], s.checkRanking(found[0], open.shape != "")
}

// ambiguityError returns the error for a table that has several elections, or
// columns that can be read in two ways.
func (s survey) ambiguityError(found []election) error {
	if len(found) == 1 {
		return s.fileError(lang.Text{
			"các số ở cột %s có thể là thứ tự hoặc là số của ứng viên. " +
				"Hãy thêm “--shape candidates” nếu mỗi cột là một ứng viên, hoặc “--shape choices” nếu là một lựa chọn",
			"the numbers in columns %s may be ranks or candidates. " +
				"Add “--shape candidates” if each column is a candidate, or “--shape choices” if it is a choice",
		}, formatColumns(found[0].columns))
	}
	slices.SortFunc(found, func(a, b election) int { return cmp.Compare(a.columns[0], b.columns[0]) })
	var flags []string
	for _, e := range found {
		flags = append(flags, "--columns "+formatColumns(e.columns)+" ("+excerpt(s.header.Cells[e.columns[0]])+")")
	}
	return s.fileError(lang.Text{
		"tệp có %d câu hỏi có thể là xếp thứ tự. Hãy chọn một: %s",
		"the file has %d questions that may be rankings. Choose one: %s",
	}, len(found), strings.Join(flags, "; "))
}

// readChosenColumns completes the election in the columns that the user chose.
func (s survey) readChosenColumns(e election) (election, error) {
	holdsRanks := len(s.columnsWithRanks(e.columns)) > 0
	switch {
	case e.shape != "":
	case holdsRanks && s.headingsAreRanks(e.columns):
		return e, s.ambiguityError([]election{e})
	case holdsRanks, len(s.answersIn(e.columns)) == 0:
		e.shape = ColumnPerCandidate
	case len(e.columns) == 1:
		e.shape = OrderInOneCell
	default:
		e.shape = ColumnPerChoice
	}
	if e.shape == OrderInOneCell && len(e.columns) > 1 {
		return e, s.fileError(lang.Text{
			"“--shape order” chỉ đọc một cột. Hãy chọn cột đó bằng --columns",
			"“--shape order” reads one column. Choose it with --columns",
		})
	}
	e.separator = s.findSeparator(e.columns[0])
	if e.shape == ColumnPerChoice {
		e.columns = s.sortByRank(e.columns)
	}
	return e, nil
}

// sortByRank returns columns in the order of the ranks in their headings. It keeps
// their order unless those ranks are 1, 2 and so on.
func (s survey) sortByRank(columns []int) []int {
	rankOf := func(column int) int { return rankInHeading(s.header.Cells[column]) }
	sorted := slices.SortedFunc(slices.Values(columns), func(a, b int) int { return rankOf(a) - rankOf(b) })
	for i, column := range sorted {
		if rankOf(column) != i+1 {
			return columns
		}
	}
	return sorted
}

// headingsAreRanks reports whether the columns are headed like choices rather than
// candidates, and hold bare numbers, which could then be either.
func (s survey) headingsAreRanks(columns []int) bool {
	for cell := range s.answersIn(columns) {
		if !isNumber(cell) {
			return false
		}
	}
	allHeadings := func(match func(heading string) bool) bool {
		return !slices.ContainsFunc(columns, func(column int) bool { return !match(s.header.Cells[column]) })
	}
	return allHeadings(namesChoice) && !allHeadings(isNumberedName)
}

// mayBeTransposed reports whether the columns of e could be the ballot papers. No column
// repeats an answer, and either a row does, or the first column has names for the rows.
func (s survey) mayBeTransposed(e election) bool {
	if len(e.columns) < 2 || len(s.cells[0]) < 2 {
		return false
	}
	rowsClash := false
	for _, column := range e.columns {
		clashes, all := s.countClashes(column, e.columns)
		if all > len(s.answers[column]) {
			return false
		}
		rowsClash = rowsClash || clashes > 0
	}
	hasRowNames := e.columns[0] > 0 && !s.mostly(0, isNumber)
	return rowsClash || hasRowNames
}

// findDoubtfulColumns returns the open columns that the election e may have taken or
// left by mistake.
func (s survey) findDoubtfulColumns(e election, open []int) (doubtful []int) {
	answers := s.answersIn(e.columns)
	isTooHigh := func(cell string) bool {
		m, _ := parseRank(cell)
		return m > rankMark(len(e.columns))
	}
	// Other numbers could be ranks, or say how many papers a row stands for.
	mayCount := func(cell string) bool {
		_, err := strconv.ParseFloat(cell, 64)
		isScientific := err == nil && strings.ContainsAny(cell, "eE")
		isCandidate := answers[cell] && e.shape != ColumnPerCandidate
		return isCandidate || isNumber(cell) || isRank(cell) || isScientific
	}
	isDoubtful := func(column int) bool {
		if !slices.Contains(e.columns, column) {
			return s.mostly(column, mayCount) && !s.numbersVoters(column, open)
		}
		clashes, _ := s.countClashes(column, e.columns)
		isUnlikeRanks := s.mostly(column, isTooHigh) || (clashes > 0 && s.mayNumberVoters(column))
		return e.shape == ColumnPerCandidate && (isUnlikeRanks || s.mayHoldComments(column, e.columns))
	}
	return slices.DeleteFunc(slices.Clone(open), func(column int) bool { return !isDoubtful(column) })
}

// mayHoldComments reports whether every answer in a column only begins like a rank, as
// "First time voting" does, and continues with words that the other columns never use.
func (s survey) mayHoldComments(column int, columns []int) bool {
	if len(s.answers[column]) == 0 || s.questionOf(column) != "" {
		return false
	}
	wordings := map[string]bool{}
	for cell := range s.answers[column] {
		wordings[wordsAfterRank(cell)] = true
	}
	isAlike := func(cell string) bool { return wordings[wordsAfterRank(cell)] }
	return !wordings[""] && !slices.ContainsFunc(columns, func(other int) bool {
		alike, _ := s.countAnswers(other, isAlike)
		return other != column && alike > 0
	})
}

// doubtfulColumnError returns the error for an election with doubtful columns. It
// suggests the other columns, if there are enough for a ranking.
func (s survey) doubtfulColumnError(e election, doubtful []int) error {
	suggested := slices.DeleteFunc(slices.Clone(e.columns), func(c int) bool { return slices.Contains(doubtful, c) })
	if len(suggested) < 2 {
		suggested = e.columns
	}
	return s.headingError(doubtful[0], lang.Text{
		"không rõ %q có thuộc cuộc bầu này không. Hãy chọn các cột cần đếm bằng --columns, ví dụ --columns %s",
		"it is not clear whether %q is part of the election. Choose the columns with --columns, as in --columns %s",
	}.With(excerpt(s.header.Cells[doubtful[0]]), formatColumns(suggested)))
}

// findFiller returns an answer that often fills several of the columns in one row, as
// "None" does and a candidate's name does not. It returns "" if there is none.
func (s survey) findFiller(columns []int) string {
	uses, repeats, rowsWithRepeats := map[string]int{}, map[string]int{}, map[string]int{}
	for row := range s.cells[0] {
		inRow := map[string]int{}
		for _, column := range columns {
			inRow[s.cells[column][row]]++
		}
		for cell, n := range inRow {
			uses[cell] += n
			if n > 1 {
				repeats[cell] += n
				rowsWithRepeats[cell]++
			}
		}
	}
	for _, cell := range slices.Sorted(maps.Keys(repeats)) {
		if !isUnranked(cell) && rowsWithRepeats[cell] > 1 && 3*repeats[cell] > uses[cell] {
			return cell
		}
	}
	return ""
}

// checkRanking returns an error if the answers in e do not look like one ranking.
// isShapeGiven is true if the user said that the answers have the shape e.shape.
func (s survey) checkRanking(e election, isShapeGiven bool) error {
	mostlyClashes := func(column int) bool {
		clashes, all := s.countClashes(column, e.columns)
		return clashes > 1 && 2*clashes > all
	}

	for _, answer := range slices.Sorted(maps.Keys(s.answersIn(e.columns))) {
		if e.shape == ColumnPerCandidate && !isRank(answer) {
			return nil // the count refuses the word, and names its cell
		}
		if problem := checkScannerWord(answer); problem != noProblem {
			return s.fileError(lang.Same("%s"), problem)
		}
	}

	if filler := s.findFiller(e.columns); filler != "" && e.shape == ColumnPerChoice {
		return s.fileError(lang.Text{
			"%q thường lặp lại trong một dòng, nên có thể không phải là ứng viên. " +
				"Hãy xóa trống các ô đó, hoặc thêm --columns %s nếu đúng là ứng viên",
			"%q is often repeated within a row, so it may not be a candidate. " +
				"Clear those cells, or add --columns %s if it is one",
		}, excerpt(filler), formatColumns(e.columns))
	}

	if slices.ContainsFunc(e.columns, mostlyClashes) {
		return s.fileError(lang.Text{
			"nhiều dòng lặp lại một thứ tự hoặc một tên ở cột %s, nên có thể có nhiều câu hỏi. " +
				"Hãy chọn các cột của một cuộc bầu bằng --columns",
			"many rows repeat a rank or a name in columns %s, so these may be several questions. " +
				"Choose the columns of one election with --columns",
		}, formatColumns(e.columns))
	}

	if e.shape != ColumnPerCandidate && !isShapeGiven && !s.ordersDiffer(e) {
		return s.fileError(lang.Text{
			"các tên ở cột %s không bao giờ đổi thứ tự, nên có thể không phải là phiếu xếp thứ tự. " +
				"Nếu đúng là xếp thứ tự, hãy thêm “--shape %s”",
			"the names in column %s never change their order, so they may not be a ranking. " +
				"If they are, add “--shape %s”",
		}, formatColumns(e.columns), string(e.shape))
	}
	return nil
}

// ordersDiffer reports whether two voters put two names in opposite orders. The
// answers to a question with check boxes never do.
func (s survey) ordersDiffer(e election) bool {
	precedes, cells := map[[2]string]bool{}, make([]string, len(e.columns))
	for row := range s.cells[0] {
		for i, column := range e.columns {
			cells[i] = s.cells[column][row]
		}
		choices := slices.DeleteFunc(e.choices(cells), isUnranked)
		for i, first := range choices[:min(len(choices), maxChoices)] {
			for _, second := range choices[i+1 : min(len(choices), maxChoices)] {
				if first != second && precedes[[2]string{second, first}] {
					return true
				}
				precedes[[2]string{first, second}] = true
			}
		}
	}
	return false
}
