package prose

import (
	"fmt"
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
)

// MarkGrid is a table with a row for each ballot paper or member, and a column
// for each candidate or criterion.
type MarkGrid struct {
	Name, Caption string // of each table; either may be empty
	Content       GridContent
	LeadColumns   []document.Column // the columns before the marks
	Names         []string
	Rows          []MarkRow
}

// MarkRow is one row of a MarkGrid: the leading cells, the marks, and a remark.
type MarkRow struct {
	Lead  []string
	Marks []string
	Note  string
}

// GridContent describes how many columns of a MarkGrid fit across a page, and how wide
// they are below a name and below a number.
type GridContent struct{ perTable, namedWidth, numberedWidth int }

// The contents of a grid.
var (
	SignsGrid   = GridContent{10, 5, 2}
	ScoresGrid  = GridContent{10, 7, 3}
	NamesGrid   = GridContent{1, 9, 9}
	AmountsGrid = GridContent{4, 6, 6} // numbers of votes
)

// MaxNamedColumns is the largest number of columns that are headed by full
// names. More are headed by numbers.
const MaxNamedColumns = 5

// CandidatesKey introduces the key to columns that stand for candidates.
var CandidatesKey = lang.Text{"Các cột theo số thứ tự trong danh sách", "The columns are numbered"}

// WriteMarkGrid writes grid, in several tables if it is too wide. If the columns
// are headed by numbers instead of names, a key with the given label comes first.
func (w *Writer) WriteMarkGrid(grid MarkGrid, keyLabel lang.Text) {
	var key []string
	columns := make([]document.Column, len(grid.Names))
	for i, name := range grid.Names {
		columns[i] = document.Column{Title: name, Width: grid.Content.namedWidth, Align: document.Center}
		if len(columns) > MaxNamedColumns {
			columns[i].Title, columns[i].Width = fmt.Sprintf("(%d)", i+1), grid.Content.numberedWidth
			key = append(key, columns[i].Title+" "+name)
		}
	}
	if key != nil {
		w.WriteParagraphf("%s: %s.", w.Localise(keyLabel), JoinSemicolons(key))
	}
	hasNotes := slices.ContainsFunc(grid.Rows, func(r MarkRow) bool { return r.Note != "" })
	for from := 0; from < len(columns); from += grid.Content.perTable {
		to := min(from+grid.Content.perTable, len(columns))
		t := document.Table{Name: grid.Name, Caption: grid.Caption}
		if grid.Caption != "" && to-from < len(columns) {
			t.Caption += fmt.Sprintf(" (%d - %d)", from+1, to)
		}
		t.Columns = slices.Concat(grid.LeadColumns, columns[from:to])
		if hasNotes && to == len(columns) {
			t.Columns = append(t.Columns, w.Column(RemarkColumn, 6))
		}
		for _, r := range grid.Rows {
			t.Rows = append(t.Rows, slices.Concat(r.Lead, r.Marks[from:to], []string{r.Note})[:len(t.Columns)])
		}
		w.WriteBlocks(t)
	}
}
