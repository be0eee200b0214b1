package screen

import (
	"cmp"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/roster"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
)

// Attendance is who is there: the units, the guests, and those who run the meeting.
type Attendance struct {
	part                    sections
	units, guests, officers cursor
	stayed                  meeting.ID // the unit it marked, where the cursor did not go on
}

var (
	_ Seeker = (*Attendance)(nil)
	_ Tabbed = (*Attendance)(nil)
)

var attendanceSections = []lang.Text{text.UnitsSection, text.GuestsSection, text.OfficersSection}

// Refresh keeps the cursors on their rows.
func (a *Attendance) Refresh(c *Context) {
	a.units.stay(len(c.M.Units), func(i int) meeting.ID { return c.M.Units[i].ID })
	a.guests.grow(c, len(c.M.Guests), func(i int) meeting.ID { return c.M.Guests[i].ID })
	officers := c.M.With(c.M.Roles()...)
	a.officers.stay(len(officers), func(i int) meeting.ID { return officers[i].ID })
}

// Actions are the keys of the section shown.
func (a *Attendance) Actions(c *Context) []Action {
	moves := a.part.moves(attendanceSections)
	switch a.part.at {
	case 1:
		return append(a.guestActions(c), moves...)
	case 2:
		return append(a.officerActions(c), moves...)
	}
	return append(a.unitActions(c), moves...)
}

// SelectTab shows the tab with the given index.
func (a *Attendance) SelectTab(index int) { a.part.at = index }

// AllActions returns the actions of every tab.
func (a *Attendance) AllActions(c *Context) []Action {
	return a.part.all(a.unitActions(c), a.guestActions(c), a.officerActions(c))
}

func (a *Attendance) unitActions(c *Context) []Action {
	moves := a.units.moves(c, len(c.M.Units))
	listed := c.May(meeting.UnitAdded{NewUnit: meeting.NewUnit{ID: "probe", Name: "?"}})
	add := open([]string{"+"}, text.UnitAdd, listed, func() dialog.Dialog { return a.unitForm(c, nil) })
	if c.M.Phase() == meeting.Running {
		add.Why = c.May(joining)
	}
	take, list := c.takeRoster(), open(nil, text.MembersList, listed, c.listForm)
	if len(c.M.Units) == 0 {
		return append([]Action{add, take, list}, moves...)
	}
	u := c.M.Units[a.units.at]
	unmarked := ids(c.unmarked())
	rest := c.recordAll(len(unmarked), []string{"ctrl+a"}, text.MarkRest,
		meeting.UnitsMarked{Units: unmarked, Status: meeting.Present})
	other := open(
		[]string{"enter"}, text.MarkOther,
		c.May(meeting.SubstituteNamed{Unit: u.ID, Person: meeting.Person{Name: "?"}}),
		func() dialog.Dialog { return a.statusPick(c, u) },
	)
	usual := append(a.ticks(c, u), other) // what is rare comes after them, so that they keep their places
	return append(append(slices.Concat(usual, a.replace(c, u), c.handPaper(c.M.OpenRounds()...)),
		rest, add, Action{
			Keys: []string{letters},
			Name: text.FindName,
			Each: func(key string) tea.Msg { return Open{a.find(c, key)} },
			Do:   func() tea.Msg { return Open{a.find(c, "")} },
		},
		open(
			[]string{"ctrl+e"}, text.UnitEdit,
			c.May(meeting.UnitChanged{NewUnit: meeting.NewUnit{ID: u.ID, Name: u.Name + "."}}),
			func() dialog.Dialog { return a.unitForm(c, u) },
		),
		take, list,
		c.removal(u),
	), moves...)
}

// find goes to the unit whose name is typed, or that of whom it has sent.
func (a *Attendance) find(c *Context, first string) dialog.Dialog {
	options := make([]dialog.Option, len(c.M.Units))
	for i, u := range c.M.Units {
		options[i] = dialog.Option{
			Label: u.Label(), Also: u.Attendee().Name, Detail: parts(c.namesake(u), c.T(text.Statuses[u.Status])),
			Out: func() { a.units.at, a.stayed = max(0, slices.Index(ids(c.M.Units), u.ID)), "" },
		}
	}
	return dialog.NewPick(c.T(text.FindName), options, nil).Typed(strings.TrimPrefix(first, "shift+"))
}

