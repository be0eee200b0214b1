package worddiff

import (
	"slices"
	"strings"

	"thuky/meeting/markup"
)

// The marks that follow a bar in a merged cell.
const (
	CopyMark = "^^" // the cell continues the one above, and has a copy of its text
	WideMark = "<<" // the cell continues the one before it, and is empty
)

// The arrows that show the further parts of a merged cell.
const (
	UpArrow   = "↑"
	leftArrow = "←"
)

const upBar, leftBar = "|" + CopyMark, "|" + WideMark

// Readable returns a line of an [Outcome] without merge marks. An arrow stands for a merged cell above.
func Readable(source string) string {
	cells := strings.Split(source, "|")
	for i, cell := range cells {
		if i > 0 && strings.HasPrefix("|"+cell, upBar+" ") {
			cells[i] = " " + UpArrow + " "
		}
	}
	return markup.WithoutMergeMarks(strings.Join(cells, "|"))
}

// withArrows returns a copy of cells that has arrow in the given columns.
func withArrows(cells []string, columns []int, arrow string) []string {
	cells = slices.Clone(cells)
	for _, x := range columns {
		cells[x] = arrow
	}
	return cells
}

// formatRow returns the table row u as markup, with its cells merged as in the Word file.
func (u unit) formatRow() string {
	var row strings.Builder
	for x, cell := range u.Cells {
		bar := "|"
		switch {
		case slices.Contains(u.MergedUp, x):
			bar = upBar
		case slices.Contains(u.MergedLeft, x):
			bar = leftBar
		}
		row.WriteString(strings.TrimSpace(bar+" "+strings.ReplaceAll(cell, "|", `\|`)) + " ")
	}
	return row.String() + "|"
}

// isMergedLike reports whether u and other continue the same merged cells, with the same texts.
func (u unit) isMergedLike(other unit) bool {
	isSameCopy := func(x, y int) bool { return x == y && u.Cells[x] == other.Cells[y] }
	return slices.EqualFunc(u.MergedUp, other.MergedUp, isSameCopy) && slices.Equal(u.MergedLeft, other.MergedLeft)
}

// joinMergedRows returns blocks with the rows of a merged cell as one block, if its text or extent changed.
// Accepting only some of them could print that cell twice.
func (x *comparison) joinMergedRows(blocks []block) (joined []block) {
	for _, k := range blocks {
		if k.relation == same && !x.sent[k.a.from].isMergedLike(x.back[k.b.from]) {
			k.relation = edited
		}

		last := len(joined) - 1
		bothChanged := last >= 0 && joined[last].relation != same && k.relation != same
		if bothChanged && !continuingRow(x.sent, k.a.from).isMergedLike(continuingRow(x.back, k.b.from)) {
			joined[last].a.to, joined[last].b.to, joined[last].relation = k.a.to, k.b.to, edited
		} else {
			joined = append(joined, k)
		}
	}
	return joined
}

// groupDeletedRows divides the indexes of deleted units into corrections. A row joins the one above if it
// continues a cell that starts in that correction, because it could not stay behind alone.
func (x *comparison) groupDeletedRows(deleted []int) (groups [][]int) {
	var outer []int // the columns whose merged cells start above the last group
	for n, i := range deleted {
		continued := x.sent[i].MergedUp
		startsInGroup := func(column int) bool { return !slices.Contains(outer, column) }
		if n == 0 || deleted[n-1] != i-1 || !slices.ContainsFunc(continued, startsInGroup) {
			groups, outer = append(groups, []int{i}), continued
			continue
		}

		groups[len(groups)-1] = append(groups[len(groups)-1], i)
		outer = slices.DeleteFunc(slices.Clone(continued), startsInGroup)
	}
	return groups
}

// continuingRow returns the unit at index i if it exists and shares a cell with the row above.
// Otherwise it returns the zero unit.
func continuingRow(units []unit, i int) unit {
	if i == len(units) || len(units[i].MergedUp) == 0 {
		return unit{}
	}
	return units[i]
}

// withoutEqualLastRows returns sent and back without the further rows of a corrected merged cell,
// which show no change of their own.
func withoutEqualLastRows(sent, back []unit) (_, _ []unit) {
	for len(sent) > 1 && len(back) > 1 && sent[len(sent)-1].shown() == back[len(back)-1].shown() {
		sent, back = sent[:len(sent)-1], back[:len(back)-1]
	}
	return sent, back
}

// dividesMergedCell reports whether replacing the present lines in s with sources would cut a row
// off from its merged cell. For example, a reviewer's new row may have a sum that was corrected since.
func (x *resolver) dividesMergedCell(s span, sources []string) bool {
	above, below := sourcesOf(x.now[max(0, s.from-1):s.from]), sourcesOf(x.now[s.to:min(len(x.now), s.to+1)])
	before := countStrayCopies(slices.Concat(above, sourcesOf(x.now[s.from:s.to]), below))
	return countStrayCopies(slices.Concat(above, sources, below)) > before
}

// countStrayCopies counts the cells in lines that are marked as continuing the cell above, but print alone.
func countStrayCopies(lines []string) int {
	strays := strings.Count(strings.Join(lines, "\n"), upBar+" ")
	if strays == 0 {
		return 0
	}

	for _, b := range markup.Parse(lines) {
		if b.Table != nil {
			for _, m := range b.Table.Merges {
				strays -= m.Rows - 1
			}
		}
	}
	return strays
}
