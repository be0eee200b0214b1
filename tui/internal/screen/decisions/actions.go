package decisions

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/meeting/name"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// actionCommands returns the key bindings of the tab for actions (assigned
// work). The tab also lists commitments and work left over from earlier
// meetings.
func (d *Screen) actionCommands(c *ui.Context) []ui.Action {
	find := ui.TypeToSearchAction(text.FindRow, func() *dialog.Pick {
		label := func(x *meeting.Action) string { return x.Text }
		return ui.RowPicker(c, &d.actionCursor, c.Meeting.Actions, label).Private()
	})
	moves := append(d.actionCursor.MoveActions(c, len(c.Meeting.Actions)), find)
	moves = append(prepareDirectionsActions(c), moves...)
	if len(c.Meeting.Actions) > 0 || slices.ContainsFunc(c.Meeting.Speeches, c.Meeting.GivesDirections) {
		moves = append(showDirectionsActions(c), moves...)
	}

	canAdd := func() error {
		probe := meeting.NewAction{ID: "probe", Text: "?"}
		if c.Meeting.Check(carryOverPayload(probe, "?"), c.Now) == nil {
			return nil // carried-over work can be entered before the meeting
		}
		return c.Meeting.Check(meeting.ActionGiven{NewAction: probe}, c.Now)
	}
	add := ui.DialogAction([]string{"+"}, text.ActionAdd, canAdd, func() dialog.Dialog {
		return AddActionForm(c)
	}).AsStep(due.Step{Duty: due.NoteAction})
	if len(c.Meeting.Actions) == 0 {
		return append([]ui.Action{add}, moves...)
	}

	x := c.Meeting.Actions[d.actionCursor.Index]
	changed := x.NewAction
	changed.Text += "."
	canEdit := c.CheckFunc(meeting.ActionChanged{NewAction: changed})
	form := func() dialog.Dialog { return editActionForm(c, x) }
	if decision := c.Meeting.Decision(x.Decision); decision != nil {
		canEdit = c.CheckFunc(assignmentProbe(c, decision))
		form = func() dialog.Dialog { return assignDecisionForm(c, decision) }
	}

	done := c.RecordAction([]string{"space"}, text.ActionFinish,
		meeting.ActionDone{Action: x.ID, Done: !x.Done})
	if x.Done {
		done.Command = text.ActionReopen
	}

	remove := c.RecordAction([]string{"-"}, text.RowRemove, meeting.ActionStruck{Action: x.ID}).
		OnRowOf(text.ActionRows, x.Text)
	if isPartOfAddress(c, x) {
		remove.Command, remove.RowKind = text.DirectionUnmark, nil
		remove.Do = func() request.Request { return ui.UnmarkAction{Action: x.ID} }
	}

	return append([]ui.Action{
		add,
		ui.DialogAction([]string{"enter", "ctrl+e"}, text.RowEdit, canEdit, form).
			AsForm(ui.RowForm).OnRowOf(text.ActionRows, x.Text),
		done.OnSelection(),
		remove,
	}, moves...)
}

// isPartOfAddress reports whether x is a paragraph that the secretary typed in an address. It may be praise,
// which belongs in the minutes although it is no action.
func isPartOfAddress(c *ui.Context, x *meeting.Action) bool {
	key := meeting.ActionKey(x.ID)
	return c.Device == "" && c.Meeting.IsTypedLine(key) && c.Meeting.SpeakerOfDirection(key) != ""
}

// formatActionSource describes the origin of the assigned work x. It says
// who assigned the work, whether it is a commitment, and from which earlier
// meeting, if any, it was carried over.
func formatActionSource(c *ui.Context, x *meeting.Action) string {
	var parts []string
	if by := c.Meeting.AssignerOf(x); by != "" {
		parts = append(parts, by)
	}
	if x.Pledge {
		parts = append(parts, c.T(text.PledgeSection))
	}
	if x.Origin != "" {
		parts = append(parts, x.Origin)
	}
	return strings.Join(parts, "; ")
}

// AddActionForm returns a form that adds an action, with every detail.
func AddActionForm(c *ui.Context) dialog.Dialog { return actionForm(c, "", Place{}) }

// A Place says where in the minutes a form adds an action. If it is zero, the form may ask for an item.
type Place struct {
	Section meeting.SectionID
	Saved   func(meeting.EntryKey) request.Request // returns the request to handle once the action is saved

	Paragraph     string          // the text above the cursor, which the form offers; may be empty
	MarkParagraph request.Request // replaces the form if the secretary takes that offer
}

// NewPlacedActionForm returns a form that adds an action at the end of a section
// of the minutes: an instruction, a commitment, or work from an earlier meeting.
func NewPlacedActionForm(c *ui.Context, at Place) dialog.Dialog { return actionForm(c, "", at) }

