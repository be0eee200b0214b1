package minutes

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/paper/document"
	"thuky/meeting/slice"
)

// A Section is a part of the minutes, such as an agenda item.
type Section struct {
	ID      meeting.SectionID
	Item    *meeting.Item // nil unless the section is an agenda item
	Entries []Entry       // in printed order; a HeadingEntry can only be the first
}

// EntryKind is the type of an [Entry] of the minutes: text generated from the
// meeting record, text that the secretary typed, or a heading.
type EntryKind int

// The kinds of entry.
const (
	// A RecordedEntry is generated from the record. The secretary can reword,
	// omit and move it, but not delete it.
	RecordedEntry EntryKind = iota
	// A TextEntry is typed text. Among the annexes, its first line is the title.
	TextEntry
	// A HeadingEntry is the generated heading of a section, or the title of the
	// minutes. It can be reworded and omitted, but not moved. Its first line is
	// the heading itself, without "# ".
	HeadingEntry
)

// EntryState holds the fields of an [Entry] that the secretary can edit, such
// as her own wording and whether the entry is left out of the minutes.
//
// It has these fields:
//
//	Key   meeting.EntryKey
//	Lines []string // the secretary's text, in the grammar of package markup
//	Omit  bool
//	Fact  meeting.Fact // the action or decision that Lines states
//
// For an entry that is not a [TextEntry], Lines replaces the generated text unless
// it is empty.
type EntryState struct {
	Key meeting.EntryKey
	// Lines is the secretary's text, in the grammar of package markup. For an
	// entry that is not a TextEntry, it replaces the generated text unless it
	// is empty.
	Lines []string
	Omit  bool
	// Fact is the action or decision that Lines states. Setting it adds, corrects
	// or removes one; see [meeting.EntryWording].
	Fact meeting.Fact
}

// An Entry is one passage of the minutes. Its slices must not be modified.
//
// It has these fields:
//
//	EntryState
//	Kind           EntryKind
//	Locked         bool     // an open vote, which can be moved but not reworded or omitted
//	Generated      []Block  // the passage that was generated from the meeting record
//	GeneratedLines []string // the same in the grammar of package markup, for rewording
//	Printed        []Block  // exactly what the minutes contain
//	Warning        Warning
//	Reports        meeting.Fact       // the action or decision that an edit should correct, if any
//	States         meeting.DetailLine // what a typed line says about the meeting, if anything
//	Fixture        Fixture
//	IsResult       bool // it reports a vote or its motion
//	InTitle        bool // printed in the document's heading, and not in its body
//
// Generated and GeneratedLines are nil for typed text other than an item's note,
// and if the Warning is [RecordGone]. Printed is nil if the entry is omitted or
// not printed yet, like the heading of an item that has not begun. It is empty,
// but not nil, if an earlier entry's table has all of its lines.
type Entry struct {
	EntryState
	Kind   EntryKind
	Locked bool // an open vote, a note on a changed result or a report's annex; not to be reworded or omitted
	// Reports is the action or decision that an edit of the entry should correct,
	// or the zero Fact if there is none.
	Reports meeting.Fact
	States  meeting.DetailLine // what a typed line says about the meeting, if anything
	// Fixture says which standard line of the minutes the entry is, if any. The secretary
	// can type over such a line, or delete it.
	Fixture  Fixture
	IsResult bool // the entry reports a vote or its motion
	InTitle  bool // the entry is printed in the document's heading, and not in its body

	// Generated is the passage that was generated from the meeting record.
	// GeneratedLines is the same passage in the grammar of package markup, as
	// the starting point for rewording. Both are nil for typed text other than
	// an item's note, and if the Warning is RecordGone.
	Generated      []document.Block
	GeneratedLines []string

	// Printed is exactly what the minutes contain. It is nil if the entry is
	// omitted or not printed yet, like the heading of an item that has not begun.
	// It is empty, but not nil, if an earlier entry's table has all of its lines.
	Printed []document.Block
	Warning Warning

	wording   meeting.EntryWording // the secretary's wording, as the record stores it
	note      []string             // the lines of the agenda item's note, if this entry is that note
	agreement agreement            // of the title, date or place that Lines states
	hidden    bool                 // not printed, although the secretary did not omit it

	isOutdated bool // the record has changed since the secretary reworded or deleted it

	linesInOtherStyle []string // GeneratedLines in the other style of minutes; set only if e is reworded
	onlyInOtherStyle  bool     // Generated comes from the other style, because this one omits the entry

	// otherWordings holds GeneratedLines that state the same facts: those of a reworded action
	// beside other actions, those of an earlier release, or those without the notes on a correction.
	otherWordings [][]string
	entrySource
}

