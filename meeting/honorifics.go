package meeting

import (
	"slices"
	"strings"
)

// PeopleLackingHonorific returns the officers, guests and representatives whom
// documents would name without an honorific, although readers expect one. Each
// person appears once. A representative's job title includes their unit, which
// tells namesakes apart.
//
// Vietnamese documents give an honorific to everyone or to nobody, and those of
// a conference of organisations give one to everyone. The result is nil for
// English documents, and if the house style decides every honorific.
func (m *Meeting) PeopleLackingHonorific() (lacking []Person) {
	rules, address := m.Info.conventions(), m.HouseStyle.Address
	if !rules.usesHonorifics || address == Comrades || address == NoHonorific {
		return nil
	}
	expected, seen := !rules.membersArePersons, map[Person]bool{}
	for _, participant := range m.PeopleNamedInFull() {
		switch p := m.WithOrganisationInJobTitle(participant); {
		case p.Name == "" || seen[p] || m.isMemberOrganisation(p.Name):
		case p.Honorific != "" || typedHonorificPattern().MatchString(p.Name):
			expected = true
		default:
			lacking, seen[p] = append(lacking, p), true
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

// EventsAddingHonorifics returns the event payloads that give people the chosen
// honorifics. The keys of chosen come from [Meeting.PeopleLackingHonorific]. The
// events change every entry for such a person in the lists of officers, guests
// and representatives, but never replace an honorific.
func (m *Meeting) EventsAddingHonorifics(chosen map[Person]string) (changes []Body) {
	add := func(entry *Person, who Participant) (changed bool) {
		if entry.Honorific != "" {
			return false
		}
		entry.Honorific = chosen[m.WithOrganisationInJobTitle(who)]
		return entry.Honorific != ""
	}
	for _, o := range m.With(roles...) {
		if add(&o.Person, m.LookUpParticipant(o.Person)) {
			changes = append(changes, OfficerChanged{Officer: o})
		}
	}
	for _, g := range m.Guests {
		if add(&g.Person, Participant{Person: g.Person}) {
			changes = append(changes, GuestChanged{Guest: g})
		}
	}
	for _, u := range m.Units {
		if member := u.NewUnit; add(&member.Representative, u.asRepresentedBy(u.Representative)) {
			changes = append(changes, UnitChanged{NewUnit: member})
		}
	}
	return changes
}

// honorificOfRepresentative returns the honorific of the representative who has
// the name of p, and whose job title and unit together make up the job title of
// p. It returns "" if there is no such representative, or if documents need no
// honorifics.
func (m *Meeting) honorificOfRepresentative(p Person) string {
	if p.Name == "" || !m.Info.conventions().usesHonorifics {
		return ""
	}
	at := slices.IndexFunc(m.Units, func(u *Unit) bool {
		return u.Representative.Name == p.Name &&
			strings.EqualFold(m.WithOrganisationInJobTitle(u.asRepresentedBy(u.Representative)).Office, p.Office)
	})
	if at < 0 {
		return ""
	}
	return m.Units[at].Representative.Honorific
}