// actionForm returns the form of [NewPlacedActionForm]. If typed is not empty,
// it is the text of the action, and the form starts at the owner.
func actionForm(c *ui.Context, typed string, at Place) dialog.Dialog {
	section := at.Section
	item := c.Meeting.RunningItem()
	if section != "" {
		item = c.Meeting.Item(section.AgendaItemID())
	}

	n, lastOrigin := meeting.NewAction{ID: c.NewID(), By: lastActionSpeaker(c.Meeting, item)}, ""
	if last := len(c.Meeting.Actions) - 1; last >= 0 {
		lastOrigin = c.Meeting.Actions[last].Origin
	}
	q, actionType := newActionQuestions(c, n, ""), actionTypeQuestion(c)
	origin := ui.TextQuestion(text.ActionOrigin, lastOrigin, c.T(text.ActionOriginTip),
		func(a *actionAnswers) *string { return &a.origin })
	origin.ShowIf = ui.FromAnswers(func(a actionAnswers) bool { return a.kind == carriedAction }, actionType)
	q.helpers.ShowIf = ui.FromAnswers(func(a actionAnswers) bool { return a.kind == givenAction }, actionType)
	q.wording.SkipInitialFocus = typed != ""
	if at.Paragraph != "" {
		q.wording.TextBox.Guesses = dialog.FixedGuesses([]string{at.Paragraph})
		q.wording.TextBox.OnGuess = at.MarkParagraph
	}
	questions, key := append(q.all(), actionType, origin), meeting.ActionKey(n.ID)
	payload := func(a actionAnswers) (meeting.Body, error) {
		n, err := a.applyTo(c, n)
		switch a.kind {
		case pledgedAction:
			return meeting.PledgeGiven{NewAction: n}, err
		case carriedAction:
			if err == nil && a.origin == "" {
				err = origin.Refuse(&meeting.Refusal{Why: meeting.ErrEmpty})
			}
			return carryOverPayload(n, a.origin), err
		}
		return meeting.ActionGiven{NewAction: n, With: a.helpers}, err
	}
	draftKey := actionDraftKey(c, section)
	title, draft := c.T(text.ActionAdd.Label), cmp.Or(typed, c.Draft(draftKey))
	if section == "" {
		return newDecisionOrActionForm(c, title, key, questions, payload, nil).WithDraft(draftKey, draft)
	}
	submit := func(a actionAnswers) (request.Request, error) {
		b, err := payload(a)
		if err != nil {
			return nil, err
		}
		return recordAtEndOfMinutesSection(c, b, key, section, at.Saved(key))
	}
	return ui.QuestionForm(c.Explain, title, questions, actionAnswers{}, submit).WithDraft(draftKey, draft)
}

