package markup

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/lazy"
)

// Columns is a table whose author lined it up with tabs or runs of spaces.
type Columns struct {
	Lines     int        // the number of lines that it covers; 0 if there is no table
	Rows      [][]string // all of one length; a line that only underlines figures has no row
	HasHeader bool

	// JoinsFigures is true if two figures are side by side, and would read as one in a sentence.
	JoinsFigures bool

	// Fit says how the cells were assigned to columns. If it is NoFit, Rows must not be shown
	// as a table; use [Columns.Texts] instead.
	Fit Fit

	// Doubtful lists the indexes of the rows whose cells leave a choice. It is nil if Fit is FitByCount.
	Doubtful []int
}

// A Fit is the evidence for the columns of a table's cells.
type Fit int

// The types of evidence.
const (
	FitByCount    Fit = iota // every row has all its cells
	FitByPosition            // the cells line up, provided that all characters have the same width
	NoFit                    // a cell could be in more than one column
)

// Format returns the markup of the table, or [Columns.Texts] if the columns do not fit.
func (c Columns) Format() []string {
	if c.Fit == NoFit {
		return c.Texts()
	}
	return FormatTable(c.Rows, c.HasHeader)
}

// Texts returns each row as a line of text, with a dot between its cells.
func (c Columns) Texts() []string {
	texts := make([]string, len(c.Rows))
	for i, row := range c.Rows {
		texts[i] = strings.Join(filledCells(row), " · ")
	}
	return texts
}

// These limit the empty cells that a short text can produce.
const maxSpacedRows, maxSpacedColumns = 1000, 32

// ColumnsAt returns the table at the start of lines. It takes several lines with gaps between
// their words, or one line with a gap between two figures. A gap that only indents a line or
// follows a list marker does not count.
func ColumnsAt(lines []string) (c Columns) {
	var rows []spacedRow
	for _, line := range lines[:min(len(lines), maxSpacedRows)] {
		row := splitAtGaps(line)
		isUnderline := underlinePattern().MatchString(line)
		continuesTable := len(rows) > 0 && (isUnderline || row.isLoneFigure())
		isRow := len(row.cells) > 1 && len(row.cells) <= maxSpacedColumns && !isUnderline
		if !isRow && !continuesTable {
			break
		}
		c.Lines++
		if !isUnderline {
			rows, c.JoinsFigures = append(rows, row), c.JoinsFigures || row.joinsFigures()
		}
	}
	if len(rows) < 2 && !c.JoinsFigures {
		return Columns{}
	}
	c.Rows, c.Fit, c.Doubtful = alignRows(rows)
	hasEmptyCorner := c.Rows[0][0] == ""
	isNotYear := func(cell string) bool { return !yearPattern().MatchString(cell) }
	isYears := len(c.Rows[0]) > 2 && !slices.ContainsFunc(c.Rows[0][1:], isNotYear)
	c.HasHeader = len(c.Rows) > 1 && (hasEmptyCorner || isYears || FirstRowLooksLikeHeader(c.Rows))
	return c
}

var (
	yearPattern      = lazy.Regexp(`^(?:19|20)\d\d(?:[-/–]\d{2,4})?$`)
	underlinePattern = lazy.Regexp(`^\s*(?:[-=_–—]{3,}\s+)+[-=_–—]{3,}\s*$|^(?:\s{4,}|\s*[-=_–—]{9})[-=_–—]{3,}\s*$`)
	gapPattern       = lazy.Regexp(`[ \x{a0}]*(?:\t|\x{2007}{2})[\t \x{a0}\x{2007}]*|[ \x{a0}]{2,}`)
	sentencePattern  = lazy.Regexp(`[.!?…]["'”’)]*$`)
)

// A spacedRow is a line that has been split at its gaps.
type spacedRow struct {
	line    string
	cells   []string
	offsets []extent // of each cell in line, in bytes
}

// An extent is a range that includes from and excludes to.
type extent struct{ from, to int }

