package sheet

import (
	"encoding/csv"
	"io"
	"strings"

	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper/document"
)

// byteOrderMark makes Excel read a file as UTF-8.
const byteOrderMark = "\ufeff"

// WriteCSV writes t to w with the given field separator. It writes nothing if
// t is malformed.
func WriteCSV(w io.Writer, t document.Table, separator rune) error {
	if err := layout.CheckTable(t); err != nil {
		return err
	}
	if _, err := io.WriteString(w, byteOrderMark); err != nil {
		return err
	}

	lines := csv.NewWriter(w) // keeps its first error for Flush
	lines.UseCRLF, lines.Comma = true, separator
	cells := make([]string, len(t.Columns))
	write := func(row []string) error {
		for i, s := range row {
			cells[i] = typeface.CleanText(s)
			if LooksLikeFormula(cells[i]) {
				cells[i] = "'" + cells[i]
			}
		}
		return lines.Write(cells)
	}

	if !t.NoHeader {
		if err := write(layout.ColumnTitles(t)); err != nil {
			return err
		}
	}
	for _, row := range t.Rows {
		if err := write(row); err != nil {
			return err
		}
	}
	lines.Flush()
	return lines.Error()
}

// LooksLikeFormula reports whether a spreadsheet would treat s as a formula
// when the file is opened or the cell is edited. A signed number is not a
// formula.
func LooksLikeFormula(s string) bool {
	if s == "" {
		return false
	}
	for _, printed := range []string{s, swapSeparators.Replace(s)} {
		if _, number := parseCommaDecimal(printed); number {
			return false
		}
	}
	return strings.ContainsAny(s[:1], "=+-@\t\r") || strings.IndexAny(s, "＝＋－＠−") == 0
}
