package roster

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// An empty cell changes nothing, so a newer list that names another chair would leave two. This file
// takes such an office from its old holder.

// A succession is an office for one person, such as "Chair" or "Treasurer", which a newer list moves from
// its holder to another person. Any other office, such as "Trustee", may simply gain a holder.
type succession struct {
	from *meeting.Unit  // as before the import
	to   meeting.Person // with the office
}

// successions returns the offices that p moves among the people of m, before the meeting opens. The old
// holder must be in the list or be named in staying, because a partial list may add a joint secretary.
func (p Plan) successions(m *meeting.Meeting, staying []string) (found []succession) {
	if !m.Info.Settings.Persons || m.Phase() != meeting.Planned || len(m.Units) == 0 {
		return nil
	}

	keys, holders, listed := officeKeys{}, map[string][]*meeting.Unit{}, map[string]int{}
	for _, u := range m.Units {
		office := keys.of(u.Representative.Office)
		holders[office] = append(holders[office], u)
	}
	for _, e := range p.Entries {
		listed[keys.of(e.Representative.Office)]++
	}

	for _, e := range p.Entries {
		office := keys.of(e.Representative.Office)
		hasOneHolder := len(holders[office]) == 1 && listed[office] == 1
		if !hasOneHolder || e.State == Refused || !isForOnePerson(m, e.Representative.Office) {
			continue
		}

		from, to := holders[office][0], e.Representative
		to.Name = cmp.Or(e.Held, e.Unit)
		isListed := !slices.Contains(p.Kept, from.Name) || slices.Contains(staying, from.Name)
		if isListed && from.Name != to.Name {
			found = append(found, succession{from, to})
		}
	}
	return found
}

// handOver returns the event payloads that follow those of p, and move the offices in successions. If
// the old holder was the only chair or secretary of m, the new one takes that role too.
func (p Plan) handOver(m *meeting.Meeting, successions []succession, newID func() meeting.ID) []meeting.Body {
	var changes, appointments []meeting.Body
	for _, s := range successions {
		member := p.memberAfterImport(s.from)
		if name.Equal(member.Representative.Office, s.from.Representative.Office) {
			member.Representative.Office = ""
			changes = append(changes, meeting.RosterImported{Units: []meeting.RosterUnit{member}})
		}

		role, _ := roleOfOffice(s.to.Office, m.Info.Head)
		if old := m.With(role); len(old) == 1 && name.Equal(old[0].Person.Name, s.from.Name) {
			successor := meeting.Officer{ID: newID(), Role: role, Person: s.to}
			changes = append(changes, meeting.OfficerRemoved{Officer: old[0].ID})
			appointments = append(appointments, meeting.OfficerAdded{Officer: successor})
		}
	}
	return append(changes, appointments...)
}

// memberAfterImport returns the details that u has once p is carried out.
func (p Plan) memberAfterImport(u *meeting.Unit) meeting.RosterUnit {
	if at := slices.IndexFunc(p.Entries, func(e Entry) bool { return e.member.ID == u.ID }); at >= 0 {
		return p.Entries[at].member
	}
	return meeting.RosterUnit{
		ID: u.ID, Name: u.Name, Representative: u.Representative, Phone: u.Phone, Formerly: u.Formerly,
	}
}

// isForOnePerson reports whether office usually has a single holder in m.
func isForOnePerson(m *meeting.Meeting, office string) bool {
	seats, isImplied := m.ImpliedSeats(withoutHonorary(office))
	role, _ := roleOfOffice(office, m.Info.Head)

	// A Vietnamese list may have a "Giám đốc" or a "Tổ trưởng" from each of several units.
	isTypical := slices.ContainsFunc(m.TypicalElections(), func(e string) bool { return name.Equal(e, office) })
	isUnique := isTypical || m.Info.Locale.Lang() != lang.Vietnamese
	return role != "" || (isImplied && seats == 1 && isUnique)
}

// withoutHonorary returns "Treasurer" for "Hon. Treasurer" or "Honorary Treasurer".
func withoutHonorary(office string) string {
	first, rest, _ := strings.Cut(office, " ")
	if word := name.Search(first); word == "hon" || word == "honorary" {
		return rest
	}
	return office
}

// officeKeys remembers the results of [officeKeys.of], because a long list repeats a few offices.
type officeKeys map[string]string

// of returns a key that all spellings of office share, such as "Chair" and "Chairman". A committee
// may have both a "Chair" and a "Board Chair", so their keys differ.
func (keys officeKeys) of(office string) string {
	key, found := keys[office]
	if !found {
		role, _ := roleOfOffice(office, "")
		key = cmp.Or(string(role), name.Fold(withoutHonorary(office)))
		if strings.HasPrefix(name.Fold(office), "board ") {
			key = "board " + key
		}
		keys[office] = key
	}
	return key
}
