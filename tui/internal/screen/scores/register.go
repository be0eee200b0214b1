package scores

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/slice"
	"thuky/tui/internal/parse/who"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// allRegistrations returns every registration for an award in m, grouped by
// award. It includes those that were struck off.
func allRegistrations(m *meeting.Meeting) []*meeting.Registration {
	var out []*meeting.Registration
	for _, e := range m.Elections {
		out = append(out, m.Registrations(e.ID)...)
	}
	return out
}

// registerActions returns the actions of the register tab, which add, strike
// off, restore and remove entries.
func (s *Screen) registerActions(c *ui.Context) []ui.Action {
	entries := allRegistrations(c.Meeting)
	moves := append(s.register.MoveActions(c, len(entries)),
		ui.FindRowAction(c, &s.register, entries, func(r *meeting.Registration) string {
			return registrationLabel(c.Meeting, r)
		}))

	e := s.selectedAward(c, entries)
	if e == nil {
		add := ui.Action{
			Keys: []string{"+"}, Command: text.RegisterAdd, DisabledReason: ui.FixedReason(text.ErrNoElections),
		}
		return append([]ui.Action{add}, moves...)
	}

	probe := meeting.Registered{Registrations: []meeting.NewRegistration{{ID: "probe", Election: e.ID, Name: "?"}}}
	actions := []ui.Action{
		ui.DialogAction([]string{"+"}, text.RegisterAdd, c.CheckFunc(probe), func() dialog.Dialog {
			return registrationForm(c, e)
		}),
		registerAllMembersAction(c, e),
	}
	if len(entries) == 0 {
		return append(actions, moves...)
	}

	return slices.Concat(actions, registrationActions(c, entries[s.register.Index]), moves)
}

// registrationLabel returns the names of the entrant and the award of r.
func registrationLabel(m *meeting.Meeting, r *meeting.Registration) string {
	return ui.JoinParts(m.RegisteredName(r), m.Election(r.Election).Name)
}

// registrationActions returns the actions that strike off or restore r, and remove it.
func registrationActions(c *ui.Context, r *meeting.Registration) []ui.Action {
	ruling := c.RecordAction([]string{"enter"}, text.NomineeRestore, meeting.RegistrationRuled{Registration: r.ID})
	if !r.Struck {
		strike := meeting.RegistrationRuled{Registration: r.ID, Struck: true, Reason: "?"}
		ruling = ui.DialogAction([]string{"enter"}, text.RegisterStrike, c.CheckFunc(strike), func() dialog.Dialog {
			earlier := who.List{Others: previousStrikeOffReasons(c.Meeting)}
			field := dialog.Field{Label: text.Reason, Private: true, Names: dialog.Names{Known: earlier}}
			return c.FieldEventForm(c.T(text.RegisterStrike.Label)+": "+c.Meeting.RegisteredName(r), field,
				func(reason string) (meeting.Body, error) {
					return meeting.RegistrationRuled{Registration: r.ID, Struck: true, Reason: reason}, nil
				})
		})
	}

	remove := c.RecordAction([]string{"delete"}, text.RowRemove, meeting.RegistrationRemoved{Registration: r.ID}).
		OnRowOf(text.EntrantRows, c.Meeting.RegisteredName(r))
	return []ui.Action{ruling.OnSelection(), remove}
}

// selectedAward returns the award of the selected registration. If there are no
// registrations, it returns the meeting's first award, or nil if there is none.
func (s *Screen) selectedAward(c *ui.Context, entries []*meeting.Registration) *meeting.Election {
	if len(entries) > 0 {
		return c.Meeting.Election(entries[s.register.Index].Election)
	}
	if len(c.Meeting.Elections) > 0 {
		return c.Meeting.Elections[0]
	}
	return nil
}

// previousStrikeOffReasons returns the reasons for which entries have been
// struck off. They are offered for completion because they tend to recur.
func previousStrikeOffReasons(m *meeting.Meeting) []string {
	return slice.Map(m.WholeFunnel().Reasons, func(r meeting.StruckFor) string { return r.Reason })
}

// registerAllMembersAction returns the action that registers every member that
// is not yet registered for the award e.
func registerAllMembersAction(c *ui.Context, e *meeting.Election) ui.Action {
	registered := map[meeting.ID]bool{}
	for _, r := range c.Meeting.Registrations(e.ID) {
		if r.Name == "" {
			registered[r.Unit] = true
		}
	}
	var unregistered []*meeting.Unit
	for _, u := range c.Meeting.Units {
		if !registered[u.ID] {
			unregistered = append(unregistered, u)
		}
	}
	a := ui.Action{Keys: []string{"ctrl+a"}, Command: text.RegisterUnits, Do: func() request.Request {
		var b meeting.Registered
		for _, u := range unregistered {
			b.Registrations = append(b.Registrations,
				meeting.NewRegistration{ID: c.NewID(), Election: e.ID, Unit: u.ID})
		}
		return ui.RecordOf(b)
	}}
	if len(unregistered) == 0 {
		a.DisabledReason = ui.FixedReason(&meeting.Refusal{Why: meeting.ErrNoChange})
	} else {
		a.DisabledReason = c.CheckFunc(meeting.Registered{
			Registrations: []meeting.NewRegistration{{ID: "probe", Election: e.ID, Unit: unregistered[0].ID}},
		})
	}
	return a
}

