package paper

import (
	"fmt"
	"slices"
	"strconv"

	"thuky/meeting/lang"
)

// markGrid is a table of marks, with a row for each ballot paper or member and
// a column for each candidate.
type markGrid struct {
	name        string   // becomes Table.Name; may be empty
	leadColumns []Column // the columns before the marks
	names       []string
	rows        []markRow
	hasAmounts  bool // the marks are numbers of votes, which need wider columns
}

// markRow is one row of a markGrid: the leading cells, the marks, and a remark.
type markRow struct {
	lead  []string
	marks []string
	note  string
}

const (
	// maxColumnsPerTable is the number of candidates or criteria that fit
	// across a page.
	maxColumnsPerTable = 10
	// maxAmountColumns is the number of columns with amounts that fit across a page.
	maxAmountColumns = 4
	// maxNamedColumns is the largest number of columns that are headed by full
	// names. More are headed by numbers.
	maxNamedColumns = 5
)

// writeVoteMarkTables writes a table of how each ballot paper or member voted
// on each candidate. It splits the table if there are many candidates. If the
// columns are headed by numbers instead of names, a legend comes first.
func (w *writer) writeVoteMarkTables(grid markGrid) {
	if len(grid.names) > maxNamedColumns {
		var key []string
		for i, n := range grid.names {
			key = append(key, fmt.Sprintf("(%d) %s", i+1, n))
		}
		w.writeParagraph(
			w.localise(lang.Text{"Các cột theo số thứ tự trong danh sách: %s.", "The columns are numbered: %s."},
				joinSemicolons(key)))
	}
	hasNotes := slices.ContainsFunc(grid.rows, func(r markRow) bool { return r.note != "" })
	perTable := maxColumnsPerTable
	if grid.hasAmounts {
		perTable = maxAmountColumns
	}
	for from := 0; from < len(grid.names); from += perTable {
		to := min(from+perTable, len(grid.names))
		t := Table{Name: grid.name, Columns: slices.Clone(grid.leadColumns)}
		for i := from; i < to; i++ {
			t.Columns = append(t.Columns, grid.candidateColumnAt(i))
		}
		withNotes := hasNotes && to == len(grid.names)
		if withNotes {
			t.Columns = append(t.Columns, Column{Title: w.localise(remarkColumn), Width: 6})
		}
		for _, r := range grid.rows {
			row := append(slices.Clone(r.lead), r.marks[from:to]...)
			if withNotes {
				row = append(row, r.note)
			}
			t.Rows = append(t.Rows, row)
		}
		w.writeBlocks(t)
	}
}

func (g markGrid) candidateColumnAt(i int) Column {
	c := Column{Title: g.names[i], Width: 5, Align: Center}
	if len(g.names) > maxNamedColumns {
		c.Title, c.Width = "("+strconv.Itoa(i+1)+")", 2
	}
	if g.hasAmounts {
		c.Width = 6
	}
	return c
}
