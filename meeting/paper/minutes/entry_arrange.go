package minutes

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/paper/document"
)

// newEntryWithFixedPosition calls write, and returns its output as a passage of
// the minutes. The passage keeps its place in its section, and is not sorted by
// time.
func (w *writer) newEntryWithFixedPosition(key meeting.EntryKey, write func()) Entry {
	if w.isLeftToSecretary(key) || w.skipsEntry(key) {
		write = func() {}
	}
	return w.newMinutesEntry(key, entrySource{placement: placeFixed}, write)
}

// headingEntry returns the heading of a section of the minutes as an [Entry]
// that prints the given blocks.
func headingEntry(section meeting.SectionID, blocks ...document.Block) Entry {
	return Entry{Key: meeting.HeadingKey(section), Kind: HeadingEntry, Generated: blocks}
}

// applySecretaryOrderAndWording returns the generated sections of the minutes
// with the secretary's edits applied: reordering, added text and rewording.
//
// A reworded passage is kept even if the program no longer generates it. It
// stays where the secretary placed it. If she never placed it, it goes under
// other business.
func (w *writer) applySecretaryOrderAndWording(generated []Section) []Section {
	index, none := EntriesByKey(generated), &Entry{}
	byKey := func(key meeting.EntryKey) *Entry { return cmp.Or(index[key], none) }

	sections := slices.Clone(generated)
	for i, s := range generated {
		keys := w.entryKeysInPrintedOrder(s, byKey)
		if s.ID == meeting.OtherSection {
			keys = append(keys, slices.DeleteFunc(w.M.EditedEntryKeys(), func(key meeting.EntryKey) bool {
				return byKey(key).Key != "" || w.M.SectionOf(key) != "" || isRewordableStationery(key)
			})...)
		}
		sections[i].Entries = slices.Grow([]Entry(nil), len(keys))
		for _, key := range keys {
			if e, exists := w.entryWithSecretaryWording(key, *byKey(key)); exists {
				sections[i].Entries = append(sections[i].Entries, e)
			}
		}
	}
	return sections
}

// entryKeysInPrintedOrder returns the keys of the passages in the section s of
// the minutes, in printed order. The heading comes first. Next come the
// passages that have a set position, chosen by the secretary or fixed by the
// program. The remaining generated passages come last.
func (w *writer) entryKeysInPrintedOrder(s Section, byKey func(meeting.EntryKey) *Entry) []meeting.EntryKey {
	isHeading := func(key meeting.EntryKey) bool { return byKey(key).Kind == HeadingEntry }
	isUnordered := func(key meeting.EntryKey) bool { return isHeading(key) || w.keepsOrderOfEvents(key) }
	order := meeting.SectionOrder{Keys: slices.DeleteFunc(slices.Clone(w.M.EntryOrderInSection(s.ID)), isUnordered)}
	var fixed, later []meeting.EntryKey
	for _, e := range s.EntriesAfterHeading() {
		placed := w.M.SectionOf(e.Key)
		switch isFixed := e.placement == placeFixed || e.placement == placeWithHeading; {
		case isFixed && (placed == "" || placed == s.ID):
			fixed = append(fixed, e.Key)
		case placed == "", w.keepsOrderOfEvents(e.Key):
			later = append(later, e.Key)
		}
	}
	keys := append(order.WithMissingEntriesFrom(fixed).Keys, later...)
	if heading := meeting.HeadingKey(s.ID); isHeading(heading) {
		return slices.Insert(keys, 0, heading)
	}
	return keys
}

// keepsOrderOfEvents reports whether the document ignores the stored place of the passage with the given
// key. The full record does so for a ballot that only the meeting's concise minutes took to another item.
func (w *writer) keepsOrderOfEvents(key meeting.EntryKey) bool {
	if w.concise || w.M.MinutesStyle() != meeting.ConciseMinutes {
		return false
	}
	r, _ := SubjectOf(w.M, key)
	if r == nil || PassagesOfElection(w.M, key) == nil {
		return false
	}
	item := w.M.ItemForResult(r)
	return item != w.M.VotedUnder(r) && w.M.SectionOf(key) == meeting.ItemSection(item)
}

// entryWithSecretaryWording applies the secretary's edits to e, a passage that
// the program generated for the minutes, and returns the result. key identifies
// the passage. If the program generated no such passage, pass the zero Entry.
// exists is false if there is neither typed nor generated text.
func (w *writer) entryWithSecretaryWording(key meeting.EntryKey, e Entry) (_ Entry, exists bool) {
	if w.isTypedLine(key) {
		return w.typedLineEntry(key), true
	}

	generated := e.Key != ""
	e.Key, e.wording = key, w.M.Wording(key)
	if w.M.PrintsAsTyped() && fixtures[key] > SentenceFixture {
		e.wording, e.agreement = w.currentHeadWording(e)
	}
	e.Fixture = w.fixtureOf(key)
	e.Locked = e.Locked || (e.round != nil && e.round.State == meeting.Open)

	if !key.IsTypedText() {
		if !e.Locked {
			e.Lines, e.Omit, e.Fact = e.wording.Lines, e.wording.Omit, e.wording.Fact
			e.Reports = w.factReportedBy(e)
		}
		if w.forDisputes && e.round != nil {
			e.Omit = false
		}
		e.hidden = e.annexOf != "" && w.M.Wording(e.annexOf).Omit
		mayBeConfidential := w.M.IsRedacted() && e.hasLostItsSourceEvent()
		return e, generated || (e.isReworded() && !mayBeConfidential)
	}

	text, exists := w.M.Text(key)
	e.Kind, e.note = TextEntry, w.M.NoteLines(key)
	if text.Plain {
		e.Lines = BlocksToMarkup(e.Generated)
		return e, exists && e.Generated != nil
	}
	e.Lines, e.Omit = text.Lines, e.wording.Omit
	return w.withDetail(e), exists
}
