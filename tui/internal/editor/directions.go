package editor

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/parse/label"
)

// ReadDirections makes an action of each paragraph that is finished from now on under an
// agenda item of m that awaits directions. Such a paragraph needs no label.
func (b *Buffer) ReadDirections(m *meeting.Meeting) {
	b.directing = nil
	for _, it := range m.Items {
		if m.AwaitsDirections(it) {
			b.directing = append(b.directing, meeting.ItemSection(it.ID))
		}
	}
}

// isDirection reports whether r becomes a direction once it is finished. A line that introduces
// a list does not, so that each point of the list is followed up separately.
func (b *Buffer) isDirection(r row) bool {
	return slices.Contains(b.directing, r.section) && r.canBecomeFact() && !label.OpensList(r.text)
}

// entryForDirection returns the entry for the finished row r, or nil if r is no direction.
func (b *Buffer) entryForDirection(r row) *entry {
	if !b.isDirection(r) {
		return nil
	}
	return b.newEntryForFact(r, label.Action)
}

// StartSectionWithAddress moves the passage of a speech above the first paragraph that was typed in its
// section, and makes directions of those paragraphs. An included report stays as it is.
func (b *Buffer) StartSectionWithAddress(speech meeting.EntryKey) {
	at := b.firstRowOfEntry(speech)
	if at < 0 {
		return
	}
	isSpoken := func(r row) bool { return r.origin == typed && !r.private && !r.isBlankText() && !r.key.IsReport() }
	first, _ := b.sectionBodyRange(at)
	above := slices.IndexFunc(b.rows[first:at], isSpoken)
	if above < 0 {
		return
	}

	section, target := b.rows[at].section, first+above
	_, end := b.rowRangeOfEntry(at)
	b.placeCursor(position{row: at})
	b.moveRows(at, end, target, section)

	_, last := b.sectionBodyRange(target)
	var marks []rowMark
	for i := target; i < last; i++ {
		if r := b.rows[i]; isSpoken(r) && b.isDirection(r) {
			marks = append(marks, rowMark{i, b.entryForDirection(r)})
		}
	}
	b.editWithUndo(separate, func() { b.giveRowsTheirEntries(marks) })
	b.GoToSection(section)
}
