package editor

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting"
)

// noGoal is the value of Buffer.goalX after any movement but Up and Down.
const noGoal = -1

// A motion returns the position to which a key moves the cursor.
type motion func(*Buffer) position

// moveCursor moves the cursor to the position that m returns. If the flag is
// true, it extends the selection to that position.
func (b *Buffer) moveCursor(m motion, extend bool) {
	anchor := b.cursor
	if b.selecting {
		anchor = b.anchor
	}
	b.placeCursor(m(b))
	b.anchor, b.selecting = anchor, extend
}

// moveVertically moves the cursor down by a number of wrapped lines, or up if it
// is negative. The cursor returns to its column after passing a short line.
func (b *Buffer) moveVertically(lines int, extend bool) {
	l := b.newLayout(b.width)
	at, x := l.locate(b.cursor)
	if b.goalX != noGoal {
		x = b.goalX
	}
	b.moveCursor(func(*Buffer) position { return l.positionAt(l.step(at, lines), x) }, extend)
	b.goalX = x
}

func (b *Buffer) charLeft() position {
	if b.cursor.col == 0 {
		return b.previousRowEnd()
	}
	before := splitCells(b.current().text[:b.cursor.col])
	return position{b.cursor.row, before[len(before)-1].offset}
}

func (b *Buffer) charRight() position {
	rest := b.current().text[b.cursor.col:]
	if rest == "" {
		return b.nextRowStart()
	}
	return position{b.cursor.row, b.cursor.col + len(firstCell(rest).text)}
}

func (b *Buffer) wordLeft() position {
	if b.cursor.col == 0 {
		return b.previousRowEnd()
	}
	before := strings.TrimRight(b.current().text[:b.cursor.col], " ")
	return position{b.cursor.row, strings.LastIndexByte(before, ' ') + 1}
}

func (b *Buffer) wordRight() position {
	line := b.current().text
	if b.cursor.col == len(line) {
		return b.nextRowStart()
	}
	_, rest, _ := strings.Cut(line[b.cursor.col:], " ")
	return position{b.cursor.row, len(line) - len(strings.TrimLeft(rest, " "))}
}

// previousRowEnd returns the end of the previous row, or the cursor if there is
// none.
func (b *Buffer) previousRowEnd() position {
	if b.cursor.row == 0 {
		return b.cursor
	}
	return b.endOf(b.cursor.row - 1)
}

// nextRowStart returns the start of the next row, or the cursor if there is none.
func (b *Buffer) nextRowStart() position {
	if b.cursor.row == len(b.rows)-1 {
		return b.cursor
	}
	return position{row: b.cursor.row + 1}
}

// lineStart returns the start of the cursor's wrapped line.
func (b *Buffer) lineStart() position { return b.onCursorLine(0) }

// lineEnd returns the end of the cursor's wrapped line.
func (b *Buffer) lineEnd() position { return b.onCursorLine(b.width) }

func (b *Buffer) onCursorLine(x int) position {
	l := b.newLayout(b.width)
	at, _ := l.locate(b.cursor)
	return l.positionAt(at, x)
}

func (b *Buffer) paragraphStart() position { return position{row: b.cursor.row} }
func (b *Buffer) documentStart() position  { return position{} }
func (b *Buffer) documentEnd() position    { return b.endOf(len(b.rows) - 1) }

// selectEntry selects the whole entry that has the cursor.
func (b *Buffer) selectEntry() {
	from, to := b.entryRange(b.cursor.row)
	b.placeCursor(b.endOf(to - 1))
	b.anchor, b.selecting = position{row: from}, true
}

// GoToSection moves the cursor to the end of a section, and scrolls to its start
// if both fit. It does nothing if there is no such section.
func (b *Buffer) GoToSection(section meeting.SectionID) {
	if start := b.findSection(section); start >= 0 {
		_, end := b.sectionRange(start)
		b.placeCursor(b.endOf(end - 1))
		b.top = screenLine{row: start}
	}
}

// GoToEntry moves the cursor to the end of an entry, and scrolls to its start if
// both fit. It does nothing if there is no such entry.
func (b *Buffer) GoToEntry(key meeting.EntryKey) {
	if start := b.findEntry(key); start >= 0 {
		_, end := b.entryRange(start)
		b.placeCursor(b.endOf(end - 1))
		b.top = screenLine{row: start}
	}
}

// GoBelowEntry moves the cursor to a blank line below a generated entry of the
// minutes. Adding that line does not count as an edit, because blank lines are
// not saved.
func (b *Buffer) GoBelowEntry(key meeting.EntryKey) {
	if start := b.findEntry(key); start >= 0 && b.rows[start].origin != typed {
		b.placeCursor(position{row: start})
		b.openLineBelowEntry()
	}
}

// StartParagraph moves the cursor to a new paragraph after its line, unless that
// line is blank.
func (b *Buffer) StartParagraph() {
	if !b.current().isBlankText() {
		b.placeCursor(b.endOf(b.cursor.row))
		b.breakLine()
	}
}

// isPrintable reports whether s, the text of a key, may be inserted.
func isPrintable(s string) bool {
	return s != "" && utf8.ValidString(s) && !strings.ContainsFunc(s, unicode.IsControl)
}
