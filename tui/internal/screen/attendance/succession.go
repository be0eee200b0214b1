package attendance

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/roster"
)

// A Succession is an office, such as "Chair", that a newer list moves from its only holder to another person.
type Succession struct {
	From *meeting.Unit  // as before the import
	To   meeting.Person // with the office
}

// Successions returns the offices that plan moves among the people of m, before the meeting opens. The old
// holder must be in the list or be named in staying, because a partial list may add a second vice-chair.
func Successions(m *meeting.Meeting, plan roster.Plan, staying ...string) (found []Succession) {
	if !m.Info.Form.Persons || m.Phase() != meeting.Planned || len(m.Units) == 0 {
		return nil
	}

	holders, listed := map[string][]*meeting.Unit{}, map[string]int{}
	for _, u := range m.Units {
		office := name.Fold(u.Representative.Office)
		holders[office] = append(holders[office], u)
	}
	for _, e := range plan.Entries {
		listed[name.Fold(e.Representative.Office)]++
	}

	for _, e := range plan.Entries {
		office := name.Fold(e.Representative.Office)
		hasOneHolder := len(holders[office]) == 1 && listed[office] == 1
		if !hasOneHolder || e.State == roster.Refused || !roster.IsOffice(e.Representative.Office) {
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
