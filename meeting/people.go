package meeting

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode"

	"thuky/meeting/name"
)

// Person identifies someone at the meeting. A person without a name is known by
// their office alone, such as "Representative of the Inspectorate".
type Person struct {
	Honorific string `json:"honorific,omitempty"` // such as đồng chí, ông or bà
	Name      string `json:"name,omitempty"`
	Office    string `json:"office,omitempty"`
}

// String returns the person's honorific, name and office, as written in
// minutes.
func (p Person) String() string {
	s := p.Called()
	if p.Name != "" && p.Office != "" && !name.Tells(p.Name, p.Office) {
		s += ", " + p.Office
	}
	return s
}

// Called returns the person's honorific and name, or their office if they have
// no name.
func (p Person) Called() string {
	switch {
	case p.Name == "":
		return p.Office
	case p.Honorific == "":
		return p.Name
	}
	return p.Honorific + " " + p.Name
}

// IsZero reports whether p has neither a name nor an office.
func (p Person) IsZero() bool { return p.Name == "" && p.Office == "" }

// Guest is a person who attends without a vote (đại biểu, khách mời).
type Guest struct {
	ID     ID     `json:"id"`
	Person Person `json:"person"`
}

// GuestCalled returns the guest whom a speaker's name refers to, or nil if
// there is none. The name may match the guest list exactly or be followed by a
// different office. It may also have an office before the full name, as in "Thứ
// trưởng Phan Chí Hiếu" (Deputy Minister Phan Chí Hiếu).
func (m *Meeting) GuestCalled(speaker string) *Guest {
	folded := name.Fold(speaker)
	for i, g := range m.Guests {
		full, called := name.Fold(g.Person.Name), name.Fold(g.Person.Called())
		if folded == name.Fold(g.Person.String()) {
			return &m.Guests[i]
		}
		for part := range strings.SplitSeq(folded, ",") {
			part = strings.TrimSpace(part)
			endsWithFullName := strings.Contains(full, " ") && strings.HasSuffix(" "+part, " "+full)
			if part == called || endsWithFullName {
				return &m.Guests[i]
			}
		}
	}
	return nil
}

// GuestsFor returns the guests who may speak during an agenda item. Guests whom
// the item mentions come first, then the others in order of precedence. It
// returns nil if no guest is expected to speak.
func (m *Meeting) GuestsFor(it *Item) []Guest {
	mentions := func(text, part string) bool {
		return part != "" && strings.Contains(" "+name.Search(text)+" ", " "+name.Search(part)+" ")
	}
	inChargeIs := func(words ...string) bool {
		return slices.ContainsFunc(words, func(w string) bool { return mentions(it.Who, w) })
	}
	var named, others []Guest
	for _, g := range m.GuestsAttending() {
		// Only their accents tell "Thứ trưởng", a deputy minister, from "Thủ trưởng", any head.
		isUnaccented := !strings.ContainsFunc(it.Who, func(r rune) bool { return r > unicode.MaxASCII })
		spellsOffice := isUnaccented || strings.Contains(name.Fold(it.Who), name.Fold(g.Person.Office))
		isInCharge := inChargeIs(g.Person.Name) || (inChargeIs(g.Person.Office) && spellsOffice)
		if isInCharge || mentions(it.Name, g.Person.Name) {
			named = append(named, g)
		} else {
			others = append(others, g)
		}
	}
	directs := it.Part == Directing && !inChargeIs("chủ trì", "chair", m.Info.Head)
	if len(named) == 0 && !directs && !inChargeIs("cấp trên", "khách mời", "guest") {
		return nil
	}
	return append(named, others...)
}

// GuestAdded adds a guest to the guest list, which is in order of precedence.
// The Before field names the guest who will follow the new guest. If it is
// empty, the new guest goes at the end.
type GuestAdded struct {
	Guest
	Before ID `json:"before"`
}

// GuestMoved changes a guest's position in the guest list, which is in order of
// precedence.
type GuestMoved struct {
	Guest  ID `json:"guest"`
	Before ID `json:"before"`
}

// GuestRemoved removes a guest who did not attend.
type GuestRemoved struct {
	Guest ID `json:"guest"`
}

var (
	_ = registerEvent[GuestAdded]()
	_ = registerEvent[GuestMoved]()
	_ = registerEvent[GuestRemoved]()
	_ = registerEvent[GuestChanged]()
)

// Kind returns the name and version of the event in the record.
func (GuestAdded) Kind() string { return "guest-added/1" }

func (b GuestAdded) check(m *Meeting, _ time.Time) error {
	return firstError(
		errorOf(insertionIndex(m.Guests, b.Before)),
		m.checkNewID(b.ID),
		refuseIf(b.Person.IsZero(), ErrEmpty),
	)
}

func (b GuestAdded) apply(m *Meeting, _ Event) { m.Guests = insertBefore(m.Guests, b.Guest, b.Before) }

// Kind returns the name and version of the event in the record.
func (GuestMoved) Kind() string { return "guest-moved/1" }

func (b GuestMoved) check(m *Meeting, _ time.Time) error {
	return checkMove(m.Guests, b.Guest, b.Before)
}

func (b GuestMoved) apply(m *Meeting, _ Event) { m.Guests = moveBefore(m.Guests, b.Guest, b.Before) }

