package roomview

import (
	"cmp"
	"slices"
	"time"

	"thuky/tui/internal/roomview/letters"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// pageTime is how long a page stands where a list has more than one.
const pageTime = 8 * time.Second

// layout shares the height of a terminal out: what is largest as large as there is room for, and around it what explains it, in letters,
// without room for these plain, then left out.
type layout struct {
	widget.Frame
	Picture
	setter
	height int
	shown  time.Duration // for how long the picture has been
	page   string        // "Trang 1/3", where it has several
}

// note explains what is largest.
type note struct {
	above        bool
	drawn, plain block // drawn is empty where it cannot be
}

// arrange gives the blocks from above.
func (l *layout) arrange() []block {
	notes := l.notes()
	if blocks := l.drawn(notes); blocks != nil {
		return blocks
	}
	if len(l.Names) > 1 { // equals, which are too long or too many
		for _, name := range l.Names {
			l.Rows = append(l.Rows, Row{Mark: "✓", Name: name, Tone: l.Tone})
		}
		l.Names = nil
	}
	const most = 40 // rows: more would take minutes to turn
	if l.list() && len(l.sizes) > 0 && len(l.Rows) <= most {
		if blocks := l.drawnInPart(notes); blocks != nil {
			return blocks
		}
	}
	return l.plainly(notes)
}

// notes are all that explains, the weightiest first: the second line, what is above, the rest.
func (l *layout) notes() (notes []note) {
	add := func(above bool, words string, tone Tone) {
		if words != "" {
			notes = append(notes,
				note{above, l.explain(words, tone), block{lines: l.wrap(plain, words, tone, l.width)}})
		}
	}
	lines, tone := append(slices.Clone(l.Then), l.Clock), Tone("")
	if l.Tone == Urgent {
		tone = Urgent
	}
	add(false, lines[0], tone)
	add(true, l.About, Faint)
	for _, words := range lines[1:] {
		add(false, words, Faint)
	}
	if !l.list() && len(l.Rows) > 0 {
		before := note{plain: block{slices.Concat(l.table(plain, l.Rows)...), true}}
		if len(l.sizes) > 0 {
			before.drawn = block{slices.Concat(l.table(l.sizes[l.small()], l.Rows)...), true}
		}
		notes = append(notes, before)
	}
	return notes
}

// small is the size of what explains: the smallest in a usual window, larger in one that fills a wall.
func (l *layout) small() int {
	const share = 14 // of the height
	return max(0, slices.IndexFunc(l.sizes, func(s letters.Size) bool { return s.X > l.height/share })-1)
}

// explain draws a note in one line; in two of the smallest letters where these are not taken for rows of a list.
func (l *layout) explain(words string, tone Tone) block {
	largest := l.small()
	if tone == Urgent {
		largest += 2
	}
	for i := min(largest, len(l.sizes)-1); i >= 0; i-- {
		if lines := l.wrap(l.sizes[i], words, tone, l.width); len(lines) == 1 || len(lines) == 2 && i == 0 && !l.list() {
			if tone == Urgent {
				lines[0].up, lines[0].down = lines[0].up+boxMargin, lines[0].down+boxMargin
			}
			return block{lines: lines}
		}
	}
	return block{}
}

// largest sets what is largest at a size, an entry for each name or row; none where it does not fit the width. A name or a row takes
// several lines only in the smallest letters.
func (l *layout) largest(size letters.Size) (entries [][]line) {
	tone := l.Tone
	if tone == Urgent { // which is that of the second line
		tone = ""
	}
	switch {
	case l.Words != "":
		for _, one := range l.wrap(size, l.Words, tone, l.width) {
			entries = append(entries, []line{one})
		}
		return entries
	case l.list():
		entries = l.table(size, l.Rows)
	}
	for _, name := range l.Names {
		entries = append(entries, l.wrap(size, name, tone, l.width))
	}
	several := size.X == 0 || size.X == l.sizes[0].X && len(l.Names) < 2
	if slices.ContainsFunc(entries, func(e []line) bool { return len(e) == 0 || len(e) > 1 && !several }) {
		return nil
	}
	return entries
}

// drawn has all of what is largest in letters, if it can be. The two weightiest notes are drawn too where that leaves it clearly the
// largest, further ones where it costs nothing.
func (l *layout) drawn(notes []note) []block {
	var fitting []block // from the largest size down
	var xs []int
	for _, size := range slices.Backward(l.sizes) {
		if (len(l.Rows)+len(l.Names))*size.X > l.height && (l.list() || len(l.Names) > 1) {
			continue
		}
		if b := (block{slices.Concat(l.largest(size)...), l.list()}); len(b.lines) > 0 && l.around(b, notes, 0) != nil {
			fitting, xs = append(fitting, b), append(xs, size.X)
		}
	}
	if len(fitting) > 0 && !fitting[0].drawn() { // it has a letter without a shape: nothing else is to be larger
		return nil
	}
	for n := min(2, len(notes)); n >= 0; n-- {
		i := slices.IndexFunc(fitting, func(b block) bool { return l.around(b, notes, n) != nil })
		if i < 0 || i > 0 && (2*xs[i] <= xs[0] || !l.list() && xs[i] <= l.sizes[l.small()].X) {
			continue
		}
		for n < len(notes) && l.around(fitting[i], notes, n+1) != nil {
			n++
		}
		if n > 0 && l.Tone != Urgent && 5*xs[i] < 7*l.sizes[l.small()].X { // where sizes do not tell them apart
			for _, one := range notes[0].drawn.lines {
				one.runs[0].tone = Faint
			}
		}
		return l.around(fitting[i], notes, n)
	}
	return nil
}

// around puts the notes around a block, so many of them in letters; nil where they do not fit. The more are drawn, the more air each needs.
func (l *layout) around(main block, notes []note, drawn int) []block {
	blocks, air := []block{main}, 0
	for i, n := range notes {
		b := n.plain
		if i < drawn {
			b, air = n.drawn, air+2+i/2*6
		}
		switch {
		case len(b.lines) == 0:
			return nil
		case n.above:
			blocks = slices.Insert(blocks, 0, b)
		default:
			blocks = append(blocks, b)
		}
	}
	if _, end := stack(blocks, 0); end+air > l.height {
		return nil
	}
	return blocks
}

// drawnInPart is a list that is too long for one picture: a count shows who leads, and how many follow how closely, any other turns pages. It is nil
// where fewer than three rows would be seen at once.
func (l *layout) drawnInPart(notes []note) []block {
	const least = 3
	if l.State != "counting" {
		pages := paged(l.table(l.sizes[0], l.Rows), l.room(notes))
		if len(pages) == 0 || len(pages) > (len(l.Rows)+least-1)/least {
			return nil
		}
		return l.around(l.turn(pages), notes, 0)
	}
	leading := slices.SortedStableFunc(slices.Values(l.Rows), func(a, b Row) int {
		return cmp.Compare(b.Bar.Votes, a.Bar.Votes)
	})
	entries := l.table(l.sizes[0], leading)
	for n := len(entries) - 1; n >= least; n-- {
		rest := note{
			plain: block{
				lines: l.wrap(plain, l.T(text.HallOthers, len(entries)-n, leading[n].Bar.Votes), Faint, l.width),
			},
		}
		if blocks := l.around(block{slices.Concat(entries[:n]...), true}, append([]note{rest}, notes...), 0); blocks != nil {
			return blocks
		}
	}
	return nil
}

// plainly has everything in the terminal's own letters, and leaves the last notes out while they take half of a window that is too low.
func (l *layout) plainly(notes []note) []block {
	entries := l.largest(plain)
	high := block{lines: slices.Concat(entries...)}.height()
	for len(notes) > 0 && l.room(notes) < min(high, l.height/2) {
		notes = notes[:len(notes)-1]
	}
	if high > l.room(notes) {
		var lone [][]line // an entry that is higher than a page is parted
		for _, e := range entries {
			lone = slices.AppendSeq(lone, slices.Chunk(e, max(1, l.room(notes)/2)))
		}
		entries = lone
	}
	return l.around(l.turn(paged(entries, l.room(notes))), notes, 0)
}

// room is what plain notes leave.
func (l *layout) room(notes []note) int {
	room := l.height
	for _, n := range notes {
		room -= n.plain.height()
	}
	return room
}

// turn gives the page whose turn it is.
func (l *layout) turn(pages [][]line) block {
	if len(pages) == 0 {
		return block{}
	}
	at := int(max(0, l.shown)/pageTime) % len(pages)
	if l.page = ""; len(pages) > 1 {
		l.page = l.T(text.HallPage, at+1, len(pages))
	}
	return block{pages[at], l.list()}
}

// paged deals entries to as few pages as they need, of about as many lines.
func paged(entries [][]line, room int) [][]line {
	all := block{lines: slices.Concat(entries...)}
	if all.height() <= room {
		return slices.DeleteFunc([][]line{all.lines}, func(page []line) bool { return len(page) == 0 })
	}
	deal := func(most int) (pages [][]line) {
		for _, e := range entries {
			if last := len(pages) - 1; last < 0 || len(pages[last])+len(e) > most {
				pages = append(pages, nil)
			}
			pages[len(pages)-1] = append(pages[len(pages)-1], e...)
		}
		return pages
	}
	tallest := 0
	for _, l := range all.lines {
		tallest = max(tallest, l.up+l.down)
	}
	most := 1 + max(0, room-tallest)/all.pitch()
	pages := deal(most)
	for ; most > 1 && len(deal(most-1)) == len(pages); most-- {
		pages = deal(most - 1)
	}
	return pages
}
