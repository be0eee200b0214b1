package roster

import "thuky/meeting/lang"

// Place describes the location of a cell for the user. If a worksheet name is
// given, it uses a reference such as B3; otherwise it gives the row and column.
// Lines and columns are numbered from 1, and column 0 means the whole line.
func Place(sheet string, line, column int) lang.Text {
	where := describeCell(sheet != "", line, column)
	if sheet != "" {
		where = lang.Text{"trang “%s”, %s", "worksheet “%s”, %s"}.With(sheet, where)
	}
	return where
}

// describeCell describes the position of a cell for the user: as a reference
// such as B3 if grid is set, and otherwise by row and column.
func describeCell(grid bool, line, column int) lang.Text {
	switch {
	case grid && column > 0:
		return lang.Text{"ô %s%d", "cell %s%d"}.With(ColumnName(column), line)
	case column > 0:
		return lang.Text{"dòng %d, cột %d", "row %d, column %d"}.With(line, column)
	}
	return lang.Text{"dòng %d", "row %d"}.With(line)
}

// ColumnName returns the spreadsheet name of a column numbered from 1, such as
// A, Z or AA.
func ColumnName(column int) string {
	name := ""
	for ; column > 0; column = (column - 1) / 26 {
		name = string(rune('A'+(column-1)%26)) + name
	}
	return name
}
