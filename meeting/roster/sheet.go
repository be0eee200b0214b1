package roster

// The bounds of what is read as a roster. The largest real one has a row for each of some thousand delegates.
const (
	MaxLines   = 20_000 // that hold anything, of a sheet
	MaxColumns = 200
	MaxCell    = 32_767 // runes: what Excel keeps in a cell
)

// MaxImportedCells is the most filled cells that a list may have in the columns
// that are imported. Each one becomes a score or a problem, and takes a few
// hundred bytes of memory. Ignored columns do not count.
const MaxImportedCells = 1_000_000

// Sheet is a table as a file holds it, without any meaning.
type Sheet struct {
	Name     string // within the workbook; "" of a file that is one table
	File     string // what the file is called, "" where it has no name
	Encoding string // in which its letters stood in the file, by the name that --encoding takes; "" of a workbook without such fonts
	Hidden   bool   // in the workbook
	Open     bool   // it was in front when the workbook was saved
	Lines    []Line // those that hold anything, from the top

	HiddenColumns []int // from 0
}

// Line is one row of a Sheet.
type Line struct {
	Number     int      // within the file or the sheet, from 1
	Hidden     bool     // in the workbook
	Cells      []string // their values, each clean (name.Normalize), from the first column on; that of a merged area is in each of its cells
	Width      int      // cells that there are in a CSV, empty ones at the end included
	Numbers    []int    // the columns, from 0, whose cell is a number and no text: digits, and a point before its decimals
	Computed   []int    // the columns, from 0, whose cell is the value that a formula has in the file
	Uncomputed []int    // the columns, from 0, whose formula has no value in the file
}

// cell gives the text in a column, "" where the line is shorter.
func (l Line) cell(column int) string {
	if column < 0 || column >= len(l.Cells) {
		return ""
	}
	return l.Cells[column]
}