// An entrySource holds the facts from which an entry of the minutes was
// generated, and the entry's position in the minutes.
type entrySource struct {
	placement placement
	at        time.Time        // when it happened; sorts the entries of an agenda item
	round     *meeting.Round   // the vote that the entry reports, if any
	repeats   bool             // another entry reports that vote too
	action    *meeting.Action  // the action that the entry reports, if any
	speech    *meeting.Speech  // the speech that the entry reports, if any
	annexOf   meeting.EntryKey // for a generated annex, the entry that refers to it
}

// A placement says where to insert a newly generated passage in a section of
// the minutes that the secretary has rearranged. For example, the report of a
// later vote goes at the end. It also says whether the passage needs the
// section's heading above it.
type placement int

const (
	placeAtEnd        placement = iota // goes after the entries that the secretary arranged
	placeAsPostscript                  // like placeAtEnd, but does not make the section's heading appear
	placeFixed                         // stays after the generated entry that precedes it
	placeWithHeading                   // like placeFixed, but is omitted with its agenda item's heading
)

// Sections returns the minutes of m in the given style, as sections in printed
// order, with the fields that an editor needs. Every entry has a unique key.
// Unlike [Minutes], it includes any confidential items of m.
func Sections(m *meeting.Meeting, style meeting.MinutesStyle) []Section {
	w := newMinutesWriter(m, style)
	sections := w.sectionsForEditor()
	if m.Signing.IsZero() {
		w.acceptOldWordings(sections)
		addWarnings(m, sections)
	}
	return sections
}

// SectionsWithoutWarnings is like [Sections] in the style of m. It is quicker, because it compares no
// edit with the record. Use it only to read the GeneratedLines.
func SectionsWithoutWarnings(m *meeting.Meeting) []Section {
	w := newMinutesWriter(m, m.MinutesStyle())
	w.omitsWarnings = true
	return w.sectionsForEditor()
}

// sectionsForEditor is like buildSections, but also sets IsResult and GeneratedLines.
func (w *writer) sectionsForEditor() []Section {
	m, sections := w.M, w.buildSections()
	results := map[meeting.EntryKey]bool{}
	for _, r := range m.Rounds {
		for _, key := range append(m.PassagesOn(r), electionHeadingKey(r)) {
			results[key] = true
		}
	}
	for _, s := range sections {
		for i := range s.Entries {
			e := &s.Entries[i]
			e.IsResult = e.round != nil || results[e.Key]
			e.GeneratedLines = e.generatedLines()
		}
	}
	return sections
}

// addWarnings sets the Warning of each entry in sections, the minutes of m.
func addWarnings(m *meeting.Meeting, sections []Section) {
	details := meetingDetailsPattern(m)
	_, attendance := FindEntry(sections, entrykey.Attendance)
	for _, s := range sections {
		for i := range s.Entries {
			e := &s.Entries[i]
			e.Warning = cmp.Or(e.warnIfEditsDisagreeWithRecord(details), e.warnIfRepeats(attendance))
		}
	}
}

// buildSections returns the sections of the minutes, ready to print. It does
// not fill in the fields of each Entry that only the editor needs.
func (w *writer) buildSections() []Section {
	return w.applySecretaryEditsToSections(w.keepRewordingAcrossMinutesStyles(w.generateSections()))
}

// applySecretaryEditsToSections applies the secretary's order and wording to the generated
// sections, and decides what each entry prints.
func (w *writer) applySecretaryEditsToSections(generated []Section) []Section {
	sections := w.applySecretaryOrderAndWording(generated)
	w.placeElectionHeadings(sections)
	w.moveRemarksBelowTypedAttendance(sections)
	w.hideUnreachedItems(sections)
	w.discardRewordingThatQuotesSecrets(sections)
	w.hideActionsListedInTable(sections)
	for i := range sections {
		sections[i].Entries = w.withPresentPassages(sections[i].Entries)
		if w.forReading {
			w.shortenForReading(&sections[i])
		}
	}

	w.hideRepeatedChanges(sections)
	for i := range sections {
		w.fillPrintedTextOfSection(&sections[i])
	}
	w.numberReferencesToAnnexes(sections)
	w.markTitleEntries(sections[0].Entries)
	w.hideEmptyHeadings(sections)
	raiseItemHeadingsWithoutParent(sections)
	dropEndOfDocumentMarkIfNotLast(sections)
	return slices.DeleteFunc(sections, w.isUnusedSection)
}

