package export

import (
	"strings"
	"unicode/utf8"

	"thuky/meeting/paper"
)

// A columnFormat describes the number format and width that suit all cells of a
// column.
type columnFormat struct {
	numeric  bool // has at least one number, and no other text
	decimals int
	grouped  bool
	percent  bool
	width    int // longest line, in characters
}

// columnFormats returns the format of each column of t. A column that mixes
// percentages with other numbers is not numeric.
func (b workbook) columnFormats(t paper.Table) []columnFormat {
	columns := make([]columnFormat, len(t.Columns))
	for i, c := range t.Columns {
		numbers, percents, allNumbers := 0, 0, true
		if !t.NoHeader {
			columns[i].widenToFit(c.Title)
		}
		for _, row := range t.Rows {
			s := cleanText(row[i])
			columns[i].widenToFit(s)
			s = strings.TrimSpace(s)
			if s == "" || !allNumbers {
				continue
			}
			f, ok := b.typography.parseNumber(s)
			if !ok {
				allNumbers = false
				continue
			}
			numbers++
			if f.percent {
				percents++
			}
			columns[i].decimals = max(columns[i].decimals, f.decimals)
			columns[i].grouped = columns[i].grouped || f.grouped
		}
		columns[i].percent = percents > 0
		columns[i].numeric = allNumbers && numbers > 0 && (percents == 0 || percents == numbers)
	}
	return columns
}

func (c *columnFormat) widenToFit(s string) {
	for line := range strings.SplitSeq(s, "\n") {
		c.width = max(c.width, utf8.RuneCountInString(line))
	}
}

// displayWidth returns the width to give the column in a worksheet, in
// characters.
func (c columnFormat) displayWidth() float64 {
	const narrow, wide, margin = 5, 60, 2
	return float64(min(max(c.width, narrow), wide) + margin)
}
