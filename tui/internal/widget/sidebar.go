package widget

import (
	"slices"
	"strings"

	"thuky/meeting"
)

// A Sidebar is the pane on the left of every screen of a meeting. It has the agenda, above
// the totals of people and actions.
type Sidebar struct {
	Border
	Rows           []SidebarRow
	Empty          string // says how to start, if there are no rows
	Anchor         int    // the index of the row that stays in view
	HasCursor      bool   // the row at Anchor is selected
	IsAnchorStrong bool   // the row at Anchor has the editor's cursor
	// Target, if set, returns the click target of a row.
	Target func(index int) string

	Totals []string // styled
	// Lists, if set, returns lines that replace Totals, or nil to keep them. The rows
	// leave the given number of lines of f spare.
	Lists func(f Frame, spare int) []string
}

// A SidebarRow is an agenda item, or a piece of business below one.
type SidebarRow struct {
	Item       meeting.ID
	Label      string // styled: the mark, the number and any indent
	Text       Span
	Shaded     bool
	IsBusiness bool
	Folding    Folding
}

// A Folding says when the sidebar hides a row. The item that has the cursor keeps all its rows.
type Folding int

// The foldings, from the least eager.
const (
	NeverFolds Folding = iota
	FoldsIfShort
	AlwaysFolds
)

// folded returns s without the rows that fold in a list of the given size. Space is short if the
// list would scroll, or if folding lets it show every title in full.
func (s Sidebar) folded(width, height int) Sidebar {
	most, fewest := s.without(AlwaysFolds), s.without(FoldsIfShort)
	showsTitles := func(s Sidebar) bool {
		_, areWhole := fitTitles(s.Rows, width, height)
		return areWhole
	}
	if len(most.Rows) > height || (len(fewest.Rows) < len(most.Rows) && !showsTitles(most) && showsTitles(fewest)) {
		return fewest
	}
	return most
}

// without returns s without the rows that fold at least as eagerly as folding.
func (s Sidebar) without(folding Folding) Sidebar {
	if !slices.ContainsFunc(s.Rows, func(r SidebarRow) bool { return r.Folding >= folding }) {
		return s
	}

	rest, indices := s, make([]int, 0, len(s.Rows))
	rest.Rows = make([]SidebarRow, 0, len(s.Rows))
	for i, r := range s.Rows {
		if i == s.Anchor {
			rest.Anchor = len(indices)
		}
		if r.Folding < folding || (s.HasCursor && s.Anchor >= 0 && r.Item == s.Rows[s.Anchor].Item) {
			rest.Rows, indices = append(rest.Rows, r), append(indices, i)
		}
	}

	if s.Target != nil {
		rest.Target = func(i int) string { return s.Target(indices[i]) }
	}
	return rest
}

// Draw returns the lines of the pane, which fill f.
func (s Sidebar) Draw(f Frame) []string {
	inside, foot := Inside(f), Indent(s.Totals, 1)
	s = s.folded(inside.W, inside.H-len(foot)-1)
	if s.Lists != nil {
		if lists := s.Lists(inside, inside.H-len(s.Rows)-1); lists != nil {
			foot = lists
		}
	}
	if len(foot) > 0 {
		foot = append([]string{footRule(f.WithSize(f.W-borderSize, 1))}, Indent(foot, 1)...)
	}
	height := max(1, inside.H-len(foot))
	from := max(0, min(s.Anchor-height/2, len(s.Rows)-height))
	visible := s.Rows[from:min(len(s.Rows), from+height)]
	lines := make([]string, 0, f.H)
	titles, _ := fitTitles(visible, inside.W, height)
	for i, title := range titles {
		lines = append(lines, s.drawRow(f, from+i, title)...)
	}
	if len(s.Rows) == 0 {
		lines = Indent(StyleLines(f.Theme.Dim, FirstLines(s.Empty, inside.W-2, height)), 2)
	}
	s.Foot = hiddenLabel(from, len(s.Rows)-from-len(visible))
	if Width(s.Title+s.Note)+titleMargin+2 > f.W {
		s.Note = ""
	}
	return s.Border.Draw(f, slices.Concat(lines, make([]string, height-len(lines)), foot))
}

// fitTitles returns the lines of the text of each row. The titles of items wrap only if all
// of them then fit in the given height. A few lines stay free for business, so that the
// titles keep their shape as the meeting moves on. areWhole is false if an item's title is cut.
func fitTitles(rows []SidebarRow, width, height int) (titles [][]string, areWhole bool) {
	titles, reserved := make([][]string, len(rows)), 3
	for _, r := range rows {
		if r.IsBusiness && reserved > 0 {
			reserved--
		}
	}
	spare := height - len(rows) - reserved
	for i, r := range rows {
		if free := max(1, width-Width(r.Label)); spare >= 0 && !r.IsBusiness && Width(r.Text.Text) > free {
			titles[i] = Wrap(r.Text.Text, free)
			spare -= len(titles[i]) - 1
		}
	}

	areWhole = true
	for i, r := range rows {
		if spare < 0 || titles[i] == nil {
			titles[i] = []string{Truncate(r.Text.Text, max(1, width-Width(r.Label)))}
			areWhole = areWhole && (r.IsBusiness || titles[i][0] == r.Text.Text)
		}
	}
	return titles, areWhole
}

// drawRow draws the row at index, given the lines of its text, for a pane that fills f.
func (s Sidebar) drawRow(f Frame, index int, title []string) (lines []string) {
	r := s.Rows[index]
	if s.IsAnchorStrong && index == s.Anchor {
		r.Text.Tone = Strong
	}

	cursor := cursorMarkBefore(r.Label)
	for _, words := range title {
		line := r.Label + f.RenderTone(r.Text.Tone, words)
		if s.HasCursor && index == s.Anchor {
			line = f.Theme.Selected.Render(Fit(cursor+Strip(line), f.W-borderSize))
		} else if r.Shaded {
			line = StyleNested(f.Theme.Shade, Fit(" "+line, f.W-borderSize))
		} else {
			line = " " + line
		}
		if f.MarkClicks && s.Target != nil {
			line = f.Clickable(s.Target(index), Fit(line, f.W-borderSize))
		}
		lines, cursor, r.Label = append(lines, line), " ", strings.Repeat(" ", Width(r.Label))
	}
	return lines
}
