package ballots

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/roster"
	"thuky/meeting/tally"
)

// This file keeps the first ballot paper of a table without headings from being lost.

var (
	missingHeadingsText = lang.Text{
		"dòng này có vẻ là một phiếu. Hãy chèn một dòng tiêu đề cột lên trên, hoặc đổi tên nếu đây đúng là tiêu đề",
		"this row looks like a ballot paper. Insert a row of headings above it, or reword it if it is the heading",
	}
	doubtfulHeadingText = lang.Text{
		"Dòng %d, “%s”, được coi là dòng tiêu đề. Nếu đó là một phiếu, hãy chèn dòng tiêu đề lên trên.",
		"Line %d, “%s”, was read as the heading. If it is a ballot paper, insert a heading above it.",
	}
)

// checkFirstRow returns an error if the header of s, or a row above it, is a ballot paper. If
// the header could be either, the result of the count will say how it was read.
func (r *ballotReader) checkFirstRow(s sample) error {
	isLabelled := r.isForm() || max(r.invalid, r.votes) != noColumn ||
		(r.serial != noColumn && !slices.Contains(r.columns, r.serial))
	if isLabelled {
		return nil
	}
	answers := r.choicesBelowHeader(s)
	for _, row := range append(slices.Clip(s.titles), s.header) {
		cells := r.electionCells(append(slices.Clip(row.Cells), make([]string, r.width)...))
		if r.isLikeAnswers(cells, answers) && !r.hasHeadingAboveFigures(s) {
			return r.errorAt(row.Number, r.columns[0], missingHeadingsText)
		}
	}
	if headings := r.electionCells(r.headings); r.couldBePaper(headings) {
		r.doubt = doubtfulHeadingText.With(s.header.Number, excerpt(strings.Join(headings, ", ")))
	}
	return nil
}

// checkOneHeading returns an error if the heading of a table with one column looks like a comment,
// and its first answer, which never recurs, may be the real heading. Below any other doubtful
// heading, the result of the count will say that this answer was counted.
func (r *ballotReader) checkOneHeading(s sample) error {
	if !r.isBareList || len(s.rows) == 0 || findHeadingOfChoices([]roster.Line{s.header}) == 0 {
		return nil
	}
	heading, first := s.header.Cells[0], cmp.Or(s.rows[0].Cells...)
	isRepeat := func(row roster.Line) bool { return name.Equal(cmp.Or(row.Cells...), first) }
	switch {
	case first == "" || slices.ContainsFunc(s.rows[1:], isRepeat):
	case strings.ContainsAny(heading[:1], "#`~") || strings.Contains(heading, ": "):
		return r.errorAt(s.rows[0].Number, 0, lang.Text{
			"dòng này có thể là tiêu đề hoặc một phiếu. Hãy chỉ để một dòng tiêu đề trên các phiếu, như “Lựa chọn”",
			"this row may be a heading or a ballot paper. Leave only one heading above the ballot papers, such as “Vote”",
		})
	default:
		counted := lang.Text{
			"Dòng %d, “%s”, được đếm là một phiếu. Nếu đó là tiêu đề, hãy xóa các dòng bên trên.",
			"Line %d, “%s”, was counted as a ballot paper. If it is the heading, delete the lines above it.",
		}.With(s.rows[0].Number, excerpt(first))
		if r.doubt != noProblem {
			counted = lang.Same("%s %s").With(r.doubt, counted)
		}
		r.doubt = counted
	}
	return nil
}

// checkNoEmptyLine returns an error if a table with one column has an empty line above an answer in s.
// The line may be a blank ballot paper, or may follow a title that was read as the heading.
func (r *ballotReader) checkNoEmptyLine(s sample) error {
	if !r.isBareList {
		return nil
	}
	above := s.header
	for _, row := range s.rows {
		next := max(above.Number, s.ruleLine) + 1
		if isEmptyRow(row) {
			continue
		}
		if row.Number > next && len(above.Joined) == 0 { // a cell with line breaks takes several lines
			return r.errorAt(next, 0, lang.Text{
				"dòng này trống. Nếu là phiếu trắng, hãy ghi “Phiếu trắng”. " +
					"Nếu không, hãy xóa dòng này, và chỉ để một dòng tiêu đề trên các phiếu",
				"this row is empty. If it is a blank ballot paper, enter “Blank”. " +
					"Otherwise delete it, and leave only one heading above the ballot papers",
			})
		}
		above = row
	}
	return nil
}

