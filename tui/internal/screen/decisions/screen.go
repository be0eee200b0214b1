package decisions

import (
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// Screen is the decisions screen. Its tabs show the resolutions, the signatures
// of the pledge, and the directives.
type Screen struct {
	part                          ui.Tabs
	decisions, pledge, directives ui.Cursor
}

var (
	_ ui.Seeker = (*Screen)(nil)
	_ ui.Tabbed = (*Screen)(nil)
)

// sections are its parts: the pledge only where there is one to be signed.
func (d *Screen) sections(c *ui.Context) []lang.Text {
	parts := []lang.Text{text.DecisionsSection, text.PledgeSection, text.DirectivesSection}
	if !c.Meeting.About(meeting.Pledging) {
		parts[1] = lang.Text{}
	}
	return parts
}

// FollowAgenda selects the tab that the running agenda item is about, if there
// is one.
func (d *Screen) FollowAgenda(m *meeting.Meeting) {
	if it := m.RunningItem(); it != nil {
		switch it.Part {
		case meeting.NewHeads:
			d.part.Index = 0
		case meeting.Pledging:
			d.part.Index = 1
		case meeting.Directing:
			d.part.Index = 2
		}
	}
}

// Refresh keeps each tab's cursor on its row.
func (d *Screen) Refresh(c *ui.Context) {
	d.decisions.SyncGrowing(c, len(c.Meeting.Decisions), func(i int) meeting.ID { return c.Meeting.Decisions[i].ID })
	d.pledge.Clamp(len(c.Meeting.Units))
	d.directives.SyncGrowing(c, len(c.Meeting.Directives), func(i int) meeting.ID { return c.Meeting.Directives[i].ID })
}

// Actions returns the actions of the selected tab.
func (d *Screen) Actions(c *ui.Context) []ui.Action {
	moves := d.part.MoveActions(d.sections(c))
	switch d.part.Index {
	case 1:
		return append(d.pledgeActions(c), moves...)
	case 2:
		return append(d.directiveActions(c), moves...)
	}
	return append(d.decisionActions(c), moves...)
}

// SelectTab shows the tab with the given index.
func (d *Screen) SelectTab(index int) { d.part.Index = index }

// AllActions returns the actions of every tab.
func (d *Screen) AllActions(c *ui.Context) []ui.Action {
	decisions, pledge := d.decisionActions(c), []ui.Action(nil)
	if c.Meeting.About(meeting.Pledging) {
		pledge = d.pledgeActions(c)
	} else if !c.Form.Persons { // it has no part of its own yet, nor a key
		write := setup.PledgeAction(c)
		write.Keys = nil
		decisions = append(decisions, write)
	}
	return d.part.MergeActions(decisions, pledge, d.directiveActions(c))
}

// Page returns the content of the selected tab.
func (d *Screen) Page(c *ui.Context) widget.Page {
	p := d.part.Page(c, d.sections(c), len(c.Meeting.Decisions), 0, len(c.Meeting.Directives))
	switch d.part.Index {
	case 1:
		return d.pledgePage(c, p)
	case 2:
		return d.directivePage(c, p)
	}
	return d.decisionPage(c, p)
}

func (d *Screen) decisionActions(c *ui.Context) []ui.Action {
	moves := d.decisions.MoveActions(c, len(c.Meeting.Decisions))
	probe := meeting.HeadsAnnounced{Heads: meeting.Heads{ID: "probe", Year: 2000, Head: meeting.Person{Name: "?"}}}
	if now := c.Meeting.Heads; now != nil {
		probe.Heads = *now
		probe.ID = "probe"
	}
	heads := ui.DialogAction([]string{"ctrl+o"}, text.HeadsAnnounce, c.CheckFunc(probe), func() dialog.Dialog {
		return NextHeadsForm(c)
	})
	actions := []ui.Action{
		ui.DialogAction([]string{"+"}, text.DecisionAdd, c.CheckFunc(meeting.DecisionMade{ID: "probe", Text: "?"}),
			func() dialog.Dialog {
				id := c.NewID()
				return c.NewForm(c.T(text.DecisionAdd), []dialog.Field{{Label: text.DecisionText, Lines: 5}},
					func(v []string) (meeting.Body, error) {
						return meeting.DecisionMade{ID: id, Text: v[0]}, nil
					})
			}),
	}
	if c.Meeting.About(meeting.NewHeads) {
		actions = append(actions, heads)
	}
	if len(c.Meeting.Decisions) == 0 {
		return append(actions, moves...)
	}
	x := c.Meeting.Decisions[d.decisions.Index]
	return append(append(actions,
		ui.DialogAction([]string{"ctrl+e"}, text.DecisionEdit,
			c.CheckFunc(meeting.DecisionChanged{Decision: x.ID, Text: x.Text + "."}),
			func() dialog.Dialog {
				return c.NewForm(c.T(text.DecisionEdit),
					[]dialog.Field{{Label: text.DecisionText, Value: x.Text, Lines: 5}},
					func(v []string) (meeting.Body, error) {
						return meeting.DecisionChanged{Decision: x.ID, Text: v[0]}, nil
					})
			}),
		ui.DialogAction([]string{"enter"}, text.ActionAssign, c.CheckFunc(task(c, x)), func() dialog.Dialog {
			return taskForm(c, x)
		}),
		ui.DialogAction([]string{"-"}, text.DecisionStrike,
			c.CheckFunc(meeting.DecisionStruck{Decision: x.ID, Reason: "?"}),
			func() dialog.Dialog {
				return c.NewForm(c.T(text.DecisionStrike), []dialog.Field{{Label: text.Reason}},
					func(v []string) (meeting.Body, error) {
						return meeting.DecisionStruck{Decision: x.ID, Reason: v[0]}, nil
					})
			})), moves...)
}

// NextHeadsForm returns a form that names the organisation's head and deputies
// for the next year.
func NextHeadsForm(c *ui.Context) dialog.Dialog {
	h := meeting.Heads{ID: c.NewID(), Year: c.Meeting.Info.Year + 1}
	if old := c.Meeting.Heads; old != nil {
		id := h.ID
		h = *old
		h.ID = id
	}
	fields := appendHeadFields(c, []dialog.Field{{Label: text.HeadsYear, Value: strconv.Itoa(h.Year)}}, h.Head,
		h.Deputies)
	fields = append(fields,
		dialog.Field{Label: text.LetterNumber, Value: h.Number, Hint: c.T(text.LetterNumberHint)},
		dialog.Field{
			Label: text.LetterDate, Value: h.Date, Hint: c.T(text.LetterDateHint, c.FormatDate(c.Meeting.Info.Start)),
		},
		dialog.Field{Label: text.LetterSigner, Value: h.Signer})
	return c.NewForm(c.T(text.HeadsAnnounce), fields, func(v []string) (meeting.Body, error) {
		year, err := setup.ParseYear(v[0])
		if err != nil {
			return nil, err
		}
		next := meeting.Heads{ID: h.ID, Year: year, Number: v[7], Signer: v[9]}
		next.Head, next.Deputies = readHeads(v[1:], h.Head, h.Deputies)
		next.Date, err = text.DocumentDate(c.Locale, v[8])
		return meeting.HeadsAnnounced{Heads: next}, err
	})
}

func (d *Screen) decisionPage(c *ui.Context, p widget.Page) widget.Page {
	switch {
	case len(c.Meeting.Decisions) > 0:
	case c.Meeting.Phase() == meeting.Planned:
		return c.EmptyPage(p, text.DecisionsPlanned)
	default:
		return c.EmptyPage(p, text.DecisionsNone)
	}
	follows := func(x *meeting.Decision) string {
		if x.Struck != "" {
			return struckWords(c, x)
		}
		if t := c.Meeting.Task(x.ID); t != nil {
			return "→ " + ui.JoinParts(t.Owner, t.With, text.FormatISODate(c.Locale, t.Due))
		}
		return ""
	}
	row := func(i int) widget.Row {
		x := c.Meeting.Decisions[i]
		return widget.Row{
			Cells:      []string{decisionNumber(x), name.Normalize(paper.DecisionText(c.Meeting, x))},
			SecondLine: follows(x),
			Dim:        x.Struck != "",
		}
	}
	x := c.Meeting.Decisions[d.decisions.Index]
	p.List = widget.Table{
		Columns: []widget.Column{ui.NumberColumn(len(c.Meeting.Decisions)), {}},
		Len:     len(c.Meeting.Decisions),
		Row:     row,
		Cursor:  d.decisions.Index,
	}
	p.Detail, p.DetailHeight = []widget.Passage{
		{ReadAloud: paper.DecisionText(c.Meeting, x), Lines: []widget.Span{widget.Plain.Span(follows(x))}},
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

func struckWords(c *ui.Context, d *meeting.Decision) string {
	if d.Struck == meeting.Superseded {
		return c.T(text.StruckAgain)
	}
	return c.T(text.StruckBecause, d.Struck)
}

func (d *Screen) pledgeActions(c *ui.Context) []ui.Action {
	moves := d.pledge.MoveActions(c, len(c.Meeting.Units))
	if len(c.Meeting.Units) == 0 {
		return append([]ui.Action{setup.PledgeAction(c)}, moves...)
	}
	u := c.Meeting.Units[d.pledge.Index]
	rest := people.MemberIDs(c.Meeting.Unsigned())
	sign := c.RecordAction([]string{"space", "enter"}, text.PledgeSign, meeting.PledgeSigned{Units: []meeting.ID{u.ID}})
	do := sign.Do
	sign.Do = func() request.Request { d.pledge.Index = min(d.pledge.Index+1, len(c.Meeting.Units)-1); return do() }
	if u.Signed {
		sign = c.RecordAction([]string{"space", "enter"}, text.PledgeUnsign, meeting.PledgeStruck{Unit: u.ID})
	}
	return append([]ui.Action{
		sign, c.BulkRecordAction(len(rest), []string{"ctrl+a"}, text.PledgeRest, meeting.PledgeSigned{Units: rest}),
		setup.PledgeAction(c),
	},
		moves...)
}

func (d *Screen) pledgePage(c *ui.Context, p widget.Page) widget.Page {
	if len(c.Meeting.Units) == 0 {
		return c.EmptyPage(p, text.UnitsNone)
	}
	row := func(i int) widget.Row {
		u, state := c.Meeting.Units[i], c.RenderTone(widget.Warning, "? "+c.T(text.PledgeNot))
		if u.Signed {
			state = "✓ " + c.T(text.PledgeDone)
		}
		return widget.Row{Cells: []string{strconv.Itoa(i + 1), u.Name, state}, SecondLine: u.SignedBy, Dim: u.Signed}
	}
	u, n, of := c.Meeting.Units[d.pledge.Index], len(c.Meeting.Units), len(c.Meeting.Signatories())
	p.Summary = widget.Summary{
		Text: c.T(text.PledgeCount, c.Meeting.Signed(), of), Bar: widget.Bar{Votes: c.Meeting.Signed(), Total: of},
	}
	p.List, p.RowName = widget.Table{
		Columns: []widget.Column{ui.NumberColumn(n), {}, {Width: 12}}, Len: n, Row: row, Cursor: d.pledge.Index,
	}, u.Name
	if p.DetailHeight = 1; u.SignedBy != "" {
		p.Detail = []widget.Passage{widget.NewPassage(widget.Plain.Span(c.T(text.PledgeBy) + ": " + u.SignedBy))}
	}
	p.Detail = append(p.Detail,
		widget.Passage{Title: c.T(text.PledgeSection), ReadAloud: c.Meeting.Info.Pledge, WideOnly: true})
	return p
}

// Seek moves the cursor to the search result f.
func (d *Screen) Seek(m *meeting.Meeting, f meeting.Finding) {
	switch {
	case ui.SeekID(&d.decisions, m.Decisions, func(x *meeting.Decision) meeting.ID { return x.ID }, f.ID):
		d.part.Index = 0
	case ui.SeekID(&d.directives, m.Directives, func(x *meeting.Directive) meeting.ID { return x.ID }, f.ID):
		d.part.Index = 2
	}
}