// splitAtGaps splits line into cells.
func splitAtGaps(line string) spacedRow {
	row := spacedRow{line: line}
	if IsTableRow(line) {
		return row
	}
	line = strings.TrimRightFunc(line, unicode.IsSpace)
	start := 0
	for _, gap := range append(gapPattern().FindAllStringIndex(line, -1), []int{len(line), len(line)}) {
		cell := strings.TrimSpace(line[start:gap[0]])
		if gap[0] < len(line) && cell != "" && !endsCell(cell, line[gap[0]:gap[1]], line[gap[1]:], row.cells == nil) {
			continue
		}
		if cell != "" {
			row.cells = append(row.cells, strings.Join(strings.Fields(cell), " "))
			row.offsets = append(row.offsets, extent{start, gap[0]})
		}
		start = gap[1]
	}
	return row
}

// endsCell reports whether gap separates cell from the rest of the line. Two spaces do so only
// before a figure, and not after a sentence. Nor do the spaces between two sentences.
func endsCell(cell, gap, rest string, isFirst bool) bool {
	last, size := utf8.DecodeLastRuneInString(cell)
	if isFirst && len(cell) <= len("viii.10.10") {
		if marker, _ := CutPastedMarker(cell + "\ttext"); marker != "" && !strings.ContainsAny(cell, " \t") {
			return false
		}
	}
	isWide := strings.Contains(gap, "\t") || (utf8.RuneCountInString(gap) > 2 && !separatesSentences(cell, gap, rest))
	isCurrencyOfRest := size == len(cell) && unicode.Is(unicode.Sc, last) && startsWithFigure(rest)
	return !isCurrencyOfRest && (isWide || (startsWithFigure(rest) && !strings.ContainsRune(".!?,;", last)))
}

// separatesSentences reports whether gap is only extra spaces between the sentence before and
// the prose in rest.
func separatesSentences(before, gap, rest string) bool {
	const fewestWords, widestSlip, longestEnd = 3, 4, 80
	end := func(s string) string { return s[max(0, len(s)-longestEnd):] } // keeps a long line fast
	if strings.Trim(gap, " \u00a0") != "" || !sentencePattern().MatchString(end(before)) {
		return false
	}
	next, _, _ := strings.Cut(rest, "  ")
	isSlip := utf8.RuneCountInString(gap) <= widestSlip && len(strings.Fields(end(before))) >= fewestWords
	return !isFigure(next) && (isSlip || sentencePattern().MatchString(end(rest)))
}

// isFigure reports whether cell is a number, with at most one word for its unit.
func isFigure(cell string) bool {
	return number().MatchString(cell) || (startsWithFigure(cell) && strings.Count(cell, " ") <= 1)
}

// startsWithFigure reports whether s begins with a digit, after any sign, bracket or currency.
func startsWithFigure(s string) bool {
	isSign := func(r rune) bool { return strings.ContainsRune("(-+−–", r) || unicode.Is(unicode.Sc, r) }
	s = strings.TrimLeftFunc(s, isSign)
	return s != "" && s[0] >= '0' && s[0] <= '9'
}

// joinsFigures reports whether a cell that ends with a digit precedes a figure.
func (r spacedRow) joinsFigures() bool {
	for i := 1; i < len(r.cells); i++ {
		before := r.cells[i-1]
		last, _ := utf8.DecodeLastRuneInString(before)
		if (unicode.IsDigit(last) || number().MatchString(before)) && startsWithFigure(r.cells[i]) {
			return true
		}
	}
	return false
}

// indent returns the width of the gap before the first cell.
func (r spacedRow) indent() int { return r.positions(usualTabWidth)[0].from }

// isLoneFigure reports whether the row has nothing but an indented figure, such as a total.
func (r spacedRow) isLoneFigure() bool {
	return len(r.cells) == 1 && r.indent() > 0 && number().MatchString(r.cells[0])
}
