package paper

import (
	"fmt"
	"slices"
	"strconv"

	"thuky/meeting/lang"
)

// markList is a list of marks: a row a paper or a unit, a column a name on the ballot.
type markList struct {
	name  string   // what the marks are about; may be empty
	leads []Column // of what stands before the marks
	names []string
	rows  []markRow
}

// markRow is one row: what stands before the marks, the marks as shown, and a remark.
type markRow struct {
	lead  []string
	marks []string
	note  string
}

// How many names a page takes side by side, and how many of them with their names in full as heads.
const (
	mostAcross = 10
	mostNamed  = 5
)

// markTables writes the list, in several tables where there are many names; a column is then headed by the name's number.
func (w *writer) markTables(s markList) {
	if len(s.names) > mostNamed {
		var key []string
		for i, n := range s.names {
			key = append(key, fmt.Sprintf("(%d) %s", i+1, n))
		}
		w.say("%s", w.in(lang.Text{"Các cột theo số thứ tự trong danh sách: %s.", "The columns are numbered: %s."}, list(key)))
	}
	noted := slices.ContainsFunc(s.rows, func(r markRow) bool { return r.note != "" })
	for from := 0; from < len(s.names); from += mostAcross {
		to := min(from+mostAcross, len(s.names))
		t := Table{Name: s.name, Columns: slices.Clone(s.leads)}
		for i := from; i < to; i++ {
			t.Columns = append(t.Columns, s.column(i))
		}
		last := noted && to == len(s.names)
		if last {
			t.Columns = append(t.Columns, Column{Title: w.in(remarkColumn), Width: 6})
		}
		for _, r := range s.rows {
			row := append(slices.Clone(r.lead), r.marks[from:to]...)
			if last {
				row = append(row, r.note)
			}
			t.Rows = append(t.Rows, row)
		}
		w.add(t)
	}
}

func (s markList) column(i int) Column {
	c := Column{Title: s.names[i], Width: 5, Align: Center}
	if len(s.names) > mostNamed {
		c.Title, c.Width = "("+strconv.Itoa(i+1)+")", 2
	}
	return c
}
