package paper

import (
	"slices"

	"thuky/meeting"
)

// newEntry returns a generated entry with the blocks that write produces.
func (w *writer) newEntry(key meeting.EntryKey, from entrySource, write func()) Entry {
	return Entry{EntryState: EntryState{Key: key}, Generated: w.captureBlocks(write), entrySource: from}
}

// newFixedPlaceEntry returns a generated entry with the blocks that write
// produces. The entry has a fixed place in its section, and is not sorted by
// time.
func (w *writer) newFixedPlaceEntry(key meeting.EntryKey, write func()) Entry {
	return w.newEntry(key, entrySource{placement: placeFixed}, write)
}

// headingEntry returns the entry for the heading of a section.
func headingEntry(section meeting.SectionID, blocks ...Block) Entry {
	return Entry{EntryState: EntryState{Key: meeting.HeadingKey(section)}, Kind: HeadingEntry, Generated: blocks}
}

// applyOrderAndWording returns the generated sections of the minutes in the
// secretary's order, with her text and wording. Her words for entries that no
// longer exist stay where she put the entry, or else go to the section for
// other business.
func (w *writer) applyOrderAndWording(generated []Section) []Section {
	byKey := map[meeting.EntryKey]Entry{}
	for _, s := range generated {
		for _, e := range s.Entries {
			byKey[e.Key] = e
		}
	}
	sections := slices.Clone(generated)
	for i, s := range generated {
		keys := w.entryKeysInPrintedOrder(s, byKey)
		if s.ID == meeting.OtherSection {
			keys = append(keys, slices.DeleteFunc(w.m.WordedKeys(), func(key meeting.EntryKey) bool {
				return byKey[key].Key != "" || w.m.SectionOf(key) != ""
			})...)
		}
		sections[i].Entries = nil
		for _, key := range keys {
			if e, exists := w.entryWithWording(key, byKey[key]); exists {
				sections[i].Entries = append(sections[i].Entries, e)
			}
		}
	}
	return sections
}

// entryKeysInPrintedOrder returns the keys of the generated section s in printed order: its
// heading, the entries that the secretary put there, and the generated entries
// that she has put nowhere.
func (w *writer) entryKeysInPrintedOrder(s Section, byKey map[meeting.EntryKey]Entry) []meeting.EntryKey {
	isHeading := func(key meeting.EntryKey) bool { return byKey[key].Kind == HeadingEntry }
	order := meeting.SectionOrder{Keys: slices.DeleteFunc(slices.Clone(w.m.Order(s.ID)), isHeading)}
	var fixed, later []meeting.EntryKey
	for _, e := range s.entriesAfterHeading() {
		placed := w.m.SectionOf(e.Key)
		switch isFixed := e.placement == placeFixed || e.placement == placeWithHeading; {
		case isFixed && (placed == "" || placed == s.ID):
			fixed = append(fixed, e.Key)
		case placed == "":
			later = append(later, e.Key)
		}
	}
	keys := append(order.Keeping(fixed).Keys, later...)
	if heading := meeting.HeadingKey(s.ID); isHeading(heading) {
		return slices.Insert(keys, 0, heading)
	}
	return keys
}

// entryWithWording returns the entry for key, with the secretary's wording
// applied. e is the generated entry, or the zero Entry if there is none. The
// result is false if there is neither wording nor a generated entry.
func (w *writer) entryWithWording(key meeting.EntryKey, e Entry) (_ Entry, exists bool) {
	generated := e.Key != ""
	e.Key, e.wording = key, w.m.Wording(key)
	e.Locked = e.round != nil && e.round.State == meeting.Open
	if !key.IsText() {
		if !e.Locked && e.placement != placeAsSummary {
			e.Lines, e.Omit = e.wording.Lines, e.wording.Omit
		}
		if w.forDisputes && e.round != nil {
			e.Omit = false
		}
		e.hidden = e.annexOf != "" && w.m.Wording(e.annexOf).Omit
		return e, generated || e.isReworded()
	}
	text, exists := w.m.Text(key)
	e.Kind, e.note = TextEntry, w.m.NoteLines(key)
	if text.Plain {
		e.Lines = blocksToMarkup(e.Generated)
		return e, exists && e.Generated != nil
	}
	e.Lines, e.Omit = text.Lines, e.wording.Omit
	return e, exists
}