// statusPick offers every status, and the substitute.
func (a *Attendance) statusPick(c *Context, u *meeting.Unit) dialog.Dialog {
	var opts []dialog.Option
	for _, s := range []meeting.Status{
		meeting.Present, meeting.Excused, meeting.Absent, meeting.Left, meeting.Unmarked,
	} {
		body := meeting.UnitsMarked{Units: []meeting.ID{u.ID}, Status: s}
		opts = append(opts, dialog.Option{
			Label: text.Capital(c.T(text.Statuses[s])),
			Also:  c.T(text.StatusAlso[s]),
			Why:   c.why(body),
			Out:   Record{Body: body},
		})
	}
	if !u.Arrived().IsZero() && c.M.Phase() == meeting.Running {
		opts = append(opts, dialog.Option{Label: text.Capital(c.T(text.StayEdit)), Out: Open{a.stayForm(c, u)}})
	}
	opts = append(opts, dialog.Option{Label: c.T(text.SubstituteName), Out: Open{a.substituteForm(c, u)}})
	if !u.Substitute.IsZero() {
		opts = append(opts, dialog.Option{
			Label: c.T(text.SubstituteGone), Out: Record{Body: meeting.SubstituteNamed{Unit: u.ID}},
		})
	}
	return dialog.NewPick(u.Name, opts, nil).FromPossible()
}

// why explains what speaks against a body, or gives "".
func (c *Context) why(b meeting.Body) string {
	if err := c.M.Check(b, c.Now); err != nil {
		return c.explain(err)
	}
	return ""
}

func (a *Attendance) substituteForm(c *Context, u *meeting.Unit) dialog.Dialog {
	authority := dialog.Field{Label: text.Authority, Value: u.Authority, Hint: c.T(text.AuthorityHint)}
	fields := append(c.personFields(0, u.Substitute), authority)
	return c.form(c.T(text.SubstituteName)+": "+u.Name, fields, func(v []string) (meeting.Body, error) {
		return meeting.SubstituteNamed{Unit: u.ID, Person: readPerson(u.Substitute, v), Authority: v[3]}, nil
	})
}

