package table

import (
	"encoding/xml"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"

	"thuky/meeting/lazy"
	"thuky/meeting/roster"
)

// sheetReader collects the lines of a worksheet while its XML is parsed.
type sheetReader struct {
	*book
	sheet  *roster.Sheet
	line   roster.Line
	last   int // number of the last line stored
	merged []cellRange

	// State of the current cell.
	column     int    // zero-based
	kind       string // the "t" attribute
	text       []byte // the contents, which may come in many parts
	style      int
	hasFormula bool
	hasValue   bool
}

// readSheet reads the non-empty rows of a worksheet into s, from the named XML
// file in the workbook. It returns the ranges of merged cells.
func (b *book) readSheet(s *roster.Sheet, part string) ([]cellRange, error) {
	r := &sheetReader{book: b, sheet: s}
	err := b.walkXML(part, r.startElement, r.endElement)
	return r.merged, err
}

// maxMerged limits how many ranges of merged cells are processed. A member list
// has a few in its title, and at most two per member.
const maxMerged = 20_000

func (r *sheetReader) startElement(e xml.StartElement) {
	switch e.Name.Local {
	case "col":
		if isXMLTrue(attribute(e, "hidden")) || attribute(e, "width") == "0" {
			first, last := parseIndex(attribute(e, "min")), parseIndex(attribute(e, "max"))
			for c := first; 0 < c && c <= min(last, roster.MaxColumns); c++ {
				r.sheet.HiddenColumns = insertSortedColumn(r.sheet.HiddenColumns, c-1)
			}
		}
	case "row":
		at := r.line.Number + 1
		if n := parseIndex(attribute(e, "r")); n > 0 {
			at = n
		}
		hidden := isXMLTrue(attribute(e, "hidden")) || attribute(e, "ht") == "0"
		r.line, r.column = roster.Line{Number: at, Hidden: hidden}, -1
	case "c":
		r.column++
		if column, _, err := excelize.CellNameToCoordinates(attribute(e, "r")); err == nil {
			r.column = column - 1
		}
		r.kind, r.style = attribute(e, "t"), parseIndex(attribute(e, "s"))
		r.text, r.hasFormula, r.hasValue = r.text[:0], false, false
	case "f":
		r.hasFormula = true
	case "is":
		r.hasValue = true
	case "mergeCell":
		if a, ok := parseCellRange(attribute(e, "ref")); ok && len(r.merged) < maxMerged {
			r.merged = append(r.merged, a)
		}
	}
}

func (r *sheetReader) endElement(element, text string) error {
	switch element {
	case "v":
		r.text = append(r.text, text...)
		// A string result may be empty, but an empty number was never computed.
		r.hasValue = r.kind == "str" || strings.TrimSpace(text) != ""
	case "t":
		r.text = append(r.text, text...)
	case "c":
		return r.addCell()
	case "row":
		lines := r.sheet.Lines
		switch {
		case len(r.line.Cells) == 0 && len(r.line.Uncomputed) == 0:
			return nil
		case r.line.Number <= r.last: // Excel also rejects rows out of order
			return ErrDamaged
		}
		if err := checkLineLimits(r.sheet.Name, len(lines), r.line); err != nil {
			return err
		}
		r.last, r.sheet.Lines = r.line.Number, append(lines, r.line)
	}
	return nil
}

// addCell stores the current cell in the current line.
func (r *sheetReader) addCell() error {
	text, isNumber := r.cellValue()
	r.text = r.text[:0]
	uncomputed := r.hasFormula && !r.hasValue
	if strings.TrimSpace(text) == "" && !uncomputed {
		return nil
	}
	if r.column < 0 || r.column >= roster.MaxColumns {
		return tooWideError(r.sheet.Name, r.line.Number)
	}
	more := max(0, r.column+1-len(r.line.Cells))
	if err := r.countTowardsLimits(more, len(text)); err != nil {
		return err
	}
	if uncomputed {
		r.line.Uncomputed = insertSortedColumn(r.line.Uncomputed, r.column)
		return nil
	}
	if r.hasFormula {
		r.line.Computed = insertSortedColumn(r.line.Computed, r.column)
	}
	if isNumber {
		r.line.Numbers = insertSortedColumn(r.line.Numbers, r.column)
	}
	r.line.Cells = append(r.line.Cells, make([]string, more)...)
	r.line.Cells[r.column] = text
	return nil
}

