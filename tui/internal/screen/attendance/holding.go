package attendance

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// holdingsDialog returns a list of the votes by post or proxy, in which they are
// added and withdrawn. If there are none, it returns the form that adds one.
func holdingsDialog(c *ui.Context) dialog.Dialog {
	if len(c.Meeting.Holdings) == 0 {
		return holdingForm(c)
	}
	options := []dialog.Option{
		{Label: c.T(text.HoldingAdd), Result: ui.BuildDialog(func() dialog.Dialog { return holdingForm(c) })},
		{
			Label:  c.T(text.QuorumBasisTitle),
			Result: ui.BuildDialog(func() dialog.Dialog { return quorumBasisPicker(c) }),
		},
	}
	for _, h := range c.Meeting.Holdings {
		if !h.Withdrawn.IsZero() {
			continue
		}
		options = append(options, dialog.Option{
			Label:  DescribeHolding(c.Frame, c.Meeting, h.Holding),
			Detail: c.T(text.HoldingStates[c.Meeting.StateOf(h)]), PrivateDetail: h.Instructions,
			Note: c.T(text.HoldingPickHint), Result: ui.Record{Body: meeting.HoldingWithdrawn{Holding: h.ID}},
		})
	}
	return dialog.NewPick(text.Capitalise(c.T(text.HoldingsName)), options, nil)
}

// DescribeHolding says whose votes h holds, how they are cast, and to which
// business it is limited.
func DescribeHolding(f widget.Frame, m *meeting.Meeting, h meeting.Holding) string {
	route := f.T(text.Routes[h.Route])
	parts := []string{f.T(text.HoldingOfSeveral, int(h.People), route)}
	if principal := m.PartyName(h.Principal); principal != "" {
		parts[0] = f.T(text.HoldingOfOne, principal, route)
	}
	if holder := m.PartyName(h.Holder); holder != "" {
		parts = append(parts, f.T(text.HeldBy, holder))
	}
	parts = append(parts, ui.OrZero(m.Item(h.Item)).Name, text.OneLine(ui.OrZero(m.Round(h.Round)).Subject))
	return ui.JoinParts(parts...)
}

// holdingForm returns a form that adds a proxy, or votes that came by post.
func holdingForm(c *ui.Context) dialog.Dialog {
	id, questions := c.NewID(), holdingQuestions(c)
	return c.NewForm(c.T(text.HoldingAdd), ui.Fields(questions), func(v []string) (meeting.Body, error) {
		h, err := ui.ParseAnswers(questions, v, meeting.Holding{ID: id, People: 1})
		h.Votes = meeting.Votes(h.People)
		return meeting.HoldingGiven{Holding: h}, err
	})
}

// holdingQuestions returns the questions of holdingForm.
func holdingQuestions(c *ui.Context) []ui.Question[meeting.Holding] {
	const routeIndex, principalIndex = 0, 1 // the positions in the result
	type holding = meeting.Holding
	ifProxy := func(q ui.Question[holding]) ui.Question[holding] {
		parse := q.Parse
		q.ShowIf = func(v []string) bool { return v[routeIndex] == c.T(text.Routes[meeting.ByProxy]) }
		q.Parse = func(s string, h *holding) error {
			if h.Route != meeting.ByProxy {
				return nil
			}
			return parse(s, h)
		}
		return q
	}
	principal := ui.ParsedQuestion(text.PrincipalLabel, "", c.T(text.PrincipalHint), func(h *holding, s string) error {
		h.Principal = partyNamed(c.Meeting, s)
		return nil
	})
	holder := ui.ParsedQuestion(text.HolderLabel, "", c.T(text.HolderHint), func(h *holding, s string) error {
		h.Holder = partyNamed(c.Meeting, s)
		return nil
	})
	principal.Field, holder.Field = people.KnownNameField(c, principal.Field), people.KnownNameField(c, holder.Field)
	count := ui.ParsedQuestion(text.PrincipalsLabel, "", "", func(h *holding, s string) error {
		if h.Principal != (meeting.Party{}) {
			return nil
		}
		n, err := ui.ParseInt(s)
		h.People = meeting.People(n)
		return err
	})
	count.ShowIf = func(v []string) bool { return v[principalIndex] == "" }
	instructions := ui.TextQuestion(text.InstructionsLabel, "", c.T(text.InstructionsHint),
		func(h *holding) *string { return &h.Instructions })
	instructions.Private = true
	return []ui.Question[holding]{
		ui.ChoiceQuestion(text.RouteLabel, "", []meeting.Route{meeting.ByProxy, meeting.ByPost}, meeting.ByProxy,
			ui.LabelFunc(c, text.Routes), func(h *holding, route meeting.Route) { h.Route = route }),
		principal, count, ifProxy(holder), holdingScopeQuestion(c), ifProxy(instructions),
	}
}

// holdingScopeQuestion returns the question that limits a holding to an agenda
// item that is still to be decided.
func holdingScopeQuestion(c *ui.Context) ui.Question[meeting.Holding] {
	items := []meeting.ID{""}
	for _, it := range c.Meeting.Items {
		if c.Meeting.Ahead(it) {
			items = append(items, it.ID)
		}
	}
	label := func(id meeting.ID) string {
		if id == "" {
			return c.T(text.EveryVote)
		}
		return c.Meeting.Item(id).Heading()
	}
	return ui.ChoiceQuestion(text.HoldingScopeLabel, "", items, "", label,
		func(h *meeting.Holding, id meeting.ID) { h.Item = id })
}

// partyNamed returns the listed member with the typed name, or else a party that
// has only that name.
func partyNamed(m *meeting.Meeting, typed string) meeting.Party {
	if u := people.MemberByName(m, typed); u != nil && typed != "" {
		return meeting.Party{Unit: u.ID}
	}
	return meeting.Party{Name: typed}
}

// quorumBasisPicker returns a dialog that sets who counts towards the quorum.
func quorumBasisPicker(c *ui.Context) dialog.Dialog {
	var options []dialog.Option
	for _, basis := range meeting.QuorumBases() {
		set := meeting.QuorumBasisSet{Basis: basis}
		option := dialog.Option{
			Label: c.T(text.QuorumBases[basis]), DisabledReason: c.RefusalText(set), Result: ui.Record{Body: set},
		}
		if basis == c.Meeting.QuorumBasis {
			option.Detail = "✓"
		}
		options = append(options, option)
	}
	return dialog.NewPick(c.T(text.QuorumBasisTitle), options, nil).StartAtEnabled()
}

// absentVotersLabel counts the members who vote by post and by proxy, or returns
// "" if there are none.
func absentVotersLabel(c *ui.Context) string {
	if len(c.Meeting.Holdings) == 0 {
		return ""
	}
	var parts []string
	for _, route := range []meeting.Route{meeting.ByPost, meeting.ByProxy} {
		if n := c.Meeting.Principals(route); n > 0 {
			parts = append(parts, c.T(text.HoldingOfSeveral, int(n), c.T(text.Routes[route])))
		}
	}
	return ui.JoinParts(parts...)
}

// routeLabel says how the absent member u votes, or returns "" if u has no
// holding in force.
func routeLabel(c *ui.Context, u *meeting.Unit) string {
	i := slices.IndexFunc(c.Meeting.Holdings, func(h *meeting.TimedHolding) bool {
		return h.Principal.Unit == u.ID && c.Meeting.StateOf(h) == meeting.HoldingInForce
	})
	if i < 0 {
		return ""
	}
	return c.T(text.Routes[c.Meeting.Holdings[i].Route])
}
