package attendance

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/roster"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// Screen is the attendance screen. Its tabs show the members, the guests and
// the officers.
type Screen struct {
	part                    ui.Tabs
	units, guests, officers ui.Cursor
	stayed                  meeting.ID // the unit it marked, where the cursor did not go on
}

var (
	_ ui.Seeker = (*Screen)(nil)
	_ ui.Tabbed = (*Screen)(nil)
)

var attendanceSections = []lang.Text{text.UnitsSection, text.GuestsSection, text.OfficersSection}

// Refresh keeps each tab's cursor on its row.
func (a *Screen) Refresh(c *ui.Context) {
	a.units.Sync(len(c.Meeting.Units), func(i int) meeting.ID { return c.Meeting.Units[i].ID })
	a.guests.SyncGrowing(c, len(c.Meeting.Guests), func(i int) meeting.ID { return c.Meeting.Guests[i].ID })
	officers := c.Meeting.With(c.Meeting.Roles()...)
	a.officers.Sync(len(officers), func(i int) meeting.ID { return officers[i].ID })
}

// Actions returns the actions of the selected tab.
func (a *Screen) Actions(c *ui.Context) []ui.Action {
	moves := a.part.MoveActions(attendanceSections)
	switch a.part.Index {
	case 1:
		return append(a.guestActions(c), moves...)
	case 2:
		return append(a.officerActions(c), moves...)
	}
	return append(a.unitActions(c), moves...)
}

// SelectTab shows the tab with the given index.
func (a *Screen) SelectTab(index int) { a.part.Index = index }

// AllActions returns the actions of every tab.
func (a *Screen) AllActions(c *ui.Context) []ui.Action {
	return a.part.MergeActions(a.unitActions(c), a.guestActions(c), a.officerActions(c))
}

func (a *Screen) unitActions(c *ui.Context) []ui.Action {
	moves := a.units.MoveActions(c, len(c.Meeting.Units))
	listed := c.CheckFunc(meeting.UnitAdded{NewUnit: meeting.NewUnit{ID: "probe", Name: "?"}})
	add := ui.DialogAction([]string{"+"}, text.UnitAdd, listed, func() dialog.Dialog { return a.unitForm(c, nil) })
	if c.Meeting.Phase() == meeting.Running {
		add.DisabledReason = c.CheckFunc(joining)
	}
	take, list := people.ImportAction(c), ui.DialogAction(nil, text.MembersList, listed, func() dialog.Dialog {
		return MemberListForm(c)
	})
	if len(c.Meeting.Units) == 0 {
		return append([]ui.Action{add, take, list}, moves...)
	}
	u := c.Meeting.Units[a.units.Index]
	unmarked := people.MemberIDs(people.UnmarkedMembers(c))
	rest := c.BulkRecordAction(len(unmarked), []string{"ctrl+a"}, text.MarkRest,
		meeting.UnitsMarked{Units: unmarked, Status: meeting.Present})
	other := ui.DialogAction(
		[]string{"enter"}, text.MarkOther,
		c.CheckFunc(meeting.SubstituteNamed{Unit: u.ID, Person: meeting.Person{Name: "?"}}),
		func() dialog.Dialog { return a.statusPick(c, u) },
	)
	usual := append(a.ticks(c, u), other) // what is rare comes after them, so that they keep their places
	return append(append(slices.Concat(usual, a.replace(c, u), vote.LatePaperActions(c, c.Meeting.OpenRounds()...)),
		rest, add, ui.Action{
			Keys:  []string{ui.AnyLetter},
			Name:  text.FindName,
			DoKey: func(key string) request.Request { return ui.OpenDialog{Dialog: a.find(c, key)} },
			Do:    func() request.Request { return ui.OpenDialog{Dialog: a.find(c, "")} },
		},
		ui.DialogAction(
			[]string{"ctrl+e"}, text.UnitEdit,
			c.CheckFunc(meeting.UnitChanged{NewUnit: meeting.NewUnit{ID: u.ID, Name: u.Name + "."}}),
			func() dialog.Dialog { return a.unitForm(c, u) },
		),
		take, list,
		removal(c, u),
	), moves...)
}

// find goes to the unit whose name is typed, or that of whom it has sent.
func (a *Screen) find(c *ui.Context, first string) dialog.Dialog {
	options := make([]dialog.Option, len(c.Meeting.Units))
	for i, u := range c.Meeting.Units {
		options[i] = dialog.Option{
			Label:  u.Label(),
			Also:   u.Attendee().Name,
			Detail: ui.JoinParts(people.NamesakeDetail(c, u), c.T(text.Statuses[u.Status])),
			Out: request.Call(func() {
				a.units.Index, a.stayed = max(0, slices.Index(people.MemberIDs(c.Meeting.Units), u.ID)), ""
			}),
		}
	}
	return dialog.NewPick(c.T(text.FindName), options, nil).Typed(strings.TrimPrefix(first, "shift+"))
}

