package minutes

import (
	"slices"

	"thuky/meeting"
)

// SectionState is the editable state of a [Section] of the minutes: its
// entries, in order.
type SectionState struct {
	ID      meeting.SectionID
	Entries []EntryState
}

// State returns the current state of s, for an editor to change and pass to
// [DiffMinutes]. Replace the Lines of an entry; do not modify them in place.
func (s Section) State() SectionState {
	state := SectionState{ID: s.ID, Entries: make([]EntryState, len(s.Entries))}
	for i, e := range s.Entries {
		state.Entries[i] = e.EntryState
	}
	return state
}

// DiffMinutes compares the minutes before and after the secretary's changes,
// and returns the smallest event payload that records the difference. It
// changes nothing itself: the caller records the payload. It reports false if
// there is no difference.
//
// before is the result of [Sections]. after holds the sections that changed,
// each made with [Section.State] and then modified. An entry is one passage of
// the minutes. No entry's key may occur in after twice.
//
// To add typed text, give it a new key from [meeting.TypedTextKey]. To delete typed
// text, remove it from its section or leave it without words. To move an entry,
// put its key in another section.
//
// To reword an entry that the program generated, set its Lines. To restore it,
// set Lines to nil or to its GeneratedLines. To add or remove a [Listing],
// add or remove its key. Removing a heading or any other generated entry has no
// effect.
//
// To add an action or a decision, give it a new key from [meeting.ActionKey] or
// [meeting.DecisionKey], its line and its Fact. To correct or remove one, set the
// Fact of its entry.
//
// DiffMinutes normalises the lines, and splits any line that exceeds
// meeting.MaxText. It does not build the minutes, so it is fast enough to call
// on every key press.
//
// The payload stays valid if other events were recorded after the minutes were
// read. A new vote is then placed after the secretary's text. A vote that
// changed gets a warning if the secretary reworded it. Use [MergeEdit] if
// another device may have edited the minutes.
func DiffMinutes(before []Section, after []SectionState) (_ meeting.MinutesEdited, changed bool) {
	d := editBuilder{read: map[meeting.EntryKey]*Entry{}, wanted: map[meeting.EntryKey]meeting.SectionID{}}
	for _, s := range before {
		for i := range s.Entries {
			d.read[s.Entries[i].Key] = &s.Entries[i]
		}
	}
	for _, s := range after {
		for _, e := range s.Entries {
			d.wanted[e.Key] = s.ID
		}
	}
	for _, s := range after {
		d.addSectionChanges(SectionByID(before, s.ID), s)
	}
	return d.edit, len(d.edit.Entries)+len(d.edit.Orders) > 0
}

// AppendText returns an event payload that adds a new passage to the minutes.
// The passage consists of the given lines, is stored under key, and goes at the
// end of the section whose ID is to. sections must hold the current minutes, as
// returned by paper.MinutesSections.
func AppendText(sections []Section, to meeting.SectionID, key meeting.EntryKey, lines ...string) meeting.MinutesEdited {
	state := SectionByID(sections, to).State()
	state.Entries = slices.DeleteFunc(state.Entries, func(e EntryState) bool { return e.Key == key })
	state.Entries = append(state.Entries, EntryState{Key: key, Lines: lines})
	edit, _ := DiffMinutes(sections, []SectionState{state}) // the meeting refuses an edit that changes nothing
	return edit
}

// SectionByID returns the section with the given ID, or an empty section with
// that ID if there is none.
func SectionByID(sections []Section, id meeting.SectionID) Section {
	if at := slices.IndexFunc(sections, func(s Section) bool { return s.ID == id }); at >= 0 {
		return sections[at]
	}
	return Section{ID: id}
}

// An editBuilder collects the differences that [DiffMinutes] finds between the
// minutes before and after the secretary edited them.
type editBuilder struct {
	read   map[meeting.EntryKey]*Entry
	wanted map[meeting.EntryKey]meeting.SectionID
	edit   meeting.MinutesEdited
}

