package label

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
)

// HasPreparedList reports whether m has an agenda, and a list of members that the secretary entered.
// An unknown name in a line about attendance is then seldom a new member.
func HasPreparedList(m *meeting.Meeting) bool { return !m.HasOpenAgenda() && m.HasListedTotal() }

// canAdd reports whether a line about detail can add p to the officers or members of m.
// earlier is the line as it was before the edit, and may be empty.
func canAdd(m *meeting.Meeting, detail meeting.Detail, p meeting.Person, earlier meeting.DetailLine) bool {
	switch {
	case !detail.IsAttendance():
		return true
	case !m.Info.Settings.Persons: // the members are organisations
		return false
	case !HasPreparedList(m):
		return true
	}

	// Visitors send apologies too, but a new member who is present must be able to vote.
	return detail == meeting.PresentDetail && !mayBeListed(m, p, earlier)
}

// mayBeListed reports whether p may be a member under another name, as "Cllr Frost" may be Di Frost.
// It ignores a name of the line earlier that p respells, and the members whom that line added.
func mayBeListed(m *meeting.Meeting, p meeting.Person, earlier meeting.DetailLine) bool {
	last := lastWordOfName(p.Name)
	endsAlike := func(u *meeting.Unit) bool { return lastWordOfName(u.Name) == last }
	isRespelt := func(old meeting.NamedPerson) bool { return name.IsRespelling(old.Person.Name, p.Name) }
	if !slices.ContainsFunc(m.Units, endsAlike) || slices.ContainsFunc(earlier.People, isRespelt) {
		return false
	}
	if earlier.IsEmpty() {
		return true
	}

	withoutLine, _ := Preview(m, []meeting.DetailLine{{Key: earlier.Key}}) // m, if it cannot be withdrawn
	return slices.ContainsFunc(withoutLine.Units, endsAlike)
}

// lastWordOfName returns "frost" for "Di Frost (North Ward)".
func lastWordOfName(full string) string {
	words := name.Fold(name.Bare(full))
	return words[strings.LastIndex(words, " ")+1:]
}
