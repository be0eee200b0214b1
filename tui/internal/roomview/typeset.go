package roomview

import (
	"slices"
	"strconv"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"thuky/tui/internal/roomview/letters"
	"thuky/tui/internal/widget"
)

// Texts are set in lines, and lines in blocks. All measures are dots: a cell has two above each other, and two beside each other where the
// terminal has quadrants.

// plain is the size of the terminal's own letters.
var plain letters.Size

// run is a text at a place in its line.
type run struct {
	letters.Line // its measures; without dots where it is plain
	text         string
	drawn        bool
	x            int
	tone         Tone
	bar          widget.Bar // in the place of a text
}

// line is what stands on one baseline.
type line struct {
	runs            []run
	width, up, down int
}

func (l *line) add(r run, x int) {
	r.x = x
	l.runs, l.width, l.up, l.down = append(l.runs, r), max(l.width, x+r.Width), max(l.up, r.Up), max(l.down, r.Down)
}

// block is lines that are evenly spaced.
type block struct {
	lines []line
	flush bool // at the left; else each stands in the middle
}

// pitch is how far one baseline is below the other. Plain lines need nothing between them.
func (b block) pitch() int {
	pitch := 2
	for i := 1; i < len(b.lines) && b.drawn(); i++ {
		pitch = max(pitch, b.lines[i-1].down+b.lines[i].up+1)
	}
	return pitch
}

func (b block) drawn() bool {
	return slices.ContainsFunc(b.lines, func(l line) bool { return l.runs[0].drawn })
}

// stack gives where each block begins, one below the other with a gap, and where the last ends. Plain ones begin on whole rows.
func stack(blocks []block, gap int) (tops []int, end int) {
	for i, b := range blocks {
		if i > 0 {
			end += gap
		}
		if !b.drawn() {
			end += end % 2
		}
		tops, end = append(tops, end), end+b.height()
	}
	return tops, end
}

func (b block) height() int {
	if len(b.lines) == 0 {
		return 0
	}
	last := b.lines[len(b.lines)-1]
	if !last.runs[0].drawn && b.drawn() { // it may have to move down to a whole row
		last.down++
	}
	return b.lines[0].up + (len(b.lines)-1)*b.pitch() + last.down
}

// setter sets texts for a terminal.
type setter struct {
	cell  int            // dots beside each other in a cell
	width int            // of a line, at the most
	sizes []letters.Size // from the smallest up
}

// set sets a text in one line: plain, where it has a letter that cannot be drawn.
func (s setter) set(size letters.Size, text string, tone Tone) run {
	if size.X > 0 {
		if l, ok := size.Set(text); ok {
			return run{Line: l, text: text, drawn: true, tone: tone}
		}
	}
	return run{Line: letters.Line{Width: widget.Width(text) * s.cell, Up: 2}, text: untied(text), tone: tone}
}

// wrap sets a text in as few lines as it needs, of about one length. There are none where a word is too wide to be drawn.
func (s setter) wrap(size letters.Size, text string, tone Tone, width int) (lines []line) {
	for paragraph := range strings.Lines(text) {
		parts := []string{strings.TrimSpace(paragraph)}
		all := s.set(size, parts[0], tone)
		if size := size; all.Width > width {
			if !all.drawn {
				size = plain
			}
			if parts = s.part(size, parts[0], width); parts == nil {
				return nil
			}
		}
		for _, part := range filled(parts...) {
			var l line
			switch {
			case len(parts) == 1:
				l.add(all, 0)
			case all.drawn:
				l.add(s.set(size, part, tone), 0)
			default:
				l.add(s.set(plain, part, tone), 0)
			}
			lines = append(lines, l)
		}
	}
	return lines
}