// isUnusedSection reports whether the section s can be dropped from the
// minutes: it is empty, and the minutes of this type of meeting do not normally
// have it.
func (w *writer) isUnusedSection(s Section) bool {
	unusedConclusions := s.ID == meeting.ConclusionsSection && !w.listsDecisionsAtEnd()
	unusedDecisions := s.ID == meeting.DecisionsSection && !w.hasDecisionList()
	return (unusedConclusions || unusedDecisions) && len(s.EntriesAfterHeading()) == 0
}

// EntriesAfterHeading returns the passages in the section s of the minutes,
// leaving out the section's heading.
func (s Section) EntriesAfterHeading() []Entry {
	if len(s.Entries) > 0 && s.Entries[0].Kind == HeadingEntry {
		return s.Entries[1:]
	}
	return s.Entries
}

// KeysAfterHeading returns the keys of all entries of the section s except its
// heading.
func (s Section) KeysAfterHeading() []meeting.EntryKey {
	return slice.Map(s.EntriesAfterHeading(), func(e Entry) meeting.EntryKey { return e.Key })
}

// FindEntry returns the entry with the given key and the section that has it.
// Both are nil if there is no such entry.
func FindEntry(sections []Section, key meeting.EntryKey) (*Section, *Entry) {
	for i := range sections {
		for j := range sections[i].Entries {
			if e := &sections[i].Entries[j]; e.Key == key {
				return &sections[i], e
			}
		}
	}
	return nil, nil
}

// EntriesByKey returns the entries of sections by their keys.
func EntriesByKey(sections []Section) map[meeting.EntryKey]*Entry {
	index := map[meeting.EntryKey]*Entry{}
	for _, s := range sections {
		for i := range s.Entries {
			index[s.Entries[i].Key] = &s.Entries[i]
		}
	}
	return index
}

// generatedLines returns the text that the program generated for the passage e,
// as the lines of markup that the secretary would edit.
func (e *Entry) generatedLines() []string {
	blocks := e.Generated
	if e.Key.ReportOfAnnex() != "" { // the editor has its text under its item
		blocks = blocks[:min(1, len(blocks))]
	}
	if e.Kind == HeadingEntry && len(blocks) > 0 {
		heading, _ := blocks[0].(document.Heading)
		return normaliseLinesForStorage(append([]string{heading.Text}, BlocksToMarkup(blocks[1:])...), nil)
	}
	return BlocksToMarkup(blocks)
}

// isReworded reports whether the secretary has replaced the generated text of
// the passage e with her own words.
func (e *Entry) isReworded() bool { return e.Kind != TextEntry && len(e.Lines) > 0 }

// isUneditedNote reports whether e is an agenda item's plain-text note that the
// secretary has not edited in the minutes.
func (e *Entry) isUneditedNote() bool { return e.Kind == TextEntry && len(e.wording.Lines) == 0 }

// hasLostItsSourceEvent reports whether the program no longer generates the
// passage e, as when its vote was removed from the meeting record. It returns
// false for a passage that the secretary added. It also returns false if the
// secretary reworded e and has confirmed that it should stay.
func (e *Entry) hasLostItsSourceEvent() bool {
	kept := e.isReworded() && e.wording.Confirmed && len(e.wording.Was) == 0
	return e.Kind != TextEntry && e.Generated == nil && !kept
}

// isPrinted reports whether the passage e appears in the printed minutes.
func (e *Entry) isPrinted() bool { return !e.Omit && !e.hidden && !e.hasLostItsSourceEvent() }

// newMinutesEntry returns a passage of the minutes with the given key and
// source. It calls writeText and captures the output as the passage's text.
func (w *writer) newMinutesEntry(key meeting.EntryKey, source entrySource, writeText func()) Entry {
	return Entry{Key: key, Generated: w.CaptureBlocks(writeText), entrySource: source}
}

// withoutEmptyEntries removes, in place, the passages of the minutes that have
// no generated text.
//
// Some passages, such as the list of unfilled offices, are built for every
// agenda item but have text under only one. Keeping the empty copies would give
// several passages the same key, which must be unique.
func withoutEmptyEntries(entries []Entry) []Entry {
	return slices.DeleteFunc(entries, func(e Entry) bool { return e.Generated == nil })
}

// entryKeyWithIndex joins prefix and index into a key, such as "chair/1", that
// identifies a passage of the minutes. Use it for facts that have a position
// but no ID, such as the second change of chairperson.
func entryKeyWithIndex(prefix meeting.EntryKey, index int) meeting.EntryKey {
	return prefix + meeting.EntryKey("/"+strconv.Itoa(index))
}