// isLikeAnswers reports whether the counted cells of a row recur among the answers, or oppose
// them as "No" does "Yes". "In favour" does not, because it may head a column of both.
func (r *ballotReader) isLikeAnswers(cells []string, answers map[string]bool) bool {
	choices := splitChoices(cells)
	switch {
	case len(choices) == 0:
		return false
	case r.shape != ColumnPerCandidate:
		return answers[choices[0]]
	}
	mark, isWord := marksByWord[choices[0]]
	if isWord && len(cells) == 1 && (mark != tally.Agree || slices.Contains([]string{"yes", "có"}, choices[0])) {
		for word := range marksByWord {
			if answers[word] {
				return true
			}
		}
	}
	isNew := func(choice string) bool { return !answers[choice] }
	return !slices.ContainsFunc(choices, isNew) && !mayLabelCandidates(cells)
}

// hasHeadingAboveFigures reports whether a column that is not counted has a word above nothing
// but numbers or times, as "Voter" is above 1, 2, 3.
func (r *ballotReader) hasHeadingAboveFigures(s sample) bool {
	hasDigit := func(cell string) bool { return strings.ContainsAny(cell, "0123456789") }
	for column, heading := range r.headings {
		lacksFigure := func(row roster.Line) bool {
			return !isEmptyRow(row) && (column >= len(row.Cells) || !hasDigit(row.Cells[column]))
		}
		isWord := heading != "" && !hasDigit(heading)
		if isWord && !slices.Contains(r.columns, column) && !slices.ContainsFunc(s.rows, lacksFigure) {
			return true
		}
	}
	return false
}

// couldBePaper reports whether a voter might have written the given headings.
func (r *ballotReader) couldBePaper(headings []string) bool {
	switch {
	case strings.HasSuffix(headings[0], "?"):
		return false
	case r.shape != ColumnPerCandidate:
		return !namesChoice(headings[0])
	}
	return r.hasOneQuestion() || r.areMarks(headings)
}

// choicesBelowHeader returns the set of names and marks in the counted columns of s. A
// ranking by names may continue in any other column, so those are then included.
func (r *ballotReader) choicesBelowHeader(s sample) map[string]bool {
	choices := map[string]bool{}
	for _, row := range s.rows {
		for column := range row.Cells {
			if r.shape == ColumnPerCandidate && !slices.Contains(r.columns, column) {
				continue
			}
			for _, choice := range splitChoices(row.Cells[column : column+1]) {
				choices[choice] = true
			}
		}
	}
	return choices
}

// splitChoices returns the case-folded names or marks in cells. A cell may list several.
func splitChoices(cells []string) (choices []string) {
	isSeparator := func(r rune) bool { return strings.ContainsRune(",;>|=", r) }
	for _, cell := range cells {
		for choice := range strings.FieldsFuncSeq(plainNumber(cell), isSeparator) {
			choices = append(choices, name.Fold(strings.TrimSpace(choice)))
		}
	}
	return choices
}

// mayLabelCandidates reports whether headings are several rising numbers, such as 1, 2, 3,
// or the letters A, B, C and so on.
func mayLabelCandidates(headings []string) bool {
	last := 0
	for i, heading := range headings {
		if numberIn(heading) <= last && heading != string(rune('A'+i)) {
			return false
		}
		last = numberIn(heading)
	}
	return len(headings) > 1
}

// areMarks reports whether the count would accept cells as the marks of a ballot paper.
func (r *ballotReader) areMarks(cells []string) bool {
	names := make([]string, len(cells))
	for i := range names {
		names[i] = strconv.Itoa(i + 1)
	}
	trial, err := r.system.start(r.vote, header{names: names})
	if err != nil { // the real count reports it
		return false
	}
	_, isRefused := errors.AsType[*badCell](trial.add(tally.Paper{}, cells))
	return !isRefused
}
