package attendance

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/screen/decisions"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// The guests and officers of the attendance screen.

func (a *Screen) guestActions(c *ui.Context) []ui.Action {
	id := func(i int) meeting.ID { return c.Meeting.Guests[i].ID }
	moves := a.guests.MoveActions(c, len(c.Meeting.Guests))
	probe := meeting.Guest{ID: "probe", Person: meeting.Person{Name: "?"}}
	add := ui.DialogAction([]string{"+"}, text.GuestAdd, c.CheckFunc(meeting.GuestAdded{Guest: probe}),
		func() dialog.Dialog { return GuestForm(c) })
	if len(c.Meeting.Guests) == 0 {
		return append([]ui.Action{add}, moves...)
	}
	g := c.Meeting.Guests[a.guests.Index]
	return append([]ui.Action{
		add,
		c.RecordAction([]string{"-"}, text.GuestRemove, meeting.GuestRemoved{Guest: g.ID}),
		ui.DialogAction([]string{"ctrl+e"}, text.GuestEdit,
			c.CheckFunc(meeting.GuestChanged{Guest: meeting.Guest{ID: g.ID, Person: probePerson}}),
			func() dialog.Dialog {
				return c.NewForm(c.T(text.GuestEdit), people.PersonFields(c, 0, g.Person),
					func(v []string) (meeting.Body, error) {
						return meeting.GuestChanged{
							Guest: meeting.Guest{ID: g.ID, Person: people.ParsePerson(g.Person, v)},
						}, nil
					})
			}),
	}, append(a.guests.ReorderActions(c, len(c.Meeting.Guests), id, func(before meeting.ID) meeting.Body {
		return meeting.GuestMoved{Guest: g.ID, Before: before}
	}), moves...)...)
}

// GuestForm returns a form that adds a guest.
func GuestForm(c *ui.Context) dialog.Dialog {
	id, guest := c.NewID(), meeting.Person{}
	if c.Locale.Lang() == lang.Vietnamese {
		guest.Honorific = text.Comrade
	}
	return c.NewForm(c.T(text.GuestAdd), people.PersonFields(c, 0, guest), func(v []string) (meeting.Body, error) {
		return meeting.GuestAdded{Guest: meeting.Guest{ID: id, Person: people.ParsePerson(guest, v)}}, nil
	})
}

func (a *Screen) officerActions(c *ui.Context) []ui.Action {
	roles := c.Meeting.Roles()
	sorted := c.Meeting.With(roles...)
	id := func(i int) meeting.ID { return sorted[i].ID }
	moves := a.officers.MoveActions(c, len(sorted))
	add := ui.DialogAction(
		[]string{"+"}, text.OfficerAdd,
		c.CheckFunc(meeting.OfficerAdded{
			Officer: meeting.Officer{ID: "probe", Role: meeting.Chair, Person: meeting.Person{Name: "?"}},
		}),
		func() dialog.Dialog { return NewOfficerForm(c, vacant(c.Meeting)) },
	)
	for _, r := range append([]meeting.Role{vacant(c.Meeting)}, roles...) { // the first of several that are meant is the one that nobody has
		add.Variants = append(add.Variants,
			ui.DialogAction(add.Keys, text.OfficerName.With(text.Roles[r]), add.DisabledReason, func() dialog.Dialog {
				return NewOfficerForm(c, r)
			}))
	}
	if len(sorted) == 0 {
		return append(append([]ui.Action{add}, decisions.CurrentHeadsActions(c)...), moves...)
	}
	o := sorted[a.officers.Index]
	return slices.Concat([]ui.Action{
		add,
		ui.DialogAction(
			[]string{"enter", "ctrl+e"}, text.OfficerEdit,
			c.CheckFunc(meeting.OfficerChanged{Officer: meeting.Officer{ID: o.ID, Role: o.Role, Person: probePerson}}),
			func() dialog.Dialog { return officerForm(c, o) },
		),
		c.RecordAction([]string{"-"}, text.OfficerRemove, meeting.OfficerRemoved{Officer: o.ID}),
	}, decisions.CurrentHeadsActions(c),
		a.officers.ReorderActions(c, len(sorted), id, func(before meeting.ID) meeting.Body {
			return meeting.OfficerMoved{Officer: o.ID, Before: before}
		}), moves)
}

