package roomview

import (
	"slices"
	"strconv"
	"strings"

	"thuky/tui/internal/roomview/letters"
	"thuky/tui/internal/widget"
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

// arrangePeople sets the names of people in the largest letters that fit, with their roles
// and offices as ordinary text. It returns nil if none fit, or the slide has no such names.
func (l *layout) arrangePeople() []block {
	people := l.People
	if slices.ContainsFunc(l.Rows, func(r Row) bool { return r.Note != "" }) {
		for _, r := range l.Rows {
			people = append(people, Row{Name: strings.TrimSpace(r.Mark + " " + r.Name), Note: r.Note})
		}
	}
	plain := func(lines ...string) block {
		return block{lines: l.wrap(plainSize, strings.Join(lines, "\n"), "", l.width)}
	}
	for _, size := range slices.Backward(l.sizes) {
		blocks, fits := []block{plain(l.Overline, l.Heading)}, len(people) > 0
		for i := 0; fits && i < len(people); i++ {
			name := block{lines: l.wrap(size, people[i].Name, l.Tone, l.width)}
			blocks = append(blocks, plain(people[i].Mark), name, plain(people[i].Note))
			fits = len(name.lines) == 1 && name.hasLargeLetters()
		}
		blocks = withoutEmptyBlocks(append(blocks, plain(l.Details...)))
		if _, end := stackBlocks(blocks, 0); fits && end <= l.height {
			return blocks
		}
	}
	return nil
}

func withoutEmptyBlocks(blocks []block) []block {
	return slices.DeleteFunc(blocks, func(b block) bool { return len(b.lines) == 0 })
}

// arrangeScoreboard sets the totals of a vote in tall digits, for names that do not fit in
// large letters. It returns nil if the rows are not plain totals, or do not fit.
func (l *layout) arrangeScoreboard(captions []caption) []block {
	if len(l.sizes) == 0 || !l.isList() || len(l.Rows) == 0 {
		return nil
	}
	var entries [][]line
	for _, r := range l.Rows {
		entry := l.typesetScore(r)
		if entry == nil {
			return nil
		}
		entries = append(entries, entry)
	}
	return l.withCaptions(block{l.spreadOut(entries, l.heightLeftBy(captions)), true}, captions, 0)
}

// typesetScore returns the lines of r on a scoreboard: its name above its bar, and its total
// beside them. It returns nil if the value of r is not one small total, or its name is too long.
func (l *layout) typesetScore(r Row) []line {
	const maxTotal, digitWidth, markWidth = 999, 4, 3
	votes := strconv.Itoa(r.Bar.Votes)
	isOneTotal := strings.HasPrefix(r.Value+" ", votes+" ") && !strings.Contains(r.Value, figureSeparator)
	left := markWidth * l.dotsPerCell
	width := l.width - left - (digitWidth*len(strconv.Itoa(r.Bar.Total))+1)*l.dotsPerCell
	name := l.typesetRun(plainSize, r.Name, r.Tone)
	if r.Bar.Total == 0 || r.Bar.Total > maxTotal || !isOneTotal || name.Width > width {
		return nil
	}
	digits := widget.BigDigits(votes, 1)
	lines := make([]line, len(digits))
	mark := l.typesetRun(plainSize, r.Mark, r.Tone)
	lines[0].addRun(mark, max(0, left-l.dotsPerCell-mark.Width))
	lines[0].addRun(name, left)
	lines[1].addRun(textRun{Line: letters.Line{Width: width}, bar: r.Bar, tone: r.Tone}, left)
	for i, row := range digits {
		total := l.typesetRun(plainSize, row, r.Tone)
		lines[i].addRun(total, l.width-total.Width)
	}
	return lines
}
