package meeting

import (
	"slices"
	"strings"
)

// PeopleLackingHonorific returns the officers, guests and representatives whom
// documents would name without an honorific, although readers expect one. Each
// name appears once, and a representative's job title includes their unit.
//
// Vietnamese documents give an honorific to everyone or to nobody, and those of
// a conference of organisations give one to everyone. The result is nil for
// English documents, and if the house style decides every honorific.
func (m *Meeting) PeopleLackingHonorific() (lacking []Person) {
	rules, address := m.Info.conventions(), m.HouseStyle.Address
	if !rules.usesHonorifics || address == Comrades || address == NoHonorific {
		return nil
	}
	expected, seen := !rules.membersArePersons, map[string]bool{}
	for _, p := range m.PeopleNamedInFull() {
		switch {
		case p.Name == "" || seen[p.Name] || m.isMemberOrganisation(p.Name):
		case p.Honorific != "" || typedHonorificPattern().MatchString(p.Name):
			expected = true
		default:
			lacking, seen[p.Name] = append(lacking, m.WithOrganisationInJobTitle(p)), true
		}
	}
	if !expected {
		return nil
	}
	return lacking
}

// PeopleNamedInFull returns the people whom documents name with their honorific
// and job title: the officers, the guests and the representatives of
// organisations. Someone with several roles appears several times.
func (m *Meeting) PeopleNamedInFull() (people []Participant) {
	for _, o := range m.With(roles...) {
		people = append(people, m.LookUpParticipant(o.Person))
	}
	for _, g := range m.Guests {
		people = append(people, Participant{Person: g.Person, Guest: true})
	}
	for _, u := range m.Units {
		if !u.isPerson && u.Substitute.IsZero() {
			people = append(people, u.Participant())
		}
	}
	return people
}

// EventsAddingHonorifics returns the event payloads that give each person the
// honorific that byName has for their name. They change every entry for that
// person in the lists of officers, guests and representatives, but never replace
// an honorific.
func (m *Meeting) EventsAddingHonorifics(byName map[string]string) (changes []Body) {
	add := func(p *Person) (changed bool) {
		if p.Honorific != "" {
			return false
		}
		p.Honorific = byName[p.Name]
		return p.Honorific != ""
	}
	for _, o := range m.With(roles...) {
		if add(&o.Person) {
			changes = append(changes, OfficerChanged{Officer: o})
		}
	}
	for _, g := range m.Guests {
		if add(&g.Person) {
			changes = append(changes, GuestChanged{Guest: g})
		}
	}
	for _, u := range m.Units {
		if member := u.NewUnit; add(&member.Representative) {
			changes = append(changes, UnitChanged{NewUnit: member})
		}
	}
	return changes
}

// honorificOfRepresentative returns the honorific of the representative who has
// the name of p, and whose job title and unit together make up the job title of
// p. It returns "" if there is no such representative.
func (m *Meeting) honorificOfRepresentative(p Person) string {
	at := slices.IndexFunc(m.Units, func(u *Unit) bool {
		return u.Representative.Name == p.Name &&
			strings.EqualFold(m.WithOrganisationInJobTitle(u.asRepresentedBy(u.Representative)).Office, p.Office)
	})
	if at < 0 || p.Name == "" {
		return ""
	}
	return m.Units[at].Representative.Honorific
}
