package attendance

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/roster"
)

// A Succession is an office for one person, such as "Chair" or "Treasurer", which a newer list moves from
// its holder to another person. Any other office, such as "Trustee", may simply gain a holder.
type Succession struct {
	From *meeting.Unit  // as before the import
	To   meeting.Person // with the office
}

// Successions returns the offices that plan moves among the people of m, before the meeting opens. The old
// holder must be in the list or be named in staying, because a partial list may add a joint secretary.
func Successions(m *meeting.Meeting, plan roster.Plan, staying ...string) (found []Succession) {
	if !m.Info.Form.Persons || m.Phase() != meeting.Planned || len(m.Units) == 0 {
		return nil
	}

	keys, holders, listed := officeKeys{}, map[string][]*meeting.Unit{}, map[string]int{}
	for _, u := range m.Units {
		office := keys.of(u.Representative.Office)
		holders[office] = append(holders[office], u)
	}
	for _, e := range plan.Entries {
		listed[keys.of(e.Representative.Office)]++
	}

	for _, e := range plan.Entries {
		office := keys.of(e.Representative.Office)
		hasOneHolder := len(holders[office]) == 1 && listed[office] == 1
		if !hasOneHolder || e.State == roster.Refused || !isForOnePerson(m, e.Representative.Office) {
			continue
		}

		from, to := holders[office][0], e.Representative
		to.Name = cmp.Or(e.Held, e.Unit)
		isListed := !slices.Contains(plan.Kept, from.Name) || slices.Contains(staying, from.Name)
		if isListed && from.Name != to.Name {
			found = append(found, Succession{from, to})
		}
	}
	return found
}

// isForOnePerson reports whether office usually has a single holder in m.
func isForOnePerson(m *meeting.Meeting, office string) bool {
	seats, isImplied := m.ImpliedSeats(withoutHonorary(office))
	return RoleOfOffice(office, m.Info.Head) != "" || (isImplied && seats == 1)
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
		key = cmp.Or(string(RoleOfOffice(office, "")), name.Fold(withoutHonorary(office)))
		if strings.HasPrefix(name.Fold(office), "board ") {
			key = "board " + key
		}
		keys[office] = key
	}
	return key
}

// RoleOfOffice returns the role that an import gives to the holder of office, or "" if it gives none.
// head is the title of the organisation's head, who chairs. It may be empty.
func RoleOfOffice(office, head string) meeting.Role {
	vacant := &meeting.Meeting{Info: meeting.Info{Head: head, Form: meeting.Form{Persons: true}}}
	list := meeting.RosterTaken{Units: []meeting.RosterUnit{{Representative: meeting.Person{Office: office}}}}
	bodies := roster.OfficerAppointmentsFromImport(vacant, []meeting.Body{list}, func() meeting.ID { return "" })
	if len(bodies) == 0 {
		return ""
	}

	added, _ := bodies[0].(meeting.OfficerAdded)
	return added.Role
}
