package scores

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// The criteria of the scores' screen: the whole list is set anew with every change.

func (s *Screen) criteriaActions(c *ui.Context) []ui.Action {
	n := len(c.Meeting.Criteria)
	id := func(i int) meeting.ID { return c.Meeting.Criteria[i].ID }
	moves := s.criteria.MoveActions(c, n)
	probe := append(slices.Clone(c.Meeting.Criteria), meeting.Criterion{ID: "probe", Name: "?"})
	add := ui.DialogAction([]string{"+"}, text.CriterionAdd, c.CheckFunc(meeting.CriteriaSet{Criteria: probe}),
		func() dialog.Dialog {
			return criterionForm(c, n)
		})
	if n == 0 {
		return append([]ui.Action{add}, moves...)
	}
	at := s.criteria.Index
	changed := slices.Clone(c.Meeting.Criteria)
	changed[at].Name += "."
	return append(append([]ui.Action{
		add,
		ui.DialogAction(
			[]string{"enter", "ctrl+e"}, text.CriterionEdit, c.CheckFunc(meeting.CriteriaSet{Criteria: changed}),
			func() dialog.Dialog { return criterionForm(c, at) },
		),
		c.RecordAction([]string{"-", "delete"}, text.CriterionRemove,
			meeting.CriteriaSet{Criteria: slices.Delete(slices.Clone(c.Meeting.Criteria), at, at+1)}),
	}, s.criteria.ReorderActions(c, n, id, func(before meeting.ID) meeting.Body {
		return meeting.CriteriaSet{Criteria: movedCriterion(c.Meeting.Criteria, at, before)}
	})...), moves...)
}

// movedCriterion puts the criterion at an index before another, or last.
func movedCriterion(all []meeting.Criterion, at int, before meeting.ID) []meeting.Criterion {
	moved := all[at]
	out := slices.Delete(slices.Clone(all), at, at+1)
	to := slices.IndexFunc(out, func(c meeting.Criterion) bool { return c.ID == before })
	if to < 0 {
		to = len(out)
	}
	return slices.Insert(out, to, moved)
}

var criterionKinds = []meeting.CriterionKind{meeting.Basic, meeting.Bonus, meeting.Penalty}

// criterionForm edits the criterion at an index, or adds one or several at the end: each line is one, with its maximum
// behind it where it has one of its own.
func criterionForm(c *ui.Context, at int) dialog.Dialog {
	title, old := text.CriterionAdd, meeting.Criterion{ID: c.NewID()}
	adds := at == len(c.Meeting.Criteria)
	if !adds {
		title, old = text.CriterionEdit, c.Meeting.Criteria[at]
	}
	kinds := ui.Labels(criterionKinds, func(k meeting.CriterionKind) string { return c.T(text.CriterionKinds[k]) })
	lines := 1
	if adds {
		lines = 4
	}
	return c.NewForm(c.T(title), []dialog.Field{
		{Label: text.CriterionName, Value: old.Name, Lines: lines, Table: true},
		{Label: text.CriterionKind, Choices: kinds, Value: c.T(text.CriterionKinds[old.Kind])},
		{Label: text.CriterionMax, Value: text.FormatPoints(c.Lang, old.Max), Hint: c.T(text.CriterionMaxTip)},
	}, func(v []string) (meeting.Body, error) {
		most, err := meeting.ParsePoints(v[2])
		if err != nil {
			return nil, err
		}
		all, kind := slices.Clone(c.Meeting.Criteria), criterionKinds[ui.ChoiceIndex(kinds, v[1])]
		if !adds {
			at := criterionAt(c.Meeting, old.ID) // another machine may have moved it
			if at < 0 {
				return nil, &meeting.Refusal{Why: meeting.ErrUnknown, Details: []any{old.Name}}
			}
			all[at].Name, all[at].Kind, all[at].Max = v[0], kind, most
			return meeting.CriteriaSet{Criteria: all}, nil
		}
		names := ui.NonBlankLines(v[0])
		if len(names) == 0 {
			return nil, &meeting.Refusal{Why: meeting.ErrEmpty}
		}
		for i, line := range names {
			x := meeting.Criterion{ID: old.ID + meeting.ID("-"+strconv.Itoa(i)), Kind: kind}
			x.Name, x.Max = ownMaximum(ui.ListPrefix().ReplaceAllString(line, ""), most)
			all = append(all, x)
		}
		return meeting.CriteriaSet{Criteria: all}, nil
	})
}

// ownMax is a maximum behind a criterion's name: "Công tác chuyên môn (60 điểm)", "… (tối đa 60)", "… : 60", "… | 60".
var ownMax = lazy.Regexp(`^(.*?)[\s:|–-]*(?:\(\s*(?:tối đa|max)?\s*([\d.,]+)\s*(?:điểm|đ)?\s*\)|[:|]\s*(?:tối đa|max)?\s*([\d.,]+)\s*(?:điểm|đ)?)$`)

func ownMaximum(line string, most meeting.Points) (string, meeting.Points) {
	found := ownMax().FindStringSubmatch(line)
	if found == nil || found[1] == "" {
		return line, most
	}
	if own, err := meeting.ParsePoints(found[2] + found[3]); err == nil {
		return found[1], own
	}
	return line, most
}

func (s *Screen) criteriaPage(c *ui.Context, p widget.Page) widget.Page {
	if len(c.Meeting.Criteria) == 0 {
		return c.EmptyPage(p, text.CriteriaNone)
	}
	var rows []widget.Row
	var basic meeting.Points
	for i, x := range c.Meeting.Criteria {
		most := c.T(text.NoMax)
		if x.Max > 0 {
			most = text.FormatPoints(c.Lang, x.Max)
		}
		if x.Kind == meeting.Basic {
			basic += x.Max
		}
		rows = append(rows, widget.Row{
			Cells: []string{strconv.Itoa(i + 1), x.Name, c.T(text.CriterionKinds[x.Kind]), most},
		})
	}
	if basic > 0 { // else none of them has a maximum
		p.Summary.Text = c.T(text.MaxSum, text.FormatPoints(c.Lang, basic))
	}
	columns := []widget.Column{
		ui.NumberColumn(len(rows)), {}, {Width: 12}, {Header: c.T(text.ColMax), Width: 15, AlignRight: true},
	}
	p.List, p.RowName = widget.NewTable(columns, rows, s.criteria.Index), c.Meeting.Criteria[s.criteria.Index].Name
	return p
}

func criterionAt(m *meeting.Meeting, id meeting.ID) int {
	for i, c := range m.Criteria {
		if c.ID == id {
			return i
		}
	}
	return -1
}