// part parts a text that is too wide for one line.
func (s setter) part(size letters.Size, text string, width int) []string {
	words, widths := s.words(size, text, " ", width)
	space := s.cell
	if size.X > 0 {
		space = size.X*7/8 + 3 // at the most
	}
	fill := func(width int) (lines []string) {
		used := 0
		for i, word := range words {
			if used += space + widths[i]; i == 0 || used > width {
				lines, used = append(lines, word), widths[i]
			} else {
				lines[len(lines)-1] += " " + word
			}
		}
		return lines
	}
	lines := fill(width)
	for step := max(1, width/32); len(lines) > 1; width -= step {
		even := fill(width - step)
		if len(even) > len(lines) || width < step {
			break
		}
		lines = even
	}
	return lines
}

// words are what no line is parted within. What is too wide is parted all the same where no smaller letters are left: at its no-break
// spaces, and a plain word anywhere. Else there are none.
func (s setter) words(size letters.Size, text, space string, width int) (words []string, widths []int) {
	for _, word := range filled(strings.Split(text, space)...) {
		parts, wide := []string{word}, []int{s.set(size, word, "").Width}
		switch last := size.X == 0 || size.X == s.sizes[0].X; {
		case wide[0] <= width:
		case last && space == " ":
			parts, wide = s.words(size, word, noBreak, width)
		case size.X == 0:
			parts = strings.Split(ansi.Hardwrap(word, max(1, width/s.cell), false), "\n")
			wide = slices.Repeat([]int{width}, len(parts))
		default:
			parts = nil
		}
		if parts == nil {
			return nil, nil
		}
		words, widths = append(words, parts...), append(widths, wide...)
	}
	return words, widths
}

// table sets rows: marks, names and values each in a column, and in plain letters a bar between the last two. A name takes the lines
// that it needs, a long value one of its own. There are none where they cannot be drawn at that size.
func (s setter) table(size letters.Size, rows []Row) (entries [][]line) {
	gap := max(size.X*5/4, s.cell)
	column := func(of func(Row) string) (width int) {
		for _, r := range rows {
			if text := of(r); text != "" {
				width = max(width, s.set(size, text, "").Width+gap)
			}
		}
		return width
	}
	marks, names := column(func(r Row) string { return r.Mark }), column(func(r Row) string { return r.Name })
	values := column(func(r Row) string {
		if r.Bar.Of > 0 { // nothing moves when the votes get a figure more
			return strings.Repeat("0", len(strconv.Itoa(r.Bar.Of)))
		}
		return r.Value
	})
	beneath := marks+names+values > s.width && values > s.width/3
	if beneath {
		values = 0
	}
	const shortest, longest = 8, 40 // cells of a bar
	bar := min(s.width-marks-names-values-2*gap, longest*s.cell)
	if size.X > 0 || len(rows) == 0 || rows[0].Bar.Of == 0 || bar < shortest*s.cell {
		bar = 0
	}
	end := min(s.width, marks+names+bar+values+2*gap)
	for _, r := range rows {
		lines := s.wrap(size, r.Name, r.Tone, s.width-marks-values)
		if lines == nil {
			return nil
		}
		own := size // of the row's mark and value
		if !lines[0].runs[0].drawn {
			own = plain
		}
		if beneath {
			lines = append(lines, s.wrap(own, r.Value, Faint, s.width-marks)...)
		}
		for i, l := range lines { // further lines are set in, or they would be read as further names
			lines[i] = line{}
			lines[i].add(l.runs[0], marks+min(i, 1)*min(2*gap, s.width-marks-l.width))
		}
		if mark := s.set(own, r.Mark, r.Tone); r.Mark != "" {
			lines[0].add(mark, marks-gap-mark.Width)
		}
		if bar > 0 {
			lines[0].add(run{Line: letters.Line{Width: bar}, bar: r.Bar, tone: r.Tone}, marks+names+gap)
		}
		if value := s.set(own, r.Value, r.Tone); values > 0 {
			if r.Tone == Honour { // which is the name's
				value.tone = Faint
			}
			lines[0].add(value, end-value.Width)
		}
		entries = append(entries, lines)
	}
	return entries
}
