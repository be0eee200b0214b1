package roster

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
)

// indexMembersByName returns a meeting's members, keyed by name.Fold of their
// names. A member is also listed under its former name, provided that no other
// member has or had that name and no imported row uses the member's current
// name. It returns nil if there are no members.
func indexMembersByName(units []*meeting.Unit, rows []Row) map[string]*meeting.Unit {
	if len(units) == 0 { // avoids indexing thousands of rows for a new meeting
		return nil
	}
	listed := map[string]bool{}
	for _, row := range rows {
		listed[row.key] = true
	}
	byName, former := map[string]*meeting.Unit{}, map[string]int{}
	for _, u := range units {
		if u.Formerly != "" {
			former[name.Fold(u.Formerly)]++
		}
	}
	for _, u := range units {
		if formerName := name.Fold(u.Formerly); former[formerName] == 1 && !listed[name.Fold(u.Name)] {
			byName[formerName] = u
		}
	}
	for _, u := range units {
		byName[name.Fold(u.Name)] = u
	}
	return byName
}

// isOrderDifferent reports whether the imported list has the existing members
// in a different order from the meeting.
func isOrderDifferent(units []*meeting.Unit, byName map[string]*meeting.Unit, entries []Entry) bool {
	position := map[*meeting.Unit]int{}
	for i, u := range units {
		position[u] = i
	}
	var order []int
	for _, e := range entries {
		if u := byName[e.key]; u != nil && !e.isRefused() {
			order = append(order, position[u])
		}
	}
	return !slices.IsSorted(order)
}
