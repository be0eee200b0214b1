package screen

import (
	"strconv"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Decisions is what the meeting decided, who signed the pledge, and who was told to do what.
type Decisions struct {
	part                          sections
	decisions, pledge, directives cursor
}

var (
	_ Seeker = (*Decisions)(nil)
	_ Tabbed = (*Decisions)(nil)
)

// sections are its parts: the pledge only where there is one to be signed.
func (d *Decisions) sections(c *Context) []lang.Text {
	parts := []lang.Text{text.DecisionsSection, text.PledgeSection, text.DirectivesSection}
	if !c.M.About(meeting.Pledging) {
		parts[1] = lang.Text{}
	}
	return parts
}

// Follow shows the section that the running item is about, if it is about one.
func (d *Decisions) Follow(m *meeting.Meeting) {
	if it := m.RunningItem(); it != nil {
		switch it.Part {
		case meeting.NewHeads:
			d.part.at = 0
		case meeting.Pledging:
			d.part.at = 1
		case meeting.Directing:
			d.part.at = 2
		}
	}
}

// Refresh keeps the cursors on their rows.
func (d *Decisions) Refresh(c *Context) {
	d.decisions.grow(c, len(c.M.Decisions), func(i int) meeting.ID { return c.M.Decisions[i].ID })
	d.pledge.within(len(c.M.Units))
	d.directives.grow(c, len(c.M.Directives), func(i int) meeting.ID { return c.M.Directives[i].ID })
}

// Actions are the keys of the section shown.
func (d *Decisions) Actions(c *Context) []Action {
	moves := d.part.moves(d.sections(c))
	switch d.part.at {
	case 1:
		return append(d.pledgeActions(c), moves...)
	case 2:
		return append(d.directiveActions(c), moves...)
	}
	return append(d.decisionActions(c), moves...)
}

// SelectTab shows the tab with the given index.
func (d *Decisions) SelectTab(index int) { d.part.at = index }

// AllActions returns the actions of every tab.
func (d *Decisions) AllActions(c *Context) []Action {
	decisions, pledge := d.decisionActions(c), []Action(nil)
	if c.M.About(meeting.Pledging) {
		pledge = d.pledgeActions(c)
	} else if !c.Form.Persons { // it has no part of its own yet, nor a key
		write := c.pledgeText()
		write.Keys = nil
		decisions = append(decisions, write)
	}
	return d.part.all(decisions, pledge, d.directiveActions(c))
}

// Page says what was decided, and who does what by when.
func (d *Decisions) Page(c *Context) widget.Page {
	p := d.part.page(c, d.sections(c), len(c.M.Decisions), 0, len(c.M.Directives))
	switch d.part.at {
	case 1:
		return d.pledgePage(c, p)
	case 2:
		return d.directivePage(c, p)
	}
	return d.decisionPage(c, p)
}

func (d *Decisions) decisionActions(c *Context) []Action {
	moves := d.decisions.moves(c, len(c.M.Decisions))
	probe := meeting.HeadsAnnounced{Heads: meeting.Heads{ID: "probe", Year: 2000, Head: meeting.Person{Name: "?"}}}
	if now := c.M.Heads; now != nil {
		probe.Heads = *now
		probe.ID = "probe"
	}
	heads := open([]string{"ctrl+o"}, text.HeadsAnnounce, c.May(probe), func() dialog.Dialog { return headsForm(c) })
	actions := []Action{
		open([]string{"+"}, text.DecisionAdd, c.May(meeting.DecisionMade{ID: "probe", Text: "?"}),
			func() dialog.Dialog {
				id := c.NewID()
				return c.form(c.T(text.DecisionAdd), []dialog.Field{{Label: text.DecisionText, Lines: 5}},
					func(v []string) (meeting.Body, error) {
						return meeting.DecisionMade{ID: id, Text: v[0]}, nil
					})
			}),
	}
	if c.M.About(meeting.NewHeads) {
		actions = append(actions, heads)
	}
	if len(c.M.Decisions) == 0 {
		return append(actions, moves...)
	}
	x := c.M.Decisions[d.decisions.at]
	return append(append(actions,
		open([]string{"ctrl+e"}, text.DecisionEdit, c.May(meeting.DecisionChanged{Decision: x.ID, Text: x.Text + "."}),
			func() dialog.Dialog {
				return c.form(c.T(text.DecisionEdit),
					[]dialog.Field{{Label: text.DecisionText, Value: x.Text, Lines: 5}},
					func(v []string) (meeting.Body, error) {
						return meeting.DecisionChanged{Decision: x.ID, Text: v[0]}, nil
					})
			}),
		open([]string{"enter"}, text.TaskGive, c.May(c.task(x)), func() dialog.Dialog { return taskForm(c, x) }),
		open([]string{"-"}, text.DecisionStrike, c.May(meeting.DecisionStruck{Decision: x.ID, Reason: "?"}),
			func() dialog.Dialog {
				return c.form(c.T(text.DecisionStrike), []dialog.Field{{Label: text.Reason}},
					func(v []string) (meeting.Body, error) {
						return meeting.DecisionStruck{Decision: x.ID, Reason: v[0]}, nil
					})
			})), moves...)
}

func headsForm(c *Context) dialog.Dialog {
	h := meeting.Heads{ID: c.NewID(), Year: c.M.Info.Year + 1}
	if old := c.M.Heads; old != nil {
		id := h.ID
		h = *old
		h.ID = id
	}
	fields := appendHeadFields(c, []dialog.Field{{Label: text.HeadsYear, Value: strconv.Itoa(h.Year)}}, h.Head,
		h.Deputies)
	fields = append(fields,
		dialog.Field{Label: text.PaperNumber, Value: h.Number, Hint: c.T(text.PaperNumberHint)},
		dialog.Field{Label: text.PaperDate, Value: h.Date, Hint: c.T(text.PaperDateHint, c.Day(c.M.Info.Start))},
		dialog.Field{Label: text.PaperSigner, Value: h.Signer})
	return c.form(c.T(text.HeadsAnnounce), fields, func(v []string) (meeting.Body, error) {
		year, err := readYear(v[0])
		if err != nil {
			return nil, err
		}
		next := meeting.Heads{ID: h.ID, Year: year, Number: v[7], Signer: v[9]}
		next.Head, next.Deputies = readHeads(v[1:], h.Head, h.Deputies)
		next.Date, err = text.PaperDay(c.Locale, v[8])
		return meeting.HeadsAnnounced{Heads: next}, err
	})
}

func (d *Decisions) decisionPage(c *Context, p widget.Page) widget.Page {
	switch {
	case len(c.M.Decisions) > 0:
	case c.M.Phase() == meeting.Planned:
		return c.empty(p, text.DecisionsPlanned)
	default:
		return c.empty(p, text.DecisionsNone)
	}
	follows := func(x *meeting.Decision) string {
		if x.Struck != "" {
			return struckWords(c, x)
		}
		if t := c.M.Task(x.ID); t != nil {
			return "→ " + parts(t.Owner, t.With, text.DayKept(c.Locale, t.Due))
		}
		return ""
	}
	row := func(i int) widget.Row {
		x := c.M.Decisions[i]
		return widget.Row{
			Cells: []string{decisionNumber(x), name.Normalize(paper.DecisionText(c.M, x))},
			Under: follows(x),
			Dim:   x.Struck != "",
		}
	}
	x := c.M.Decisions[d.decisions.at]
	p.List = widget.Table{
		Columns: []widget.Column{ordinal(len(c.M.Decisions)), {}},
		Len:     len(c.M.Decisions),
		Row:     row,
		At:      d.decisions.at,
	}
	p.Detail, p.Below = []widget.Passage{
		{Aloud: paper.DecisionText(c.M, x), Lines: []widget.Words{widget.Plain.Say(follows(x))}},
	}, 4
	return p
}

// decisionNumber is a decision's number; what was announced has none, nor has the approval of minutes.
func decisionNumber(d *meeting.Decision) string {
	if d.Number == 0 {
		return "·"
	}
	return strconv.Itoa(d.Number)
}

func struckWords(c *Context, d *meeting.Decision) string {
	if d.Struck == meeting.Superseded {
		return c.T(text.StruckAgain)
	}
	return c.T(text.StruckBecause, d.Struck)
}

func (d *Decisions) pledgeActions(c *Context) []Action {
	moves := d.pledge.moves(c, len(c.M.Units))
	if len(c.M.Units) == 0 {
		return append([]Action{c.pledgeText()}, moves...)
	}
	u := c.M.Units[d.pledge.at]
	rest := ids(c.M.Unsigned())
	sign := c.record([]string{"space", "enter"}, text.PledgeSign, meeting.PledgeSigned{Units: []meeting.ID{u.ID}})
	do := sign.Do
	sign.Do = func() tea.Msg { d.pledge.at = min(d.pledge.at+1, len(c.M.Units)-1); return do() }
	if u.Signed {
		sign = c.record([]string{"space", "enter"}, text.PledgeUnsign, meeting.PledgeStruck{Unit: u.ID})
	}
	return append([]Action{
		sign, c.recordAll(len(rest), []string{"ctrl+a"}, text.PledgeRest, meeting.PledgeSigned{Units: rest}),
		c.pledgeText(),
	},
		moves...)
}

func (d *Decisions) pledgePage(c *Context, p widget.Page) widget.Page {
	if len(c.M.Units) == 0 {
		return c.empty(p, text.UnitsNone)
	}
	row := func(i int) widget.Row {
		u, state := c.M.Units[i], c.Cell(widget.Lacks, "? "+c.T(text.PledgeNot))
		if u.Signed {
			state = "✓ " + c.T(text.PledgeDone)
		}
		return widget.Row{Cells: []string{strconv.Itoa(i + 1), u.Name, state}, Under: u.SignedBy, Dim: u.Signed}
	}
	u, n, of := c.M.Units[d.pledge.at], len(c.M.Units), len(c.M.Signatories())
	p.Answer = widget.Answer{
		Says: c.T(text.PledgeCount, c.M.Signed(), of), Bar: widget.Bar{Votes: c.M.Signed(), Of: of},
	}
	p.List, p.Name = widget.Table{
		Columns: []widget.Column{ordinal(n), {}, {Width: 12}}, Len: n, Row: row, At: d.pledge.at,
	}, u.Name
	if p.Below = 1; u.SignedBy != "" {
		p.Detail = []widget.Passage{widget.Told(widget.Plain.Say(c.T(text.PledgeBy) + ": " + u.SignedBy))}
	}
	p.Detail = append(p.Detail, widget.Passage{Title: c.T(text.PledgeSection), Aloud: c.M.Info.Pledge, Aside: true})
	return p
}
