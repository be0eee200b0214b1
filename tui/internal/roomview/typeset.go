package roomview

import (
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"thuky/tui/internal/roomview/letters"
	"thuky/tui/internal/widget"
)

// Text is set in lines, and lines are grouped in blocks. All measurements are
// in dots. A cell is two dots high. It is two dots wide if the terminal has
// quadrant characters, and otherwise one.

// plainSize, the zero Size, stands for the terminal's ordinary text.
var plainSize letters.Size

// A textRun is a piece of text at a position in its line.
type textRun struct {
	letters.Line // measurements; has no dots for ordinary text
	text         string
	large        bool // set in large letters
	x            int
	tone         Tone
	bar          widget.Bar // if set, drawn instead of text
}

// A line is a group of runs on one baseline.
type line struct {
	runs                   []textRun
	width, ascent, descent int
}

func (l *line) addRun(r textRun, x int) {
	r.x = x
	l.runs = append(l.runs, r)
	l.width = max(l.width, x+r.Width)
	l.ascent, l.descent = max(l.ascent, r.Ascent), max(l.descent, r.Descent)
}

// A block is a group of evenly spaced lines.
type block struct {
	lines     []line
	alignLeft bool // otherwise each line is centred
}

// lineSpacing returns the distance between baselines. Lines of ordinary text
// need no extra gap.
func (b block) lineSpacing() int {
	spacing := 2
	for i := 1; i < len(b.lines) && b.hasLargeLetters(); i++ {
		spacing = max(spacing, b.lines[i-1].descent+b.lines[i].ascent+1)
	}
	return spacing
}

func (b block) hasLargeLetters() bool {
	return slices.ContainsFunc(b.lines, func(l line) bool { return l.runs[0].large })
}

// stackBlocks stacks blocks of text vertically, with the given gap in dots
// between them. It returns the y position of each block's top and of the last
// block's bottom. A block of ordinary text is aligned to a terminal row.
func stackBlocks(blocks []block, gap int) (tops []int, end int) {
	for i, b := range blocks {
		if i > 0 {
			end += gap
		}
		if !b.hasLargeLetters() {
			end += end % 2
		}
		tops, end = append(tops, end), end+b.height()
	}
	return tops, end
}

// width returns the width of the widest line.
func (b block) width() (widest int) {
	for _, ln := range b.lines {
		widest = max(widest, ln.width)
	}
	return widest
}

func (b block) height() int {
	if len(b.lines) == 0 {
		return 0
	}
	last := b.lines[len(b.lines)-1]
	if !last.runs[0].large && b.hasLargeLetters() { // ordinary text may move down to a terminal row
		last.descent++
	}
	return b.lines[0].ascent + (len(b.lines)-1)*b.lineSpacing() + last.descent
}

// A typesetter sets text in lines for one terminal.
type typesetter struct {
	dotsPerCell int            // horizontal dots per cell: 1 or 2
	width       int            // maximum width of a line
	sizes       []letters.Size // smallest first
}

// typesetRun lays out text on one line in letters of the given size. It falls
// back to the terminal's ordinary text if a letter has no glyph.
func (s typesetter) typesetRun(size letters.Size, text string, tone Tone) textRun {
	if size.XHeight > 0 {
		if l, ok := size.Typeset(text); ok {
			return textRun{Line: l, text: text, large: true, tone: tone}
		}
	}
	bounds := letters.Line{Width: widget.Width(text) * s.dotsPerCell, Ascent: 2}
	return textRun{Line: bounds, text: withPlainSpaces(text), tone: tone}
}

// wrap breaks text into the fewest lines that fit the given width, and balances
// their lengths. It returns nil if a word is too wide in the given letter size.
func (s typesetter) wrap(size letters.Size, text string, tone Tone, width int) (lines []line) {
	for paragraph := range strings.Lines(text) {
		parts := []string{strings.TrimSpace(paragraph)}
		unbroken := s.typesetRun(size, parts[0], tone)
		if unbroken.Width > width {
			breakSize := size
			if !unbroken.large {
				breakSize = plainSize
			}
			parts = s.breakLines(breakSize, parts[0], width)
			if parts == nil {
				return nil
			}
		}
		for _, part := range nonBlank(parts...) {
			var l line
			switch {
			case len(parts) == 1:
				l.addRun(unbroken, 0)
			case unbroken.large:
				l.addRun(s.typesetRun(size, part, tone), 0)
			default:
				l.addRun(s.typesetRun(plainSize, part, tone), 0)
			}
			lines = append(lines, l)
		}
	}
	return lines
}

