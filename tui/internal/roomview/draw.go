package roomview

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/charmbracelet/x/ansi"

	"thuky/tui/internal/roomview/letters"
	"thuky/tui/internal/theme"
	"thuky/tui/internal/widget"
)

// Draw draws a picture for a terminal that has shown it for some time: exactly f.H lines of at most f.W cells.
func Draw(f widget.Frame, p Picture, shown time.Duration) []string {
	if f.H < 2 || f.W < 3 {
		return make([]string, f.H)
	}
	l := newLayout(f.Inner(f.W, f.H-1), p, shown)
	l.sizes = letters.Sizes()
	return append(l.print(l.arrange()), l.foot())
}

// Outline draws a picture in plain letters and without its foot: for the secretary, in a corner of her screen.
func Outline(f widget.Frame, p Picture, shown time.Duration) []string {
	l := newLayout(f, p, shown)
	return l.print(l.arrange())
}

func newLayout(f widget.Frame, p Picture, shown time.Duration) *layout {
	cell := 2
	if f.Coarse {
		cell = 1
	}
	return &layout{
		Frame: f, Picture: p, setter: setter{cell: cell, width: (f.W - 2) * cell}, height: 2 * f.H, shown: shown,
	}
}

// boxMargin is how far a box stands off its letters, above and below; at the sides a dot is half as long.
const boxMargin = 2

// row is a line of the terminal: dots, or plain runs.
type row struct {
	dots  []uint8 // of each cell, as quadrants has them
	tones []Tone
	plain []run
}

// quadrants are the signs for the dots of a cell: at the left above and below, then at the right.
var quadrants = []rune(" ▘▖▌▝▀▞▛▗▚▄▙▐▜▟█")

// print puts blocks under each other, with equal room between them, above and below; plain ones keep together in the middle.
func (l *layout) print(blocks []block) []string {
	_, end := stack(blocks, 0)
	gap := min(2, l.height-end)
	if slices.ContainsFunc(blocks, block.drawn) {
		gap = max(gap, (l.height-end)/(len(blocks)+1))
	}
	tops, end := stack(blocks, gap)
	for ; end > l.height && gap > 0; tops, end = stack(blocks, gap) {
		gap--
	}
	rows := make([]row, l.H)
	for i, b := range blocks {
		l.put(rows, b, (l.height-end)/4*2+tops[i])
	}
	out := make([]string, len(rows))
	for i, r := range rows {
		out[i] = l.text(r)
	}
	return out
}

// put puts a block with its top at a dot.
func (l *layout) put(rows []row, b block, y int) {
	widest, pitch := 0, b.pitch()
	for _, one := range b.lines {
		widest = max(widest, one.width)
	}
	for i, one := range b.lines {
		if !b.flush {
			widest = one.width
		}
		left, base := (l.W*l.cell-widest)/2/l.cell*l.cell, y+b.lines[0].up+i*pitch
		for _, r := range one.runs {
			if r.x += left; !r.drawn {
				at := min(len(rows)-1, max(0, (base-1)/2))
				rows[at].plain = append(rows[at].plain, r)
				continue
			}
			if r.tone == Urgent {
				for y := -r.Up - boxMargin; y < r.Down+boxMargin; y++ {
					for x := -2 * boxMargin; x < r.Width+2*boxMargin; x++ {
						l.flip(rows, r.x+x, base+y, r.tone)
					}
				}
			}
			for x, y := range r.Dots() {
				l.flip(rows, r.x+x, base+y, r.tone)
			}
		}
	}
}

// flip sets a dot, or clears it in a box.
func (l *layout) flip(rows []row, x, y int, tone Tone) {
	if x < 0 || y < 0 || x >= l.W*l.cell || y >= 2*len(rows) {
		return
	}
	r, dot := &rows[y/2], uint8(0b101)
	if r.dots == nil {
		r.dots, r.tones = make([]uint8, l.W), make([]Tone, l.W)
	}
	if l.cell == 2 {
		dot = 1 << (x % 2 * 2)
	}
	r.dots[x/l.cell] ^= dot << (y % 2)
	r.tones[x/l.cell] = tone
}

// text writes a row out.
func (l *layout) text(r row) string {
	var b strings.Builder
	at := 0 // cells so far
	slices.SortFunc(r.plain, func(a, b run) int { return cmp.Compare(a.x, b.x) })
	for _, p := range r.plain {
		b.WriteString(strings.Repeat(" ", max(0, p.x/l.cell-at)))
		if at = max(at, p.x/l.cell) + p.Width/l.cell; p.bar.Of > 0 {
			b.WriteString(p.bar.Draw(l.Frame, p.Width/l.cell))
		} else {
			b.WriteString(l.style(p.tone).Reverse(p.tone == Urgent).Render(p.text))
		}
	}
	for from := 0; from < len(r.dots) && r.plain == nil; from = at {
		signs, tone := []rune{}, r.tones[from]
		for at = from; at < len(r.dots) && (r.dots[at] == 0 || r.tones[at] == tone); at++ {
			signs = append(signs, quadrants[r.dots[at]])
		}
		b.WriteString(l.style(tone).Bold(false).Render(string(signs)))
	}
	if widget.Width(b.String()) <= l.W {
		return b.String()
	}
	return ansi.Truncate(b.String(), l.W, "")
}

func (l *layout) style(tone Tone) theme.Style {
	switch tone {
	case Honour, Urgent:
		return l.Theme.Warn.Bold(true)
	case Good:
		return l.Theme.Good.Bold(true)
	case Faint:
		return l.Theme.Dim
	}
	return l.Theme.Strong
}

// foot is small: the meeting, and at the right what is never left out.
func (l *layout) foot() string {
	notice := l.Foot.Notice
	if 3*widget.Width(notice) > l.W {
		notice = l.Foot.Brief
	}
	right := l.Theme.Dim.Render(strings.Join(filled(l.page, l.Foot.Beneath, l.Foot.Hour), "  ")) + " "
	if notice != "" {
		right = l.Theme.Badge.Render(notice) + " " + right
	}
	if widget.Width(right)+2 > l.W {
		return widget.Fit(right, l.W)
	}
	return widget.Spread(" "+l.Theme.Dim.Render(l.Foot.Meeting), right, l.W)
}

// Large sets a few words in the largest letters that have room in a frame; nil where none have.
func Large(f widget.Frame, words string) (lines []string) {
	l := newLayout(f, Picture{}, 0)
	for _, size := range slices.Backward(letters.Sizes()) {
		set, ok := size.Set(words)
		if ok && set.Width <= f.W*l.cell && set.Up+set.Down <= l.height {
			rows := make([]row, (set.Up+set.Down+1)/2)
			for x, y := range set.Dots() {
				l.flip(rows, x, set.Up+y, "")
			}
			for _, r := range rows {
				lines = append(lines, strings.TrimRight(ansi.Strip(l.text(r)), " "))
			}
			break
		}
	}
	return lines
}
