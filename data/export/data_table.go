package export

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"thuky/meeting/paper"
)

// A dataTable is a table with at least one non-blank row, prepared for export
// to a spreadsheet.
type dataTable struct {
	paper.Table

	heading string // heading of the section that contains the table; may be empty
	name    string // unique in the document: the caption, the name, or "Table 2"
}

// dataTables returns the tables of d that have content, in reading order.
//
// If d.Unpaged is set, identical tables are returned only once. That flag marks
// a document without page numbers, such as a set of ballot papers, which
// repeats the same table for every voter. In other documents, identical tables
// describe different things and are all returned.
func dataTables(d paper.Document) []dataTable {
	var tables []dataTable
	taken, heading, label := map[string]bool{}, "", typographyOf(d).tableLabel
	for _, b := range allBlocks(d) {
		if h, ok := b.(paper.Heading); ok {
			heading = h.Text
		}
		t, ok := b.(paper.Table)
		if t.Data != nil {
			t = *t.Data
		}
		if !ok || !slices.ContainsFunc(t.Rows, hasNonBlankCell) {
			continue
		}
		if d.Unpaged && containsTable(tables, t) {
			continue
		}
		name := strings.TrimSpace(oneLine(cmp.Or(t.Caption, t.Name)))
		if name == "" || taken[name] {
			name = strings.TrimSpace(fmt.Sprintf("%s %s %d", name, label, len(tables)+1))
		}
		taken[name] = true
		tables = append(tables, dataTable{t, heading, name})
	}
	return tables
}

func hasNonBlankCell(row []string) bool {
	return slices.ContainsFunc(row, func(s string) bool { return strings.TrimSpace(s) != "" })
}

func containsTable(tables []dataTable, t paper.Table) bool {
	for _, other := range tables {
		if len(other.Rows) == len(t.Rows) && reflect.DeepEqual(other.Table, t) {
			return true
		}
	}
	return false
}
