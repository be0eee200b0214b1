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

// sheetReader gathers the lines of a sheet as its XML is gone through.
type sheetReader struct {
	*book
	sheet  *roster.Sheet
	line   roster.Line
	last   int // the number of the line before
	merged []area

	column         int    // of the cell, from 0
	kind           string // the type of the cell
	text           []byte // the contents of the cell, which may come in many parts
	style          int
	formula, value bool // whether the cell has one
}

// sheet reads the lines of a sheet that hold anything, and its merged areas.
func (b *book) sheet(s *roster.Sheet, part string) ([]area, error) {
	r := &sheetReader{book: b, sheet: s}
	err := b.walk(part, r.begin, r.end)
	return r.merged, err
}

// maxMerged is how many merged areas are heeded. A list has a few in its title, or two for each unit at the most.
const maxMerged = 20_000

func (r *sheetReader) begin(e xml.StartElement) {
	switch e.Name.Local {
	case "col":
		if isTrue(attribute(e, "hidden")) || attribute(e, "width") == "0" {
			for c := number(attribute(e, "min")); 0 < c && c <= min(number(attribute(e, "max")), roster.MaxColumns); c++ {
				r.sheet.HiddenColumns = withColumn(r.sheet.HiddenColumns, c-1)
			}
		}
	case "row":
		at := r.line.Number + 1
		if n := number(attribute(e, "r")); n > 0 {
			at = n
		}
		r.line, r.column = roster.Line{Number: at, Hidden: isTrue(attribute(e, "hidden")) || attribute(e, "ht") == "0"}, -1
	case "c":
		r.column++
		if column, _, err := excelize.CellNameToCoordinates(attribute(e, "r")); err == nil {
			r.column = column - 1
		}
		r.kind, r.style = attribute(e, "t"), number(attribute(e, "s"))
		r.text, r.formula, r.value = r.text[:0], false, false
	case "f":
		r.formula = true
	case "is":
		r.value = true
	case "mergeCell":
		if a, ok := areaOf(attribute(e, "ref")); ok && len(r.merged) < maxMerged {
			r.merged = append(r.merged, a)
		}
	}
}

func (r *sheetReader) end(element, text string) error {
	switch element {
	case "v":
		r.text = append(r.text, text...)
		r.value = r.kind == "str" || strings.TrimSpace(text) != "" // a text may be empty; a number that is was never computed
	case "t":
		r.text = append(r.text, text...)
	case "c":
		return r.add()
	case "row":
		lines := r.sheet.Lines
		switch {
		case len(r.line.Cells) == 0 && len(r.line.Uncomputed) == 0:
			return nil
		case r.line.Number <= r.last: // which Excel never writes, and refuses
			return ErrDamaged
		}
		if err := bounded(r.sheet.Name, len(lines), r.line); err != nil {
			return err
		}
		r.last, r.sheet.Lines = r.line.Number, append(lines, r.line)
	}
	return nil
}

// add puts the cell that has been read into its line.
func (r *sheetReader) add() error {
	text, isNumber := r.cell()
	r.text = r.text[:0]
	if strings.TrimSpace(text) == "" && (!r.formula || r.value) {
		return nil
	}
	if r.column < 0 || r.column >= roster.MaxColumns {
		return bounded(r.sheet.Name, 0, roster.Line{Number: r.line.Number, Cells: make([]string, roster.MaxColumns+1)})
	}
	more := max(0, r.column+1-len(r.line.Cells))
	if err := r.reserve(more, len(text)); err != nil {
		return err
	}
	if !r.value && r.formula {
		r.line.Uncomputed = withColumn(r.line.Uncomputed, r.column)
		return nil
	}
	if r.formula {
		r.line.Computed = withColumn(r.line.Computed, r.column)
	}
	if isNumber {
		r.line.Numbers = withColumn(r.line.Numbers, r.column)
	}
	r.line.Cells = append(r.line.Cells, make([]string, more)...)
	r.line.Cells[r.column] = text
	return nil
}

// withColumn adds column to the sorted list columns, unless it is there already.
func withColumn(columns []int, column int) []int {
	if at, found := slices.BinarySearch(columns, column); !found {
		return slices.Insert(columns, at, column)
	}
	return columns
}

// cell gives the value of the cell that has been read, and whether it is a number.
func (r *sheetReader) cell() (text string, isNumber bool) {
	text = string(r.text)
	switch r.kind {
	case "s":
		if i, err := strconv.Atoi(text); err == nil && i >= 0 && i < len(r.strings) {
			return r.strings[i], false
		}
		return "", false
	case "b":
		return strings.ToUpper(strconv.FormatBool(isTrue(text))), false
	case "", "n":
		return r.formats.value(text, r.style)
	}
	return unescaped(text), false
}

// unescaped gives the characters that XML cannot hold and a workbook writes as "_x000D_".
func unescaped(text string) string {
	if !strings.Contains(text, "_x") {
		return text
	}
	return escape().ReplaceAllStringFunc(text, func(code string) string {
		r, _ := strconv.ParseUint(code[2:6], 16, 16) // it is four digits
		return string(rune(r))
	})
}

var escape = lazy.Regexp(`_x[0-9A-Fa-f]{4}_`)

// number reads a number of rows, columns or styles; 0 for anything else.
func number(s string) int {
	n, err := strconv.Atoi(s)
	if err != nil || n < 0 || n > excelize.TotalRows {
		return 0
	}
	return n
}

// area is a merged part of a sheet; its bounds belong to it and count from 1.
type area struct{ left, top, right, bottom int }

// areaOf reads the name of an area, such as "A1:C2".
func areaOf(ref string) (a area, ok bool) {
	from, to, ok := strings.Cut(ref, ":")
	if !ok {
		return a, false
	}
	var err, err2 error
	a.left, a.top, err = excelize.CellNameToCoordinates(from)
	a.right, a.bottom, err2 = excelize.CellNameToCoordinates(to)
	return a, err == nil && err2 == nil && a.left <= a.right && a.top <= a.bottom
}

// maxFilled is how many cells get what the first one of their merged area holds.
const maxFilled = 1_000_000

// fill gives every cell of a merged area what its first one holds: in the lines that hold anything, and as far as
// columns are read. The copies count towards the limits of the workbook.
func (b *book) fill(lines []roster.Line, merged []area) error {
	filled := 0
	for _, a := range merged {
		at, ok := slices.BinarySearchFunc(lines, a.top, func(l roster.Line, n int) int { return l.Number - n })
		if !ok {
			continue
		}
		if slices.Contains(lines[at].Uncomputed, a.left-1) {
			for below := at + 1; below < len(lines) && lines[below].Number <= a.bottom; below++ {
				if err := b.reserve(1, 0); err != nil {
					return err
				}
				lines[below].Uncomputed = withColumn(lines[below].Uncomputed, a.left-1)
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
			if err := b.reserve(more, len(value)*(right-a.left+1)); err != nil {
				return err
			}
			line.Cells = append(line.Cells, make([]string, more)...)
			line.Numbers = slices.DeleteFunc(line.Numbers, func(column int) bool {
				return a.left <= column+1 && column < right
			})
			for column := a.left - 1; column < right; column++ {
				line.Cells[column] = value
				if filled++; isNumber {
					line.Numbers = append(line.Numbers, column)
				}
			}
		}
	}
	return nil
}
