package widget

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/name"
	"thuky/meeting/slice"
)

// A Border is the frame around a pane, with its labels.
type Border struct {
	Title   string
	Note    string // styled text at the top right, such as a count
	Foot    string // text at the bottom right
	Focused bool   // the pane takes the keys
}

const (
	borderSize  = 2 // cells that a border takes of a pane's width, and lines of its height
	titleMargin = 7 // cells of a border's first line that its title cannot use
)

// Inside returns the area for text in a pane that fills f.
func Inside(f Frame) Frame { return f.WithSize(f.W-4, f.H-2) }

// Draw draws the border around lines, which may use the margin of one cell on each side.
// The result fills f. A frame of one line has only the title and the note.
func (b Border) Draw(f Frame, lines []string) []string {
	edge, title := f.Theme.Rule, f.Theme.Strong
	if b.Focused {
		edge, title = f.Theme.Focus, f.Theme.Title
	}
	rule := func(from, left, right, to string) string {
		if right != "" {
			right = " " + Truncate(right, max(f.W/2, f.W-titleMargin-2-Width(left))) + " "
		}
		if left != "" {
			left = " " + title.Render(Truncate(left, max(0, f.W-titleMargin-Width(right)))) + " "
		}
		fill := strings.Repeat("─", max(0, f.W-4-Width(left+right)))
		return edge.Render(from+"─") + left + edge.Render(fill) + right + edge.Render("─"+to)
	}
	if f.H < 2 {
		return []string{rule("─", b.Title, b.Note, "─")}
	}
	drawn, side := []string{rule("╭", b.Title, b.Note, "╮")}, edge.Render("│")
	drawn = slices.Grow(drawn, f.H)
	for _, line := range lines[:min(len(lines), f.H-borderSize)] {
		line, unused := truncateAndMeasure(line, max(0, f.W-borderSize))
		drawn = append(drawn, side+line+strings.Repeat(" ", unused)+side)
	}
	for blank := side + Fit("", f.W-borderSize) + side; len(drawn) < f.H-1; {
		drawn = append(drawn, blank)
	}
	return append(drawn, rule("╰", "", f.RenderTone(Faint, b.Foot), "╯"))
}

// A ListPane is a list in a [Border]. Only the visible rows are built.
type ListPane struct {
	Title, Note string
	Len, Cursor int
	// Row returns the styled lines of a row, for the width of f. There are at most f.H.
	Row       func(f Frame, index int) []string
	RowHeight int    // the most lines that a row takes; 0 means 1
	Empty     string // says how to start, if there are no rows
	// Header and Legend are styled lines above and below the rows, if there is space.
	Header, Legend string
}

// A Preview is a text in a [Border] that describes a selected row.
type Preview struct {
	Title, Note string
	Lines       []string // styled, and wrapped for the Inside of its pane
	Focus       int      // the line that is visible at first
}

// Panes is a column of lists, beside a preview of the row that is selected in one.
type Panes struct {
	Lists   []ListPane
	Focus   int // the index of the list that takes the keys
	Preview Preview
	Scroll  int    // the number of lines by which the user has scrolled the preview
	Query   string // words to highlight, as from name.Search
}

// The prefixes of the click targets of [Panes]. A list adds its index and that of a row,
// as in "pane 1 4". Its border is row -1.
const (
	PaneTarget    = "pane"
	PreviewTarget = "preview"
)

// SplitColumns returns the areas of the lists and the preview of [Panes] that fill f
// and the margin on each side of it.
func SplitColumns(f Frame) (lists, preview Frame) {
	const maxListWidth = 84
	f.W += borderSize
	width := f.W * 53 / 100
	if f.W >= sidebarFrom {
		width = min(f.W*47/100, maxListWidth)
	}
	return f.WithSize(width, f.H), f.WithSize(f.W-width, f.H)
}

