package meeting

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"thuky/meeting/name"
)

// NewRegistration holds a registration to compete for an award (đăng ký thi
// đua). The registrant is a member, or a named person or group. For a person or
// group, Unit is the member organisation to which they belong, if known.
type NewRegistration struct {
	ID    ID     `json:"id"`
	Title ID     `json:"title"`
	Unit  ID     `json:"unit"`
	Name  string `json:"name"` // empty if the member itself registered
}

// Registration is an entry in the register for awards, with its status.
type Registration struct {
	NewRegistration
	Struck bool   // no longer eligible (không đủ điều kiện)
	Reason string // the reason for the last ruling
}

// Registered adds several registrations in one event.
type Registered struct {
	Registrations []NewRegistration `json:"registrations"`
	With          bool              `json:"with,omitempty"` // undone together with the previous event
}

func (b Registered) isUndoneWithPreviousEvent() bool { return b.With }

// RegistrationRuled disqualifies a registration for an award, with a reason, or
// restores it.
type RegistrationRuled struct {
	Registration ID     `json:"registration"`
	Struck       bool   `json:"struck"`
	Reason       string `json:"reason"`
}

// RegistrationRemoved removes a registration that was entered by mistake. For
// one that does not qualify, use [RegistrationRuled].
type RegistrationRemoved struct {
	Registration ID `json:"registration"`
}

var (
	_ = registerEvent[Registered]("registered/2")
	_ = registerEvent[RegistrationRuled]()
	_ = registerEvent[RegistrationRemoved]()
)

// Registration returns the registration with the given ID, or nil if there is
// none.
func (m *Meeting) Registration(id ID) *Registration { return findByID(m.Register, id) }

// Registrations returns the registrations for one award, in the order entered.
func (m *Meeting) Registrations(title ID) []*Registration {
	return filter(m.Register, func(r *Registration) bool { return r.Title == title })
}

// StruckFrom returns a member's own registration for an award if that
// registration was disqualified, and nil otherwise.
func (m *Meeting) StruckFrom(title, unit ID) *Registration {
	return findFunc(m.Register, func(r *Registration) bool {
		return r.Struck && r.Title == title && r.Unit == unit && r.Name == ""
	})
}

// RegisteredName returns the name to print for a registration for an award. The
// name of a person or group is followed by that of their member organisation,
// because several organisations may each have a "Phòng Tổ chức" (personnel
// department).
func (m *Meeting) RegisteredName(r *Registration) string {
	if u := m.Unit(r.Unit); u != nil && r.Name != "" {
		return r.Name + ", " + u.Name
	}
	return m.registrantNameWithoutMember(r.NewRegistration)
}

// registrantNameWithoutMember returns the name of whoever registered for an
// award, without the member organisation to which they belong.
func (m *Meeting) registrantNameWithoutMember(n NewRegistration) string {
	if u := m.Unit(n.Unit); u != nil && n.Name == "" {
		return u.Name
	}
	return n.Name
}

// Kind returns the name and version of the event in the record.
func (b Registered) Kind() string { return versionedKind("registered", b.With) }

// check rejects duplicates: registrations with the same award, member and name.
func (b Registered) check(m *Meeting, _ time.Time) error {
	if len(b.Registrations) == 0 {
		return refuse(ErrEmpty)
	}

	type line struct {
		title, unit ID
		folded      string
	}
	keyOf := func(n NewRegistration) line {
		return line{n.Title, n.Unit, name.Recorded(m.registrantNameWithoutMember(n))}
	}
	seen, added := map[line]bool{}, []ID{}
	for _, r := range m.Register {
		seen[keyOf(r.NewRegistration)] = true
	}

	for _, n := range b.Registrations {
		if _, err := requireByID(m.Titles, n.Title); err != nil {
			return err
		}
		label := m.registrantNameWithoutMember(n)
		err := firstError(
			refuseIf(n.Unit != "" && m.Unit(n.Unit) == nil, ErrUnknown, n.Unit),
			checkNotBlank(label),
			refuseIf(seen[keyOf(n)], ErrSameName, label),
		)
		if err != nil {
			return err
		}
		seen[keyOf(n)] = true
		added = append(added, n.ID)
	}
	return m.checkNewIDs(added)
}

func (b Registered) apply(m *Meeting, _ Event) {
	for _, n := range b.Registrations {
		m.Register = append(m.Register, &Registration{NewRegistration: n})
	}
}

// Kind returns the name and version of the event in the record.
func (RegistrationRuled) Kind() string { return "registration-ruled/1" }

func (b RegistrationRuled) check(m *Meeting, _ time.Time) error {
	r, err := requireByID(m.Register, b.Registration)
	if err != nil {
		return err
	}
	return firstError(
		refuseIf(b.Struck && name.Normalize(b.Reason) == "", ErrReason),
		refuseIf(r.Struck == b.Struck && r.Reason == b.Reason, ErrStatusTwice, m.RegisteredName(r)),
	)
}

func (b RegistrationRuled) apply(m *Meeting, _ Event) {
	r := m.Registration(b.Registration)
	r.Struck, r.Reason = b.Struck, b.Reason
}

// Kind returns the name and version of the event in the record.
func (RegistrationRemoved) Kind() string { return "registration-removed/1" }

func (b RegistrationRemoved) check(m *Meeting, _ time.Time) error {
	return errorOf(requireByID(m.Register, b.Registration))
}

func (b RegistrationRemoved) apply(m *Meeting, _ Event) {
	m.Register = removeByID(m.Register, b.Registration)
}

// Funnel summarises the registrations for awards: how many there were, how many
// were disqualified and why, and how many remain.
type Funnel struct {
	Registered, Struck, Remaining int
	Reasons                       []StruckFor // the most frequent first
}

// StruckFor groups the registrations for awards that were disqualified for the
// same reason. Reason is spelt as it was first entered.
type StruckFor struct {
	Reason string
	Struck []*Registration
}

// Funnel summarises the registrations for one award.
func (m *Meeting) Funnel(title ID) Funnel { return summariseRegistrations(m.Registrations(title)) }

// WholeFunnel summarises the registrations for all awards. Someone who
// registered for two awards counts twice.
func (m *Meeting) WholeFunnel() Funnel { return summariseRegistrations(m.Register) }

// summariseRegistrations counts the given registrations for awards, and groups
// the disqualified ones by reason. It compares reasons with name.Fold, ignoring
// trailing punctuation.
func summariseRegistrations(lines []*Registration) Funnel {
	f, at := Funnel{Registered: len(lines)}, map[string]int{}
	for _, r := range lines {
		if !r.Struck {
			f.Remaining++
			continue
		}
		f.Struck++
		folded := strings.TrimRight(name.Fold(r.Reason), " .;,")
		i, known := at[folded]
		if !known {
			i, at[folded] = len(f.Reasons), len(f.Reasons)
			f.Reasons = append(f.Reasons, StruckFor{Reason: r.Reason})
		}
		f.Reasons[i].Struck = append(f.Reasons[i].Struck, r)
	}
	slices.SortStableFunc(f.Reasons, func(a, b StruckFor) int { return cmp.Compare(len(b.Struck), len(a.Struck)) })
	return f
}
