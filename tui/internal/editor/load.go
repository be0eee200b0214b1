package editor

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/meeting/paper"
)

// Load replaces the text with sections, the minutes after the event seq. Call it
// only while the Buffer is not modified. The cursor stays in its entry, which
// also keeps the spaces and blank lines that the record does not store.
func (b *Buffer) Load(sections []paper.Section, seq uint64) {
	from, to := b.entryRange(b.cursor.row)
	old, cursor, anchor := b.rows, b.cursor, b.anchor
	b.read, b.readSeq = sections, seq
	b.rows = b.buildRows(nil)

	at, intact := b.carryOver(old[:from], old[from:to])
	shift := at - from
	b.top.row = min(max(0, b.top.row+shift), len(b.rows)-1)
	if intact {
		b.cursor.row, b.anchor.row = cursor.row+shift, anchor.row+shift
		b.selecting = b.selecting && anchor.row >= from && anchor.row < to
		return
	}
	_, end := b.entryRange(at)
	b.placeCursor(b.endOf(min(cursor.row+shift, end-1)))
}

// buildRows returns the rows of the minutes as read, except that the sections
// in changed have that state instead.
func (b *Buffer) buildRows(changed []paper.SectionState) (rows []row) {
	read := entriesByKey(b.read)
	for _, section := range b.read {
		state := section.State()
		if at := slices.IndexFunc(changed, func(s paper.SectionState) bool { return s.ID == section.ID }); at >= 0 {
			state = changed[at]
		}
		start := len(rows)
		for _, e := range state.Entries {
			rows = append(rows, entryRows(section.ID, e, read[e.Key])...)
		}
		if len(rows) == start || rows[len(rows)-1].origin != typed {
			rows = append(rows, row{entry: b.newText(section.ID)})
		}
	}
	return rows
}

// entriesByKey indexes the entries of sections.
func entriesByKey(sections []paper.Section) map[meeting.EntryKey]*paper.Entry {
	entries := map[meeting.EntryKey]*paper.Entry{}
	for _, s := range sections {
		for i := range s.Entries {
			entries[s.Entries[i].Key] = &s.Entries[i]
		}
	}
	return entries
}

// entryRows returns the rows of an entry in the given state. read is nil if the
// record does not have the entry.
func entryRows(section meeting.SectionID, state paper.EntryState, read *paper.Entry) []row {
	e := &entry{key: state.Key, section: section, omit: state.Omit, read: read}
	switch {
	case state.Key.IsText() && !state.Omit:
		return rowsOf(e, state.Lines)
	case len(state.Lines) > 0:
		e.origin = reworded
		return rowsOf(e, state.Lines)
	case read == nil:
		return nil
	}
	e.origin = generated
	rows := rowsOf(e, read.GeneratedLines)
	for i := range rows {
		rows[i].text = withoutEmphasis(rows[i].text)
	}
	return rows
}

// withoutEmphasis returns a generated line without the asterisks and the
// backslash that only an editable line needs.
func withoutEmphasis(line string) string {
	if literal, escaped := strings.CutPrefix(line, `\`); escaped {
		return literal
	}
	if !strings.Contains(line, "*") {
		return line
	}
	return markup.Text(markup.ParseInline(line))
}

// carryOver finds the place in the new rows for the old rows of the cursor's
// entry, which followed the rows in above. If the record has the same words, it
// puts the old rows there and reports that they are intact.
func (b *Buffer) carryOver(above, old []row) (at int, intact bool) {
	words := name.NormalizeText(strings.Join(linesOf(old), "\n"))
	at = b.findEntry(old[0].key)
	if at < 0 {
		if b.findSection(old[0].section) < 0 {
			return 0, false
		}
		at = b.rowAfter(above, old[0].section)
		if old[0].origin == typed && words == "" {
			return b.insertBlankText(at, old), true
		}
		if !b.isInSection(at, old[0].section) {
			at--
		}
		return at, false
	}
	_, end := b.entryRange(at)
	e, stored := *b.rows[at].entry, linesOf(b.rows[at:end])
	stillRewording := old[0].origin == reworded && e.origin == generated && !e.read.Locked
	switch {
	case stillRewording && (words == "" || words == strings.Join(e.read.GeneratedLines, "\n")):
		e.origin = reworded // the record does not store words that equal its own
	case old[0].origin != e.origin || words != strings.Join(stored, "\n"):
		return at, false
	}
	b.rows = slices.Replace(b.rows, at, end, rowsOf(&e, linesOf(old))...)
	return at, true
}

// rowAfter returns the index after the last entry of above that the section still
// has, or else the start of the section. The section must exist.
func (b *Buffer) rowAfter(above []row, section meeting.SectionID) int {
	for _, r := range slices.Backward(above) {
		if r.section != section {
			break
		}
		if at := b.findEntry(r.key); b.isInSection(at, section) {
			_, after := b.entryRange(at)
			return after
		}
	}
	return b.findSection(section)
}

// insertBlankText puts the rows of a text without words at the given index, but
// never above a heading. They replace a blank row that is already there. It returns
// the index of their first row.
func (b *Buffer) insertBlankText(index int, blank []row) int {
	section := blank[0].section
	if b.isInSection(index, section) && b.rows[index].isHeading() {
		_, index = b.entryRange(index)
	}
	end := index
	if b.isInSection(index, section) && b.rows[index].isBlankText() {
		end++ // a recorded text never starts with a blank line
	}
	b.rows = slices.Replace(b.rows, index, end, blank...)
	return index
}