// registrationForm returns a form that registers people or teams of a member
// organisation for an award. The award e is preselected. If no names are
// entered, the form registers the member itself.
func registrationForm(c *ui.Context, e *meeting.Election) dialog.Dialog {
	type answers struct {
		award         meeting.ID
		member, names string
	}

	awards := slices.Clone(c.Meeting.Elections) // a copy, because another machine may reorder them
	namesField := dialog.Field{
		Label: text.RegisterNames, TextBox: dialog.TextBox{Lines: 4, Tabular: true}, Private: true,
		Hint: c.T(text.RegisterHint),
	}
	questions := []ui.Question[answers]{
		ui.ChoiceQuestion(text.ElectionNameLabel, "", awards, e, func(e *meeting.Election) string { return e.Name },
			func(a *answers, e *meeting.Election) { a.award = e.ID }),
		ui.TextFieldQuestion(dialog.Field{Label: text.RegisterUnit, Names: dialog.Names{Known: who.Members(c.Meeting)}},
			func(a *answers) *string { return &a.member }),
		ui.TextFieldQuestion(namesField, func(a *answers) *string { return &a.names }),
	}

	return ui.EventForm(c, c.T(text.RegisterAdd.Label), questions, answers{}, func(a answers) (meeting.Body, error) {
		var unit meeting.ID
		if a.member != "" {
			at := slices.IndexFunc(c.Meeting.Units, func(u *meeting.Unit) bool { return name.Equal(u.Name, a.member) })
			if at < 0 {
				return nil, &meeting.Refusal{Why: text.ErrUnit, Details: []any{a.member}}
			}
			unit = c.Meeting.Units[at].ID
		}

		names := ui.NonBlankLines(a.names)
		if len(names) == 0 {
			names = []string{""}
		}
		var b meeting.Registered
		for _, n := range names {
			n = ui.TrimListMarker(n)
			b.Registrations = append(b.Registrations,
				meeting.NewRegistration{ID: c.NewID(), Election: a.award, Unit: unit, Name: n})
		}
		return b, nil
	})
}

// formatRegisterSummary returns a line that counts the registrations for an
// award: how many were made, were struck off and remain. It adds the reasons
// for striking off unless the audience can see this screen.
func formatRegisterSummary(c *ui.Context, f meeting.Funnel) string {
	summary := c.T(text.FunnelLine, f.Registered, f.Struck, f.Remaining)
	var reasons []string
	for _, r := range f.Reasons {
		reasons = append(reasons, c.T(text.FunnelReason, r.Reason, len(r.Struck)))
	}
	if c.VisibleToRoom {
		reasons = nil
	}
	if len(reasons) > 0 {
		summary += ": " + strings.Join(reasons, "; ")
	}
	return summary
}

// registerPage returns p with the register of awards and its summary.
func (s *Screen) registerPage(c *ui.Context, p widget.Page) widget.Page {
	entries := allRegistrations(c.Meeting)
	if len(entries) == 0 {
		return c.EmptyPage(p, text.RegisterNone)
	}
	e := s.selectedAward(c, entries)
	funnel := widget.NewPassage(widget.Strong.Span(e.Name + ": " + formatRegisterSummary(c, c.Meeting.Funnel(e.ID))))
	if len(c.Meeting.Elections) > 1 {
		w := c.Meeting.WholeFunnel()
		whole := c.T(text.FunnelWhole, len(c.Meeting.Elections),
			c.T(text.FunnelLine, w.Registered, w.Struck, w.Remaining))
		funnel.Lines = append(funnel.Lines, widget.Faint.Span(name.Capitalise(whole)))
	}
	var rows []widget.Row
	for i, r := range entries {
		state := c.T(text.RegisterEligible)
		if r.Struck {
			state = c.T(text.RegisterStruck)
		}
		rows = append(rows, widget.Row{
			Cells: []string{
				strconv.Itoa(i + 1), c.Meeting.RegisteredName(r), c.Meeting.Election(r.Election).Name, state,
			},
			Dim: r.Struck,
		})
	}
	r := entries[s.register.Index]
	columns := []widget.Column{ui.NumberColumn(len(rows)), {}, {WidthDivisor: 3}, {Width: 14}}
	p.List = widget.NewTable(columns, rows, s.register.Index)
	p.Intro, p.RowName = []widget.Passage{funnel}, c.Meeting.RegisteredName(r)
	p.Detail = []widget.Passage{widget.NewPassage(widget.Plain.Span(c.PrivateNote(r.Reason)))}
	return p
}
