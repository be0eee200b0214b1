package paper

import (
	"slices"

	"thuky/meeting"
)

// newEntry returns a generated entry with the blocks that write produces.
func (w *writer) newEntry(key meeting.EntryKey, from source, write func()) Entry {
	return Entry{EntryState: EntryState{Key: key}, Generated: w.capture(write), source: from}
}

// fixtureEntry is newEntry for a passage that has a usual place but no time.
func (w *writer) fixtureEntry(key meeting.EntryKey, write func()) Entry {
	return w.newEntry(key, source{role: fixture}, write)
}

// headingEntry returns the entry for the heading of a section.
func headingEntry(section meeting.SectionID, blocks ...Block) Entry {
	return Entry{EntryState: EntryState{Key: meeting.HeadingKey(section)}, Kind: HeadingEntry, Generated: blocks}
}

// arrange returns the generated sections in the secretary's order, with her text
// and wording. Her words for entries that no longer exist stay where she put the
// entry, or else go to other business.
func (w *writer) arrange(generated []Section) []Section {
	byKey := map[meeting.EntryKey]Entry{}
	for _, s := range generated {
		for _, e := range s.Entries {
			byKey[e.Key] = e
		}
	}
	sections := slices.Clone(generated)
	for i, s := range generated {
		keys := w.orderedKeys(s, byKey)
		if s.ID == meeting.OtherSection {
			keys = append(keys, slices.DeleteFunc(w.m.WordedKeys(), func(key meeting.EntryKey) bool {
				return byKey[key].Key != "" || w.m.SectionOf(key) != ""
			})...)
		}
		sections[i].Entries = nil
		for _, key := range keys {
			if e, exists := w.withWording(key, byKey[key]); exists {
				sections[i].Entries = append(sections[i].Entries, e)
			}
		}
	}
	return sections
}

// orderedKeys returns the keys of the generated section s in printed order: its
// heading, the entries that the secretary put there, and the generated entries
// that she has put nowhere.
func (w *writer) orderedKeys(s Section, byKey map[meeting.EntryKey]Entry) []meeting.EntryKey {
	isHeading := func(key meeting.EntryKey) bool { return byKey[key].Kind == HeadingEntry }
	order := meeting.SectionOrder{Keys: slices.DeleteFunc(slices.Clone(w.m.Order(s.ID)), isHeading)}
	var fixtures, later []meeting.EntryKey
	for _, e := range s.body() {
		placed := w.m.SectionOf(e.Key)
		switch isFixture := e.role == fixture || e.role == remark; {
		case isFixture && (placed == "" || placed == s.ID):
			fixtures = append(fixtures, e.Key)
		case placed == "":
			later = append(later, e.Key)
		}
	}
	keys := append(order.Keeping(fixtures).Keys, later...)
	if heading := meeting.HeadingKey(s.ID); isHeading(heading) {
		return slices.Insert(keys, 0, heading)
	}
	return keys
}

// withWording returns the entry for key with what the secretary wrote for it. e
// is the generated entry, or zero if there is none. It reports false if there is
// neither.
func (w *writer) withWording(key meeting.EntryKey, e Entry) (_ Entry, exists bool) {
	generated := e.Key != ""
	e.Key, e.wording = key, w.m.Wording(key)
	e.Locked = e.round != nil && e.round.State == meeting.Open
	if !key.IsText() {
		if !e.Locked && e.role != summary {
			e.Lines, e.Omit = e.wording.Lines, e.wording.Omit
		}
		return e, generated || e.isReworded()
	}
	text, exists := w.m.Text(key)
	e.Kind, e.note = TextEntry, w.m.NoteLines(key)
	if text.Plain {
		e.Lines = markupLines(e.Generated)
		return e, exists && e.Generated != nil
	}
	e.Lines, e.Omit = text.Lines, e.wording.Omit
	return e, exists
}
