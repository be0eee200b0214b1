package ballots

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// This file keeps the first ballot paper of a table without headings from being lost.

// A rowRole is the role of the row that was taken for a table's headings.
type rowRole int

const (
	headingRow rowRole = iota
	headingOrPaperRow
	paperRow
)

var (
	missingHeadingsText = lang.Text{
		"dòng này có vẻ là một phiếu. Hãy chèn một dòng tiêu đề cột lên trên",
		"this row looks like a ballot paper. Insert a row of headings above it",
	}
	doubtfulHeadingText = lang.Text{
		"Dòng %d, “%s”, được coi là dòng tiêu đề. Nếu đó là một phiếu, hãy chèn dòng tiêu đề lên trên.",
		"Line %d, “%s”, was read as the heading. If it is a ballot paper, insert a heading above it.",
	}
)

// checkFirstRow returns an error if the header of s is a ballot paper. If it could be
// either, the result of the count will say how it was read.
func (r *ballotReader) checkFirstRow(s sample) error {
	headings := slices.Clone(r.electionCells(r.headings))
	switch r.roleOfFirstRow(s, headings) {
	case paperRow:
		return s.headingError(r.columns[0], missingHeadingsText)
	case headingOrPaperRow:
		r.doubt = doubtfulHeadingText.With(s.header.Number, excerpt(strings.Join(headings, ", ")))
	case headingRow:
	}
	return nil
}

// roleOfFirstRow compares the headings of the counted columns with the answers below them.
func (r *ballotReader) roleOfFirstRow(s sample, headings []string) rowRole {
	isLabelled := r.formColumns > 0 || max(r.invalid, r.votes) != noColumn ||
		(r.serial != noColumn && !slices.Contains(r.columns, r.serial))
	choices := splitChoices(headings)
	if isLabelled || len(choices) == 0 {
		return headingRow
	}
	answers := r.choicesBelowHeader(s)
	allRecur := !slices.ContainsFunc(choices, func(choice string) bool { return !answers[choice] })
	switch {
	case r.shape != ColumnPerCandidate && answers[choices[0]], allRecur && !mayNumberCandidates(headings):
		return paperRow
	case r.shape != ColumnPerCandidate && namesChoice(headings[0]):
		return headingRow
	case r.shape != ColumnPerCandidate, r.hasOneQuestion(), r.areMarks(headings):
		return headingOrPaperRow
	}
	return headingRow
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

// mayNumberCandidates reports whether headings are several rising numbers, such as 1, 2, 3.
func mayNumberCandidates(headings []string) bool {
	last := 0
	for _, heading := range headings {
		if numberIn(heading) <= last {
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
