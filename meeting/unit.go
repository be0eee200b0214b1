package meeting

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting/name"
)

// NewUnit is a member unit and whom it sends. One unit has one vote. Where the members are persons (Form.Persons), Name is that of
// the person, and Representative only tells how she is addressed, and her office.
type NewUnit struct {
	ID             ID     `json:"id"`
	Name           string `json:"name"`
	Representative Person `json:"representative"`
	Formerly       string `json:"formerly,omitempty"` // trước là: the name it bore in meetings of earlier years
}

// Unit is a member unit and its attendance.
type Unit struct {
	NewUnit
	Status     Status
	Substitute Person // người được uỷ quyền; zero when the representative came
	Authority  string // by what the substitute is authorised, such as the letter's number
	Moves      []Move // every change of status, in the order it was recorded
	Signed     bool   // the pledge
	SignedBy   string
	Phone      string      // whom the secretary calls; nothing the hall sees shows it
	Joined     *Membership // nil for who was a member before the meeting
	Resigned   *Membership // nil for who still is one
	folded     string      // the name, as names are compared
	person     bool        // it is a person: see Form
	borne      []string    // names it has borne in this record
	scores     map[scored]Points
}

// Attendee is who sits for the unit: the substitute where there is one. A person sits for herself.
func (u *Unit) Attendee() Person {
	if !u.Substitute.IsZero() {
		return u.Substitute
	}
	return u.Sent()
}

// Sent is whom the unit sends, substitute or none: of a person, she herself with her office.
func (u *Unit) Sent() Person {
	if !u.person {
		return u.Representative
	}
	p := Person{Honorific: u.Representative.Honorific, Name: u.Name, Office: u.Representative.Office}
	if strings.HasPrefix(p.Office, madeUp) {
		p.Office = ""
	}
	return p
}

// Label names the unit in a list for the eye: a person with her office.
func (u *Unit) Label() string {
	if !u.person {
		return u.Name
	}
	p := u.Sent()
	p.Honorific = ""
	return p.String()
}

// madeUp begins the office of whom a unit sends while nobody knows who that is.
const madeUp = "Đại diện "

// Unit finds a unit, or nil.
func (m *Meeting) Unit(id ID) *Unit { return m.units[id] }

// addUnit adds a unit, last. Its identity stays as long as it is there, whatever else of it changes.
func (m *Meeting) addUnit(u *Unit) {
	if m.units == nil {
		m.units, m.names = map[ID]*Unit{}, map[string]int{}
	}
	m.Units, m.units[u.ID] = append(m.Units, u), u
	m.names[u.folded]++
	u.person = m.Info.Form.Persons
}

// changeUnit replaces the details of u with n, and keeps the index of names up
// to date.
func (m *Meeting) changeUnit(u *Unit, n NewUnit) {
	m.releaseName(u)
	u.become(n)
	m.names[u.folded]++
}

// releaseName removes the name of u from the index of names.
func (m *Meeting) releaseName(u *Unit) {
	m.names[u.folded]--
	if m.names[u.folded] == 0 {
		delete(m.names, u.folded)
	}
}

func (m *Meeting) findUnit(id ID) (*Unit, error) {
	if u := m.Unit(id); u != nil {
		return u, nil
	}
	return nil, refuse(ErrUnknown, id)
}

// UnitAdded adds a member unit before the meeting begins.
type UnitAdded struct {
	NewUnit
}

// UnitChanged corrects a unit's name or names its representative.
type UnitChanged struct {
	NewUnit
}

// UnitRemoved takes a unit off the list before the meeting begins.
type UnitRemoved struct {
	Unit ID `json:"unit"`
}

var _, _, _ = register[UnitAdded](), register[UnitChanged](), register[UnitRemoved]()

// Kind is the body's name in the record.
func (UnitAdded) Kind() string { return "unit-added/1" }

func (b UnitAdded) check(m *Meeting, _ time.Time) error {
	return first(refuseIf(m.Phase() != Planned, ErrUnitsFixed), m.fresh(b.ID), m.checkUnit(b.NewUnit))
}

func (m *Meeting) checkUnit(n NewUnit) error {
	if err := notBlank(n.Name); err != nil {
		return err
	}
	folded := name.Recorded(n.Name)
	if m.names[folded] == 0 {
		return nil
	}
	for _, u := range m.Units {
		if u.ID != n.ID && u.folded == folded {
			return refuse(ErrSameName, u.Name)
		}
	}
	return nil
}

func (b UnitAdded) apply(m *Meeting, _ Event) {
	m.addUnit(&Unit{NewUnit: b.NewUnit, folded: name.Recorded(b.Name)})
}

// Kind is the body's name in the record.
func (UnitChanged) Kind() string { return "unit-changed/1" }

func (b UnitChanged) check(m *Meeting, _ time.Time) error {
	u, err := m.findUnit(b.ID)
	if err != nil {
		return err
	}
	return first(m.checkUnit(b.NewUnit), refuseIf(u.NewUnit == b.NewUnit, ErrNoChange))
}

func (b UnitChanged) apply(m *Meeting, _ Event) {
	m.changeUnit(m.Unit(b.ID), b.NewUnit)
}

// become makes a unit what is said of it. What it was called remains known.
func (u *Unit) become(n NewUnit) {
	if folded := name.Recorded(n.Name); folded != u.folded {
		if u.folded != "" {
			u.borne = append(u.borne, u.Name)
		}
		u.folded = folded
	}
	u.NewUnit = n
}

