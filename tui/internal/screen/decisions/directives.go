package decisions

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// The directives of the decisions' screen, and all else that is followed up: commitments, and what earlier meetings left.

func (d *Screen) directiveActions(c *ui.Context) []ui.Action {
	moves := d.directives.MoveActions(c, len(c.Meeting.Directives))
	why := func() error {
		probe := meeting.NewDirective{ID: "probe", Text: "?"}
		if c.Meeting.Check(carriedFollowUp(probe, "?"), c.Now) == nil {
			return nil // before the meeting begins, what was left to do can be entered
		}
		return c.Meeting.Check(meeting.DirectiveGiven{NewDirective: probe}, c.Now)
	}
	add := ui.DialogAction([]string{"+"}, text.DirectiveAdd, why, func() dialog.Dialog { return NewDirectiveForm(c) })
	if len(c.Meeting.Directives) == 0 {
		return append([]ui.Action{add}, moves...)
	}
	x := c.Meeting.Directives[d.directives.Index]
	changed := x.NewDirective
	changed.Text += "."
	may, form := c.CheckFunc(meeting.DirectiveChanged{NewDirective: changed}), func() dialog.Dialog {
		return directiveForm(c, x)
	}
	if d := c.Meeting.Decision(x.Decision); d != nil {
		may, form = c.CheckFunc(task(c, d)), func() dialog.Dialog { return taskForm(c, d) }
	}
	done := c.RecordAction([]string{"space"}, text.DirectiveFinish,
		meeting.DirectiveDone{Directive: x.ID, Done: !x.Done})
	if x.Done {
		done.Name = text.DirectiveReopen
	}
	return append([]ui.Action{
		add,
		ui.DialogAction([]string{"enter", "ctrl+e"}, text.DirectiveEdit, may, form),
		done,
		c.RecordAction([]string{"-"}, text.DirectiveRemove, meeting.DirectiveStruck{Directive: x.ID}),
	}, moves...)
}

// source is who gave something to do and, where that was not this meeting, at which it was given.
func source(c *ui.Context, x *meeting.Directive) string {
	var parts []string
	if x.By != "" {
		parts = append(parts, x.By)
	}
	if x.Pledge {
		parts = append(parts, c.T(text.PledgeSection))
	}
	if x.Origin != "" {
		parts = append(parts, x.Origin)
	}
	return strings.Join(parts, "; ")
}

// NewDirectiveForm returns a form that adds a directive, a commitment, or an
// action carried over from an earlier meeting.
func NewDirectiveForm(c *ui.Context) dialog.Dialog {
	n, origin := meeting.NewDirective{ID: c.NewID(), By: directing(c.Meeting)}, ""
	if last := len(c.Meeting.Directives) - 1; last >= 0 {
		origin = c.Meeting.Directives[last].Origin
	}
	given, pledged, carried := c.T(text.SortDirective), c.T(text.SortPledge), c.T(text.SortCarried)
	sorts := []string{given, pledged, carried}
	if !c.Meeting.About(meeting.Pledging) {
		sorts = []string{given, carried}
	}
	first := given
	if c.Meeting.Phase() == meeting.Planned {
		first = carried
	}
	const with, sort, from = 2, 5, 6 // the places of fields
	fields := append(directiveFields(c, n, ""), dialog.Field{Label: text.DirectiveSort, Choices: sorts, Value: first},
		dialog.Field{Label: text.DirectiveOrigin, Value: origin, Hint: c.T(text.DirectiveOriginTip)})
	fields[with].Asked = func(v []string) bool { return v[sort] == given }
	fields[from].Asked = func(v []string) bool { return v[sort] == carried }
	return c.NewForm(c.T(text.DirectiveAdd), fields, func(v []string) (meeting.Body, error) {
		n, err := readDirective(c, n, v)
		switch v[sort] {
		case pledged:
			return meeting.PledgeGiven{NewDirective: n}, err
		case carried:
			if err == nil && v[from] == "" {
				err = &dialog.FieldError{Field: from, Err: &meeting.Refusal{Why: meeting.ErrEmpty}}
			}
			return carriedFollowUp(n, v[from]), err
		}
		return meeting.DirectiveGiven{NewDirective: n, With: v[with]}, err
	}).Keep(ui.DirectiveDraftKey, c.Draft(ui.DirectiveDraftKey))
}

// directing is who had the floor last in the item for directives; empty where nobody had, and once a congress has gone on to give
// tasks of its own.
func directing(m *meeting.Meeting) string {
	if it := m.RunningItem(); m.Info.Form.Congress() && (it == nil || it.Part != meeting.Directing) {
		return ""
	}
	var by string
	var last time.Time
	for _, s := range m.Speeches {
		it := m.Item(s.Item)
		if it == nil || it.Part != meeting.Directing || s.Withdrawn || len(s.Spans) == 0 {
			continue
		}
		if from := s.Spans[len(s.Spans)-1].From; !from.Before(last) {
			by, last = s.Speaker, from
		}
	}
	return by
}

