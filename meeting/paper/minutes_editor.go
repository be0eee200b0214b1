package paper

import (
	"thuky/meeting"
	"thuky/meeting/paper/internal/minutes"
)

// A RecapLayout determines whether the minutes summarise assigned tasks as a
// list or as a table (see [ActionRecap]). The layout is also the
// [meeting.EntryKey] that identifies the summary. The minutes can therefore
// hold at most one summary in each layout.
type RecapLayout = minutes.RecapLayout

// The layouts of a recap.
const (
	RecapList  = minutes.RecapList
	RecapTable = minutes.RecapTable // with columns for the owner and deadline
)

// ActionRecap returns a passage for the minutes that summarises the actions
// (tasks) assigned at the meeting. It skips actions that are confidential or
// left out of the minutes. It returns nil if there are no actions to list.
//
// The summary appears in the minutes only after it is placed in a section; see
// [DiffMinutes]. From then on it is updated whenever the actions change.
// Marking the summary as omitted removes it from the section, unless the
// secretary has reworded it.
func ActionRecap(m *meeting.Meeting, layout RecapLayout) *Entry {
	return ListingEntry(m, Listing(layout))
}

// A Section is a part of the minutes, such as an agenda item.
//
// It has these fields:
//
//	ID      meeting.SectionID
//	Item    *meeting.Item // nil unless the section is an agenda item
//	Entries []Entry       // in printed order; a HeadingEntry can only be the first
//
// Its method State returns a [SectionState], for an editor to change and pass to
// [DiffMinutes]. Replace the Lines of an entry; do not modify them in place.
type Section = minutes.Section

// EntryKind is the type of an [Entry] of the minutes: text generated from the
// meeting record, text that the secretary typed, or a heading.
type EntryKind = minutes.EntryKind

// The kinds of entry.
const (
	// A RecordedEntry is generated from the record. The secretary can reword,
	// omit and move it, but not delete it.
	RecordedEntry = minutes.RecordedEntry
	// A TextEntry is typed text. Among the annexes, its first line is the title.
	TextEntry = minutes.TextEntry
	// A HeadingEntry is the generated heading of a section, or the title of the
	// minutes. It can be reworded and omitted, but not moved. Its first line is
	// the heading itself, without "# ".
	HeadingEntry = minutes.HeadingEntry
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
type EntryState = minutes.EntryState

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
//	IsResult       bool // it reports a vote or its motion; see also the method IsEditedResult
//	InTitle        bool // printed in the document's heading, and not in its body
//
// Generated and GeneratedLines are nil for typed text other than an item's note,
// and if the Warning is [RecordGone]. Printed is nil if the entry is omitted or
// not printed yet, like the heading of an item that has not begun. It is empty,
// but not nil, if an earlier entry's table has all of its lines.
type Entry = minutes.Entry

// MinutesSections returns the minutes of m as sections, in printed order.
// [Minutes] prints the same content, so an editor that shows these sections
// matches the export. Unlike [Minutes], however, MinutesSections includes
// confidential items, unless m comes from [meeting.Meeting.Public].
//
// There is always a section for the head of the document, each agenda item,
// other business, the end and the annexes. Sections for conclusions and
// decisions appear if they have entries, or if this style of minutes uses them.
// Every entry has a unique key.
//
// Call MinutesSections again after each meeting event. To turn an edit of the
// text into an event, use [DiffMinutes].
func MinutesSections(m *meeting.Meeting) []Section {
	return withSignedPassages(m, minutes.Sections(m, m.MinutesStyle()))
}

// FindEntry returns the entry with the given key and the section that has it.
// Both are nil if there is no such entry.
func FindEntry(sections []Section, key meeting.EntryKey) (*Section, *Entry) {
	return minutes.FindEntry(sections, key)
}

// PassagesOfElection returns the keys of the passages that move to another section together with the
// subheading or result with the given key: those of its round and of any later rounds. The minutes may
// lack some of them. It returns nil for any other passage.
func PassagesOfElection(m *meeting.Meeting, key meeting.EntryKey) []meeting.EntryKey {
	return minutes.PassagesOfElection(m, key)
}

// MoveResultsIntoConfidentialItem returns the edit to record just before the item it becomes confidential.
// The edit has no orders if none is needed.
//
// Concise minutes may print an election under another item than its ballot. If they print it under it,
// the edit keeps it there. If the ballot was held under it, the edit brings the result back, with the text
// that the secretary typed below the result.
func MoveResultsIntoConfidentialItem(m *meeting.Meeting, it *meeting.Item) meeting.MinutesEdited {
	return minutes.MoveResultsIntoConfidentialItem(m, it)
}

// MoveMotionResultBelowDebate returns an edit to the minutes that moves the result
// of a motion or an amendment below the debate on it. It does the same for an election, and the
// text that was typed during its count.
//
// At first, one passage holds the motion, its amendments and its result, and the secretary
// types the debate below them. The edit splits off whatever preceded her text, so that the
// minutes read: motion, debate, amendment, debate, result. The returned bool is false if
// no text, speech, handover of the chair or interest follows the passage in its section.
// An election leaves its candidates and the passage of [meeting.BallotKey] where it opened.
//
// If an election is declared at its Result row, the edit instead moves the result to that row's item.
func MoveMotionResultBelowDebate(m *meeting.Meeting, round meeting.ID) (_ meeting.MinutesEdited, split bool) {
	return minutes.MoveMotionResultBelowDebate(m, round)
}

// MoveAmendmentResultBelowDebate is like [MoveMotionResultBelowDebate] for an amendment that has
// just ended. The minutes then read: amendment, debate, the amendment's result.
func MoveAmendmentResultBelowDebate(m *meeting.Meeting, round meeting.ID) (_ meeting.MinutesEdited, split bool) {
	return minutes.MoveAmendmentResultBelowDebate(m, round)
}

// MoveNominationBelowText returns an edit that gives the nomination b, which m has just recorded,
// a passage of its own. The returned bool is false unless the secretary has typed text below the
// earlier nominations, which would otherwise seem to concern b too.
func MoveNominationBelowText(m *meeting.Meeting, b meeting.Nominated) (_ meeting.MinutesEdited, split bool) {
	return minutes.MoveNominationBelowText(m, b)
}

// SectionState is the editable state of a [Section] of the minutes: its
// entries, in order.
//
// It has these fields:
//
//	ID      meeting.SectionID
//	Entries []EntryState
type SectionState = minutes.SectionState

// DiffMinutes compares the minutes before and after the secretary's changes,
// and returns the smallest event payload that records the difference. It
// changes nothing itself: the caller records the payload. It reports false if
// there is no difference.
//
// before is the result of [MinutesSections]. after holds the sections that changed,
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
	return minutes.DiffMinutes(before, after)
}

