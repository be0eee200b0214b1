package meeting

import (
	"slices"

	"thuky/meeting/name"
)

// UnitYear holds everything that one meeting records about one member. The
// values from several meetings make up the member's history.
type UnitYear struct {
	Unit        *Unit // includes attendance, attendee and signing of the pledge
	Late        bool
	Rank        *Ranked         // the total score and rank; nil if the member has no scores
	Scored      int             // the number of members that have scores
	Registered  []*Registration // registrations of the member and of its people
	Candidacies []Candidacy
	Headships   []Headship   // posts held by the member or its people
	Directives  []*Directive // actions whose owner names the member
}

// Candidacy is a member's nomination for an election or award, with its
// outcome.
type Candidacy struct {
	Title *Title
	Ending
}

// UnitNames returns the given name of a member, followed by every other name
// that the member has in the given meetings. Other names come from renaming or
// from a recorded former name.
func UnitNames(unit string, meetings []*Meeting) []string {
	names, known := []string{unit}, map[string]bool{name.Fold(unit): true}
	for grown := true; grown; {
		grown = false
		for _, m := range meetings {
			for _, u := range m.Units {
				if !slices.ContainsFunc(u.Names(), func(s string) bool { return known[name.Fold(s)] }) {
					continue
				}
				for _, s := range u.Names() {
					if folded := name.Fold(s); !known[folded] {
						names, known[folded], grown = append(names, s), true, true
					}
				}
			}
		}
	}
	return names
}

// UnitYear returns what the meeting records about the member with one of the
// given names, or nil if there is none. Names are compared with name.Fold. See
// [UnitNames].
func (m *Meeting) UnitYear(names ...string) *UnitYear {
	var u *Unit
	for _, s := range names {
		u = m.memberByFoldedName(name.Fold(s))
		if u != nil {
			break
		}
	}
	if u == nil {
		return nil
	}
	y := &UnitYear{Unit: u, Late: m.Late(u)}
	for _, r := range m.Ranking() {
		y.Scored++
		if r.Unit == u {
			y.Rank = &r
		}
	}
	y.Registered = filter(m.Register, func(r *Registration) bool { return r.Unit == u.ID })
	for _, t := range m.Titles {
		for _, e := range m.Endings(t) {
			if e.Nominee.Unit == u.ID {
				y.Candidacies = append(y.Candidacies, Candidacy{t, e})
			}
		}
	}
	y.Headships = filter(m.Headships(), func(h Headship) bool { return m.belongsTo(h.Person, u) })
	y.Directives = filter(m.Directives, func(d *Directive) bool { return memberNamedIn(m.Units, d.Owner) == u })
	return y
}

func (m *Meeting) memberByFoldedName(folded string) *Unit {
	return findFunc(m.Units, func(u *Unit) bool { return name.Fold(u.Name) == folded })
}
