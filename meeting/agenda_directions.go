package meeting

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting/name"
)

// Directions (ý kiến chỉ đạo) are what a leader tells the meeting in a closing address. The
// secretary types them in the minutes, where each paragraph becomes an action.

// TakesDirections reports whether the agenda item, which may be nil, is an address with
// directions and has begun. Outside a conference or congress, a guest must have spoken in it.
// It reports false for a page, and for a staff meeting, whose chair assigns work by name.
func (m *Meeting) TakesDirections(it *Item) bool {
	if it == nil || it.Part != Directing || len(it.Spans) == 0 {
		return false
	}
	isByGuest := func(s *Speech) bool { return s.Item == it.ID && s.WasMade() && m.GuestCalled(s.Speaker) != nil }
	c := m.Info.conventions()
	hasLeader := c.expectsGuests || c.congress || slices.ContainsFunc(m.Speeches, isByGuest)
	return hasLeader && !c.staffMeeting && !m.hasOpenAgenda
}

// GivesDirections reports whether the speech s is an address with directions. Its speaker is a
// guest or, if the item expects no guest, the first to speak there who is not a member.
func (m *Meeting) GivesDirections(s *Speech) bool {
	it := m.Item(s.Item)
	if !s.WasMade() || !m.TakesDirections(it) {
		return false
	}
	first := findFunc(m.Speeches, func(x *Speech) bool { return x.Item == it.ID && x.WasMade() && x.Unit == "" })
	return m.GuestCalled(s.Speaker) != nil || (len(m.GuestsFor(it)) == 0 && s == first)
}

// addressesIn returns the speeches that give directions in a section of the minutes.
func (m *Meeting) addressesIn(section SectionID) []*Speech {
	return filter(m.Speeches, func(s *Speech) bool {
		return cmp.Or(m.SectionOf(SpeechKey(s.ID)), ItemSection(s.Item)) == section && m.GivesDirections(s)
	})
}

// AwaitsDirections reports whether a paragraph that is typed now under the agenda item, which
// may be nil, is a direction. That is so only during an address there, because other text may be the
// chair's thanks or reply. In a write-up, it is so once the item has an address.
func (m *Meeting) AwaitsDirections(it *Item) bool {
	if !m.TakesDirections(it) {
		return false
	}
	addresses := m.addressesIn(ItemSection(it.ID))
	return slices.Contains(addresses, m.Speaking()) || (m.IsEnteredAfterMeeting() && len(addresses) > 0)
}

// SpeakerOfDirection returns who gave the direction that was typed in the entry with the given
// key: the speaker of the nearest address above it. It returns "" if there is none.
func (m *Meeting) SpeakerOfDirection(key EntryKey) string {
	section := cmp.Or(m.SectionOf(key), ItemSection(key.ItemIDOfNote()))
	addresses, order := m.addressesIn(section), m.EntryOrderInSection(section)
	for _, above := range slices.Backward(order[:max(0, slices.Index(order, key))]) {
		if s := findFunc(addresses, func(s *Speech) bool { return SpeechKey(s.ID) == above }); s != nil {
			return s.Speaker
		}
	}
	return ""
}

// AssignerOf returns who assigned the action d, or "" if that is unknown. Unlike d.By, it
// covers a direction that was typed in the minutes.
func (m *Meeting) AssignerOf(d *Directive) string {
	if key := ActionKey(d.ID); d.By == "" && m.IsTypedLine(key) {
		return m.SpeakerOfDirection(key)
	}
	return d.By
}

// WasAction reports whether a line under an agenda item stated an action until the secretary made
// it ordinary text.
func (m *Meeting) WasAction(item ID, line string) bool {
	return slices.ContainsFunc(m.deleted.actions, func(d *Directive) bool {
		return d.Item == item && strings.HasSuffix(line, d.Text)
	})
}

// unnamedSuperior stands for the guest of honour in the standard Vietnamese agendas.
const unnamedSuperior = "Lãnh đạo cấp trên"

// LeadOf returns who leads the agenda item, for a programme or a slide. That is it.Who, unless
// it.Who only says "a leader from above" and the meeting has such a guest.
func (m *Meeting) LeadOf(it *Item) string {
	if !name.Equal(it.Who, unnamedSuperior) || len(m.GuestsFor(it)) == 0 {
		return it.Who
	}
	guest := &m.GuestsFor(it)[0]
	if addresses := m.addressesIn(ItemSection(it.ID)); len(addresses) > 0 {
		guest = cmp.Or(m.GuestCalled(addresses[0].Speaker), guest)
	}
	return strings.TrimSpace(guest.Person.Office + " " + guest.Person.Name)
}