// AppendText returns an event payload that adds a new passage to the minutes.
// The passage consists of the given lines, is stored under key, and goes at the
// end of the section whose ID is to. sections must hold the current minutes, as
// returned by [MinutesSections].
func AppendText(sections []Section, to meeting.SectionID, key meeting.EntryKey, lines ...string) meeting.MinutesEdited {
	return minutes.AppendText(sections, to, key, lines...)
}

// A Conflict identifies an entry of the minutes that was edited on two devices
// at the same time. The entry keeps the other device's version.
//
// It has these fields:
//
//	Key  meeting.EntryKey
//	Copy meeting.EntryKey // a new passage below the entry, with this device's version
//
// Copy is empty if this device only deleted, restored or omitted the entry.
type Conflict = minutes.Conflict

// MergeEdit adapts b, an edit of the minutes, to changes that other devices
// have since made to m. lastSeenEvent is the number of the last event that the
// author of b saw.
//
// No text is lost. If another device changed the same passage, the version in b
// is added below it, with an ID from newID. A passage that another device moved
// to a different section stays there.
//
// If m already contains every change in b, [meeting.Meeting.Check] rejects the
// result with [meeting.ErrNoChange].
func MergeEdit(
	m *meeting.Meeting, b meeting.MinutesEdited, lastSeenEvent uint64, newID func() meeting.ID,
) (merged meeting.MinutesEdited, conflicts []Conflict) {
	return minutes.MergeEdit(m, b, lastSeenEvent, newID)
}

// A Tidying is a proposed change to the capitals, full stops and honorifics of
// one entry of the minutes. Before and After have the same number of lines.
//
// It has these fields:
//
//	Key           meeting.EntryKey
//	Before, After []string // in the grammar of package markup
type Tidying = minutes.Tidying

// ProposeTidying returns the changes that would tidy the minutes of m, in
// printed order, without applying them. It returns nil if there is nothing to
// tidy. sections is the result of [MinutesSections].
//
// It proposes the changes of [markup.TidyCapitalsAndFullStops] for the text that
// the secretary wrote: typed text, reworded passages, speeches and actions. In
// that text and in motions, it also proposes the honorific that the rest of the
// minutes give to a person. It skips annexes.
func ProposeTidying(m *meeting.Meeting, sections []Section) (proposals []Tidying) {
	return minutes.ProposeTidying(m, sections)
}

