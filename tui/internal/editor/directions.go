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
	e := b.newEntryForFact(r, label.Action)
	e.factLines = []string{r.textToSave()} // not read for an owner: a member whom it names may only be praised
	return e
}
