package paper

import (
	"slices"
	"time"

	"thuky/meeting"
)

// A Section is a part of the minutes, such as an agenda item.
type Section struct {
	ID      meeting.SectionID
	Item    *meeting.Item // nil unless the section is an agenda item
	Entries []Entry       // in printed order; a HeadingEntry can only be the first
}

// EntryKind is the type of an [Entry].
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

// EntryState is the part of an [Entry] that the secretary controls.
type EntryState struct {
	Key meeting.EntryKey
	// Lines is her text in the grammar of package markup. For an entry that is
	// not a TextEntry, it replaces the generated text unless it is empty.
	Lines []string
	Omit  bool
}

// An Entry is one passage of the minutes. Its slices must not be modified.
type Entry struct {
	EntryState
	Kind   EntryKind
	Locked bool // an open vote, which can be moved but not reworded or omitted

	// Generated is what the record says, and GeneratedLines is the same in the
	// grammar of package markup, as the starting point for rewording. They are
	// nil for typed text other than an item's note, and if the Warning is
	// RecordGone.
	Generated      []Block
	GeneratedLines []string

	// Printed is exactly what the minutes contain. It is nil if the entry is
	// omitted or not printed yet, like the heading of an item that has not begun.
	Printed []Block
	Warning Warning

	wording meeting.EntryWording // as stored
	note    []string             // the lines of the item's note, if the entry is one
	hidden  bool                 // not printed, although it is not omitted
	source
}

// source describes where a generated entry comes from.
type source struct {
	role   role
	at     time.Time          // orders the happenings of an item
	round  *meeting.Round     // the vote that the entry reports, if any
	action *meeting.Directive // the action that the entry reports, if any
}

// A role determines where a generated entry goes if the secretary has ordered
// its section without it, and how it depends on the section's heading.
type role int

const (
	happening role = iota // follows what she has ordered
	summary               // a happening that stands for several others, so her wording does not apply
	afterword             // follows what she has ordered, but needs no heading
	fixture               // stays beside the entry before it
	remark                // a fixture about its agenda item, which is omitted with the heading
)

// Entries returns the whole minutes of m as sections, in printed order. [Minutes]
// consists of their Printed blocks, so an editor that shows them agrees with the
// export.
//
// The result always has the head, every agenda item, other business, the end and
// the annexes. It has the conclusions and decisions if the form of the minutes
// uses them or they have entries. No key occurs twice.
//
// Call Entries once for each event, and use [Edit] for each change.
func Entries(m *meeting.Meeting) []Section {
	sections := newWriter(m).buildSections()
	for _, s := range sections {
		for i := range s.Entries {
			e := &s.Entries[i]
			e.GeneratedLines = e.generatedLines()
			if m.Signing.IsZero() {
				e.Warning = e.warning()
			}
		}
	}
	return sections
}

// buildSections returns the sections of the minutes, without the parts of an
// Entry that only an editor needs.
func (w *writer) buildSections() []Section {
	w.isMinutes = true
	sections := w.arrange(w.generateSections())
	w.selectItems(sections)
	for i := range sections {
		w.printSection(&sections[i])
	}
	w.hideEmptyHeadings(sections)
	return slices.DeleteFunc(sections, w.isUnused)
}

// isUnused reports whether s is an empty section that the form of the minutes
// does not have.
func (w *writer) isUnused(s Section) bool {
	unusedConclusions := s.ID == meeting.ConclusionsSection && !w.gathersConclusions()
	unusedDecisions := s.ID == meeting.DecisionsSection && !w.isVietnamese()
	return (unusedConclusions || unusedDecisions) && len(s.body()) == 0
}

// body returns the entries of s after its heading.
func (s Section) body() []Entry {
	if len(s.Entries) > 0 && s.Entries[0].Kind == HeadingEntry {
		return s.Entries[1:]
	}
	return s.Entries
}

// keys returns the keys of the entries of s after its heading.
func (s Section) keys() []meeting.EntryKey {
	keys := make([]meeting.EntryKey, len(s.body()))
	for i, e := range s.body() {
		keys[i] = e.Key
	}
	return keys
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

// generatedLines returns e.Generated in the grammar of package markup.
func (e *Entry) generatedLines() []string {
	blocks := e.Generated
	if e.Kind == HeadingEntry && len(blocks) > 0 {
		heading, _ := blocks[0].(Heading)
		return storableLines(append([]string{heading.Text}, markupLines(blocks[1:])...), nil)
	}
	return markupLines(blocks)
}

// isReworded reports whether her words replace the generated text of e.
func (e *Entry) isReworded() bool { return e.Kind != TextEntry && len(e.Lines) > 0 }

// isPlainNote reports whether e is an item's note that she has not edited.
func (e *Entry) isPlainNote() bool { return e.Kind == TextEntry && len(e.wording.Lines) == 0 }

// isGone reports whether the record no longer has what she reworded in e, and
// she has not chosen to keep her words regardless.
func (e *Entry) isGone() bool {
	kept := e.isReworded() && e.wording.Confirmed && len(e.wording.Was) == 0
	return e.Kind != TextEntry && e.Generated == nil && !kept
}

// prints reports whether the minutes contain e.
func (e *Entry) prints() bool { return !e.Omit && !e.hidden && !e.isGone() }
