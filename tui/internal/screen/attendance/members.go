package attendance

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/roster"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// joining is what the meeting is asked to know whether anybody can join it now.
var joining = meeting.MembershipChanged{Unit: "probe", How: meeting.CoOpted, Name: "?", Status: meeting.Present}

// InterestAction returns the action that records a member's conflict of
// interest. It is available on every screen, so that an open vote stays in
// view.
func InterestAction(c *ui.Context) ui.Action {
	return ui.DialogAction(nil, text.InterestName, c.CheckFunc(joining), func() dialog.Dialog {
		return memberPick(c, text.InterestName, func(u *meeting.Unit) dialog.Dialog { return interestForm(c, u) },
			func(u *meeting.Unit) error {
				if u.Status != meeting.Present {
					return &meeting.Refusal{Why: meeting.ErrUnitAway, Details: []any{u.Name}}
				}
				return nil
			})
	})
}

// memberPick asks whom a form is about.
func memberPick(
	c *ui.Context, title lang.Text, form func(*meeting.Unit) dialog.Dialog, why func(*meeting.Unit) error,
) dialog.Dialog {
	options := make([]dialog.Option, len(c.Meeting.Units))
	for i, u := range c.Meeting.Units {
		options[i] = dialog.Option{
			Label:  u.Label(),
			Detail: people.NamesakeDetail(c, u),
			Out:    ui.BuildDialog(func() dialog.Dialog { return form(u) }),
		}
		if err := why(u); err != nil {
			options[i].Why = c.Explain(err)
		}
	}
	return dialog.NewPick(text.Capitalise(c.T(title)), options, nil).FromPossible()
}

func interestForm(c *ui.Context, u *meeting.Unit) dialog.Dialog {
	items := slices.DeleteFunc(slices.Clone(c.Meeting.Items), func(it *meeting.Item) bool {
		return !c.Meeting.Ahead(it)
	})
	names := ui.Labels(items, func(it *meeting.Item) string { return it.Number + ". " + it.Name })
	between := c.Meeting.RunningItem() == nil && len(c.Meeting.OpenRounds()) == 0 // then the next one is meant
	now := max(0, slices.IndexFunc(items, func(it *meeting.Item) bool { return (len(it.Spans) == 0) == between }))
	was, how := ui.OrZero(c.Meeting.Interest(items[now].ID, u.ID)), []string{
		c.T(text.InterestStays), c.T(text.InterestLeaves),
	}
	if was.Unit != "" {
		how = append(how, c.T(text.InterestOver))
	}
	part := dialog.Field{Label: text.InterestPart, Choices: how, Value: how[0]}
	if was.Leaves {
		part.Value = how[1]
	}
	if slices.ContainsFunc(c.Meeting.OpenRounds(), func(r *meeting.Round) bool { return r.Issued != nil }) {
		part.Hint = c.T(text.InterestPaper)
	}
	fields := []dialog.Field{
		part,
		{Label: text.InterestItem, Choices: names, Value: names[now]},
		{Label: text.InterestNature, Value: was.Nature, Hint: c.T(text.ForMinutes), Aside: true},
	}
	return c.NewForm(text.Capitalise(c.T(text.InterestName))+": "+u.Name, fields,
		func(v []string) (meeting.Body, error) {
			b := meeting.InterestDeclared{
				Unit: u.ID, Item: items[ui.ChoiceIndex(names, v[1])].ID, Leaves: v[0] == how[1], Nature: v[2],
			}
			b.Over = v[0] == c.T(text.InterestOver)
			return b, nil
		})
}

// removal takes a unit off the list; while they meet it resigns. Found by its name, that asks who does.
func removal(c *ui.Context, u *meeting.Unit) ui.Action {
	keys := []string{"delete"}
	if c.Meeting.Phase() != meeting.Running {
		return c.RecordAction(keys, text.UnitRemove, meeting.UnitRemoved{Unit: u.ID})
	}
	why := func(u *meeting.Unit) error {
		return c.CheckFunc(meeting.MembershipChanged{Unit: u.ID, How: meeting.Resigned})()
	}
	a := ui.DialogAction(keys, text.MemberResign, func() error { return why(u) }, func() dialog.Dialog {
		return resignForm(c, u)
	})
	a.Variants = []ui.Action{
		ui.DialogAction(nil, a.Name, c.CheckFunc(joining), func() dialog.Dialog {
			return memberPick(c, a.Name, func(u *meeting.Unit) dialog.Dialog { return resignForm(c, u) }, why)
		}),
	}
	return a
}

func resignForm(c *ui.Context, u *meeting.Unit) dialog.Dialog {
	fields := []dialog.Field{{Label: text.Reason, Hint: c.T(text.ResignHint)}}
	return c.NewForm(text.Capitalise(c.T(text.MemberResign))+": "+u.Name, fields,
		func(v []string) (meeting.Body, error) {
			return meeting.MembershipChanged{Unit: u.ID, How: meeting.Resigned, Reason: v[0]}, nil
		})
}

// joinQuestions are asked of who becomes a member while they meet.
func joinQuestions(c *ui.Context) []ui.Question[meeting.MembershipChanged] {
	return []ui.Question[meeting.MembershipChanged]{
		ui.ChoiceQuestion(text.JoinsHow, "", []meeting.Passage{meeting.CoOpted, meeting.Admitted}, meeting.CoOpted,
			func(p meeting.Passage) string { return c.T(text.Passages[p]) },
			func(b *meeting.MembershipChanged, p meeting.Passage) { b.How = p }),
		ui.ChoiceQuestion(text.JoinsStatus, "", []meeting.Status{meeting.Present, meeting.Excused, meeting.Absent},
			meeting.Present,
			func(s meeting.Status) string { return c.T(text.Statuses[s]) },
			func(b *meeting.MembershipChanged, s meeting.Status) { b.Status = s }),
	}
}

// toldApart gives a person who is entered the name that tells her from members of the same, and those of them that had none theirs.
func toldApart(c *ui.Context, n meeting.RosterUnit) (called string, renamed []meeting.RosterUnit, err error) {
	var all []meeting.RosterUnit
	for _, u := range c.Meeting.Units {
		if c.Form.Persons && u.ID != n.ID && name.Equal(name.Bare(u.Name), n.Name) {
			all = append(all, meeting.RosterUnit{
				ID: u.ID, Name: u.Name, Representative: u.Representative, Phone: u.Phone, Formerly: u.Formerly,
			})
		}
	}
	if all == nil || ui.OrZero(c.Meeting.Unit(n.ID)).Name == n.Name {
		return n.Name, nil, nil
	}
	names := roster.TellApart(append(all, n))
	if names == nil {
		return "", nil, &meeting.Refusal{Why: meeting.ErrNamesake, Details: []any{n.Name}}
	}
	for i, u := range all {
		if u.Name == name.Bare(u.Name) && c.Meeting.Phase() != meeting.Ended {
			u.Name = names[i]
			renamed = append(renamed, u)
		}
	}
	return names[len(all)], renamed, nil
}

// withRenamed records a body and, as one action with it, the names that other members get by it.
func withRenamed(c *ui.Context, b meeting.Body, renamed []meeting.RosterUnit) (request.Request, error) {
	decided, err := c.CheckedRecord(b)
	if err != nil || renamed == nil {
		return decided, err
	}
	return ui.RecordAll{Bodies: []meeting.Body{b, meeting.RosterTaken{Units: renamed, With: true}}}, nil
}
