package screen

import (
	"slices"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// The register of titles of the scores' screen: who registered for what, and who was struck out.

// registerLines are the lines of the register, title by title.
func registerLines(m *meeting.Meeting) []*meeting.Registration {
	var out []*meeting.Registration
	for _, t := range m.Titles {
		out = append(out, m.Registrations(t.ID)...)
	}
	return out
}

func (s *Scores) registerActions(c *Context) []Action {
	lines := registerLines(c.M)
	moves := s.register.moves(c, len(lines))
	t := s.registerTitle(c, lines)
	if t == nil {
		return append([]Action{{Keys: []string{"+"}, Name: text.RegisterAdd, Why: Because(text.ErrNoTitles)}}, moves...)
	}
	probe := meeting.Registered{Registrations: []meeting.NewRegistration{{ID: "probe", Title: t.ID, Name: "?"}}}
	actions := []Action{
		open([]string{"+"}, text.RegisterAdd, c.May(probe), func() dialog.Dialog { return c.registerForm(t) }),
		c.registerUnits(t),
	}
	if len(lines) == 0 {
		return append(actions, moves...)
	}
	r := lines[s.register.at]
	ruling := c.record([]string{"enter"}, text.RegisterRestore, meeting.RegistrationRuled{Registration: r.ID})
	if !r.Struck {
		strike := meeting.RegistrationRuled{Registration: r.ID, Struck: true, Reason: "?"}
		ruling = open([]string{"enter"}, text.RegisterStrike, c.May(strike), func() dialog.Dialog {
			fields := []dialog.Field{{Label: text.Reason, Known: reasonsGiven(c.M)}}
			return c.form(c.T(text.RegisterStrike)+": "+c.M.RegisteredName(r), fields,
				func(v []string) (meeting.Body, error) {
					return meeting.RegistrationRuled{Registration: r.ID, Struck: true, Reason: v[0]}, nil
				})
		})
	}
	return append(append(actions, ruling,
		c.record([]string{"delete"}, text.RegisterRemove, meeting.RegistrationRemoved{Registration: r.ID})),
		moves...)
}

// registerTitle is the title of the line under the cursor, else the first.
func (s *Scores) registerTitle(c *Context, lines []*meeting.Registration) *meeting.Title {
	if len(lines) > 0 {
		return c.M.Title(lines[s.register.at].Title)
	}
	if len(c.M.Titles) > 0 {
		return c.M.Titles[0]
	}
	return nil
}

// reasonsGiven are the reasons for which others were struck out: mostly it is one of them again.
func reasonsGiven(m *meeting.Meeting) []string {
	var out []string
	for _, r := range m.WholeFunnel().Reasons {
		out = append(out, r.Reason)
	}
	return out
}

// registerUnits registers every unit that is not in a title's register yet.
func (c *Context) registerUnits(t *meeting.Title) Action {
	in := map[meeting.ID]bool{}
	for _, r := range c.M.Registrations(t.ID) {
		if r.Name == "" {
			in[r.Unit] = true
		}
	}
	var rest []*meeting.Unit
	for _, u := range c.M.Units {
		if !in[u.ID] {
			rest = append(rest, u)
		}
	}
	a := Action{Keys: []string{"ctrl+a"}, Name: text.RegisterUnits, Do: func() tea.Msg {
		var b meeting.Registered
		for _, u := range rest {
			b.Registrations = append(b.Registrations, meeting.NewRegistration{ID: c.NewID(), Title: t.ID, Unit: u.ID})
		}
		return Record{Body: b}
	}}
	if len(rest) == 0 {
		a.Why = Because(&meeting.Refusal{Why: meeting.ErrNoChange})
	} else {
		a.Why = c.May(meeting.Registered{
			Registrations: []meeting.NewRegistration{{ID: "probe", Title: t.ID, Unit: rest[0].ID}},
		})
	}
	return a
}

// registerForm enters a unit itself, or people and collectives by name, for a title.
func (c *Context) registerForm(t *meeting.Title) dialog.Dialog {
	offered := slices.Clone(c.M.Titles) // another machine may change the order
	titles := choices(offered, func(t *meeting.Title) string { return t.Name })
	units := choices(c.M.Units, func(u *meeting.Unit) string { return u.Name })
	return c.form(c.T(text.RegisterAdd), []dialog.Field{
		{Label: text.TitleNameLabel, Choices: titles, Value: t.Name},
		{Label: text.RegisterUnit, Known: units, Units: len(units)},
		{Label: text.RegisterNames, Lines: 4, Table: true, Hint: c.T(text.RegisterHint)},
	}, func(v []string) (meeting.Body, error) {
		title, unit := offered[find(titles, v[0])].ID, meeting.ID("")
		if v[1] != "" {
			at := slices.IndexFunc(c.M.Units, func(u *meeting.Unit) bool { return name.Equal(u.Name, v[1]) })
			if at < 0 {
				return nil, &meeting.Refusal{Why: text.ErrUnit, Details: []any{v[1]}}
			}
			unit = c.M.Units[at].ID
		}
		names := filled(v[2])
		if len(names) == 0 {
			names = []string{""}
		}
		var b meeting.Registered
		for _, n := range names {
			n = listNumber().ReplaceAllString(n, "")
			b.Registrations = append(b.Registrations,
				meeting.NewRegistration{ID: c.NewID(), Title: title, Unit: unit, Name: n})
		}
		return b, nil
	})
}

// funnelWords say how many registered, were struck out and remain.
func (c *Context) funnelWords(f meeting.Funnel) string {
	words := c.T(text.FunnelLine, f.Registered, f.Struck, f.Remaining)
	var reasons []string
	for _, r := range f.Reasons {
		reasons = append(reasons, c.T(text.FunnelReason, r.Reason, len(r.Struck)))
	}
	if c.Public { // why somebody was struck out is not for the hall
		reasons = nil
	}
	if len(reasons) > 0 {
		words += ": " + strings.Join(reasons, "; ")
	}
	return words
}

func (s *Scores) registerPage(c *Context, p widget.Page) widget.Page {
	lines := registerLines(c.M)
	if len(lines) == 0 {
		return c.empty(p, text.RegisterNone)
	}
	t := s.registerTitle(c, lines)
	funnel := widget.Told(widget.Strong.Say(t.Name + ": " + c.funnelWords(c.M.Funnel(t.ID))))
	if w := c.M.WholeFunnel(); len(c.M.Titles) > 1 {
		whole := c.T(text.FunnelWhole, len(c.M.Titles), c.T(text.FunnelLine, w.Registered, w.Struck, w.Remaining))
		funnel.Lines = append(funnel.Lines, widget.Faint.Say(text.Capital(whole)))
	}
	var rows []widget.Row
	for i, r := range lines {
		state := c.T(text.RegisterStands)
		if r.Struck {
			state = c.T(text.RegisterStruck)
		}
		rows = append(rows, widget.Row{
			Cells: []string{strconv.Itoa(i + 1), c.M.RegisteredName(r), c.M.Title(r.Title).Name, state}, Dim: r.Struck,
		})
	}
	r := lines[s.register.at]
	p.List = widget.Listed([]widget.Column{ordinal(len(rows)), {}, {Share: 3}, {Width: 14}}, rows, s.register.at)
	p.Head, p.Name = []widget.Passage{funnel}, c.M.RegisteredName(r)
	p.Detail, p.Below = []widget.Passage{widget.Told(widget.Plain.Say(c.private(r.Reason)))}, 1
	return p
}
