package meeting

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"thuky/meeting/name"
)

// Person is somebody at the meeting. One without a name is known by the office alone ("Đại diện Thanh tra Bộ").
type Person struct {
	Honorific string `json:"honorific,omitempty"` // đồng chí, ông, bà
	Name      string `json:"name,omitempty"`
	Office    string `json:"office,omitempty"`
}

// String names the person as minutes do: honorific, name, office.
func (p Person) String() string {
	s := p.Called()
	if p.Name != "" && p.Office != "" && !name.Tells(p.Name, p.Office) {
		s += ", " + p.Office
	}
	return s
}

// Called names the person briefly: honorific and name, or the office where there is no name.
func (p Person) Called() string {
	switch {
	case p.Name == "":
		return p.Office
	case p.Honorific == "":
		return p.Name
	}
	return p.Honorific + " " + p.Name
}

// IsZero reports whether nobody is meant.
func (p Person) IsZero() bool { return p.Name == "" && p.Office == "" }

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

// Role is what an officer of the meeting does.
type Role string

// The roles. Chair (chủ trì) is not the cluster's head: there may be several chairs.
const (
	Chair      Role = "chair"
	Secretary  Role = "secretary"
	HeadTeller Role = "head-teller" // Tổ trưởng Tổ kiểm phiếu
	Teller     Role = "teller"      // thành viên Tổ kiểm phiếu

	Credentials Role = "credentials" // Ban thẩm tra tư cách đại biểu, of a congress
)

var roles = []Role{Chair, Secretary, Credentials, HeadTeller, Teller}

// Officer is somebody who runs the meeting, with one role.
type Officer struct {
	ID     ID     `json:"id"`
	Role   Role   `json:"role"`
	Person Person `json:"person"`
}

// With lists the officers of these roles, in the order of the roles. A member among them is called as the list of members has
// her: her name may have been corrected there since.
func (m *Meeting) With(roles ...Role) []Officer {
	var out []Officer
	for _, r := range roles {
		for _, o := range m.Officers {
			if o.Role == r {
				if u := m.personCalled(o.Person.Name); u != nil {
					o.Person.Honorific, o.Person.Name = cmp.Or(o.Person.Honorific, u.Representative.Honorific), u.Name
				}
				out = append(out, o)
			}
		}
	}
	return out
}

// OfficerAdded gives somebody a role.
type OfficerAdded struct {
	Officer
}

// OfficerRemoved takes it away.
type OfficerRemoved struct {
	Officer ID `json:"officer"`
}

var _, _, _, _ = register[OfficerAdded]("officer-added/2"), register[OfficerRemoved](), register[OfficerChanged]("officer-changed/2"),
	register[OfficerMoved]()

// Kind is the body's name in the record: its second version knows one more role.
func (b OfficerAdded) Kind() string { return versioned("officer-added", b.Role == Credentials) }

func (b OfficerAdded) check(m *Meeting, _ time.Time) error {
	return first(m.fresh(b.ID), oneOf(b.Role, roles...), refuseIf(b.Person.IsZero(), ErrEmpty))
}

func (b OfficerAdded) apply(m *Meeting, _ Event) { m.Officers = append(m.Officers, b.Officer) }

// Kind is the body's name in the record.
func (OfficerRemoved) Kind() string { return "officer-removed/1" }

func (b OfficerRemoved) check(m *Meeting, _ time.Time) error {
	return whyNot(require(m.Officers, b.Officer))
}

func (b OfficerRemoved) apply(m *Meeting, _ Event) { m.Officers = remove(m.Officers, b.Officer) }

// OfficerChanged corrects an officer's name or role.
type OfficerChanged struct {
	Officer
}

// OfficerMoved changes an officer's place among those of the same role.
type OfficerMoved struct {
	Officer ID `json:"officer"`
	Before  ID `json:"before"`
}

// Kind is the body's name in the record.
func (b OfficerChanged) Kind() string { return versioned("officer-changed", b.Role == Credentials) }

func (b OfficerChanged) check(m *Meeting, _ time.Time) error {
	o, err := require(m.Officers, b.ID)
	if err != nil {
		return err
	}
	return first(oneOf(b.Role, roles...), refuseIf(b.Person.IsZero(), ErrEmpty), refuseIf(o == b.Officer, ErrNoChange))
}

func (b OfficerChanged) apply(m *Meeting, _ Event) { *ref(m.Officers, b.ID) = b.Officer }

// Kind is the body's name in the record.
func (OfficerMoved) Kind() string { return "officer-moved/1" }

func (b OfficerMoved) check(m *Meeting, _ time.Time) error {
	return first(whyNot(require(m.Officers, b.Officer)), whyNot(position(m.Officers, b.Before)),
		refuseIf(b.Officer == b.Before, ErrNoChange))
}

func (b OfficerMoved) apply(m *Meeting, _ Event) { m.Officers = move(m.Officers, b.Officer, b.Before) }
