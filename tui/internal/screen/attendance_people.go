package screen

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
)

// The guests and officers of the attendance screen.

func (a *Attendance) guestActions(c *Context) []Action {
	id := func(i int) meeting.ID { return c.M.Guests[i].ID }
	moves := a.guests.moves(c, len(c.M.Guests))
	probe := meeting.Guest{ID: "probe", Person: meeting.Person{Name: "?"}}
	add := open([]string{"+"}, text.GuestAdd, c.May(meeting.GuestAdded{Guest: probe}), c.guestForm)
	if len(c.M.Guests) == 0 {
		return append([]Action{add}, moves...)
	}
	g := c.M.Guests[a.guests.at]
	return append([]Action{
		add,
		c.record([]string{"-"}, text.GuestRemove, meeting.GuestRemoved{Guest: g.ID}),
		open([]string{"ctrl+e"}, text.GuestEdit,
			c.May(meeting.GuestChanged{Guest: meeting.Guest{ID: g.ID, Person: probePerson}}), func() dialog.Dialog {
				return c.form(c.T(text.GuestEdit), c.personFields(0, g.Person), func(v []string) (meeting.Body, error) {
					return meeting.GuestChanged{Guest: meeting.Guest{ID: g.ID, Person: readPerson(g.Person, v)}}, nil
				})
			}),
	}, append(a.guests.reorder(c, len(c.M.Guests), id, func(before meeting.ID) meeting.Body {
		return meeting.GuestMoved{Guest: g.ID, Before: before}
	}), moves...)...)
}

// guestForm asks who is invited.
func (c *Context) guestForm() dialog.Dialog {
	id, guest := c.NewID(), meeting.Person{}
	if c.Locale.Lang() == lang.Vietnamese {
		guest.Honorific = text.Comrade
	}
	return c.form(c.T(text.GuestAdd), c.personFields(0, guest), func(v []string) (meeting.Body, error) {
		return meeting.GuestAdded{Guest: meeting.Guest{ID: id, Person: readPerson(guest, v)}}, nil
	})
}

func (a *Attendance) officerActions(c *Context) []Action {
	roles := c.M.Roles()
	sorted := c.M.With(roles...)
	id := func(i int) meeting.ID { return sorted[i].ID }
	moves := a.officers.moves(c, len(sorted))
	add := open(
		[]string{"+"}, text.OfficerAdd,
		c.May(meeting.OfficerAdded{
			Officer: meeting.Officer{ID: "probe", Role: meeting.Chair, Person: meeting.Person{Name: "?"}},
		}),
		func() dialog.Dialog { return c.newOfficerForm(vacant(c.M)) },
	)
	for _, r := range append([]meeting.Role{vacant(c.M)}, roles...) { // the first of several that are meant is the one that nobody has
		add.Sorts = append(add.Sorts,
			open(add.Keys, text.OfficerName.With(text.Roles[r]), add.Why, func() dialog.Dialog {
				return c.newOfficerForm(r)
			}))
	}
	if len(sorted) == 0 {
		return append(append([]Action{add}, headsActions(c)...), moves...)
	}
	o := sorted[a.officers.at]
	return slices.Concat([]Action{
		add,
		open(
			[]string{"enter", "ctrl+e"}, text.OfficerEdit,
			c.May(meeting.OfficerChanged{Officer: meeting.Officer{ID: o.ID, Role: o.Role, Person: probePerson}}),
			func() dialog.Dialog { return c.officerForm(o) },
		),
		c.record([]string{"-"}, text.OfficerRemove, meeting.OfficerRemoved{Officer: o.ID}),
	}, headsActions(c), a.officers.reorder(c, len(sorted), id, func(before meeting.ID) meeting.Body {
		return meeting.OfficerMoved{Officer: o.ID, Before: before}
	}), moves)
}

// probePerson stands for a name not yet typed.
var probePerson = meeting.Person{Name: "?"}

// signs is a member who is marked as away, and yet is to chair the meeting or to keep its minutes; nil where she is not.
func signs(m *meeting.Meeting, u *meeting.Unit) *meeting.Officer {
	if !m.Info.Form.Persons || u.Status != meeting.Excused && u.Status != meeting.Absent {
		return nil
	}
	for _, o := range m.With(meeting.Chair, meeting.Secretary) {
		if name.Equal(u.Attendee().Name, o.Person.Name) {
			return &o
		}
	}
	return nil
}

// replaceKey names another in the place of an officer who is away.
const replaceKey = "Ctrl+K"

// replace is that key, where the unit under the cursor is such an officer.
func (a *Attendance) replace(c *Context, u *meeting.Unit) []Action {
	o := signs(c.M, u)
	if o == nil {
		return nil
	}
	changed := meeting.Officer{ID: o.ID, Role: o.Role, Person: probePerson}
	return []Action{open(
		[]string{strings.ToLower(replaceKey)}, text.OfficerReplace.With(text.Roles[o.Role]),
		c.May(meeting.OfficerChanged{Officer: changed}),
		func() dialog.Dialog { return c.successorForm(o) },
	)}
}

// successorForm asks who is to do what an officer did.
func (c *Context) successorForm(o *meeting.Officer) dialog.Dialog {
	return c.officerForm(meeting.Officer{ID: o.ID, Role: o.Role})
}

// vacant is the first role that nobody has yet; of tellers there may be many.
func vacant(m *meeting.Meeting) meeting.Role {
	for _, r := range m.Roles() {
		if len(m.With(r)) == 0 {
			return r
		}
	}
	return meeting.Teller
}

