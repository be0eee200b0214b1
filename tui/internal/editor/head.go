package editor

import (
	"slices"
	"strings"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/parse/label"
)

// The cursor of a new page starts in its first item. A secretary who begins there with her
// own title, date or place means them for the head, which would otherwise contradict them.

// MarkOffered sets the item whose heading the page started with, and which the secretary
// has not changed. It is "" if there is none.
func (b *Buffer) MarkOffered(item meeting.ID) { b.offered = item }

// RaiseHeadLines moves a title, date, time or place that was just typed at the start of the
// first item to the head of the page. Each move can be undone. It spares the cursor's line
// unless all is true, and reports whether any line moved. Call it before [Buffer.FinishLines].
func (b *Buffer) RaiseHeadLines(all bool) (moved bool) {
	if title := b.rows[b.titleRow()]; !title.isFixture() || title.read.Fixture != minutes.TitleFixture {
		return false
	}
	for b.raiseNextHeadLine(all) {
		moved = true
	}
	return moved
}

// raiseNextHeadLine moves one line for [Buffer.RaiseHeadLines], and reports whether there was one.
func (b *Buffer) raiseNextHeadLine(all bool) bool {
	_, first := b.rowRangeOfSection(b.titleRow())
	if first == len(b.rows) {
		return false
	}
	section := b.rows[first].section
	isOffered := b.rows[first].isHeading() && section == meeting.ItemSection(b.offered)
	if isOffered {
		first++
	} else if !b.isUntitled(first) {
		return false
	}

	for i := first; b.isInSection(i, section); i++ {
		r := b.rows[i]
		isFinished := r.fresh && r.canHaveLabel() && (all || i != b.cursor.row)
		mayBeDetail := isFinished && isOffered && r.canStateFact()
		switch d := b.headDetailAt(i); {
		case isFinished && b.canBecomeTitle(first, i):
			b.raiseTitle(first, i)
			return true
		case mayBeDetail && d != "" && !b.isHeadClosedAbove(first-1, d):
			b.raiseDetail(i, d)
			return true
		case r.origin != typed, r.text == "", i == first && label.IsCaption(r.text):
		case d != "":
		case label.Detail(r.text) == "", label.Detail(r.text) == meeting.NextDateDetail:
			return false // the business has begun
		}
	}
	return false
}

// canBecomeTitle reports whether the rows from index first to last are a title, with at most
// an organisation above it, and the page still has its generated title.
func (b *Buffer) canBecomeTitle(first, last int) bool {
	above, title := b.rows[first], b.rows[b.titleRow()]
	fits := first == last || (first+1 == last && above.isText() && label.IsCaption(above.text))
	return fits && title.canReword() && !title.omit && label.IsTitle(b.rows[last].text)
}

// raiseTitle replaces the generated title with the rows from index first to last.
func (b *Buffer) raiseTitle(first, last int) {
	title := *b.rows[b.titleRow()].entry
	title.origin = reworded
	start, end := b.rowRangeOfEntry(b.titleRow())
	b.raiseRows(first, last, &title, start, end)
}

// raiseDetail moves the row at index to the end of the head, where it states d.
func (b *Buffer) raiseDetail(index int, d meeting.Detail) {
	_, end := b.rowRangeOfSection(b.titleRow())
	if start, _ := b.rowRangeOfEntry(end - 1); b.rows[start].isBlankText() {
		end = start
	}
	b.raiseRows(index, index, &entry{key: d.Key(b.newID()), section: meeting.HeadSection}, end, end)
}

// raiseRows makes the rows from index first to last the entry e, which replaces the
// half-open range of rows between from and to, further up. The cursor stays in its section.
func (b *Buffer) raiseRows(first, last int, e *entry, from, to int) {
	b.rows[last].fresh = false // so that it stays put after an undo
	b.editWithUndo(separate, func() {
		raised := rowsFromLines(e, rowTexts(b.rows[first:last+1]))
		raised[last-first].text = strings.TrimLeft(raised[last-first].text, "# ")
		if b.isLastRowOfSection(last) {
			b.insertBlankRow(last+1, b.rows[last].section)
		}
		b.spliceRows(first, last+1, nil)
		b.spliceRows(from, to, raised)
	})
}

// spliceRows replaces a half-open range of rows. The cursor keeps its row if that remains,
// and otherwise goes to the start of the range.
func (b *Buffer) spliceRows(from, to int, rows []row) {
	b.rows = slices.Replace(b.rows, from, to, rows...)
	for _, p := range []*position{&b.cursor, &b.anchor} {
		if p.row >= to {
			p.row += len(rows) - (to - from)
		} else if p.row >= from {
			*p = position{row: from}
		}
	}
}

// selectProposedHead selects the generated title or date of a page from the cursor's line on, if it
// has the cursor, so that typed replaces it. Only a word does so: a space continues the line, and a
// mark such as "#" or "//" starts a paragraph below it.
func (b *Buffer) selectProposedHead(typed string) {
	r := b.cursorRow()
	isHead := r.isFixture() && (r.read.Fixture == minutes.TitleFixture || r.read.Fixture == minutes.DateFixture)
	if !isHead || !r.canReword() || r.omit || b.HasSelection() {
		return
	}
	switch first, _ := utf8.DecodeRuneInString(typed); {
	case isWordRune(first):
		start := position{row: b.cursor.row}
		b.selectRows(b.rowRangeOfWhole(b.cursor.row))
		b.anchor = start
	case first == ' ', first == ',':
		b.openPassages(true)
	default:
		b.placeCursor(b.endOfRow(b.cursor.row))
	}
}