// ProposeCapitals is like [ProposeTidying], but only adds capitals and full stops.
func ProposeCapitals(m *meeting.Meeting, sections []Section) []Tidying {
	return minutes.ProposeCapitals(m, sections)
}

// A Warning tells the secretary that a passage of the minutes may not match the
// meeting's recorded events. Signed minutes have no warnings.
type Warning = minutes.Warning

// The warnings about an entry.
const (
	NoWarning = minutes.NoWarning
	// RecordChanged means that an entry's generated text has changed since the
	// secretary reworded it. Her words are still printed.
	RecordChanged = minutes.RecordChanged
	// FiguresDiffer means that the secretary's words have a number in digits
	// that is neither in the generated text nor among the counts of the vote.
	// Her words are still printed. Swapped figures are not detected.
	FiguresDiffer = minutes.FiguresDiffer
	// RecordGone means that a reworded entry no longer exists, for example
	// because its event was undone. The secretary's words are kept but not
	// printed.
	RecordGone = minutes.RecordGone
	// VoteOmitted means that the secretary left a vote out of the minutes. Only
	// [RestoreGeneratedWording] ends this warning.
	VoteOmitted = minutes.VoteOmitted
	// StyleChanged means that the secretary reworded an entry in the other style
	// of minutes, whose text or numbering differs. Her words are still printed.
	StyleChanged = minutes.StyleChanged
	// AttendanceRepeated means that a typed line about attendance is printed beside
	// the generated attendance, which it may contradict.
	AttendanceRepeated = minutes.AttendanceRepeated
)

// EntriesWithWarnings returns, in order, the passages of the minutes that have
// a [Warning]. A warning means that the passage may disagree with the meeting
// record.
func EntriesWithWarnings(sections []Section) (warned []Entry) {
	return minutes.EntriesWithWarnings(sections)
}

// KeepSecretaryWording returns the event payload that keeps the secretary's own
// wording of the passage e. It dismisses the warning that her wording may
// disagree with the meeting record. She is warned again if the facts behind the
// passage change later.
func KeepSecretaryWording(e Entry) meeting.MinutesEdited {
	return minutes.KeepSecretaryWording(e)
}

// RestoreGeneratedWording returns an edit that undoes the secretary's rewording
// of e, a passage of the minutes. Once the edit is recorded, the minutes show
// the program's own text again. If the secretary added the whole passage, the
// edit deletes the passage.
func RestoreGeneratedWording(e Entry) meeting.MinutesEdited {
	return minutes.RestoreGeneratedWording(e)
}

// ToldUnder returns the ID of the agenda item under which the minutes print the
// decision d. For a decision that the secretary typed, this is the item during
// which she typed it. The result of a vote, or a choice of leaders, may be
// printed under a more suitable item, such as "Elections".
func ToldUnder(m *meeting.Meeting, d *meeting.Decision) (agendaItem meeting.ID) {
	return minutes.ToldUnder(m, d)
}

// PhrasesOmittedByConciseMinutes finds the organisation's custom sentences that
// the full minutes of m would print but the concise minutes leave out. It
// returns their keys, sorted. It returns nil if m does not use concise minutes.
func PhrasesOmittedByConciseMinutes(m *meeting.Meeting) (phraseKeys []string) {
	return minutes.PhrasesOmittedByConciseMinutes(m)
}

// A Fixture is a standard line of the minutes, which the secretary can type over.
type Fixture = minutes.Fixture

// The fixtures. Typing over one of the last three changes that detail of a page.
const (
	NoFixture       = minutes.NoFixture
	SentenceFixture = minutes.SentenceFixture // the opening, the close or an officer
	TitleFixture    = minutes.TitleFixture
	DateFixture     = minutes.DateFixture
	PlaceFixture    = minutes.PlaceFixture
)

// MinutesStationery returns a document with only the letterhead, the signature blocks and the
// recipients of the minutes of m. None is among the [MinutesSections]. The masthead, the place and
// date, and the recipients are as generated, without the secretary's [meeting.Meeting.Wording].
func MinutesStationery(m *meeting.Meeting) Document {
	d := minutes.Stationery(m.Public())
	d.Signatures = rowNamed("minutes").signatures(m, d.Signatures)
	return d
}

// ItemSections is like [MinutesSections], but returns only the sections of agenda items,
// and is much faster in a large meeting. Its entries are for reading, not for editing: they
// have no GeneratedLines and no Warning.
func ItemSections(m *meeting.Meeting) []Section {
	return withSignedPassages(m, minutes.ItemSections(m))
}
