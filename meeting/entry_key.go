package meeting

import "strings"

// An EntryKey identifies an entry of the minutes: a text that the secretary
// typed, or a passage that package paper generates from the record. It is a
// path such as "text/k3", "vote/r1" or "head/attendance". Keys are stored in
// events, so the key of a passage never changes.
type EntryKey string

// maxKeyLength is the length of the longest EntryKey.
const maxKeyLength = 100

const (
	textPrefix = "text/"
	notePrefix = "note/"
	itemPrefix = "item/"
)

// TextKey returns the key of a typed text. id must be new.
func TextKey(id ID) EntryKey { return EntryKey(textPrefix + id) }

// NoteKey returns the key of the note that [ItemNoted] gave to an item.
func NoteKey(item ID) EntryKey { return EntryKey(notePrefix + item) }

// HeadingKey returns the key of the heading of a section.
func HeadingKey(section SectionID) EntryKey { return EntryKey("heading/" + section) }

// VoteKey returns the key of a vote, which includes the amendments to a motion.
func VoteKey(round ID) EntryKey { return EntryKey("vote/" + round) }

// SpeechKey returns the key of a speech and its note.
func SpeechKey(speech ID) EntryKey { return EntryKey("speech/" + speech) }

// DecisionKey returns the key of the entry that reports a decision made without
// a vote.
func DecisionKey(decision ID) EntryKey { return EntryKey("decision/" + decision) }

// ActionKey returns the key of an action.
func ActionKey(action ID) EntryKey { return EntryKey("action/" + action) }

// IsText reports whether k identifies typed text, which includes an item's note.
func (k EntryKey) IsText() bool { return strings.HasPrefix(string(k), textPrefix) || k.NoteOf() != "" }

// NoteOf returns the item whose note k identifies, or "" for any other key.
func (k EntryKey) NoteOf() ID { return idAfterPrefix(string(k), notePrefix) }

func (k EntryKey) check() error {
	kind, rest, _ := strings.Cut(string(k), "/")
	return refuseIf(kind == "" || rest == "" || len(k) > maxKeyLength || !isSafeIdentifier(string(k)), ErrUnknown, k)
}

// A SectionID identifies a section of the minutes: one of the constants below,
// or an agenda item. See [ItemSection].
type SectionID string

// The sections of the minutes other than agenda items.
const (
	HeadSection        SectionID = "head"        // the title, time, place, attendance and officers
	OtherSection       SectionID = "other"       // business outside any item
	ConclusionsSection SectionID = "conclusions" // opens the last part of short Vietnamese minutes
	DecisionsSection   SectionID = "decisions"   // the numbered decisions of Vietnamese minutes
	EndSection         SectionID = "end"         // the closing time, attachments and corrections
	AnnexSection       SectionID = "annexes"     // each typed text is an annex, whose title is its first line
)

// ItemSection returns the section of an agenda item.
func ItemSection(item ID) SectionID { return SectionID(itemPrefix + item) }

// Item returns the agenda item of the section, or "" if it has none.
func (s SectionID) Item() ID { return idAfterPrefix(string(s), itemPrefix) }

func (s SectionID) check() error {
	if s.Item().valid() {
		return nil
	}
	return checkOneOf(s, HeadSection, OtherSection, ConclusionsSection, DecisionsSection, EndSection, AnnexSection)
}

// idAfterPrefix returns the rest of path after prefix, or "" if path lacks the prefix.
func idAfterPrefix(path, prefix string) ID {
	if id, found := strings.CutPrefix(path, prefix); found {
		return ID(id)
	}
	return ""
}
