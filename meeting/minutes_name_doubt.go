package meeting

import (
	"cmp"
	"slices"
	"time"
)

// NameDoubted marks a new nominee, teller or speaker who may be a listed person under another name, as "Liz Turner"
// may be Elizabeth Turner. The entry counts as it was typed. It is also a [NameLine] until the secretary answers
// for it or changes it.
type NameDoubted struct {
	Entry ID `json:"of"`
}

var _ = registerEvent[NameDoubted]()

// Kind returns the name and version of the event in the record.
func (NameDoubted) Kind() string { return "name-doubted/1" }

// check accepts any entry, because a correction may have taken it away.
func (b NameDoubted) check(*Meeting, time.Time) error { return refuseIf(b.Entry == "", ErrEmpty) }

func (b NameDoubted) apply(m *Meeting, e Event) {
	mark := NameMark{List: m.listOfEntry(b.Entry)}
	m.nameDoubts = append(slices.Clip(m.nameDoubts), NameLine{
		NameMark: mark, Key: mark.Key(b.Entry), Text: m.nameOfEntry(mark.List, b.Entry),
		Section: ItemSection(m.currentItemID()), Entry: b.Entry, seq: e.Seq,
	})
}

// listOfEntry returns the list of the nominee, officer or speech with the given ID, or "" if there is none. Any
// officer counts as a teller, because a correction may change the role.
func (m *Meeting) listOfEntry(id ID) NameList {
	switch {
	case indexByID(m.Officers, id) >= 0:
		return TellerList
	case m.findSpeech(id) != nil:
		return SpeakerList
	}

	for _, e := range m.Elections {
		if indexByID(e.Nominees, id) >= 0 {
			return NameList(e.ID)
		}
	}
	return ""
}

// doubtedNames returns the lines of the doubted entries that are still as they were typed, and have no answer.
func (m *Meeting) doubtedNames() (lines []NameLine) {
	for _, l := range m.nameDoubts {
		if _, isAnswered := m.nameAnswer(l.Key); isAnswered || !m.isAsTyped(l) {
			continue
		}
		if e := m.Election(ID(l.List)); e != nil { // it may have been typed under another item
			l.Section = cmp.Or(m.confidentialSectionOf(e), l.Section)
		}
		lines = append(lines, l)
	}
	return lines
}

// confidentialSectionOf returns the section of the item in which e is voted on, or "" if that item is public.
func (m *Meeting) confidentialSectionOf(e *Election) SectionID {
	if item := m.ItemForElection(e.ID); m.OutermostConfidentialItem(item) != nil {
		return ItemSection(item)
	}
	return ""
}

// isAsTyped reports whether the entry of l still has the name that was doubted.
func (m *Meeting) isAsTyped(l NameLine) bool {
	return l.Text != "" && l.Text == m.nameOfEntry(l.List, l.Entry)
}

// nameOfEntry returns the name of the nominee, teller or speaker in list who has the given ID. It returns "" if
// there is no such entry, if it has been withdrawn, or if it is linked to a member.
func (m *Meeting) nameOfEntry(list NameList, id ID) string {
	switch list {
	case TellerList:
		return findByID(m.With(HeadTeller, Teller), id).Person.Called()
	case SpeakerList:
		if s := m.findSpeech(id); s != nil && !s.Withdrawn && s.Unit == "" {
			return s.Speaker
		}
		return ""
	}

	if n := findByID(cmp.Or(m.Election(ID(list)), &Election{}).Nominees, id); n != nil && n.Standing == Eligible {
		return n.Name
	}
	return ""
}

// checkMayReplaceNominee is like [Meeting.checkNominationsOpen] for a change to the nominee with the given ID.
// In a closed list, the answer about a doubted nominee may still replace that nominee.
func (m *Meeting) checkMayReplaceNominee(e *Election, id ID) error {
	l := findFunc(m.nameDoubts, func(l NameLine) bool { return l.Entry == id })
	if answer, _ := m.nameAnswer(l.Key); e.Closed && answer.IsTaken && m.isAsTyped(l) {
		return refuseIf(m.hasLapsed(l, m.seqsOfNames()), ErrListFrozen, e.Name)
	}
	return m.checkNominationsOpen(e)
}
