package paper

import (
	"slices"

	"thuky/meeting"
)

// newEntry returns a passage of the minutes whose text is whatever the function
// write writes.
func (w *writer) newEntry(key meeting.EntryKey, from entrySource, write func()) Entry {
	return Entry{EntryState: EntryState{Key: key}, Generated: w.captureBlocks(write), entrySource: from}
}

// newFixedPlaceEntry returns a passage of the minutes whose text is whatever
// the function write writes. The passage keeps its place in its section, and is
// not sorted by time.
func (w *writer) newFixedPlaceEntry(key meeting.EntryKey, write func()) Entry {
	return w.newEntry(key, entrySource{placement: placeFixed}, write)
}

// headingEntry returns the heading of a section of the minutes as an [Entry]
// that prints the given blocks.
func headingEntry(section meeting.SectionID, blocks ...Block) Entry {
	return Entry{EntryState: EntryState{Key: meeting.HeadingKey(section)}, Kind: HeadingEntry, Generated: blocks}
}

// applySecretaryOrderAndWording applies the secretary's edits to the generated sections
// of the minutes: her order, her added text and her rewording. If she reworded
// an entry that no longer exists, her words stay where she put the entry, or
// else go to the section for other business.
func (w *writer) applySecretaryOrderAndWording(generated []Section) []Section {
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
			keys = append(keys, slices.DeleteFunc(w.m.EditedEntryKeys(), func(key meeting.EntryKey) bool {
				return byKey[key].Key != "" || w.m.SectionOf(key) != ""
			})...)
		}
		sections[i].Entries = nil
		for _, key := range keys {
			if e, exists := w.entryWithSecretaryWording(key, byKey[key]); exists {
				sections[i].Entries = append(sections[i].Entries, e)
			}
		}
	}
	return sections
}

// entryKeysInPrintedOrder returns the keys of the entries of the section s, in
// printed order. The heading comes first, then the entries that the secretary
// placed in s or that have a fixed place, and then the generated entries that
// she has not placed.
func (w *writer) entryKeysInPrintedOrder(s Section, byKey map[meeting.EntryKey]Entry) []meeting.EntryKey {
	isHeading := func(key meeting.EntryKey) bool { return byKey[key].Kind == HeadingEntry }
	order := meeting.SectionOrder{Keys: slices.DeleteFunc(slices.Clone(w.m.EntryOrderInSection(s.ID)), isHeading)}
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
	keys := append(order.WithMissingEntriesFrom(fixed).Keys, later...)
	if heading := meeting.HeadingKey(s.ID); isHeading(heading) {
		return slices.Insert(keys, 0, heading)
	}
	return keys
}

// entryWithSecretaryWording returns the passage of the minutes with the given
// key, including any text that the secretary typed for it. e is the passage as
// generated from the meeting record, or the zero Entry if there is none. It
// reports false if there is neither typed nor generated text.
func (w *writer) entryWithSecretaryWording(key meeting.EntryKey, e Entry) (_ Entry, exists bool) {
	generated := e.Key != ""
	e.Key, e.wording = key, w.m.Wording(key)
	e.Locked = e.round != nil && e.round.State == meeting.Open
	if !key.IsTypedText() {
		if !e.Locked && e.placement != placeAsSummary {
			e.Lines, e.Omit = e.wording.Lines, e.wording.Omit
		}
		if w.forDisputes && e.round != nil {
			e.Omit = false
		}
		e.hidden = e.annexOf != "" && w.m.Wording(e.annexOf).Omit
		mayBeConfidential := w.m.IsRedacted() && e.isRewordingOfRemovedFact()
		return e, generated || (e.isReworded() && !mayBeConfidential)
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
