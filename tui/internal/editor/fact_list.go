package editor

import (
	"thuky/meeting"
	"thuky/tui/internal/parse/label"
)

// A typed action or decision that ends in a colon includes the list below it. The rows of
// that list belong to its entry, so that every document has them.

// gatherLists gives each typed action and decision its list. Call it after an edit. One that
// was saved without its list stays so until the secretary edits there.
func (b *Buffer) gatherLists() {
	for i := 0; i < len(b.rows); i++ {
		r := &b.rows[i]
		if r.origin != typed || !r.isFact() {
			continue
		}
		end := b.endOfFact(i)
		isAtCursor := b.cursor.row >= i && b.cursor.row <= end
		if end > i+1 && (isAtCursor || len(r.factLines) != 1 || b.rows[i+1].entry == r.entry) {
			b.gatherList(i, end)
		}
		i = end - 1
	}
}

// gatherList assigns the rows below head, up to end, to the entry of head. Private notes
// among them move below the list.
func (b *Buffer) gatherList(head, end int) {
	if b.isLastRowOfSection(end - 1) {
		b.insertBlankRow(end, b.rows[head].section)
	}
	for i := end - 1; i > head; i-- {
		if r := &b.rows[i]; r.private {
			b.relocateRows(i, i+1, end)
			end--
		} else {
			r.entry, r.inList, r.fresh = b.rows[head].entry, true, r.fresh && b.innerLabels(i) != nil
		}
	}
}

// endOfFact returns the index after the last row of the list that the row at index
// introduces, or index+1 if there is none.
func (b *Buffer) endOfFact(index int) int {
	const context = 50 // how many rows above can decide the levels of the list
	head := b.rows[index]
	if !label.OpensList(head.text) {
		return index + 1
	}
	from := index
	for from > max(0, index-context) && b.rows[from].continuesList(b.rows[from-1]) {
		from--
	}
	lines, size := linesToSave(b.rows[from:index+1]), len(head.text)
	for _, r := range b.rows[index+1:] {
		line := r.textToSave()
		if r.private {
			line = ""
		}
		size += len(line) + len("\n")
		isFree := r.section == head.section && (r.entry == head.entry || r.isText() || r.private)
		if !isFree || (line != "" && !label.IsListItem(line)) || size > meeting.MaxText {
			break
		}
		lines = append(lines, line)
	}
	return from + label.EndOfList(lines, index-from)
}

// isTypedFact reports whether lines are one paragraph, with any list that it introduces.
func isTypedFact(lines []string) bool {
	return len(lines) == 1 || (len(lines) > 1 && label.EndOfList(lines, 0) == len(lines))
}

// factRows returns the rows of e, a typed action or decision.
func factRows(e *entry) []row {
	rows := rowsFromLines(e, e.factLines)
	for i := range rows {
		rows[i].inList = i > 0
	}
	return rows
}

// makeText makes the row at index, and the rest of its entry, ordinary text.
func (b *Buffer) makeText(index int) {
	_, end := b.rowRangeOfEntry(index)
	e := b.newEntryForTypedText(b.rows[index].section)
	for i := index; i < end; i++ {
		b.rows[i].entry, b.rows[i].inList = e, false
	}
}