// insertSortedColumn adds column to the sorted list columns, unless it is there already.
func insertSortedColumn(columns []int, column int) []int {
	if at, found := slices.BinarySearch(columns, column); !found {
		return slices.Insert(columns, at, column)
	}
	return columns
}

// cellValue returns the text of the current cell and reports whether it is a
// number.
func (r *sheetReader) cellValue() (text string, isNumber bool) {
	text = string(r.text)
	switch r.kind {
	case "s":
		if i, err := strconv.Atoi(text); err == nil && i >= 0 && i < len(r.sharedStrings) {
			return r.sharedStrings[i], false
		}
		return "", false
	case "b":
		return strings.ToUpper(strconv.FormatBool(isXMLTrue(text))), false
	case "", "n":
		return r.formats.cellText(text, r.style)
	}
	return unescapeCellText(text), false
}

// unescapeCellText decodes escapes such as "_x000D_", which XLSX uses for
// characters that XML cannot contain.
func unescapeCellText(text string) string {
	if !strings.Contains(text, "_x") {
		return text
	}
	return cellEscapePattern().ReplaceAllStringFunc(text, func(code string) string {
		r, _ := strconv.ParseUint(code[2:6], 16, 16) // the pattern guarantees four hex digits
		return string(rune(r))
	})
}

var cellEscapePattern = lazy.Regexp(`_x[0-9A-Fa-f]{4}_`)

// parseIndex parses a row, column or style number. It returns 0 if s is invalid
// or out of range.
func parseIndex(s string) int {
	n, err := strconv.Atoi(s)
	if err != nil || n < 0 || n > excelize.TotalRows {
		return 0
	}
	return n
}

// cellRange is a rectangle of cells. Its bounds are inclusive and start at 1.
type cellRange struct{ left, top, right, bottom int }

// parseCellRange parses a range such as "A1:C2".
func parseCellRange(ref string) (a cellRange, ok bool) {
	from, to, ok := strings.Cut(ref, ":")
	if !ok {
		return a, false
	}
	var err, err2 error
	a.left, a.top, err = excelize.CellNameToCoordinates(from)
	a.right, a.bottom, err2 = excelize.CellNameToCoordinates(to)
	return a, err == nil && err2 == nil && a.left <= a.right && a.top <= a.bottom
}

// maxFilled limits the number of cells that fillMergedCells fills in a
// worksheet.
const maxFilled = 1_000_000

// fillMergedCells copies the first cell of each merged range to its other
// cells. It fills only non-empty lines, up to roster.MaxColumns. The copies
// count towards the limits of the workbook.
func (b *book) fillMergedCells(lines []roster.Line, merged []cellRange) error {
	filled := 0
	for _, a := range merged {
		at, ok := slices.BinarySearchFunc(lines, a.top, func(l roster.Line, n int) int { return l.Number - n })
		if !ok {
			continue
		}

		if slices.Contains(lines[at].Uncomputed, a.left-1) {
			for below := at + 1; below < len(lines) && lines[below].Number <= a.bottom; below++ {
				if err := b.countTowardsLimits(1, 0); err != nil {
					return err
				}
				lines[below].Uncomputed = insertSortedColumn(lines[below].Uncomputed, a.left-1)
			}
		}

		if len(lines[at].Cells) < a.left || lines[at].Cells[a.left-1] == "" {
			continue
		}
		value, right := lines[at].Cells[a.left-1], min(a.right, roster.MaxColumns)
		isNumber := slices.Contains(lines[at].Numbers, a.left-1)
		for ; at < len(lines) && lines[at].Number <= a.bottom && filled < maxFilled; at++ {
			line := &lines[at]
			more := max(0, right-len(line.Cells))
			if err := b.countTowardsLimits(more, len(value)*(right-a.left+1)); err != nil {
				return err
			}

			line.Cells = append(line.Cells, make([]string, more)...)
			line.Numbers = slices.DeleteFunc(line.Numbers, func(column int) bool {
				return a.left <= column+1 && column < right
			})
			if line.Number > a.top {
				line.MergedUp = append(line.MergedUp, a.left-1)
			}
			for column := a.left - 1; column < right; column++ {
				line.Cells[column] = value
				filled++
				if isNumber {
					line.Numbers = append(line.Numbers, column)
				}
			}
		}
	}
	return nil
}
