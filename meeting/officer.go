package meeting

import (
	"cmp"
	"time"
)

// Role is what an officer of the meeting does.
type Role string

// The roles. Chair (chủ trì) is not the cluster's head: there may be several chairs.
const (
	Chair      Role = "chair"
	Secretary  Role = "secretary"
	HeadTeller Role = "head-teller" // Tổ trưởng Tổ kiểm phiếu
	Teller     Role = "teller"      // thành viên Tổ kiểm phiếu
)

var roles = []Role{Chair, Secretary, HeadTeller, Teller}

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

var _, _, _, _ = register[OfficerAdded](), register[OfficerRemoved](), register[OfficerChanged](), register[OfficerMoved]()

// Kind is the body's name in the record.
func (OfficerAdded) Kind() string { return "officer-added/1" }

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
func (OfficerChanged) Kind() string { return "officer-changed/1" }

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
	return first(whyNot(require(m.Officers, b.Officer)), whyNot(position(m.Officers, b.Before)), refuseIf(b.Officer == b.Before, ErrNoChange))
}

func (b OfficerMoved) apply(m *Meeting, _ Event) { m.Officers = move(m.Officers, b.Officer, b.Before) }
