package editor

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/parse/label"
)

// unchangedEnds holds the saved entries at the start and at the end of a section
// that no edit has touched. Leaving them out of a [MinutesChange] keeps a key
// quick, and its draft short, however long the section is.
type unchangedEnds struct{ front, back []minutes.Entry }

// changedRowRange returns the range of the rows of every section that may differ from the loaded
// minutes. It compares only the rows themselves, which is far quicker than comparing entries.
func (b *Buffer) changedRowRange() (from, to int) {
	built, added := b.builtRows, len(b.rows)-len(b.builtRows)
	isSame := func(r, old *row) bool { return r.entry == old.entry && r.text == old.text }
	for from < min(len(b.rows), len(built)) && isSame(&b.rows[from], &built[from]) {
		from++
	}
	for to = len(b.rows); min(to, to-added) > from && isSame(&b.rows[to-1], &built[to-added-1]); {
		to--
	}
	// A deleted row may have belonged to the section on either side.
	from, _ = b.rowRangeOfSection(max(0, from-1))
	_, to = b.rowRangeOfSection(min(to, len(b.rows)-1))
	return from, to
}

// hasLoadedHeadings reports whether the sections and their headings are certainly those that were loaded.
func (b *Buffer) hasLoadedHeadings() bool {
	from, to := b.changedRowRange()
	outline := func(rows []row) (firstRows []row) {
		for i := range rows {
			if i == 0 || rows[i].section != rows[i-1].section {
				firstRows = append(firstRows, rows[i])
			}
		}
		return firstRows
	}
	built := b.builtRows[from : to-len(b.rows)+len(b.builtRows)]
	return slices.EqualFunc(outline(b.rows[from:to]), outline(built), func(r, old row) bool {
		return r.section == old.section && r.heads == old.heads && (r.heads == "" || r.text == old.text)
	})
}

// trimUnchangedEntries compares the range of rows of a section with saved, its
// entries as loaded. It returns the rows and the saved entries that remain without
// the unchanged ends.
func (b *Buffer) trimUnchangedEntries(
	from, to int, saved []minutes.Entry,
) (start, end int, rest []minutes.Entry, _ unchangedEnds) {
	front, back := 0, len(saved)
	for from < to {
		_, next := b.rowRangeOfEntry(from)
		if rows := b.rows[from:next]; front < back && areAsSaved(rows, &saved[front]) {
			front++
		} else if !areNeverSaved(rows) {
			break
		}
		from = next
	}
	for from < to {
		first, _ := b.rowRangeOfEntry(to - 1)
		if rows := b.rows[first:to]; front < back && areAsSaved(rows, &saved[back-1]) {
			back--
		} else if !areNeverSaved(rows) {
			break
		}
		to = first
	}
	return from, to, saved[front:back], unchangedEnds{saved[:front], saved[back:]}
}

// areNeverSaved reports whether the rows of an entry are a blank line, a private
// note or a written heading.
func areNeverSaved(rows []row) bool {
	r := &rows[0]
	return r.private || r.heads != "" || (len(rows) == 1 && r.isBlankText())
}

// areAsSaved reports whether the rows of an entry are exactly the saved entry. It
// parses no text, so it may return false for an edit that changes nothing.
func areAsSaved(rows []row, saved *minutes.Entry) bool {
	e := rows[0].entry
	switch {
	case e.key != saved.Key, e.omit != saved.Omit, e.heads != "", e.private:
		return false
	case e.fact != saved.Fact && e.fact != saved.Reports:
		return false
	case e.origin == generated:
		return len(saved.Lines) == 0
	case e.isFact() && !slices.Equal(e.factLines, saved.Lines):
		return false
	}
	return slices.EqualFunc(rows, saved.Lines, func(r row, line string) bool { return r.text == line })
}

// withUnchangedEnds returns a copy of c in which want has whole sections.
func (c MinutesChange) withUnchangedEnds() MinutesChange {
	want := make([]paper.SectionState, len(c.want))
	for i, s := range c.want {
		ends := c.ends[s.ID]
		front, back := paper.Section{Entries: ends.front}.State(), paper.Section{Entries: ends.back}.State()
		want[i] = paper.SectionState{ID: s.ID, Entries: slices.Concat(front.Entries, s.Entries, back.Entries)}
	}
	c.want, c.ends = want, nil
	return c
}

// partSize is the length, in bytes, of the parts into which a long text is divided.
const partSize = 3000

// DivideLongTexts divides each long text that was saved before and has now changed into
// parts. The record stores an entry whole whenever it changes, so later edits then cost
// only their own part. The minutes print the same. Call it before saving.
func (b *Buffer) DivideLongTexts() {
	for from := 0; from < len(b.rows); {
		_, to := b.rowRangeOfEntry(from)
		r := b.rows[from]
		// Each entry among the annexes has a title, and an item has only one note.
		isDivisible := r.isText() && r.section != meeting.AnnexSection && r.key.ItemIDOfNote() == ""
		if isDivisible && r.read != nil && !areAsSaved(b.rows[from:to], r.read) {
			b.divideText(b.rows[from:to])
		}
		from = to
	}
}

// divideText assigns the rows of one entry to parts of at least partSize.
func (b *Buffer) divideText(rows []row) {
	part, size, rest := rows[0].entry, 0, 0
	for _, r := range rows {
		rest += len(r.text)
	}
	for i := range rows {
		if min(size, rest) >= partSize && rows[i].canStartPartBelow(rows[i-1]) {
			part, size = &entry{key: part.key.Part(b.newID()), section: part.section}, 0
			b.revision++
		}
		rows[i].entry = part
		size, rest = size+len(rows[i].text), rest-len(rows[i].text)
	}
}

// canStartPartBelow reports whether a text prints the same if it is divided between above
// and r. A blank line at the edge of an entry is not saved, and so cannot end a list.
func (r row) canStartPartBelow(above row) bool {
	startsList := label.IsListItem(r.text) && strings.TrimSpace(above.textToSave()) == ""
	return strings.TrimSpace(r.textToSave()) != "" && !markup.IsTableRow(r.text) && !startsList
}
