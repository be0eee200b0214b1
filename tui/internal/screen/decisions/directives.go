package decisions

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/parse/dates"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// directiveActions returns the key bindings of the tab for directives (assigned
// work). The tab also lists commitments and work left over from earlier
// meetings.
func (d *Screen) directiveActions(c *ui.Context) []ui.Action {
	find := ui.TypeToSearchAction(text.FindRow, func() *dialog.Pick {
		label := func(x *meeting.Directive) string { return x.Text }
		return ui.RowPicker(c, &d.directives, c.Meeting.Directives, label).Private()
	})
	moves := append(d.directives.MoveActions(c, len(c.Meeting.Directives)), find)
	moves = append(prepareDirectionsActions(c), moves...)
	canAdd := func() error {
		probe := meeting.NewDirective{ID: "probe", Text: "?"}
		if c.Meeting.Check(carryOverPayload(probe, "?"), c.Now) == nil {
			return nil // carried-over work can be entered before the meeting
		}
		return c.Meeting.Check(meeting.DirectiveGiven{NewDirective: probe}, c.Now)
	}
	add := ui.DialogAction([]string{"+"}, text.DirectiveAdd, canAdd, func() dialog.Dialog {
		return AddDirectiveForm(c)
	}).AsStep(meeting.Due{Duty: meeting.NoteDirective})
	if len(c.Meeting.Directives) == 0 {
		return append([]ui.Action{add}, moves...)
	}
	x := c.Meeting.Directives[d.directives.Index]
	changed := x.NewDirective
	changed.Text += "."
	canEdit := c.CheckFunc(meeting.DirectiveChanged{NewDirective: changed})
	form := func() dialog.Dialog { return editDirectiveForm(c, x) }
	if decision := c.Meeting.Decision(x.Decision); decision != nil {
		canEdit = c.CheckFunc(assignmentProbe(c, decision))
		form = func() dialog.Dialog { return assignDecisionForm(c, decision) }
	}
	done := c.RecordAction([]string{"space"}, text.DirectiveFinish,
		meeting.DirectiveDone{Directive: x.ID, Done: !x.Done})
	if x.Done {
		done.Name = text.DirectiveReopen
	}
	moves = append(showDirectionsActions(c), moves...)
	return append([]ui.Action{
		add,
		ui.DialogAction([]string{"enter", "ctrl+e"}, text.DirectiveEdit, canEdit, form).OnSelection(),
		done.OnSelection(),
		c.RecordAction([]string{"-"}, text.DirectiveRemove, meeting.DirectiveStruck{Directive: x.ID}).OnRow(x.Text),
	}, moves...)
}

