package meeting

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting/name"
)

// Guest attends without a vote (đại biểu, khách mời).
type Guest struct {
	ID     ID     `json:"id"`
	Person Person `json:"person"`
}

// GuestCalled is the guest whom the words for a speaker mean, or nil: as the list of guests has them, also with another office
// behind the name, or before a full name ("Thứ trưởng Phan Chí Hiếu").
func (m *Meeting) GuestCalled(speaker string) *Guest {
	said := name.Fold(speaker)
	for i, g := range m.Guests {
		full, called := name.Fold(g.Person.Name), name.Fold(g.Person.Called())
		if said == name.Fold(g.Person.String()) {
			return &m.Guests[i]
		}
		for part := range strings.SplitSeq(said, ",") {
			if part = strings.TrimSpace(part); part == called || strings.Contains(full, " ") && strings.HasSuffix(" "+part, " "+full) {
				return &m.Guests[i]
			}
		}
	}
	return nil
}

// GuestsFor are the guests who may speak at an item, the likely one first: who is named by it, then the others in protocol order. There
// are none where it is no guest's item.
func (m *Meeting) GuestsFor(it *Item) []Guest {
	has := func(text, part string) bool {
		return part != "" && strings.Contains(" "+name.Search(text)+" ", " "+name.Search(part)+" ")
	}
	leads := func(words ...string) bool {
		return slices.ContainsFunc(words, func(w string) bool { return has(it.Who, w) })
	}
	var named, others []Guest
	for _, g := range m.Guests {
		if leads(g.Person.Name, g.Person.Office) || has(it.Name, g.Person.Name) {
			named = append(named, g)
		} else {
			others = append(others, g)
		}
	}
	directs := it.Part == Directing && !leads("chủ trì", "chair", m.Info.Head)
	if len(named) == 0 && !directs && !leads("cấp trên", "khách mời", "guest") {
		return nil
	}
	return append(named, others...)
}

// GuestAdded welcomes a guest before another in protocol order, or last.
type GuestAdded struct {
	Guest
	Before ID `json:"before"`
}

// GuestMoved changes a guest's place in protocol order.
type GuestMoved struct {
	Guest  ID `json:"guest"`
	Before ID `json:"before"`
}

// GuestRemoved strikes a guest who did not come.
type GuestRemoved struct {
	Guest ID `json:"guest"`
}

var _, _, _, _ = register[GuestAdded](), register[GuestMoved](), register[GuestRemoved](), register[GuestChanged]()

// Kind is the body's name in the record.
func (GuestAdded) Kind() string { return "guest-added/1" }

func (b GuestAdded) check(m *Meeting, _ time.Time) error {
	return first(whyNot(position(m.Guests, b.Before)), m.fresh(b.ID), refuseIf(b.Person.IsZero(), ErrEmpty))
}

func (b GuestAdded) apply(m *Meeting, _ Event) { m.Guests = insert(m.Guests, b.Guest, b.Before) }

// Kind is the body's name in the record.
func (GuestMoved) Kind() string { return "guest-moved/1" }

func (b GuestMoved) check(m *Meeting, _ time.Time) error {
	return checkMove(m.Guests, b.Guest, b.Before)
}

func (b GuestMoved) apply(m *Meeting, _ Event) { m.Guests = move(m.Guests, b.Guest, b.Before) }

// Kind is the body's name in the record.
func (GuestRemoved) Kind() string { return "guest-removed/1" }

func (b GuestRemoved) check(m *Meeting, _ time.Time) error { return whyNot(require(m.Guests, b.Guest)) }

func (b GuestRemoved) apply(m *Meeting, _ Event) { m.Guests = remove(m.Guests, b.Guest) }

// GuestChanged corrects how a guest is named.
type GuestChanged struct {
	Guest
}

// Kind is the body's name in the record.
func (GuestChanged) Kind() string { return "guest-changed/1" }

func (b GuestChanged) check(m *Meeting, _ time.Time) error {
	g, err := require(m.Guests, b.ID)
	if err != nil {
		return err
	}
	return first(refuseIf(b.Person.IsZero(), ErrEmpty), refuseIf(g == b.Guest, ErrNoChange))
}

func (b GuestChanged) apply(m *Meeting, _ Event) { *ref(m.Guests, b.ID) = b.Guest }
