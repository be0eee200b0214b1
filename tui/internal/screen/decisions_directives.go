package screen

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// The directives of the decisions' screen, and all else that is followed up: commitments, and what earlier meetings left.

func (d *Decisions) directiveActions(c *Context) []Action {
	moves := d.directives.moves(c, len(c.M.Directives))
	why := func() error {
		probe := meeting.NewDirective{ID: "probe", Text: "?"}
		if c.M.Check(carriedFollowUp(probe, "?"), c.Now) == nil {
			return nil // before the meeting begins, what was left to do can be entered
		}
		return c.M.Check(meeting.DirectiveGiven{NewDirective: probe}, c.Now)
	}
	add := open([]string{"+"}, text.DirectiveAdd, why, func() dialog.Dialog { return newDirectiveForm(c) })
	if len(c.M.Directives) == 0 {
		return append([]Action{add}, moves...)
	}
	x := c.M.Directives[d.directives.at]
	changed := x.NewDirective
	changed.Text += "."
	may, form := c.May(meeting.DirectiveChanged{NewDirective: changed}), func() dialog.Dialog {
		return directiveForm(c, x)
	}
	if d := c.M.Decision(x.Decision); d != nil {
		may, form = c.May(c.task(d)), func() dialog.Dialog { return taskForm(c, d) }
	}
	done := c.record([]string{"space"}, text.DirectiveFinish, meeting.DirectiveDone{Directive: x.ID, Done: !x.Done})
	if x.Done {
		done.Name = text.DirectiveReopen
	}
	return append([]Action{
		add,
		open([]string{"enter", "ctrl+e"}, text.DirectiveEdit, may, form),
		done,
		c.record([]string{"-"}, text.DirectiveRemove, meeting.DirectiveStruck{Directive: x.ID}),
	}, moves...)
}

// source is who gave something to do and, where that was not this meeting, at which it was given.
func (c *Context) source(x *meeting.Directive) string {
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

// newDirectiveForm adds a directive, a commitment, or what an earlier meeting left.
func newDirectiveForm(c *Context) dialog.Dialog {
	n, origin := meeting.NewDirective{ID: c.NewID(), By: directing(c.M)}, ""
	if last := len(c.M.Directives) - 1; last >= 0 {
		origin = c.M.Directives[last].Origin
	}
	given, pledged, carried := c.T(text.SortDirective), c.T(text.SortPledge), c.T(text.SortCarried)
	sorts := []string{given, pledged, carried}
	if !c.M.About(meeting.Pledging) {
		sorts = []string{given, carried}
	}
	first := given
	if c.M.Phase() == meeting.Planned {
		first = carried
	}
	const with, sort, from = 2, 5, 6 // the places of fields
	fields := append(directiveFields(c, n, ""), dialog.Field{Label: text.DirectiveSort, Choices: sorts, Value: first},
		dialog.Field{Label: text.DirectiveOrigin, Value: origin, Hint: c.T(text.DirectiveOriginTip)})
	fields[with].Asked = func(v []string) bool { return v[sort] == given }
	fields[from].Asked = func(v []string) bool { return v[sort] == carried }
	return c.form(c.T(text.DirectiveAdd), fields, func(v []string) (meeting.Body, error) {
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
	}).Keep(newDirectiveKey, c.Draft(newDirectiveKey))
}

// newDirectiveKey is under which the words of a new one are saved while they are typed.
const newDirectiveKey = "directive"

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

func directiveForm(c *Context, x *meeting.Directive) dialog.Dialog {
	return c.form(c.T(text.DirectiveEdit), directiveFields(c, x.NewDirective, x.With),
		func(v []string) (meeting.Body, error) {
			n, err := readDirective(c, x.NewDirective, v)
			return meeting.DirectiveChanged{NewDirective: n, With: v[2]}, err
		})
}

func directiveFields(c *Context, n meeting.NewDirective, with string) []dialog.Field {
	return []dialog.Field{
		{Label: text.DirectiveText, Value: n.Text, Lines: 4, Hint: c.T(text.DirectiveTextHint)},
		c.owners(dialog.Field{Label: text.DirectiveOwner, Value: n.Owner, Hint: c.T(text.DirectiveOwnerHint)}),
		c.owners(dialog.Field{Label: text.TaskWith, Value: with, Hint: c.T(text.TaskWithHint)}),
		dueField(c, n.Due),
		c.named(dialog.Field{Label: text.DirectiveBy, Value: n.By}),
	}
}

func dueField(c *Context, due string) dialog.Field {
	return dialog.Field{
		Label: text.DirectiveDue,
		Value: text.DayKept(c.Locale, due),
		Hint:  c.T(text.DirectiveDueHint, text.DayExample(c.Locale)),
		Heard: func(s string) string { return text.Due(c.Lang, c.Locale, s, c.Now) },
	}
}

func readDirective(c *Context, n meeting.NewDirective, v []string) (meeting.NewDirective, error) {
	due, err := text.ReadDue(c.Locale, v[3], c.Now)
	if err == nil {
		n.Text, n.Owner, n.Due, n.By = v[0], v[1], due, v[4]
	}
	return n, err
}

// directivePage lists what is to be done, and points at what has no name or no date.
func (d *Decisions) directivePage(c *Context, p widget.Page) widget.Page {
	if len(c.M.Directives) == 0 {
		return c.empty(p, text.DirectivesNone)
	}
	var rows []widget.Row
	open, vague, lacking := 0, 0, c.Cell(widget.Lacks, "?")
	for i, x := range c.M.Directives {
		mark, owner, due := "✓", x.Owner, text.DayKept(c.Locale, x.Due)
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
	if p.Answer.Says = c.T(text.ActionsOpen, open, len(rows)); vague > 0 {
		p.Answer.Outcome = widget.Lacks.Say("! " + c.T(text.ActionsVague, vague))
	}
	columns := []widget.Column{
		sign, ordinal(len(rows)),
		{},
		{Head: c.T(text.DirectiveOwner), Share: 4},
		{Head: c.T(text.DirectiveDue), Width: 10},
	}
	x := c.M.Directives[d.directives.at]
	lines := []widget.Words{
		widget.Plain.Say(parts(x.Owner, x.With, text.DayKept(c.Locale, x.Due))), widget.Faint.Say(c.source(x)),
	}
	p.List, p.Detail, p.Below = widget.Listed(columns, rows, d.directives.at), []widget.Passage{
		{Aloud: x.Text, Lines: lines},
	}, 4
	return p
}
