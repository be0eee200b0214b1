package editor

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/tui/internal/text"
)

// Move moves the paragraph under the cursor past its neighbour: down for 1, and
// up for -1. A passage that the program generated moves as a whole, even if it
// has been reworded. At the edge of a section, the paragraph moves into the
// adjacent section.
func (b *Buffer) Move(by int) error {
	from, to := b.movableRange(b.cursor.row)
	first, last := b.bodyRange(from)
	section := b.rows[from].section
	switch {
	case b.rows[from].isHeading():
		return text.ErrHeadingFixed
	case by < 0 && from > first:
		target, _ := b.neighbourRange(from-1, from)
		b.moveRows(from, to, target, section)
	case by > 0 && to < last:
		_, target := b.neighbourRange(to, from)
		b.moveRows(from, to, target, section)
	default:
		return b.moveToAdjacentSection(from, to, by)
	}
	return nil
}

// MoveTarget returns the section that would have the cursor after [Buffer.Move].
func (b *Buffer) MoveTarget(by int) meeting.SectionID {
	from, to := b.movableRange(b.cursor.row)
	first, last := b.bodyRange(from)
	staysInside := (by < 0 && from > first) || (by > 0 && to < last)
	if section, _, ok := b.adjacentSection(from, by); ok && !staysInside && !b.rows[from].isHeading() {
		return section
	}
	return b.rows[from].section
}

// adjacentSection returns the section before or after that of the row at index,
// and its nearest row. It reports false if there is none, or if either section is
// the annexes.
func (b *Buffer) adjacentSection(index, by int) (section meeting.SectionID, neighbour int, ok bool) {
	start, neighbour := b.sectionRange(index)
	if by < 0 {
		neighbour = start - 1
	}
	if neighbour < 0 || neighbour == len(b.rows) {
		return "", 0, false
	}
	section = b.rows[neighbour].section
	return section, neighbour, section != meeting.AnnexSection && b.rows[index].section != meeting.AnnexSection
}

// moveToAdjacentSection moves a range of rows to the end of the previous
// section or the start of the next. It never moves rows into or out of the
// annexes, because each text there is a separate document with a title.
func (b *Buffer) moveToAdjacentSection(from, to, by int) error {
	section, neighbour, ok := b.adjacentSection(from, by)
	if !ok {
		return text.ErrEdge
	}
	target, last := b.bodyRange(neighbour)
	if by < 0 {
		target = last
	}
	b.moveRows(from, to, target, section)
	return nil
}

// MoveEntryTo moves the entry that has the cursor to the end of a section. It
// does nothing for a heading, or if there is no such section.
func (b *Buffer) MoveEntryTo(section meeting.SectionID) {
	from, to := b.entryRange(b.cursor.row)
	if start := b.findSection(section); start >= 0 && !b.rows[from].isHeading() {
		_, target := b.bodyRange(start)
		b.moveRows(from, to, target, section)
	}
}

// movableRange returns the range of rows that move together when the user moves
// the row at index up or down. A row that the secretary added moves alone. A
// passage that the program generated moves as a whole.
func (b *Buffer) movableRange(index int) (from, to int) {
	if b.rows[index].origin == typed {
		return index, index + 1
	}
	return b.entryRange(index)
}

// neighbourRange returns the range of rows that a moving row jumps over in one
// step. The parameter "moving" is that row's index, and the parameter "index"
// is its neighbour's. A whole table is jumped over, unless the moving row is a
// table row too.
func (b *Buffer) neighbourRange(index, moving int) (from, to int) {
	isTypedTableRow := func(r row) bool { return r.origin == typed && markup.IsTableRow(r.text) }
	if r := b.rows[index]; isTypedTableRow(r) && !isTypedTableRow(b.rows[moving]) {
		return b.runAround(index, func(other row) bool { return other.entry == r.entry && isTypedTableRow(other) })
	}
	return b.movableRange(index)
}

// bodyRange returns the range of rows of the section that contains the row at
// index. It excludes the heading, and the last row if that is blank.
func (b *Buffer) bodyRange(index int) (from, to int) {
	from, to = b.sectionRange(index)
	if b.rows[from].isHeading() {
		_, from = b.entryRange(from)
	}
	if b.rows[to-1].isBlankText() {
		to--
	}
	return from, to
}

// moveRows moves a range of rows of one entry to the given section, in front of
// the target row. The cursor must be in the range, and moves with it.
func (b *Buffer) moveRows(from, to, target int, section meeting.SectionID) {
	b.change(separate, func() {
		moved, cursor := slices.Clone(b.rows[from:to]), b.cursor
		length := len(b.rows)
		b.removeRows(from, to)
		if target > from {
			target = max(from, target-(length-len(b.rows)))
		}
		b.insertRows(target, section, moved)
		b.placeCursor(position{target + cursor.row - from, cursor.col})
	})
}

// removeRows removes a range of rows from one passage of the minutes. It leaves
// a blank row if the section would otherwise not end with the secretary's own
// text. If two passages of her own text become adjacent, it merges them.
func (b *Buffer) removeRows(from, to int) {
	section, wasLast := b.rows[from].section, b.endsSection(to-1)
	textAbove := b.isTextOf(from-1, section)
	b.rows = slices.Delete(b.rows, from, to)
	switch {
	case wasLast && !textAbove:
		b.rows = slices.Insert(b.rows, from, row{entry: b.newText(section)})
	case textAbove && b.isTextOf(from, section) && section != meeting.AnnexSection:
		b.relabel(from, b.rows[from-1].entry)
	}
}

// insertRows inserts the rows of one passage into a section of the minutes, in
// front of the row at index. If the secretary wrote the passage, it merges with
// any of her text beside it. If the program generated it, it splits any text of
// hers that it lands in.
func (b *Buffer) insertRows(index int, section meeting.SectionID, rows []row) {
	e := new(*rows[0].entry)
	e.section = section
	lines, textAbove := linesOf(rows), b.isTextOf(index-1, section)
	atEnd := !b.isInSection(index, section)
	switch {
	case e.origin == typed && textAbove:
		e = b.rows[index-1].entry
	case e.origin == typed && b.isTextOf(index, section):
		e = b.rows[index].entry
	case e.origin == typed:
		e = b.newText(section)
	case atEnd:
		b.rows = slices.Insert(b.rows, index, row{entry: b.newText(section)})
	case textAbove && b.rows[index-1].entry == b.rows[index].entry:
		b.relabel(index, b.newText(section))
	}
	b.rows = slices.Insert(b.rows, index, rowsOf(e, lines)...)
}

// isTextOf reports whether the row at index exists, is typed text, and belongs
// to the given section.
func (b *Buffer) isTextOf(index int, section meeting.SectionID) bool {
	return b.isInSection(index, section) && b.rows[index].origin == typed
}