// Draw returns the lines of the panes, which fill f and its margins.
func (p Panes) Draw(f Frame) (lines []string) {
	left, right := SplitColumns(f)
	for i, height := range p.heights(left) {
		lines = append(lines, p.drawList(left.WithSize(left.W, height), i)...)
	}
	for y, line := range p.drawPreview(right) {
		lines[y] += f.Clickable(PreviewTarget, line)
	}
	return lines
}

// heights shares the height of f among the lists. The focused list grows twice as fast as
// the others, and all share what none needs.
func (p Panes) heights(f Frame) []int {
	const least = 3 // the border and one row
	heights, needs := make([]int, len(p.Lists)), make([]int, len(p.Lists))
	for i, l := range p.Lists {
		heights[i], needs[i] = least, 2+l.neededLines(Inside(f))
	}
	free := f.H - least*len(heights)
	if free < len(heights) { // the other lists show only their titles
		heights = slices.Repeat([]int{1}, len(heights))
		heights[p.Focus] = max(1, f.H-len(heights)+1)
		return heights
	}
	turns := []int{p.Focus}
	for i := range heights {
		turns = append(turns, i)
	}
	for _, i := range slices.Repeat(turns, free) {
		if free > 0 && heights[i] < needs[i] {
			heights[i]++
			free--
		}
	}
	for i := range heights {
		heights[i] += (free + i) / len(heights)
	}
	return heights
}

// neededLines returns the number of lines that l would fill, up to about the height of f.
func (l ListPane) neededLines(f Frame) (n int) {
	switch {
	case l.Len == 0:
		return len(Wrap(l.Empty, f.W))
	case l.RowHeight <= 1 || l.Len >= f.H:
		n = l.Len
	default:
		for i := range l.Len {
			n += len(l.Row(f.WithSize(f.W, l.RowHeight), i))
		}
	}
	return n + min(1, len(l.Header)) + min(2, len(l.Legend))
}

// visibleRows returns the rows that fit in f with the cursor, and the index of the first.
// The list turns by whole pages, so that a click does not move it.
func (l ListPane) visibleRows(f Frame) (rows [][]string, first int) {
	rowFrame := f.WithSize(f.W, max(1, min(l.RowHeight, f.H)))
	fill := func() {
		rows = nil
		for i, free := first, f.H; i < l.Len && free > 0; i++ {
			rows = append(rows, l.Row(f.WithSize(f.W, min(rowFrame.H, free)), i))
			free -= len(rows[i-first])
		}
	}
	fill()
	if l.Cursor >= len(rows) {
		page := max(1, f.H/rowFrame.H)
		first = min(l.Cursor/page*page, max(0, l.Len-page))
		fill()
	}
	return rows, first
}

func (p Panes) drawList(f Frame, index int) []string {
	const minHeightForHeader = 4
	l, inside := p.Lists[index], Inside(f)
	var lines []string
	if l.Len == 0 {
		lines = Indent(StyleLines(f.Theme.Dim, FirstLines(l.Empty, inside.W, max(1, inside.H))), 1)
	} else if l.Header != "" && inside.H >= min(minHeightForHeader, l.Len+1) {
		lines = []string{" " + l.Header}
	}

	rows, first := l.visibleRows(inside.WithSize(inside.W, inside.H-len(lines)))
	rowAt := map[int]int{} // by line of the pane
	for i, row := range rows {
		mark := "▸"
		for _, line := range row {
			if index == p.Focus && first+i == l.Cursor {
				line = f.Theme.Selected.Render(Fit(mark+ansi.Strip(line), f.W-2))
			} else {
				line = " " + Highlight(f, line, p.Query)
			}
			lines, mark = append(lines, line), " "
			rowAt[len(lines)] = first + i + 1
		}
	}

	if l.Legend != "" && l.Len > 0 {
		lines = append(lines, "", " "+l.Legend)
	}

	hidden := hiddenLabel(first, l.Len-first-len(rows))
	drawn := Border{Title: l.Title, Note: l.Note, Foot: hidden, Focused: index == p.Focus}.Draw(f, lines)
	for y := range drawn {
		drawn[y] = f.Clickable(fmt.Sprint(PaneTarget, " ", index, " ", rowAt[y]-1), drawn[y])
	}
	return drawn
}

