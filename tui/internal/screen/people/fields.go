package people

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/roster"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// PersonFields returns the fields for the honorific, name and office of p.
// offset is the number of fields before them in the form. Entering a known name
// fills in that person's office.
func PersonFields(c *ui.Context, offset int, p meeting.Person) []dialog.Field {
	named := dialog.Field{Label: text.PersonName, Value: p.Name, Known: personNames(c), Who: true}
	named.Within = func(typed string) string { return ParsePerson(meeting.Person{}, []string{"", typed, ""}).Name }
	if c.Form.Persons { // then a part of a member's name means her
		named.Units, named.Persons = len(named.Known), true
	}
	is := func(values []string) meeting.Person { return inPlaceOf(c, p, values[offset+1]) }
	needsName := func(v []string) error { // an honorific alone would be dropped
		if v[offset] != "" && v[offset+1] == "" && v[offset+2] == "" {
			return &dialog.FieldError{Field: offset + 1, Err: &meeting.Refusal{Why: meeting.ErrEmpty}}
		}
		return nil
	}
	return []dialog.Field{
		{
			Label: text.Honorific, Value: p.Honorific, Aside: true, Check: needsName,
			Follows: func(v []string) string { return is(v).Honorific },
		},
		named,
		{Label: text.Office, Value: p.Office, Follows: func(v []string) string { return is(v).Office }},
	}
}

// inPlaceOf is who is named where somebody else stood, or nobody: as the list of members has her, or another list. One who is not known
// is the same person by another name.
func inPlaceOf(c *ui.Context, was meeting.Person, called string) meeting.Person {
	if name.Equal(called, was.Name) {
		return was
	}
	for _, who := range slices.Backward(KnownPersons(c)) { // members are its last
		if who.Name != "" && name.Equal(who.Name, called) {
			if was.Name == "" {
				who.Honorific = cmp.Or(who.Honorific, was.Honorific)
			}
			return who
		}
	}
	return was
}

// ParsePerson returns the person described by the values v of [PersonFields].
// previous is the person whom the form started with. A new name that is typed
// in full, such as "ông Nguyễn Văn An, Vụ trưởng", is split into
// honorific, name and office.
func ParsePerson(previous meeting.Person, v []string) meeting.Person {
	p, said := meeting.Person{Honorific: v[0], Name: v[1], Office: v[2]}, roster.Person(v[1])
	if p.Name == previous.Name || said.Honorific == "" || said.Name == "" {
		return p
	}
	if said.Office == "" || p.Office != previous.Office {
		said.Office = p.Office
	}
	return said
}

// KnownNames returns the names of all members and known persons, without
// duplicates, for completion.
func KnownNames(c *ui.Context) []string {
	var out []string
	members := map[string]bool{} // who is one herself is named once
	for _, u := range c.Meeting.Units {
		out = append(out, u.Name)
		members[u.Name] = true
	}
	for _, p := range KnownPersons(c) {
		if !members[p.Name] {
			out = append(out, p.Called())
		}
	}
	return distinct(out)
}

// NameField returns fd set up to complete the name of a member or person.
func NameField(c *ui.Context, fd dialog.Field) dialog.Field {
	fd.Known, fd.Units, fd.Persons, fd.Who = KnownNames(c), len(c.Meeting.Units), c.Meeting.Info.Form.Persons, true
	return fd
}

// KnownNameField is like [NameField], but asks for confirmation of an unknown
// name if the meeting has members. Use it for names that the room will see,
// where an unknown name is usually a typing error.
func KnownNameField(c *ui.Context, fd dialog.Field) dialog.Field {
	fd = NameField(c, fd)
	if len(c.Meeting.Units) > 0 {
		fd.Doubt = func(string) error { return nil }
	}
	return fd
}

// PresentMemberField is like [KnownNameField]. If the members are persons, it
// also asks for confirmation of one who is not present.
func PresentMemberField(c *ui.Context, fd dialog.Field) dialog.Field {
	fd = KnownNameField(c, fd)
	if !c.Form.Persons {
		return fd
	}
	m := c.Meeting
	fd.Doubt = func(called string) error {
		u := MemberByName(m, called)
		if u != nil && m.Phase() != meeting.Planned && u.Status != meeting.Present {
			return &meeting.Refusal{Why: text.ErrNotThere, Details: []any{called}}
		}
		return nil
	}
	return fd
}

// OfficerField returns fd set up for a person who has a role at the meeting but
// need not be a member. Part of a name selects the known person who has it. If
// any member's attendee is named, an unknown name needs confirmation.
func OfficerField(c *ui.Context, fd dialog.Field) dialog.Field {
	fd.Units, fd.Persons = len(fd.Known), true
	if slices.ContainsFunc(c.Meeting.Units, func(u *meeting.Unit) bool { return u.Attendee().Name != "" }) {
		fd.Doubt = func(string) error { return nil }
	}
	return fd
}

// OwnersField is like [NameField], but accepts several names.
func OwnersField(c *ui.Context, fd dialog.Field) dialog.Field {
	fd = NameField(c, fd)
	fd.Several = true
	return fd
}

// personNames are the names of persons alone, without their offices.
func personNames(c *ui.Context) []string {
	var out []string
	for _, p := range KnownPersons(c) {
		out = append(out, p.Name)
	}
	return distinct(out)
}

// KnownPersons returns the guests, the officers and the members' attendees, in
// that order.
func KnownPersons(c *ui.Context) []meeting.Person {
	var out []meeting.Person
	for _, g := range c.Meeting.Guests {
		out = append(out, g.Person)
	}
	for _, o := range c.Meeting.Officers {
		out = append(out, o.Person)
	}
	for _, u := range c.Meeting.Units {
		out = append(out, u.Attendee())
	}
	return out
}

// distinct gives each name once, in the order in which they come.
func distinct(names []string) []string {
	seen := map[string]bool{"": true}
	return slices.DeleteFunc(names, func(s string) bool {
		was := seen[s]
		seen[s] = true
		return was
	})
}