// carriedFollowUp is one thing that an earlier meeting left to do.
func carriedFollowUp(n meeting.NewDirective, origin string) meeting.FollowUpsCarried {
	return meeting.FollowUpsCarried{FollowUps: []meeting.CarriedFollowUp{{NewDirective: n, Origin: origin}}}
}

func directiveForm(c *ui.Context, x *meeting.Directive) dialog.Dialog {
	return c.NewForm(c.T(text.DirectiveEdit), directiveFields(c, x.NewDirective, x.With),
		func(v []string) (meeting.Body, error) {
			n, err := readDirective(c, x.NewDirective, v)
			return meeting.DirectiveChanged{NewDirective: n, With: v[2]}, err
		})
}

func directiveFields(c *ui.Context, n meeting.NewDirective, with string) []dialog.Field {
	return []dialog.Field{
		{Label: text.DirectiveText, Value: n.Text, Lines: 4, Hint: c.T(text.DirectiveTextHint)},
		people.OwnersField(c,
			dialog.Field{Label: text.DirectiveOwner, Value: n.Owner, Hint: c.T(text.DirectiveOwnerHint)}),
		people.OwnersField(c, dialog.Field{Label: text.ActionHelpers, Value: with, Hint: c.T(text.ActionHelpersHint)}),
		dueField(c, n.Due),
		people.NameField(c, dialog.Field{Label: text.DirectiveBy, Value: n.By}),
	}
}

func dueField(c *ui.Context, due string) dialog.Field {
	return dialog.Field{
		Label: text.DirectiveDue,
		Value: text.FormatISODate(c.Locale, due),
		Hint:  c.T(text.DirectiveDueHint, text.DateExample(c.Locale)),
		Heard: func(s string) string { return text.DescribeDueDate(c.Lang, c.Locale, s, c.Now) },
	}
}

func readDirective(c *ui.Context, n meeting.NewDirective, v []string) (meeting.NewDirective, error) {
	due, err := text.ParseDueDate(c.Locale, v[3], c.Now)
	if err == nil {
		n.Text, n.Owner, n.Due, n.By = v[0], v[1], due, v[4]
	}
	return n, err
}

// directivePage lists what is to be done, and points at what has no name or no date.
func (d *Screen) directivePage(c *ui.Context, p widget.Page) widget.Page {
	if len(c.Meeting.Directives) == 0 {
		return c.EmptyPage(p, text.DirectivesNone)
	}
	var rows []widget.Row
	open, vague, lacking := 0, 0, c.RenderTone(widget.Warning, "?")
	for i, x := range c.Meeting.Directives {
		mark, owner, due := "✓", x.Owner, text.FormatISODate(c.Locale, x.Due)
		if !x.Done {
			if open++; owner == "" || due == "" {
				vague++
			}
			mark, owner, due = "", cmp.Or(owner, lacking), cmp.Or(due, lacking)
		}
		rows = append(rows, widget.Row{
			Cells: []string{mark, strconv.Itoa(i + 1), name.Normalize(x.Text), owner, due}, Dim: x.Done,
		})
	}
	if p.Summary.Text = c.T(text.ActionsOpen, open, len(rows)); vague > 0 {
		p.Summary.Outcome = widget.Warning.Span("! " + c.T(text.ActionsVague, vague))
	}
	columns := []widget.Column{
		ui.MarkerColumn, ui.NumberColumn(len(rows)),
		{},
		{Header: c.T(text.DirectiveOwner), WidthDivisor: 4},
		{Header: c.T(text.DirectiveDue), Width: 10},
	}
	x := c.Meeting.Directives[d.directives.Index]
	lines := []widget.Span{
		widget.Plain.Span(ui.JoinParts(x.Owner, x.With, text.FormatISODate(c.Locale, x.Due))),
		widget.Faint.Span(source(c, x)),
	}
	p.List, p.Detail, p.DetailHeight = widget.NewTable(columns, rows, d.directives.Index), []widget.Passage{
		{ReadAloud: x.Text, Lines: lines},
	}, 4
	return p
}

// DirectivesScreen shows only the directives tab of a [Screen], for a helper on
// another device.
type DirectivesScreen struct{ *Screen }

// Actions returns the actions that add and edit directives.
func (s DirectivesScreen) Actions(c *ui.Context) []ui.Action { return s.directiveActions(c) }

// Page returns the list of directives.
func (s DirectivesScreen) Page(c *ui.Context) widget.Page { return s.directivePage(c, widget.Page{}) }