// Names are what the unit is known to be or to have been called, the present name first.
func (u *Unit) Names() []string {
	names := []string{u.Name}
	if u.Formerly != "" {
		names = append(names, u.Formerly)
	}
	return append(names, u.borne...)
}

// Renamed gives a text about a person who is a member with her name as it is now, where it was corrected since.
func (u *Unit) Renamed(text string) string {
	if !u.person || strings.Contains(text, u.Name) {
		return text
	}
	for _, was := range u.borne {
		text = strings.ReplaceAll(text, was, u.Name)
	}
	return text
}

// personCalled is the member, a person, who is called so or was before her name was corrected; nil where none is.
func (m *Meeting) personCalled(who string) *Unit {
	if !m.Info.Form.Persons || who == "" {
		return nil
	}
	var renamed *Unit
	folded := name.Recorded(who)
	for _, u := range m.Units {
		if u.folded == folded {
			return u
		}
		if slices.ContainsFunc(u.borne, func(was string) bool { return name.Recorded(was) == folded }) {
			renamed = u
		}
	}
	return renamed
}

// Kind is the body's name in the record.
func (UnitRemoved) Kind() string { return "unit-removed/1" }

func (b UnitRemoved) check(m *Meeting, _ time.Time) error {
	if _, err := m.findUnit(b.Unit); err != nil {
		return err
	}
	for _, t := range m.Titles {
		for _, n := range t.Nominees {
			if n.Unit == b.Unit {
				return refuse(ErrStillNeeded, t.Name)
			}
		}
	}
	for _, s := range m.Speeches {
		if s.Unit == b.Unit {
			return refuse(ErrStillNeeded, s.Speaker)
		}
	}
	for _, r := range m.Register {
		if r.Unit == b.Unit {
			return refuse(ErrStillNeeded, m.Title(r.Title).Name)
		}
	}
	return refuseIf(m.Phase() != Planned, ErrUnitsFixed)
}

func (b UnitRemoved) apply(m *Meeting, _ Event) {
	m.releaseName(m.Unit(b.Unit))
	m.Units = remove(m.Units, b.Unit)
	delete(m.units, b.Unit)
}

// unitOf is the unit a person is of: whom the unit sends, or of whose name the person's office tells ("Vụ trưởng Vụ Pháp
// luật quốc tế"); nil where none is. A unit that was elected is itself.
func (m *Meeting) unitOf(p Person) *Unit {
	for _, u := range m.Units {
		if !p.IsZero() && (p.same(u.Sent()) || p.same(u.Attendee())) {
			return u
		}
	}
	return m.unitNamed(p.Name + " " + p.Office)
}

// unitNamed is the unit that a text names, nil where it names none: of names within one another the longest.
func (m *Meeting) unitNamed(text string) *Unit {
	var found *Unit
	longest, text := 0, " "+name.Search(text)+" "
	for _, u := range m.Units {
		if n := name.Search(u.Name); len(n) > longest && strings.Contains(text, " "+n+" ") {
			found, longest = u, len(n)
		}
	}
	return found
}

// RosterUnit is a member unit as a roster gives it.
type RosterUnit struct {
	ID             ID     `json:"id"`
	Name           string `json:"name"`
	Representative Person `json:"representative"`
	Phone          string `json:"phone,omitempty"` // whom the secretary calls; the hall never sees it
	Formerly       string `json:"formerly,omitempty"`
}

// RosterTaken takes a roster over: units that are not there are added, last, and those that are become what it says,
// whatever was known of them before. All of it is one action.
type RosterTaken struct {
	Units []RosterUnit `json:"units"`
	With  bool         `json:"with,omitempty"` // see joined: a long list is several events
}

func (b RosterTaken) joins() bool { return b.With }

var _ = register[RosterTaken]("roster-taken/2")

// Kind is the body's name in the record: the second version joins the event before it.
func (b RosterTaken) Kind() string { return versioned("roster-taken", b.With) }

// check holds names apart as they will be: two units may change theirs for each other's.
func (b RosterTaken) check(m *Meeting, _ time.Time) error {
	if len(b.Units) == 0 {
		return refuse(ErrEmpty)
	}
	listed, names := map[ID]bool{}, map[string]bool{}
	var added []ID
	changes := false
	for _, n := range b.Units {
		folded := name.Recorded(n.Name)
		if err := first(notBlank(n.Name), refuseIf(listed[n.ID], ErrTaken, n.ID), refuseIf(names[folded], ErrSameName, n.Name)); err != nil {
			return err
		}
		listed[n.ID], names[folded] = true, true
		if u := m.Unit(n.ID); u == nil {
			added = append(added, n.ID)
		} else {
			changes = changes || u.NewUnit != n.unit() || u.Phone != n.Phone
		}
	}
	for _, u := range m.Units {
		if !listed[u.ID] && names[u.folded] {
			return refuse(ErrSameName, u.Name)
		}
	}
	return first(
		refuseIf(len(added) > 0 && m.Phase() != Planned, ErrUnitsFixed),
		m.allFresh(added),
		refuseIf(len(added) == 0 && !changes, ErrNoChange),
	)
}

func (b RosterTaken) apply(m *Meeting, _ Event) {
	for _, n := range b.Units {
		u := m.Unit(n.ID)
		if u == nil {
			u = &Unit{NewUnit: n.unit()}
			m.addUnit(u)
		}
		m.changeUnit(u, n.unit())
		u.Phone = n.Phone
	}
}

func (n RosterUnit) unit() NewUnit { return NewUnit{n.ID, n.Name, n.Representative, n.Formerly} }