// probePerson stands for a name not yet typed.
var probePerson = meeting.Person{Name: "?"}

// replace is that key, where the unit under the cursor is such an officer.
func (a *Screen) replace(c *ui.Context, u *meeting.Unit) []ui.Action {
	o := people.AbsentOfficer(c.Meeting, u)
	if o == nil {
		return nil
	}
	changed := meeting.Officer{ID: o.ID, Role: o.Role, Person: probePerson}
	return []ui.Action{ui.DialogAction(
		[]string{strings.ToLower(people.ReplaceOfficerKey)}, text.OfficerReplace.With(text.Roles[o.Role]),
		c.CheckFunc(meeting.OfficerChanged{Officer: changed}),
		func() dialog.Dialog { return ReplaceOfficerForm(c, o) },
	)}
}

// ReplaceOfficerForm returns a form that names another person for the role of
// o.
func ReplaceOfficerForm(c *ui.Context, o *meeting.Officer) dialog.Dialog {
	return officerForm(c, meeting.Officer{ID: o.ID, Role: o.Role})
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

// NewOfficerForm returns a form that appoints a person to role.
func NewOfficerForm(c *ui.Context, role meeting.Role) dialog.Dialog {
	o := meeting.Officer{ID: c.NewID(), Role: role, Person: likely(c, role)}
	return askOfficer(c, text.OfficerAdd, o, func(o meeting.Officer) meeting.Body {
		return meeting.OfficerAdded{Officer: o}
	})
}

// likely is who may chair, or keep the minutes, as the offices of members tell: who bears that of the body's head or the secretary, and else
// the first with another office chairs. It is nobody where somebody has the role.
func likely(c *ui.Context, role meeting.Role) (chair meeting.Person) {
	if !c.Form.Persons || len(c.Meeting.With(role)) > 0 || role != meeting.Chair && role != meeting.Secretary {
		return chair
	}
	writes := " " + name.Search(text.Roles[meeting.Secretary].In(c.Locale.Lang())) + " "
	for _, u := range c.Meeting.Units {
		who := u.Attendee()
		secretary := strings.Contains(" "+name.Search(who.Office)+" ", writes)
		switch {
		case who.Office == "":
		case role == meeting.Secretary && secretary,
			role == meeting.Chair && name.Equal(who.Office, c.Meeting.Info.Head):
			return who
		case role == meeting.Chair && !secretary && chair.IsZero():
			chair = who
		}
	}
	return chair
}

// officerForm edits an officer.
func officerForm(c *ui.Context, o meeting.Officer) dialog.Dialog {
	return askOfficer(c, text.OfficerEdit, o, func(o meeting.Officer) meeting.Body {
		return meeting.OfficerChanged{Officer: o}
	})
}

func askOfficer(
	c *ui.Context, title lang.Text, o meeting.Officer, body func(meeting.Officer) meeting.Body,
) dialog.Dialog {
	roles := c.Meeting.Roles()
	names := ui.Labels(roles, func(r meeting.Role) string { return c.T(text.Roles[r]) })
	fields := append([]dialog.Field{
		{Label: text.Role, Choices: names, Value: c.T(text.Roles[o.Role]), Aside: title == text.OfficerAdd},
	},
		people.PersonFields(c, 1, o.Person)...)
	const who = 2 // the place of the name
	fields[who] = people.OfficerField(c, fields[who])
	return c.NewForm(c.T(title), fields, func(v []string) (meeting.Body, error) {
		return body(meeting.Officer{
			ID: o.ID, Role: roles[ui.ChoiceIndex(names, v[0])], Person: people.ParsePerson(o.Person, v[1:]),
		}), nil
	})
}