// Kind returns the name and version of the event in the record.
func (GuestRemoved) Kind() string { return "guest-removed/1" }

func (b GuestRemoved) check(m *Meeting, _ time.Time) error {
	return errorOf(requireByID(m.Guests, b.Guest))
}

func (b GuestRemoved) apply(m *Meeting, _ Event) { m.Guests = removeByID(m.Guests, b.Guest) }

// GuestChanged corrects a guest's name or office.
type GuestChanged struct {
	Guest
}

// Kind returns the name and version of the event in the record.
func (GuestChanged) Kind() string { return "guest-changed/1" }

func (b GuestChanged) check(m *Meeting, _ time.Time) error {
	g, err := requireByID(m.Guests, b.ID)
	if err != nil {
		return err
	}
	return firstError(refuseIf(b.Person.IsZero(), ErrEmpty), refuseIf(g == b.Guest, ErrNoChange))
}

func (b GuestChanged) apply(m *Meeting, _ Event) { *pointerByID(m.Guests, b.ID) = b.Guest }

// Role is the job of an officer of the meeting, such as chair or secretary.
type Role string

// The roles of officers. A Chair (chủ trì) need not be the organisation's head,
// and there may be several.
const (
	Chair      Role = "chair"
	Secretary  Role = "secretary"
	HeadTeller Role = "head-teller" // leads the tellers (Tổ trưởng Tổ kiểm phiếu)
	Teller     Role = "teller"      // counts votes (thành viên Tổ kiểm phiếu)

	Credentials Role = "credentials" // a congress's credentials panel (Ban thẩm tra tư cách đại biểu)
)

var roles = []Role{Chair, Secretary, Credentials, HeadTeller, Teller}

// Officer is a person with one role in running the meeting.
type Officer struct {
	ID     ID     `json:"id"`
	Role   Role   `json:"role"`
	Person Person `json:"person"`
}

// With returns the officers who have the given roles, grouped by role in the
// given order. An officer who is a member gets their name from the member list,
// where it may have been corrected since their appointment.
func (m *Meeting) With(roles ...Role) []Officer {
	var out []Officer
	for _, r := range roles {
		for _, o := range m.Officers {
			if o.Role == r {
				if u := m.memberByPersonName(o.Person.Name); u != nil {
					o.Person.Honorific, o.Person.Name = cmp.Or(o.Person.Honorific, u.Representative.Honorific), u.Name
				}
				out = append(out, o)
			}
		}
	}
	return out
}

// OfficerAdded appoints a person to a role.
type OfficerAdded struct {
	Officer
}

// OfficerRemoved removes an officer.
type OfficerRemoved struct {
	Officer ID `json:"officer"`
}

var (
	_ = registerEvent[OfficerAdded]("officer-added/2")
	_ = registerEvent[OfficerRemoved]()
	_ = registerEvent[OfficerChanged]("officer-changed/2")
	_ = registerEvent[OfficerMoved]()
)

// Kind returns the name and version of the event in the record. Version 2 adds
// the Credentials role.
func (b OfficerAdded) Kind() string { return versionedKind("officer-added", b.Role == Credentials) }

func (b OfficerAdded) check(m *Meeting, _ time.Time) error {
	return firstError(m.checkNewID(b.ID), checkOneOf(b.Role, roles...), refuseIf(b.Person.IsZero(), ErrEmpty))
}

func (b OfficerAdded) apply(m *Meeting, _ Event) { m.Officers = append(m.Officers, b.Officer) }

// Kind returns the name and version of the event in the record.
func (OfficerRemoved) Kind() string { return "officer-removed/1" }

func (b OfficerRemoved) check(m *Meeting, _ time.Time) error {
	return errorOf(requireByID(m.Officers, b.Officer))
}

func (b OfficerRemoved) apply(m *Meeting, _ Event) { m.Officers = removeByID(m.Officers, b.Officer) }

// OfficerChanged corrects an officer's name or role.
type OfficerChanged struct {
	Officer
}

// OfficerMoved changes an officer's place among those of the same role.
type OfficerMoved struct {
	Officer ID `json:"officer"`
	Before  ID `json:"before"`
}

// Kind returns the name and version of the event in the record.
func (b OfficerChanged) Kind() string { return versionedKind("officer-changed", b.Role == Credentials) }

func (b OfficerChanged) check(m *Meeting, _ time.Time) error {
	o, err := requireByID(m.Officers, b.ID)
	if err != nil {
		return err
	}
	return firstError(
		checkOneOf(b.Role, roles...),
		refuseIf(b.Person.IsZero(), ErrEmpty),
		refuseIf(o == b.Officer, ErrNoChange),
	)
}

func (b OfficerChanged) apply(m *Meeting, _ Event) { *pointerByID(m.Officers, b.ID) = b.Officer }

// Kind returns the name and version of the event in the record.
func (OfficerMoved) Kind() string { return "officer-moved/1" }

func (b OfficerMoved) check(m *Meeting, _ time.Time) error {
	return firstError(
		errorOf(requireByID(m.Officers, b.Officer)),
		errorOf(insertionIndex(m.Officers, b.Before)),
		refuseIf(b.Officer == b.Before, ErrNoChange),
	)
}

func (b OfficerMoved) apply(m *Meeting, _ Event) {
	m.Officers = moveBefore(m.Officers, b.Officer, b.Before)
}