// addSectionChanges compares a section of the minutes before and after editing,
// and adds the differences to the edit that is being built.
func (d *editBuilder) addSectionChanges(before Section, after SectionState) {
	order, mustPlace := meeting.SectionOrder{Section: after.ID}, false
	for _, state := range after.Entries {
		e := d.read[state.Key]
		if e == nil {
			e = placeholderForUnknownEntry(state)
		}
		wording := d.addWordingChange(e, d.sparingRepeatedDecision(state))
		if e.Kind == RecordedEntry || (e.Kind == TextEntry && e.hasWordsAfterEdit(wording)) {
			order.Keys = append(order.Keys, state.Key)
		}
		mustPlace = mustPlace || (e.isUneditedNote() && len(wording.Lines) > 0)
	}
	var staying []meeting.EntryKey
	for _, key := range before.KeysAfterHeading() {
		e, section := d.read[key], d.wanted[key]
		switch {
		case e.Kind == TextEntry && section == "":
			d.addWordingChange(e, EntryState{Key: key})
		case isListingKey(key) && section == "":
			d.addWordingChange(e, EntryState{Key: key, Omit: true})
		case section == "" || slices.Contains(order.Keys, key):
			staying = append(staying, key)
		}
	}
	order = order.WithMissingEntriesFrom(staying)
	if mustPlace || !slices.Equal(order.Keys, staying) {
		d.edit.Orders = append(d.edit.Orders, order)
	}
}

// hasWordsAfterEdit reports whether e, a passage that the secretary typed,
// still has any text once the given wording is saved for it.
func (e *Entry) hasWordsAfterEdit(wording meeting.EntryWording) bool {
	unchanged := wording.Equal(e.wording)
	return len(wording.Lines) > 0 || (unchanged && len(e.Lines) > 0)
}

// placeholderForUnknownEntry returns an empty Entry for a passage that did not
// exist when the editor loaded the minutes. The wanted state determines its type.
//
// Typed text, an action and a decision are editable. A [Listing] is at first left
// out of the minutes. Any other passage is locked: it can be moved but not
// reworded.
func placeholderForUnknownEntry(want EntryState) *Entry {
	key := want.Key
	if key.IsTypedText() {
		return &Entry{Key: key, Kind: TextEntry}
	}
	if want.Fact.Text != "" {
		return &Entry{Key: key}
	}
	if isListingKey(key) {
		return &Entry{Key: key, Omit: true, wording: meeting.EntryWording{Omit: true}}
	}
	return &Entry{Key: key, Locked: true}
}

// addWordingChange compares the entry e with its wanted state, and adds any
// difference in wording to the edit that is being built. It returns the entry's
// wording after the edit.
func (d *editBuilder) addWordingChange(e *Entry, want EntryState) meeting.EntryWording {
	wording := e.wordingAfterEdit(want)
	if !wording.Equal(e.wording) {
		d.edit.Entries = append(d.edit.Entries, meeting.EntryEdit{Key: e.Key, EntryWording: wording})
	}
	return wording
}

// wordingAfterEdit returns the data to save after the secretary
// edits e, a passage of the minutes. The result holds the secretary's lines,
// and says whether to leave the passage out of the minutes.
func (e *Entry) wordingAfterEdit(edited EntryState) meeting.EntryWording {
	lines := edited.Lines
	if !slices.Equal(lines, e.Lines) {
		lines = normaliseLinesForStorage(lines, e.Lines)
	}
	if wording, ok := e.wordingAfterFactEdit(edited, lines); ok && !e.Locked {
		return wording
	}
	sameLines := slices.Equal(lines, e.Lines)
	switch {
	case e.Locked || (sameLines && edited.Omit == e.Omit):
		return e.wording
	case e.Kind == TextEntry && len(lines) == 0:
		return meeting.EntryWording{Omit: len(e.note) > 0, Was: e.note}
	case e.Kind != TextEntry && (len(lines) == 0 || slices.Equal(lines, e.GeneratedLines)):
		return meeting.EntryWording{Omit: edited.Omit}
	case len(e.wording.Lines) == 0:
		return meeting.EntryWording{Lines: lines, Omit: edited.Omit, Was: e.linesBeforeRewording()}
	}
	// Keep the stored Was, so that only KeepSecretaryWording ends the warning that the
	// record changed.
	confirmed := e.wording.Confirmed && (sameLines || e.Generated == nil)
	return meeting.EntryWording{Lines: lines, Omit: edited.Omit, Was: e.wording.Was, Confirmed: confirmed}
}
