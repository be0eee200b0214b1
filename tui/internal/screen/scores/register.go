package scores

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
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

func (s *Screen) registerActions(c *ui.Context) []ui.Action {
	lines := registerLines(c.Meeting)
	moves := s.register.MoveActions(c, len(lines))
	t := s.registerTitle(c, lines)
	if t == nil {
		return append([]ui.Action{
			{Keys: []string{"+"}, Name: text.RegisterAdd, DisabledReason: ui.FixedReason(text.ErrNoTitles)},
		},
			moves...)
	}
	probe := meeting.Registered{Registrations: []meeting.NewRegistration{{ID: "probe", Title: t.ID, Name: "?"}}}
	actions := []ui.Action{
		ui.DialogAction([]string{"+"}, text.RegisterAdd, c.CheckFunc(probe), func() dialog.Dialog {
			return registerForm(c, t)
		}),
		registerUnits(c, t),
	}
	if len(lines) == 0 {
		return append(actions, moves...)
	}
	r := lines[s.register.Index]
	ruling := c.RecordAction([]string{"enter"}, text.RegisterRestore, meeting.RegistrationRuled{Registration: r.ID})
	if !r.Struck {
		strike := meeting.RegistrationRuled{Registration: r.ID, Struck: true, Reason: "?"}
		ruling = ui.DialogAction([]string{"enter"}, text.RegisterStrike, c.CheckFunc(strike), func() dialog.Dialog {
			fields := []dialog.Field{{Label: text.Reason, Known: reasonsGiven(c.Meeting)}}
			return c.NewForm(c.T(text.RegisterStrike)+": "+c.Meeting.RegisteredName(r), fields,
				func(v []string) (meeting.Body, error) {
					return meeting.RegistrationRuled{Registration: r.ID, Struck: true, Reason: v[0]}, nil
				})
		})
	}
	return append(append(actions, ruling,
		c.RecordAction([]string{"delete"}, text.RegisterRemove, meeting.RegistrationRemoved{Registration: r.ID})),
		moves...)
}

// registerTitle is the title of the line under the cursor, else the first.
func (s *Screen) registerTitle(c *ui.Context, lines []*meeting.Registration) *meeting.Title {
	if len(lines) > 0 {
		return c.Meeting.Title(lines[s.register.Index].Title)
	}
	if len(c.Meeting.Titles) > 0 {
		return c.Meeting.Titles[0]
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
func registerUnits(c *ui.Context, t *meeting.Title) ui.Action {
	in := map[meeting.ID]bool{}
	for _, r := range c.Meeting.Registrations(t.ID) {
		if r.Name == "" {
			in[r.Unit] = true
		}
	}
	var rest []*meeting.Unit
	for _, u := range c.Meeting.Units {
		if !in[u.ID] {
			rest = append(rest, u)
		}
	}
	a := ui.Action{Keys: []string{"ctrl+a"}, Name: text.RegisterUnits, Do: func() request.Request {
		var b meeting.Registered
		for _, u := range rest {
			b.Registrations = append(b.Registrations, meeting.NewRegistration{ID: c.NewID(), Title: t.ID, Unit: u.ID})
		}
		return ui.Record{Body: b}
	}}
	if len(rest) == 0 {
		a.DisabledReason = ui.FixedReason(&meeting.Refusal{Why: meeting.ErrNoChange})
	} else {
		a.DisabledReason = c.CheckFunc(meeting.Registered{
			Registrations: []meeting.NewRegistration{{ID: "probe", Title: t.ID, Unit: rest[0].ID}},
		})
	}
	return a
}

// registerForm enters a unit itself, or people and collectives by name, for a title.
func registerForm(c *ui.Context, t *meeting.Title) dialog.Dialog {
	offered := slices.Clone(c.Meeting.Titles) // another machine may change the order
	titles := ui.Labels(offered, func(t *meeting.Title) string { return t.Name })
	units := ui.Labels(c.Meeting.Units, func(u *meeting.Unit) string { return u.Name })
	return c.NewForm(c.T(text.RegisterAdd), []dialog.Field{
		{Label: text.TitleNameLabel, Choices: titles, Value: t.Name},
		{Label: text.RegisterUnit, Known: units, Units: len(units)},
		{Label: text.RegisterNames, Lines: 4, Table: true, Hint: c.T(text.RegisterHint)},
	}, func(v []string) (meeting.Body, error) {
		title, unit := offered[ui.ChoiceIndex(titles, v[0])].ID, meeting.ID("")
		if v[1] != "" {
			at := slices.IndexFunc(c.Meeting.Units, func(u *meeting.Unit) bool { return name.Equal(u.Name, v[1]) })
			if at < 0 {
				return nil, &meeting.Refusal{Why: text.ErrUnit, Details: []any{v[1]}}
			}
			unit = c.Meeting.Units[at].ID
		}
		names := ui.NonBlankLines(v[2])
		if len(names) == 0 {
			names = []string{""}
		}
		var b meeting.Registered
		for _, n := range names {
			n = ui.ListPrefix().ReplaceAllString(n, "")
			b.Registrations = append(b.Registrations,
				meeting.NewRegistration{ID: c.NewID(), Title: title, Unit: unit, Name: n})
		}
		return b, nil
	})
}

// funnelWords say how many registered, were struck out and remain.
func funnelWords(c *ui.Context, f meeting.Funnel) string {
	words := c.T(text.FunnelLine, f.Registered, f.Struck, f.Remaining)
	var reasons []string
	for _, r := range f.Reasons {
		reasons = append(reasons, c.T(text.FunnelReason, r.Reason, len(r.Struck)))
	}
	if c.VisibleToRoom { // why somebody was struck out is not for the hall
		reasons = nil
	}
	if len(reasons) > 0 {
		words += ": " + strings.Join(reasons, "; ")
	}
	return words
}

func (s *Screen) registerPage(c *ui.Context, p widget.Page) widget.Page {
	lines := registerLines(c.Meeting)
	if len(lines) == 0 {
		return c.EmptyPage(p, text.RegisterNone)
	}
	t := s.registerTitle(c, lines)
	funnel := widget.NewPassage(widget.Strong.Span(t.Name + ": " + funnelWords(c, c.Meeting.Funnel(t.ID))))
	if w := c.Meeting.WholeFunnel(); len(c.Meeting.Titles) > 1 {
		whole := c.T(text.FunnelWhole, len(c.Meeting.Titles), c.T(text.FunnelLine, w.Registered, w.Struck, w.Remaining))
		funnel.Lines = append(funnel.Lines, widget.Faint.Span(text.Capitalise(whole)))
	}
	var rows []widget.Row
	for i, r := range lines {
		state := c.T(text.RegisterEligible)
		if r.Struck {
			state = c.T(text.RegisterStruck)
		}
		rows = append(rows, widget.Row{
			Cells: []string{strconv.Itoa(i + 1), c.Meeting.RegisteredName(r), c.Meeting.Title(r.Title).Name, state},
			Dim:   r.Struck,
		})
	}
	r := lines[s.register.Index]
	p.List = widget.NewTable([]widget.Column{ui.NumberColumn(len(rows)), {}, {WidthDivisor: 3}, {Width: 14}}, rows,
		s.register.Index)
	p.Intro, p.RowName = []widget.Passage{funnel}, c.Meeting.RegisteredName(r)
	p.Detail, p.DetailHeight = []widget.Passage{widget.NewPassage(widget.Plain.Span(c.PrivateNote(r.Reason)))}, 1
	return p
}