// personFields ask for a person. They stand behind so many others. Who is known brings the office along.
func (c *Context) personFields(behind int, p meeting.Person) []dialog.Field {
	named := dialog.Field{Label: text.PersonName, Value: p.Name, Known: c.people(), Who: true}
	named.Within = func(typed string) string { return readPerson(meeting.Person{}, []string{"", typed, ""}).Name }
	if c.Form.Persons { // then a part of a member's name means her
		named.Units, named.Persons = len(named.Known), true
	}
	is := func(values []string) meeting.Person { return c.inPlaceOf(p, values[behind+1]) }
	needsName := func(v []string) error { // an honorific alone would be dropped
		if v[behind] != "" && v[behind+1] == "" && v[behind+2] == "" {
			return &dialog.FieldError{Field: behind + 1, Err: &meeting.Refusal{Why: meeting.ErrEmpty}}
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
func (c *Context) inPlaceOf(was meeting.Person, called string) meeting.Person {
	if name.Equal(called, was.Name) {
		return was
	}
	for _, who := range slices.Backward(c.persons()) { // members are its last
		if who.Name != "" && name.Equal(who.Name, called) {
			if was.Name == "" {
				who.Honorific = cmp.Or(who.Honorific, was.Honorific)
			}
			return who
		}
	}
	return was
}

// readPerson reads the fields of a person; was is who stood there. Whoever is named anew as one says it, "ông Nguyễn Văn An,
// Vụ trưởng", is taken so.
func readPerson(was meeting.Person, v []string) meeting.Person {
	p, said := meeting.Person{Honorific: v[0], Name: v[1], Office: v[2]}, roster.Person(v[1])
	if p.Name == was.Name || said.Honorific == "" || said.Name == "" {
		return p
	}
	if said.Office == "" || p.Office != was.Office {
		said.Office = p.Office
	}
	return said
}

func (a *Attendance) unitForm(c *Context, u *meeting.Unit) dialog.Dialog {
	n, title, phone := meeting.NewUnit{ID: c.NewID()}, text.UnitAdd, ""
	if u != nil {
		n, title, phone = u.NewUnit, text.UnitEdit, u.Phone
	}
	fields, read := unitFields(c, n)
	if c.Form.Persons {
		fields, read = memberFields(c, n)
	}
	called := len(fields)
	if !c.Public {
		fields = append(fields, dialog.Field{Label: text.Phone, Value: phone})
	}
	var joins []question[meeting.MembershipChanged]
	if u == nil && c.M.Phase() == meeting.Running {
		joins = c.joinQuestions()
	} else if !c.Form.Persons {
		fields = append(fields, dialog.Field{Label: text.Formerly, Value: n.Formerly, Hint: c.T(text.FormerlyTip)})
	}
	return dialog.NewForm(c.T(title), append(fields, asked(joins)...), c.explain, func(v []string) (tea.Msg, error) {
		is := meeting.RosterUnit{ID: n.ID, Phone: phone, Formerly: n.Formerly}
		if is.Name, is.Representative = read(v); !c.Form.Persons && joins == nil {
			is.Formerly = v[len(v)-1]
		}
		if !c.Public && v[called] != phone {
			var ok bool
			if is.Phone, ok = roster.Telephone(v[called]); !ok {
				return nil, &meeting.Refusal{Why: text.ErrPhone, Details: []any{v[called]}}
			}
		}
		apart, renamed, err := c.toldApart(is)
		if is.Name = apart; err != nil {
			return nil, err
		}
		entered := meeting.NewUnit{ID: is.ID, Name: is.Name, Representative: is.Representative, Formerly: is.Formerly}
		var b meeting.Body = meeting.UnitChanged{NewUnit: entered}
		switch {
		case joins != nil:
			who := meeting.MembershipChanged{
				Unit: is.ID, Name: is.Name, Representative: is.Representative, Phone: is.Phone,
			}
			b, _ = answered(joins, v[len(fields):], who) // no choice is wrong
		case is.Phone != phone:
			b = meeting.RosterTaken{Units: []meeting.RosterUnit{is}}
		case u == nil:
			b = meeting.UnitAdded{NewUnit: entered}
		}
		return c.withRenamed(b, renamed)
	})
}

// unitFields ask for a unit and whom it sends; read gives them.
func unitFields(c *Context, n meeting.NewUnit) (fields []dialog.Field, read func([]string) (string, meeting.Person)) {
	fields = append([]dialog.Field{{Label: text.UnitNameLabel, Value: n.Name}}, c.personFields(1, n.Representative)...)
	return fields, func(v []string) (string, meeting.Person) { return v[0], readPerson(n.Representative, v[1:]) }
}

// memberFields ask for a member who is a person, and represents herself.
func memberFields(c *Context, n meeting.NewUnit) (fields []dialog.Field, read func([]string) (string, meeting.Person)) {
	was := n.Representative
	was.Name = n.Name
	fields = c.personFields(0, was)
	fields[0].Follows, fields[1].Known, fields[2].Follows = nil, nil, nil // she is who is being named: no other is meant
	return fields, func(v []string) (string, meeting.Person) {
		p := readPerson(was, v)
		return p.Name, meeting.Person{Honorific: p.Honorific, Office: p.Office}
	}
}

// takeRoster takes units, whom they send and how they scored from a file, as long as the meeting takes anything.
func (c *Context) takeRoster() Action {
	a := Action{Keys: []string{"ctrl+o"}, Name: text.RosterTake, Do: func() tea.Msg { return TakeRoster{} }}
	if !c.M.About(meeting.Scores) {
		a.Name = text.RosterMembers
	}
	if c.M.Phase() == meeting.Ended {
		a.Why = Because(meeting.ErrAdjourned)
	}
	return a
}