// breakLines splits text that is too wide for one line into lines of similar
// length.
func (s typesetter) breakLines(size letters.Size, text string, width int) []string {
	words, widths := s.splitWords(size, text, " ", width)
	space := s.dotsPerCell
	if size.XHeight > 0 {
		space = size.XHeight*7/8 + 3 // upper bound
	}
	fill := func(width int) (lines []string) {
		used := 0
		for i, word := range words {
			used += space + widths[i]
			if i == 0 || used > width {
				lines, used = append(lines, word), widths[i]
			} else {
				lines[len(lines)-1] += " " + word
			}
		}
		return lines
	}
	lines := fill(width)
	for step := max(1, width/32); len(lines) > 1; width -= step {
		narrower := fill(width - step)
		if len(narrower) > len(lines) || width < step {
			break
		}
		lines = narrower
	}
	return lines
}

// splitWords splits text at the given separator and returns the words with
// their widths. In the smallest letter size, a word that is too wide is also
// split at its no-break spaces. In the terminal's ordinary text it may be split
// anywhere. If a word is still too wide, splitWords returns nil.
func (s typesetter) splitWords(size letters.Size, text, separator string, width int) (words []string, widths []int) {
	for _, word := range nonBlank(strings.Split(text, separator)...) {
		parts, partWidths := []string{word}, []int{s.typesetRun(size, word, "").Width}
		switch smallest := size.XHeight == 0 || size.XHeight == s.sizes[0].XHeight; {
		case partWidths[0] <= width:
		case smallest && separator == " ":
			parts, partWidths = s.splitWords(size, word, noBreak, width)
		case size.XHeight == 0:
			parts = strings.Split(ansi.Hardwrap(word, max(1, width/s.dotsPerCell), false), "\n")
			partWidths = slices.Repeat([]int{width}, len(parts))
		default:
			parts = nil
		}
		if parts == nil {
			return nil, nil
		}
		words, widths = append(words, parts...), append(widths, partWidths...)
	}
	return words, widths
}

// typesetTable lays out rows in three columns: a number or symbol, a name and a
// value. In the terminal's ordinary text, a bar may appear between the name and
// the value. Names wrap as needed, and a long value gets its own line. It
// returns nil if the rows do not fit in the given letter size.
func (s typesetter) typesetTable(size letters.Size, rows []Row) (entries [][]line) {
	gap := max(size.XHeight*5/4, s.dotsPerCell)
	columnWidth := func(field func(Row) string) (width int) {
		for _, r := range rows {
			if text := field(r); text != "" {
				width = max(width, s.typesetRun(size, text, "").Width+gap)
			}
		}
		return width
	}
	marks, names := columnWidth(func(r Row) string { return r.Mark }), columnWidth(func(r Row) string { return r.Name })
	values := columnWidth(func(r Row) string {
		if widget.Width(r.Value) > widget.Width(r.Widest) {
			return r.Value
		}
		return strings.Map(digitAsZero, r.Widest)
	})
	valueOnOwnLine := marks+names+values > s.width && values > s.width/3
	if valueOnOwnLine {
		values = 0
	}
	const minBarWidth = 8 // in cells
	bar := s.width - marks - names - values - 2*gap
	if size.XHeight > 0 || len(rows) == 0 || rows[0].Bar.Total == 0 || bar < minBarWidth*s.dotsPerCell {
		bar = 0
	}
	end := min(s.width, marks+names+bar+values+2*gap)
	for _, r := range rows {
		lines := s.wrap(size, r.Name, r.Tone, s.width-marks-values)
		if lines == nil {
			return nil
		}
		rowSize := size // for the row's mark and value
		if !lines[0].runs[0].large {
			rowSize = plainSize
		}
		if valueOnOwnLine {
			lines = append(lines, s.wrap(rowSize, r.Value, Faint, s.width-marks)...)
		}
		note := s.wrap(rowSize, r.Note, Faint, s.width-marks)
		if note == nil && r.Note != "" {
			return nil
		}
		lines = append(lines, note...)
		for i, l := range lines { // indent continuation lines, so that they do not look like more names
			lines[i] = line{}
			lines[i].addRun(l.runs[0], marks+min(i, 1)*min(2*gap, s.width-marks-l.width))
		}
		if r.Mark != "" {
			mark := s.typesetRun(rowSize, r.Mark, r.Tone)
			lines[0].addRun(mark, marks-gap-mark.Width)
		}
		if bar > 0 {
			lines[0].addRun(textRun{Line: letters.Line{Width: bar}, bar: r.Bar, tone: r.Tone}, marks+names+gap)
		}
		if values > 0 {
			value := s.typesetRun(rowSize, r.Value, r.Tone)
			if r.Tone == Honour { // Honour applies to the name only
				value.tone = Faint
			}
			lines[0].addRun(value, end-value.Width)
		}
		entries = append(entries, lines)
	}
	return entries
}

// digitAsZero replaces a digit with the widest one, and returns any other character unchanged.
func digitAsZero(r rune) rune {
	if '0' <= r && r <= '9' {
		return '0'
	}
	return r
}
