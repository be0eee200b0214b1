package screen

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/roster"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
)

// joining is what the meeting is asked to know whether anybody can join it now.
var joining = meeting.MembershipChanged{Unit: "probe", How: meeting.CoOpted, Name: "?", Status: meeting.Present}

// InterestAction asks who has an interest, from whatever screen: a vote that is open stays in sight.
func InterestAction(c *Context) Action {
	return open(nil, text.InterestName, c.May(joining), func() dialog.Dialog {
		return c.memberPick(text.InterestName, c.interestForm, func(u *meeting.Unit) error {
			if u.Status != meeting.Present {
				return &meeting.Refusal{Why: meeting.ErrUnitAway, Details: []any{u.Name}}
			}
			return nil
		})
	})
}

// memberPick asks whom a form is about.
func (c *Context) memberPick(
	title lang.Text, form func(*meeting.Unit) dialog.Dialog, why func(*meeting.Unit) error,
) dialog.Dialog {
	options := make([]dialog.Option, len(c.M.Units))
	for i, u := range c.M.Units {
		options[i] = dialog.Option{
			Label: u.Label(), Detail: c.namesake(u), Out: Build(func() dialog.Dialog { return form(u) }),
		}
		if err := why(u); err != nil {
			options[i].Why = c.explain(err)
		}
	}
	return dialog.NewPick(text.Capital(c.T(title)), options, nil).FromPossible()
}

func (c *Context) interestForm(u *meeting.Unit) dialog.Dialog {
	items := slices.DeleteFunc(slices.Clone(c.M.Items), func(it *meeting.Item) bool { return !c.M.Ahead(it) })
	names := choices(items, func(it *meeting.Item) string { return it.Number + ". " + it.Name })
	between := c.M.RunningItem() == nil && len(c.M.OpenRounds()) == 0 // then the next one is meant
	now := max(0, slices.IndexFunc(items, func(it *meeting.Item) bool { return (len(it.Spans) == 0) == between }))
	was, how := some(c.M.Interest(items[now].ID, u.ID)), []string{c.T(text.InterestStays), c.T(text.InterestLeaves)}
	if was.Unit != "" {
		how = append(how, c.T(text.InterestOver))
	}
	part := dialog.Field{Label: text.InterestPart, Choices: how, Value: how[0]}
	if was.Leaves {
		part.Value = how[1]
	}
	if slices.ContainsFunc(c.M.OpenRounds(), func(r *meeting.Round) bool { return r.Issued != nil }) {
		part.Hint = c.T(text.InterestPaper)
	}
	fields := []dialog.Field{
		part,
		{Label: text.InterestItem, Choices: names, Value: names[now]},
		{Label: text.InterestNature, Value: was.Nature, Hint: c.T(text.ForMinutes), Aside: true},
	}
	return c.form(text.Capital(c.T(text.InterestName))+": "+u.Name, fields, func(v []string) (meeting.Body, error) {
		b := meeting.InterestDeclared{
			Unit: u.ID, Item: items[find(names, v[1])].ID, Leaves: v[0] == how[1], Nature: v[2],
		}
		b.Over = v[0] == c.T(text.InterestOver)
		return b, nil
	})
}

// removal takes a unit off the list; while they meet it resigns. Found by its name, that asks who does.
func (c *Context) removal(u *meeting.Unit) Action {
	keys := []string{"delete"}
	if c.M.Phase() != meeting.Running {
		return c.record(keys, text.UnitRemove, meeting.UnitRemoved{Unit: u.ID})
	}
	why := func(u *meeting.Unit) error {
		return c.May(meeting.MembershipChanged{Unit: u.ID, How: meeting.Resigned})()
	}
	a := open(keys, text.MemberResign, func() error { return why(u) }, func() dialog.Dialog { return c.resignForm(u) })
	a.Sorts = []Action{
		open(nil, a.Name, c.May(joining), func() dialog.Dialog { return c.memberPick(a.Name, c.resignForm, why) }),
	}
	return a
}

func (c *Context) resignForm(u *meeting.Unit) dialog.Dialog {
	fields := []dialog.Field{{Label: text.Reason, Hint: c.T(text.ResignHint)}}
	return c.form(text.Capital(c.T(text.MemberResign))+": "+u.Name, fields, func(v []string) (meeting.Body, error) {
		return meeting.MembershipChanged{Unit: u.ID, How: meeting.Resigned, Reason: v[0]}, nil
	})
}

// joinQuestions are asked of who becomes a member while they meet.
func (c *Context) joinQuestions() []question[meeting.MembershipChanged] {
	return []question[meeting.MembershipChanged]{
		choice(text.JoinsHow, "", []meeting.Passage{meeting.CoOpted, meeting.Admitted}, meeting.CoOpted,
			func(p meeting.Passage) string { return c.T(text.Passages[p]) },
			func(b *meeting.MembershipChanged, p meeting.Passage) { b.How = p }),
		choice(text.JoinsStatus, "", []meeting.Status{meeting.Present, meeting.Excused, meeting.Absent},
			meeting.Present,
			func(s meeting.Status) string { return c.T(text.Statuses[s]) },
			func(b *meeting.MembershipChanged, s meeting.Status) { b.Status = s }),
	}
}

// toldApart gives a person who is entered the name that tells her from members of the same, and those of them that had none theirs.
func (c *Context) toldApart(n meeting.RosterUnit) (called string, renamed []meeting.RosterUnit, err error) {
	var all []meeting.RosterUnit
	for _, u := range c.M.Units {
		if c.Form.Persons && u.ID != n.ID && name.Equal(name.Bare(u.Name), n.Name) {
			all = append(all, meeting.RosterUnit{
				ID: u.ID, Name: u.Name, Representative: u.Representative, Phone: u.Phone, Formerly: u.Formerly,
			})
		}
	}
	if all == nil || some(c.M.Unit(n.ID)).Name == n.Name {
		return n.Name, nil, nil
	}
	names := roster.TellApart(append(all, n))
	if names == nil {
		return "", nil, &meeting.Refusal{Why: meeting.ErrNamesake, Details: []any{n.Name}}
	}
	for i, u := range all {
		if u.Name == name.Bare(u.Name) && c.M.Phase() != meeting.Ended {
			u.Name = names[i]
			renamed = append(renamed, u)
		}
	}
	return names[len(all)], renamed, nil
}

// withRenamed records a body and, as one action with it, the names that other members get by it.
func (c *Context) withRenamed(b meeting.Body, renamed []meeting.RosterUnit) (tea.Msg, error) {
	decided, err := c.decided(b)
	if err != nil || renamed == nil {
		return decided, err
	}
	return RecordAll{Bodies: []meeting.Body{b, meeting.RosterTaken{Units: renamed, With: true}}}, nil
}

// namesake is the telephone of a member who is told apart from another, for the secretary to pick by.
func (c *Context) namesake(u *meeting.Unit) string {
	if !c.Form.Persons || u.Name == name.Bare(u.Name) {
		return ""
	}
	return c.phone(u)
}
