package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/entrykey"
)

// ItemSections returns the sections of the agenda items, without the fields that only the
// editor needs. It does not write the head of the minutes, which may name thousands of members.
func ItemSections(m *meeting.Meeting) []Section {
	w := newMinutesWriter(m, m.MinutesStyle())
	w.onlyItems = true
	return slices.DeleteFunc(w.buildSections(), func(s Section) bool { return s.Item == nil })
}

// skipsEntry reports whether w has no use for the entry with the given key. The remarks on
// attendance and the American call to order may move from the head to an item, and the last
// heading sets the items' level.
func (w *writer) skipsEntry(key meeting.EntryKey) bool {
	if !w.onlyItems || !strings.HasPrefix(string(key), "head/") {
		return false
	}

	mayMove := key == entrykey.Remarks || (key == entrykey.StartTime && w.American())
	affectsItems := mayMove || key == entrykey.Proceedings || w.M.SectionOf(key).AgendaItemID() != ""
	return !affectsItems
}