// statusPick offers every status, and the substitute.
func (a *Screen) statusPick(c *ui.Context, u *meeting.Unit) dialog.Dialog {
	var opts []dialog.Option
	for _, s := range []meeting.Status{
		meeting.Present, meeting.Excused, meeting.Absent, meeting.Left, meeting.Unmarked,
	} {
		body := meeting.UnitsMarked{Units: []meeting.ID{u.ID}, Status: s}
		opts = append(opts, dialog.Option{
			Label: text.Capitalise(c.T(text.Statuses[s])),
			Also:  c.T(text.StatusAlso[s]),
			Why:   c.RefusalText(body),
			Out:   ui.Record{Body: body},
		})
	}
	if !u.Arrived().IsZero() && c.Meeting.Phase() == meeting.Running {
		opts = append(opts, dialog.Option{
			Label: text.Capitalise(c.T(text.StayEdit)), Out: ui.OpenDialog{Dialog: a.stayForm(c, u)},
		})
	}
	opts = append(opts, dialog.Option{
		Label: c.T(text.SubstituteName), Out: ui.OpenDialog{Dialog: a.substituteForm(c, u)},
	})
	if !u.Substitute.IsZero() {
		opts = append(opts, dialog.Option{
			Label: c.T(text.SubstituteGone), Out: ui.Record{Body: meeting.SubstituteNamed{Unit: u.ID}},
		})
	}
	return dialog.NewPick(u.Name, opts, nil).FromPossible()
}

func (a *Screen) substituteForm(c *ui.Context, u *meeting.Unit) dialog.Dialog {
	authority := dialog.Field{Label: text.Authority, Value: u.Authority, Hint: c.T(text.AuthorityHint)}
	fields := append(people.PersonFields(c, 0, u.Substitute), authority)
	return c.NewForm(c.T(text.SubstituteName)+": "+u.Name, fields, func(v []string) (meeting.Body, error) {
		return meeting.SubstituteNamed{Unit: u.ID, Person: people.ParsePerson(u.Substitute, v), Authority: v[3]}, nil
	})
}

func (a *Screen) unitForm(c *ui.Context, u *meeting.Unit) dialog.Dialog {
	n, title, phone := meeting.NewUnit{ID: c.NewID()}, text.UnitAdd, ""
	if u != nil {
		n, title, phone = u.NewUnit, text.UnitEdit, u.Phone
	}
	fields, read := unitFields(c, n)
	if c.Form.Persons {
		fields, read = memberFields(c, n)
	}
	called := len(fields)
	if !c.VisibleToRoom {
		fields = append(fields, dialog.Field{Label: text.Phone, Value: phone})
	}
	var joins []ui.Question[meeting.MembershipChanged]
	if u == nil && c.Meeting.Phase() == meeting.Running {
		joins = joinQuestions(c)
	} else if !c.Form.Persons {
		fields = append(fields, dialog.Field{Label: text.Formerly, Value: n.Formerly, Hint: c.T(text.FormerlyTip)})
	}
	return dialog.NewForm(c.T(title), append(fields, ui.Fields(joins)...), c.Explain,
		func(v []string) (request.Request, error) {
			is := meeting.RosterUnit{ID: n.ID, Phone: phone, Formerly: n.Formerly}
			if is.Name, is.Representative = read(v); !c.Form.Persons && joins == nil {
				is.Formerly = v[len(v)-1]
			}
			if !c.VisibleToRoom && v[called] != phone {
				var ok bool
				if is.Phone, ok = roster.Telephone(v[called]); !ok {
					return nil, &meeting.Refusal{Why: text.ErrPhone, Details: []any{v[called]}}
				}
			}
			apart, renamed, err := toldApart(c, is)
			if is.Name = apart; err != nil {
				return nil, err
			}
			entered := meeting.NewUnit{
				ID: is.ID, Name: is.Name, Representative: is.Representative, Formerly: is.Formerly,
			}
			var b meeting.Body = meeting.UnitChanged{NewUnit: entered}
			switch {
			case joins != nil:
				who := meeting.MembershipChanged{
					Unit: is.ID, Name: is.Name, Representative: is.Representative, Phone: is.Phone,
				}
				b, _ = ui.ParseAnswers(joins, v[len(fields):], who) // no choice is wrong
			case is.Phone != phone:
				b = meeting.RosterTaken{Units: []meeting.RosterUnit{is}}
			case u == nil:
				b = meeting.UnitAdded{NewUnit: entered}
			}
			return withRenamed(c, b, renamed)
		})
}

// unitFields ask for a unit and whom it sends; read gives them.
func unitFields(
	c *ui.Context, n meeting.NewUnit,
) (fields []dialog.Field, read func([]string) (string, meeting.Person)) {
	fields = append([]dialog.Field{{Label: text.UnitNameLabel, Value: n.Name}},
		people.PersonFields(c, 1, n.Representative)...)
	return fields, func(v []string) (string, meeting.Person) {
		return v[0], people.ParsePerson(n.Representative, v[1:])
	}
}

// memberFields ask for a member who is a person, and represents herself.
func memberFields(
	c *ui.Context, n meeting.NewUnit,
) (fields []dialog.Field, read func([]string) (string, meeting.Person)) {
	was := n.Representative
	was.Name = n.Name
	fields = people.PersonFields(c, 0, was)
	fields[0].Follows, fields[1].Known, fields[2].Follows = nil, nil, nil // she is who is being named: no other is meant
	return fields, func(v []string) (string, meeting.Person) {
		p := people.ParsePerson(was, v)
		return p.Name, meeting.Person{Honorific: p.Honorific, Office: p.Office}
	}
}

// Seek moves the cursor to the search result f.
func (a *Screen) Seek(m *meeting.Meeting, f meeting.Finding) {
	switch {
	case ui.SeekID(&a.units, m.Units, func(u *meeting.Unit) meeting.ID { return u.ID }, f.ID):
		a.part.Index = 0
	case ui.SeekID(&a.guests, m.Guests, func(g meeting.Guest) meeting.ID { return g.ID }, f.ID):
		a.part.Index = 1
	case ui.SeekID(&a.officers, m.With(m.Roles()...), func(o meeting.Officer) meeting.ID { return o.ID }, f.ID):
		a.part.Index = 2
	}
}
