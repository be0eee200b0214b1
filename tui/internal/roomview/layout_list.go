package roomview

import (
	"slices"

	"thuky/tui/internal/roomview/letters"
)

// largeColumns sets the rows in two columns of large letters of the given size. It
// returns an empty block if they do not fit the width, or a letter has no glyph.
func (l *layout) largeColumns(size letters.Size) block {
	gap := textRun{Line: letters.Line{Width: 3 * size.XHeight}, large: true}
	column := l.typesetter
	column.width = (l.width - gap.Width) / 2
	entries := column.typesetTable(size, l.Rows)
	all := block{lines: slices.Concat(entries...)}
	hasPlainText := slices.ContainsFunc(all.lines, func(ln line) bool {
		return slices.ContainsFunc(ln.runs, func(r textRun) bool { return !r.large })
	})
	wraps := len(all.lines) > len(entries) && size.XHeight > l.sizes[0].XHeight
	if len(entries) < 2 || hasPlainText || wraps {
		return block{}
	}
	left := 1 // the number of entries in the left column
	for left < len(entries)-1 && 2*len(slices.Concat(entries[:left]...)) < len(all.lines) {
		left++
	}
	gap.x = all.width()
	return block{sideBySide([][]line{slices.Concat(entries[:left]...), slices.Concat(entries[left:]...)}, gap), true}
}

// A spacing is a number of blank lines, which follow each group of entries of a list.
type spacing struct{ blanks, group int }

var doubleSpacing = spacing{blanks: 1, group: 1}

// apply returns the lines of entries, which are ordinary text, with the blank lines.
func (s spacing) apply(entries [][]line) (spaced block) {
	var blank line
	blank.addRun(textRun{Line: letters.Line{Ascent: 2}}, 0)
	for i, e := range entries {
		if i > 0 && i%s.group == 0 {
			spaced.lines = append(spaced.lines, slices.Repeat([]line{blank}, s.blanks)...)
		}
		spaced.lines = append(spaced.lines, e...)
	}
	return spaced
}

// spreadOut returns the lines of entries with the widest spacing that fits the given
// height. A preview has double spacing or none.
func (l *layout) spreadOut(entries [][]line, height int) []line {
	spacings := []spacing{{3, 1}, {2, 1}, doubleSpacing, {1, 2}, {1, 3}, {1, 5}}
	if len(l.sizes) == 0 {
		spacings = []spacing{doubleSpacing}
	}
	for _, s := range spacings {
		if spaced := s.apply(entries); spaced.height() <= height {
			return spaced.lines
		}
	}
	return slices.Concat(entries...)
}
