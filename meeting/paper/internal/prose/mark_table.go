package prose

import (
	"fmt"
	"slices"
	"strconv"

	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
)

// MarkGrid is a table of marks, with a row for each ballot paper or member and
// a column for each candidate.
type MarkGrid struct {
	Name        string            // becomes Table.Name; may be empty
	LeadColumns []document.Column // the columns before the marks
	Names       []string
	Rows        []MarkRow
	HasAmounts  bool // the marks are numbers of votes, which need wider columns
}

// MarkRow is one row of a MarkGrid: the leading cells, the marks, and a remark.
type MarkRow struct {
	Lead  []string
	Marks []string
	Note  string
}

const (
	// MaxColumnsPerTable is the number of candidates or criteria that fit
	// across a page.
	MaxColumnsPerTable = 10
	// maxAmountColumns is the number of columns with amounts that fit across a page.
	maxAmountColumns = 4
	// MaxNamedColumns is the largest number of columns that are headed by full
	// names. More are headed by numbers.
	MaxNamedColumns = 5
)

// WriteVoteMarkTables writes a table of how each ballot paper or member voted
// on each candidate. It splits the table if there are many candidates. If the
// columns are headed by numbers instead of names, a legend comes first.
func (w *Writer) WriteVoteMarkTables(grid MarkGrid) {
	if len(grid.Names) > MaxNamedColumns {
		var key []string
		for i, n := range grid.Names {
			key = append(key, fmt.Sprintf("(%d) %s", i+1, n))
		}
		w.WriteParagraph(
			w.Localise(lang.Text{"Các cột theo số thứ tự trong danh sách: %s.", "The columns are numbered: %s."},
				JoinSemicolons(key)))
	}
	hasNotes := slices.ContainsFunc(grid.Rows, func(r MarkRow) bool { return r.Note != "" })
	perTable := MaxColumnsPerTable
	if grid.HasAmounts {
		perTable = maxAmountColumns
	}
	for from := 0; from < len(grid.Names); from += perTable {
		to := min(from+perTable, len(grid.Names))
		t := document.Table{Name: grid.Name, Columns: slices.Clone(grid.LeadColumns)}
		for i := from; i < to; i++ {
			t.Columns = append(t.Columns, grid.candidateColumnAt(i))
		}
		withNotes := hasNotes && to == len(grid.Names)
		if withNotes {
			t.Columns = append(t.Columns, document.Column{Title: w.Localise(RemarkColumn), Width: 6})
		}
		for _, r := range grid.Rows {
			row := append(slices.Clone(r.Lead), r.Marks[from:to]...)
			if withNotes {
				row = append(row, r.Note)
			}
			t.Rows = append(t.Rows, row)
		}
		w.WriteBlocks(t)
	}
}

func (g MarkGrid) candidateColumnAt(i int) document.Column {
	c := document.Column{Title: g.Names[i], Width: 5, Align: document.Center}
	if len(g.Names) > MaxNamedColumns {
		c.Title, c.Width = "("+strconv.Itoa(i+1)+")", 2
	}
	if g.HasAmounts {
		c.Width = 6
	}
	return c
}