// lastActionSpeaker returns the likely author of a new action under the agenda item, which may be
// nil: the last person to speak there. It returns "" unless the item is for directions.
func lastActionSpeaker(m *meeting.Meeting, it *meeting.Item) (by string) {
	if it == nil || it.Type != meeting.Directing {
		return ""
	}

	var last time.Time
	for _, s := range m.Speeches {
		if s.Item != it.ID || s.Withdrawn || len(s.Spans) == 0 {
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
func carryOverPayload(n meeting.NewAction, origin string) meeting.FollowUpsCarried {
	return meeting.FollowUpsCarried{FollowUps: []meeting.CarriedFollowUp{{NewAction: n, Origin: origin}}}
}

// editActionForm returns a form that edits the action x. If x is
// a typed line, its owner and due date follow its words, as they do on the page.
func editActionForm(c *ui.Context, x *meeting.Action) dialog.Dialog {
	q := newActionQuestions(c, x.NewAction, x.With)
	if typed := c.Meeting.Wording(meeting.ActionKey(x.ID)).Fact; typed.Text != "" {
		revised := ui.FromAnswers(func(a actionAnswers) meeting.Fact {
			reworded := meeting.Fact{Text: a.wording, Owner: x.Owner, Due: x.Due}
			return editor.NewActionReader(c.Meeting).Revise(reworded, typed.Text)
		}, q.wording)
		q.owner.DeriveValue = func(v []string) string { return revised(v).Owner }
		q.due.DeriveValue = func(v []string) string { return text.FormatISODate(c.Locale, revised(v).Due) }
	}
	payload := func(a actionAnswers) (meeting.Body, error) {
		n, err := a.applyTo(c, x.NewAction)
		return meeting.ActionChanged{NewAction: n, With: a.helpers}, err
	}
	return ui.EventForm(c, c.T(text.ActionEdit), q.all(), actionAnswers{}, payload)
}

// NewAssignmentForm returns a form that asks for the owner and due date of an action.
// assign returns the request that saves them.
func NewAssignmentForm(
	c *ui.Context, action meeting.Fact, assign func(owner, due string) request.Request,
) *dialog.Form {
	questions := []actionQuestion{ownerQuestion(c, action.Owner), dueDateQuestion(c, action.Due, action.Text)}
	if owner := label.PossibleOwner(c.Meeting, action.Text); owner != "" {
		questions[0].TextBox.Guesses = dialog.FixedGuesses([]string{owner})
	}

	submit := func(a actionAnswers) (request.Request, error) {
		due, err := a.dueDate(c)
		return assign(a.owner, due), err
	}
	return ui.QuestionForm(c.Explain, name.Capitalise(c.T(text.LineAssign)), questions, actionAnswers{}, submit)
}

// actionPage returns p with the list of actions. It flags
// unfinished ones that have no owner or no due date, unless the audience can see
// the screen and would take that for criticism of the speaker.
func (d *Screen) actionPage(c *ui.Context, p widget.Page) widget.Page {
	intro := preparedDirectionsPassages(c)
	if intro == nil && awaitsDirections(c) {
		intro = []widget.Passage{widget.NewPassage(widget.Plain.Span(c.T(text.DirectionsTypeHint)))}
	}
	p.Intro = append(p.Intro, intro...)
	switch {
	case len(c.Meeting.Actions) > 0:
	case intro != nil:
		return p
	default:
		return c.EmptyPage(p, text.ActionsNone)
	}

	var rows []widget.Row
	open := 0
	placeholder := c.RenderTone(widget.Warning, "?")
	for i, x := range c.Meeting.Actions {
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
	if gaps := describeGapsInActions(c); gaps != "" && !c.VisibleToRoom {
		p.Summary.Outcome = widget.Warning.Span("! " + gaps)
	}

	columns := []widget.Column{
		ui.MarkerColumn, ui.NumberColumn(len(rows)),
		{},
		{Header: c.T(text.ActionOwner), WidthDivisor: 4},
		{Header: c.T(text.ActionDue), Width: text.DateWidth(c.Locale)},
	}
	x := c.Meeting.Actions[d.actionCursor.Index]
	facts := ui.JoinParts(x.Owner, x.With, text.FormatISODate(c.Locale, x.Due), formatActionSource(c, x))
	p.List = widget.NewTable(columns, rows, d.actionCursor.Index)
	p.Detail = []widget.Passage{fullTextPassage(x.Text), widget.NewPassage(widget.Plain.Span(facts))}
	if isPartOfAddress(c, x) {
		p.Detail = append(p.Detail, widget.NewPassage(widget.Plain.Span(c.T(text.DirectionUnmarkHint))))
	}
	p.Subject = x.ID
	return p
}

// describeGapsInActions reports how many unfinished actions have no owner, and
// how many have no due date. It returns "" if all have both.
func describeGapsInActions(c *ui.Context) string {
	unowned, undated := 0, 0
	for _, x := range c.Meeting.Actions {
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

// ToControlStrip implements [ui.StripScreen]. The text of an action (assigned
// work) is the secretary's paraphrase, so the strip hides it like a note. It
// also omits how many actions are open, and does not tell the speaker that
// there are none. During a speech, it offers only the keys that add and show
// actions, because F4 ends the speech and its label leaves little room.
func (d *Screen) ToControlStrip(c *ui.Context) widget.ControlStrip {
	p := d.Page(c)
	if d.tabs.Index == actionsTab && len(c.Meeting.Actions) > 0 {
		fullRow := p.List.Row
		p.Summary = widget.Summary{}
		p.List.Row = func(i int) widget.Row {
			x, markAndNumber := c.Meeting.Actions[i], fullRow(i).Cells[:2:2]
			hidden := c.T(text.StripHidden, len(strings.Fields(x.Text)))
			return widget.Row{Cells: append(markAndNumber, hidden, x.Owner, text.FormatISODate(c.Locale, x.Due))}
		}
	}
	s := p.ToControlStrip(c.Frame, c.T(ui.ScreenNames[ui.DecisionsScreen]))
	if d.tabs.Index == actionsTab && len(c.Meeting.Actions)+len(c.Meeting.Ceremony.Directions) == 0 {
		s.Line = c.RenderTone(widget.Faint, c.WithEnterAfterPlus(c.T(text.StripAddAction)))
	}
	if d.tabs.Index == actionsTab && len(c.Meeting.Ceremony.Directions) == 0 && awaitsDirections(c) {
		s.Line = c.RenderTone(widget.Faint, c.T(text.DirectionsTypeHint))
	}
	if d.tabs.Index == actionsTab && c.Meeting.Speaking() != nil {
		s.Keys = []string{"+", "f2"}
	}
	return s
}

// ActionsScreen is the part of [Screen] that lists and edits actions
// (assigned work). It is for a person who helps the secretary from another
// device.
type ActionsScreen struct{ *Screen }

// Actions returns the commands that add and edit actions.
func (s ActionsScreen) Actions(c *ui.Context) []ui.Action { return s.actionCommands(c) }

// Page returns the list of actions.
func (s ActionsScreen) Page(c *ui.Context) widget.Page { return s.actionPage(c, widget.Page{}) }