// formatDirectiveSource describes the origin of the assigned work x. It says
// who assigned the work, whether it is a commitment, and from which earlier
// meeting, if any, it was carried over.
func formatDirectiveSource(c *ui.Context, x *meeting.Directive) string {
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

// NewPlacedDirectiveForm returns a form that adds an action at the end of a section
// of the minutes: an instruction, a commitment, or work from an earlier meeting.
// The given function returns the request to handle once the action is saved. If the
// section is empty, the function is not called, and the form may ask for an item.
func NewPlacedDirectiveForm(
	c *ui.Context, section meeting.SectionID, saved func(meeting.EntryKey) request.Request,
) dialog.Dialog {
	return directiveForm(c, "", section, saved)
}

// directiveForm returns the form of [NewPlacedDirectiveForm]. If typed is not empty,
// it is the text of the action, and the form starts at the owner.
func directiveForm(
	c *ui.Context, typed string, section meeting.SectionID, saved func(meeting.EntryKey) request.Request,
) dialog.Dialog {
	n, origin := meeting.NewDirective{ID: c.NewID(), By: lastDirectiveSpeaker(c.Meeting)}, ""
	if last := len(c.Meeting.Directives) - 1; last >= 0 {
		origin = c.Meeting.Directives[last].Origin
	}
	given, pledged, carried := c.T(text.SortDirective), c.T(text.SortPledge), c.T(text.SortCarried)
	types := []string{given, pledged, carried}
	if !c.Meeting.About(meeting.Pledging) {
		types = []string{given, carried}
	}
	defaultType := given
	if c.Meeting.Phase() == meeting.Planned {
		defaultType = carried
	}
	const helpersIndex, typeIndex, originIndex = 2, 5, 6 // positions in fields
	fields := append(directiveFields(c, n, ""),
		dialog.Field{Label: text.DirectiveSort, Choices: types, Value: defaultType},
		dialog.Field{Label: text.DirectiveOrigin, Value: origin, Hint: c.T(text.DirectiveOriginTip)})
	fields[helpersIndex].ShowIf = func(v []string) bool { return v[typeIndex] == given }
	fields[originIndex].ShowIf = func(v []string) bool { return v[typeIndex] == carried }
	fields[0].SkipInitialFocus = typed != ""
	key := meeting.ActionKey(n.ID)
	payload := func(v []string) (meeting.Body, error) {
		n, err := parseDirective(c, n, v)
		switch v[typeIndex] {
		case pledged:
			return meeting.PledgeGiven{NewDirective: n}, err
		case carried:
			if err == nil && v[originIndex] == "" {
				err = &dialog.FieldError{Field: originIndex, Err: &meeting.Refusal{Why: meeting.ErrEmpty}}
			}
			return carryOverPayload(n, v[originIndex]), err
		}
		return meeting.DirectiveGiven{NewDirective: n, With: v[helpersIndex]}, err
	}
	title, draft := c.T(text.DirectiveAdd), cmp.Or(typed, c.Draft(ui.DirectiveDraftKey))
	if section == "" {
		return newDecisionOrActionForm(c, title, key, fields, payload, nil).WithDraft(ui.DirectiveDraftKey, draft)
	}
	return dialog.NewForm(title, fields, c.Explain, func(v []string) (request.Request, error) {
		b, err := payload(v)
		if err != nil {
			return nil, err
		}
		return recordAtEndOfMinutesSection(c, b, key, section, saved(key))
	}).WithDraft(ui.DirectiveDraftKey, draft)
}

// lastDirectiveSpeaker returns the likely author of a new directive (assigned
// work): the last person to speak under an agenda item for giving directives.
// It returns "" if nobody has spoken there. At a congress it also returns ""
// unless such an item is running, because the congress itself then assigns the
// work.
func lastDirectiveSpeaker(m *meeting.Meeting) string {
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

// carryOverPayload returns the event payload that adds n as unfinished work
// from an earlier meeting. The origin parameter names that meeting.
func carryOverPayload(n meeting.NewDirective, origin string) meeting.FollowUpsCarried {
	return meeting.FollowUpsCarried{FollowUps: []meeting.CarriedFollowUp{{NewDirective: n, Origin: origin}}}
}

// editDirectiveForm returns a form that edits the directive (assigned work) x. If x is
// a typed line, its owner and due date follow its words, as they do on the page.
func editDirectiveForm(c *ui.Context, x *meeting.Directive) dialog.Dialog {
	const ownerIndex, dueIndex = 1, 3 // positions in fields
	fields := directiveFields(c, x.NewDirective, x.With)
	if typed := c.Meeting.Wording(meeting.ActionKey(x.ID)).Fact; typed.Text != "" {
		revised := func(v []string) meeting.Fact {
			return editor.ReviseAction(c.Meeting, meeting.Fact{Text: v[0], Owner: x.Owner, Due: x.Due}, typed.Text)
		}
		fields[ownerIndex].DeriveValue = func(v []string) string { return revised(v).Owner }
		fields[dueIndex].DeriveValue = func(v []string) string { return text.FormatISODate(c.Locale, revised(v).Due) }
	}
	return c.NewForm(c.T(text.DirectiveEdit), fields,
		func(v []string) (meeting.Body, error) {
			n, err := parseDirective(c, x.NewDirective, v)
			return meeting.DirectiveChanged{NewDirective: n, With: v[2]}, err
		})
}

// NewAssignmentForm returns a form that asks for the owner and due date of an action.
// assign returns the request that saves them.
func NewAssignmentForm(
	c *ui.Context, action meeting.Fact, assign func(owner, due string) request.Request,
) dialog.Dialog {
	fields := []dialog.Field{ownerField(c, action.Owner), dueDateField(c, action.Due)}
	title := text.Capitalise(c.T(text.LineAssign))
	return dialog.NewForm(title, fields, c.Explain, func(v []string) (request.Request, error) {
		due, err := dates.ParseDueDate(c.Locale, v[1], c.MeetingTime())
		return assign(v[0], due), err
	})
}

// ownerField returns a form field for the owners of an action.
func ownerField(c *ui.Context, owner string) dialog.Field {
	field := dialog.Field{Label: text.DirectiveOwner, Value: owner, Hint: c.T(text.DirectiveOwnerHint)}
	return people.OwnersField(c, field)
}

// directiveFields returns the fields for a directive's text, owner, helpers,
// due date and author, in that order.
func directiveFields(c *ui.Context, n meeting.NewDirective, helpers string) []dialog.Field {
	return []dialog.Field{
		{
			Label: text.DirectiveText, Value: n.Text, Lines: 4, Markup: true, Private: true, Writing: true,
			Hint: c.T(text.DirectiveTextHint), ShortHint: c.T(text.StripDirectiveHint),
		},
		ownerField(c, n.Owner),
		people.OwnersField(c,
			dialog.Field{Label: text.ActionHelpers, Value: helpers, Hint: c.T(text.ActionHelpersHint)}),
		dueDateField(c, n.Due),
		people.NameField(c, dialog.Field{Label: text.DirectiveBy, Value: n.By}),
	}
}

// dueDateField returns a form field for a due date. The initial value is given
// as YYYY-MM-DD. The field's hint shows how the typed text is understood.
func dueDateField(c *ui.Context, due string) dialog.Field {
	return dialog.Field{
		Label:     text.DirectiveDue,
		Value:     text.FormatISODate(c.Locale, due),
		Hint:      c.T(text.DirectiveDueHint, dates.DateExample(c.Locale, c.MeetingTime().Year()+1)),
		Interpret: func(s string) string { return text.DescribeDueDate(c.Lang, c.Locale, s, c.MeetingTime()) },
	}
}

// parseDirective returns n updated with v, the values typed into the fields
// from [directiveFields]. It ignores the field for those who help with the
// work, which n has no place for, so the caller must read that one.
func parseDirective(c *ui.Context, n meeting.NewDirective, v []string) (meeting.NewDirective, error) {
	due, err := dates.ParseDueDate(c.Locale, v[3], c.MeetingTime())
	if err == nil {
		n.Text, n.Owner, n.Due, n.By = v[0], v[1], due, v[4]
	}
	return n, err
}

// directivePage returns p with the list of directives (assigned work). It flags
// unfinished ones that have no owner or no due date, unless the audience can see
// the screen and would take that for criticism of the speaker.
func (d *Screen) directivePage(c *ui.Context, p widget.Page) widget.Page {
	prepared := preparedDirectionsPassages(c)
	p.Intro = append(p.Intro, prepared...)
	switch {
	case len(c.Meeting.Directives) > 0:
	case prepared != nil:
		return p
	default:
		return c.EmptyPage(p, text.DirectivesNone)
	}
	var rows []widget.Row
	open := 0
	placeholder := c.RenderTone(widget.Warning, "?")
	for i, x := range c.Meeting.Directives {
		mark, owner, due := "✓", x.Owner, text.FormatISODate(c.Locale, x.Due)
		if !x.Done {
			open++
			mark = ""
			if (owner == "" || due == "") && !c.VisibleToRoom {
				owner, due = cmp.Or(owner, placeholder), cmp.Or(due, placeholder)
			}
		}
		rows = append(rows, widget.Row{
			Cells: []string{mark, strconv.Itoa(i + 1), text.PlainTextOnOneLine(x.Text), owner, due}, Dim: x.Done,
		})
	}
	p.Summary.Text = c.T(text.ActionsOpen, open, len(rows))
	if gaps := describeGapsInDirectives(c); gaps != "" && !c.VisibleToRoom {
		p.Summary.Outcome = widget.Warning.Span("! " + gaps)
	}
	columns := []widget.Column{
		ui.MarkerColumn, ui.NumberColumn(len(rows)),
		{},
		{Header: c.T(text.DirectiveOwner), WidthDivisor: 4},
		{Header: c.T(text.DirectiveDue), Width: text.DateWidth(c.Locale)},
	}
	x := c.Meeting.Directives[d.directives.Index]
	facts := ui.JoinParts(x.Owner, x.With, text.FormatISODate(c.Locale, x.Due), formatDirectiveSource(c, x))
	p.List = widget.NewTable(columns, rows, d.directives.Index)
	p.Detail = []widget.Passage{fullTextPassage(x.Text), widget.NewPassage(widget.Plain.Span(facts))}
	p.DetailHeight, p.Subject = 4, x.ID
	return p
}

// describeGapsInDirectives reports how many unfinished directives have no owner, and
// how many have no due date. It returns "" if all have both.
func describeGapsInDirectives(c *ui.Context) string {
	unowned, undated := 0, 0
	for _, x := range c.Meeting.Directives {
		if !x.Done && x.Owner == "" {
			unowned++
		}
		if !x.Done && x.Due == "" {
			undated++
		}
	}
	var gaps []string
	if unowned > 0 {
		gaps = append(gaps, c.T(text.ActionsUnowned, unowned))
	}
	if undated > 0 {
		gaps = append(gaps, c.T(text.ActionsUndated, undated))
	}
	return ui.JoinParts(gaps...)
}

// ToControlStrip implements [ui.StripScreen]. The text of a directive (assigned
// work) is the secretary's paraphrase, so the strip hides it like a note. It
// also omits how many directives are open, and does not tell the speaker that
// there are none. During a speech, it offers only the keys that add and show
// directives, because F4 ends the speech and its label leaves little room.
func (d *Screen) ToControlStrip(c *ui.Context) widget.ControlStrip {
	p := d.Page(c)
	if d.tabs.Index == directivesTab && len(c.Meeting.Directives) > 0 {
		fullRow := p.List.Row
		p.Summary = widget.Summary{}
		p.List.Row = func(i int) widget.Row {
			x, markAndNumber := c.Meeting.Directives[i], fullRow(i).Cells[:2:2]
			hidden := c.T(text.StripHidden, len(strings.Fields(x.Text)))
			return widget.Row{Cells: append(markAndNumber, hidden, x.Owner, text.FormatISODate(c.Locale, x.Due))}
		}
	}
	s := p.ToControlStrip(c.Frame, c.T(ui.ScreenNames[ui.DecisionsScreen]))
	if d.tabs.Index == directivesTab && len(c.Meeting.Directives)+len(c.Meeting.Ceremony.Directions) == 0 {
		s.Line = c.RenderTone(widget.Faint, c.T(text.StripAddDirective))
	}
	if d.tabs.Index == directivesTab && c.Meeting.Speaking() != nil {
		s.Keys = []string{"+", "f2"}
	}
	return s
}

// DirectivesScreen is the part of [Screen] that lists and edits directives
// (assigned work). It is for a person who helps the secretary from another
// device.
type DirectivesScreen struct{ *Screen }

// Actions returns the actions that add and edit directives.
func (s DirectivesScreen) Actions(c *ui.Context) []ui.Action { return s.directiveActions(c) }

// Page returns the list of directives.
func (s DirectivesScreen) Page(c *ui.Context) widget.Page { return s.directivePage(c, widget.Page{}) }
