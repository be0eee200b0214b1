package paper

import (
	"thuky/meeting"
	"thuky/meeting/paper/minutes"
)

// ActionRecap returns a passage for the minutes that summarises the actions
// (tasks) assigned at the meeting. It skips actions that are confidential or
// left out of the minutes. It returns nil if there are no actions to list.
//
// The summary appears in the minutes only after it is placed in a section; see
// [DiffMinutes]. From then on it is updated whenever the actions change.
// Marking the summary as omitted removes it from the section, unless the
// secretary has reworded it.
func ActionRecap(m *meeting.Meeting, layout minutes.RecapLayout) *minutes.Entry {
	return minutes.ListingEntry(m, minutes.Listing(layout))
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
// set Lines to nil or to its GeneratedLines. To add or remove a [minutes.Listing],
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
// changed gets a warning if the secretary reworded it. Use [minutes.MergeEdit] if
// another device may have edited the minutes.
func DiffMinutes(before []Section, after []SectionState) (_ meeting.MinutesEdited, changed bool) {
	return minutes.DiffMinutes(before, after)
}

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
