package who

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
)

// A party is a person or an organisation whom a meeting lists.
type party struct {
	person         meeting.Person // an organisation has only a name
	isOrganisation bool
	member         meeting.ID // empty unless the party is a member
	attendsFor     meeting.ID // the member whom this person represents, if any
	attendee       string     // the name of the person who represents this member, if any
}

// parties holds everybody whom a meeting lists. The zero value is empty.
type parties struct {
	byName map[string]party
	roles  map[string][]string // the roleNames of each officer, by the officer's name
}

// roleNames lists the words that refer to the chair and the secretary of a meeting, regardless of
// their listed posts.
var roleNames = map[meeting.Role][]string{
	meeting.Chair:     {"chair", "chairman", "chairwoman", "chairperson", "chủ tọa", "chủ trì"},
	meeting.Secretary: {"secretary", "clerk", "thư ký", "thư kí"},
}

// partiesOf returns the members, attendees, guests and officers of m, which may be nil. If several
// have one name, it keeps the first.
func partiesOf(m *meeting.Meeting) parties {
	if m == nil {
		return parties{}
	}

	all := parties{byName: make(map[string]party, len(m.Units))}
	add := func(p party) {
		called := cmp.Or(p.person.Name, p.person.Office)
		if _, isTaken := all.byName[called]; !isTaken && called != "" {
			all.byName[called] = p
		}
	}

	for _, u := range m.Units {
		p := party{person: u.Sent(), member: u.ID, isOrganisation: !m.Info.Settings.Persons}
		if p.isOrganisation {
			p.person = meeting.Person{Name: u.Name}
		}
		if attendee := u.Attendee(); attendee.Name != u.Name {
			p.attendee = attendee.Name
		}
		add(p)
	}
	for _, u := range m.Units {
		if attendee := u.Attendee(); attendee.Name != "" {
			add(party{person: attendee, attendsFor: u.ID})
		}
	}
	for _, g := range m.Guests {
		add(party{person: g.Person})
	}
	for _, o := range m.Officers {
		add(party{person: o.Person})
	}

	all.roles = rolesOf(m, all.byName)
	return all
}

// rolesOf returns the roleNames of the only chair and the only secretary of m, by their names. It leaves
// out a name that is somebody's listed post, as "Clerk" may be. Once the chair has changed hands, "the
// chair" may mean either person, and so means neither.
func rolesOf(m *meeting.Meeting, listed map[string]party) map[string][]string {
	roles := map[string][]string{}
	for role, names := range roleNames {
		holders := m.With(role)
		if len(holders) != 1 || (role == meeting.Chair && len(m.Handovers) > 0) {
			continue
		}

		holder, free := holders[0].Person.Name, slices.Clone(names)
		for _, p := range listed {
			if p.attendsFor == "" && p.person.Office != "" && p.person.Name != holder {
				free = slices.DeleteFunc(free, func(s string) bool { return strings.EqualFold(s, p.person.Office) })
			}
		}
		roles[holder] = append(roles[holder], free...)
	}
	return roles
}

// find returns the party that listed, a name from a [List], refers to. It reports whether there is
// one.
func (all parties) find(listed string) (party, bool) {
	if p, ok := all.byName[listed]; ok {
		return p, true
	}

	called, _, _ := strings.Cut(listed, ", ")
	if p, ok := all.byName[called]; ok && !p.isOrganisation {
		return p, true
	}

	_, bare := anyHonorific.Cut(called)
	p, ok := all.byName[bare]
	return p, ok && !p.isOrganisation
}

const anyHonorific = name.VietnameseHonorifics | name.EnglishHonorifics | name.KinshipHonorifics | name.OfficeHonorifics

// An office is a listed post, or the role of an officer of the meeting.
type office struct {
	text   string
	isRole bool
}

// officesOf returns the offices of the person p.
func (all parties) officesOf(p party) (offices []office) {
	if p.person.Office != "" {
		for post := range strings.SplitSeq(p.person.Office, ",") {
			offices = append(offices, office{text: post})
		}
	}
	for _, role := range all.roles[p.person.Name] {
		offices = append(offices, office{role, true})
	}
	return offices
}

// peopleOf returns the people whom m lists, and its heads.
func peopleOf(m *meeting.Meeting) (people []meeting.Person) {
	for _, u := range m.Units {
		people = append(people, u.Sent(), u.Substitute)
	}
	for _, g := range m.Guests {
		people = append(people, g.Person)
	}
	for _, o := range m.Officers {
		people = append(people, o.Person)
	}
	return append(people, Heads(m)...)
}

// Heads returns this year's head and deputies, and then next year's, as far as m knows them.
func Heads(m *meeting.Meeting) (heads []meeting.Person) {
	if h := m.ClusterHeads; h != nil {
		heads = append(append(heads, h.Head), h.Deputies...)
	}
	if h := m.Heads; h != nil {
		heads = append(append(heads, h.Head), h.Deputies...)
	}
	return heads
}