// newOfficerForm asks who is to have a role.
func (c *Context) newOfficerForm(role meeting.Role) dialog.Dialog {
	o := meeting.Officer{ID: c.NewID(), Role: role, Person: c.likely(role)}
	return c.askOfficer(text.OfficerAdd, o, func(o meeting.Officer) meeting.Body {
		return meeting.OfficerAdded{Officer: o}
	})
}

// likely is who may chair, or keep the minutes, as the offices of members tell: who bears that of the body's head or the secretary, and else
// the first with another office chairs. It is nobody where somebody has the role.
func (c *Context) likely(role meeting.Role) (chair meeting.Person) {
	if !c.Form.Persons || len(c.M.With(role)) > 0 || role != meeting.Chair && role != meeting.Secretary {
		return chair
	}
	writes := " " + name.Search(text.Roles[meeting.Secretary].In(c.Locale.Lang())) + " "
	for _, u := range c.M.Units {
		who := u.Attendee()
		secretary := strings.Contains(" "+name.Search(who.Office)+" ", writes)
		switch {
		case who.Office == "":
		case role == meeting.Secretary && secretary, role == meeting.Chair && name.Equal(who.Office, c.M.Info.Head):
			return who
		case role == meeting.Chair && !secretary && chair.IsZero():
			chair = who
		}
	}
	return chair
}

// officerForm edits an officer.
func (c *Context) officerForm(o meeting.Officer) dialog.Dialog {
	return c.askOfficer(text.OfficerEdit, o, func(o meeting.Officer) meeting.Body {
		return meeting.OfficerChanged{Officer: o}
	})
}

func (c *Context) askOfficer(
	title lang.Text, o meeting.Officer, body func(meeting.Officer) meeting.Body,
) dialog.Dialog {
	roles := c.M.Roles()
	names := choices(roles, func(r meeting.Role) string { return c.T(text.Roles[r]) })
	fields := append([]dialog.Field{
		{Label: text.Role, Choices: names, Value: c.T(text.Roles[o.Role]), Aside: title == text.OfficerAdd},
	},
		c.personFields(1, o.Person)...)
	const who = 2 // the place of the name
	fields[who] = c.serving(fields[who])
	return c.form(c.T(title), fields, func(v []string) (meeting.Body, error) {
		return body(meeting.Officer{ID: o.ID, Role: roles[find(names, v[0])], Person: readPerson(o.Person, v[1:])}), nil
	})
}

// names are those of the units and of everybody who is known: to be completed where one is typed.
func (c *Context) names() []string {
	var out []string
	members := map[string]bool{} // who is one herself is named once
	for _, u := range c.M.Units {
		out = append(out, u.Name)
		members[u.Name] = true
	}
	for _, p := range c.persons() {
		if !members[p.Name] {
			out = append(out, p.Called())
		}
	}
	return distinct(out)
}

// named is a field in which a unit or a person is named.
func (c *Context) named(fd dialog.Field) dialog.Field {
	fd.Known, fd.Units, fd.Persons, fd.Who = c.names(), len(c.M.Units), c.M.Info.Form.Persons, true
	return fd
}

// known is a field for somebody whom the hall will see named: one whom nobody knows is asked about, since that is a slip as a rule.
func (c *Context) known(fd dialog.Field) dialog.Field {
	fd = c.named(fd)
	if len(c.M.Units) > 0 {
		fd.Doubt = func(string) error { return nil }
	}
	return fd
}

// member is known for what only somebody does who is there: of persons it is asked about otherwise.
func (c *Context) member(fd dialog.Field) dialog.Field {
	fd = c.known(fd)
	if !c.Form.Persons {
		return fd
	}
	m := c.M
	fd.Doubt = func(called string) error {
		u := sitsFor(m, called)
		if u != nil && m.Phase() != meeting.Planned && u.Status != meeting.Present {
			return &meeting.Refusal{Why: text.ErrNotThere, Details: []any{called}}
		}
		return nil
	}
	return fd
}

// serving is a field for somebody who does something at the meeting, and may come from elsewhere: a part of a name means who is known by
// it, and once members are known by their names, one whom nobody knows is asked about.
func (c *Context) serving(fd dialog.Field) dialog.Field {
	fd.Units, fd.Persons = len(fd.Known), true
	if slices.ContainsFunc(c.M.Units, func(u *meeting.Unit) bool { return u.Attendee().Name != "" }) {
		fd.Doubt = func(string) error { return nil }
	}
	return fd
}

// owners is a field for those who are to do something: one, or several.
func (c *Context) owners(fd dialog.Field) dialog.Field {
	fd = c.named(fd)
	fd.Several = true
	return fd
}

// sitsFor is the unit that is called so, or for which somebody is here who is; nil where there is none.
func sitsFor(m *meeting.Meeting, called string) *meeting.Unit {
	for _, u := range m.Units {
		who := u.Attendee()
		names := []string{u.Name, who.Name, who.Called(), who.String()}
		if slices.ContainsFunc(names, func(s string) bool { return name.Equal(s, called) }) {
			return u
		}
	}
	return nil
}

// people are the names of persons alone, without their offices.
func (c *Context) people() []string {
	var out []string
	for _, p := range c.persons() {
		out = append(out, p.Name)
	}
	return distinct(out)
}

// persons is everybody who is known.
func (c *Context) persons() []meeting.Person {
	var out []meeting.Person
	for _, g := range c.M.Guests {
		out = append(out, g.Person)
	}
	for _, o := range c.M.Officers {
		out = append(out, o.Person)
	}
	for _, u := range c.M.Units {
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
