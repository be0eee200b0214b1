package roster

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
)

// Change is a detail of a member that an import would change. From is its value
// in the meeting, and To its value in the imported list.
type Change struct {
	Field  Field // Representative, Honorific, Office, Phone, Stake or Score
	Column int   // index into Roster.Columns, if Field is Score
	From   string
	To     string
}

// mergeRepresentative returns a member's representative after an import. If the
// list names a different person, that person replaces the current one.
// Otherwise the list's blank fields keep their current values.
func mergeRepresentative(current, listed meeting.Person) meeting.Person {
	if listed.IsZero() {
		return current
	}
	if listed.Name != "" && current.Name != "" && !name.Equal(listed.Name, current.Name) {
		return listed
	}
	listed.Name, listed.Office = cmp.Or(listed.Name, current.Name), cmp.Or(listed.Office, current.Office)
	if listed.Honorific == "" || listed.Name == "" { // an honorific needs a name
		listed.Honorific = current.Honorific
	}
	return listed
}

// memberChanges returns the changes that an import would make to a member's
// representative and telephone number.
func memberChanges(current *meeting.Unit, updated meeting.RosterUnit) []Change {
	return slices.DeleteFunc([]Change{
		{Field: Representative, From: current.Representative.Name, To: updated.Representative.Name},
		{Field: Honorific, From: current.Representative.Honorific, To: updated.Representative.Honorific},
		{Field: Office, From: current.Representative.Office, To: updated.Representative.Office},
		{Field: Phone, From: current.Phone, To: updated.Phone},
	}, func(c Change) bool { return c.From == c.To })
}