// hiddenLabel says how many rows are above and below the visible ones.
func hiddenLabel(above, below int) (label string) {
	if above > 0 {
		label = fmt.Sprint("↑ ", above, " ")
	}
	if below > 0 {
		label += fmt.Sprint("↓ ", below)
	}
	return strings.TrimSpace(label)
}

// Top returns the first visible line of the preview in an area of the given height, after
// scrolling by the given number of lines.
func (p Preview) Top(height, scroll int) int {
	last, top := max(0, len(p.Lines)-height), 0
	if p.Focus > height*2/3 {
		top = min(p.Focus-height/3, last)
	}
	return min(max(0, top+scroll), last)
}

func (p Panes) drawPreview(f Frame) []string {
	height, border := Inside(f).H, Border{Title: p.Preview.Title, Note: p.Preview.Note}
	rest := p.Preview.Lines[p.Preview.Top(height, p.Scroll):]
	if len(rest) > height {
		rest, border.Foot = rest[:height], "↓ PgDn"
	}
	lines := slice.Map(rest, func(line string) string { return " " + Highlight(f, line, p.Query) })
	return border.Draw(f, lines)
}

// Highlight underlines each word of a styled line that starts with a word of query, which
// comes from [name.Search].
func Highlight(f Frame, line, query string) string {
	wanted := strings.Fields(query)
	if len(wanted) == 0 {
		return line
	}
	var out strings.Builder
	style := "" // the last escape sequence
	for line != "" {
		end := strings.IndexFunc(line+" ", func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.N) })
		key, part := name.Search(line[:end]), line[:end]
		switch {
		case line[0] == ansi.ESC:
			end = max(1, strings.IndexByte(line, 'm')+1)
			style, part = line[:end], line[:end]
		case end == 0:
			_, end = utf8.DecodeRuneInString(line)
			part = line[:end]
		case slices.ContainsFunc(wanted, func(word string) bool { return strings.HasPrefix(key, word) }):
			part = ansi.Style{}.Underline(true).String() + f.Theme.Strong.Render(part) + ansi.ResetStyle + style
		}
		out.WriteString(part)
		line = line[end:]
	}
	return out.String()
}

// A Line is a text between a styled label, such as a date, and a styled tag at the right.
type Line struct {
	Label string
	Text  Span
	Tag   string
}

// Draw wraps l to the width of f, on at most maxLines lines. If the tag leaves too little
// width, it takes a line of its own or is left out.
func (l Line) Draw(f Frame, maxLines int) []string {
	const minText, minWrapped = 8, 22 // cells
	margin, width := l.Label, max(1, f.W-Width(l.Label))
	beside := width - Width(l.Tag) - 1
	var lines []string
	switch {
	case maxLines <= 1:
		lines = []string{Truncate(l.Text.Text, width)}
	case l.Tag == "":
		lines = FirstLines(l.Text.Text, width, maxLines)
	case beside >= min(minWrapped, Width(l.Text.Text)):
		lines = FirstLines(l.Text.Text, beside, maxLines)
	default:
		return append(Line{l.Label, l.Text, ""}.Draw(f, maxLines-1), FitRight(l.Tag, f.W))
	}
	for i, line := range lines {
		if strings.HasSuffix(line, "……") && i == maxLines-1 {
			line = strings.TrimSuffix(line, "…")
		}
		lines[i], margin = margin+f.RenderTone(l.Text.Tone, line), strings.Repeat(" ", Width(l.Label))
	}
	if l.Tag != "" && beside >= minText && len(lines) > 0 {
		lines[0] = JoinLeftRight(lines[0], l.Tag, f.W)
	}
	return lines
}
