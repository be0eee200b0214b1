package scores

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// criteriaActions returns the actions of the criteria tab. Each of them records
// the whole new list of criteria.
func (s *Screen) criteriaActions(c *ui.Context) []ui.Action {
	n := len(c.Meeting.Criteria)
	moves := append(s.criteria.MoveActions(c, n),
		ui.FindRowAction(c, &s.criteria, c.Meeting.Criteria, func(x meeting.Criterion) string { return x.Name }))
	probe := append(slices.Clone(c.Meeting.Criteria), meeting.Criterion{ID: "probe", Name: "?"})
	add := ui.DialogAction([]string{"+"}, text.CriterionAdd, c.CheckFunc(meeting.CriteriaSet{Criteria: probe}),
		func() dialog.Dialog { return criterionForm(c, n) })
	if n == 0 {
		return append([]ui.Action{add}, moves...)
	}

	index := s.criteria.Index
	row, changed := c.Meeting.Criteria[index].Name, slices.Clone(c.Meeting.Criteria)
	changed[index].Name += "."
	edit := ui.DialogAction(
		[]string{"enter", "ctrl+e"}, text.RowEdit, c.CheckFunc(meeting.CriteriaSet{Criteria: changed}),
		func() dialog.Dialog { return criterionForm(c, index) },
	).OnRowOf(text.CriterionRows, row)
	remove := c.RecordAction([]string{"-", "delete"}, text.RowRemove,
		meeting.CriteriaSet{Criteria: slices.Delete(slices.Clone(c.Meeting.Criteria), index, index+1)})
	id := func(i int) meeting.ID { return c.Meeting.Criteria[i].ID }
	reorder := s.criteria.ReorderActions(c, text.CriterionRows, row, n, id, func(before meeting.ID) meeting.Body {
		return meeting.CriteriaSet{Criteria: moveCriterion(c.Meeting.Criteria, index, before)}
	})
	return slices.Concat([]ui.Action{add, edit, remove.OnRowOf(text.CriterionRows, row)}, reorder, moves)
}

// moveCriterion returns a copy of the criteria with the one at the given index
// moved. Its new place is just before the criterion with the given ID, or last
// if there is no such ID.
func moveCriterion(criteria []meeting.Criterion, index int, before meeting.ID) []meeting.Criterion {
	moved := criteria[index]
	out := slices.Delete(slices.Clone(criteria), index, index+1)
	to := slices.IndexFunc(out, func(c meeting.Criterion) bool { return c.ID == before })
	if to < 0 {
		to = len(out)
	}
	return slices.Insert(out, to, moved)
}

var criterionKinds = []meeting.CriterionKind{meeting.Basic, meeting.Bonus, meeting.Penalty}

// criterionForm returns a form that edits the scoring criterion at the given
// index. If the index equals the number of criteria, the form adds new ones
// instead, one per line. A line may end with its maximum score.
func criterionForm(c *ui.Context, at int) dialog.Dialog {
	title, old := text.CriterionAdd, meeting.Criterion{ID: c.NewID()}
	adding := at == len(c.Meeting.Criteria)
	if !adding {
		title, old = text.CriterionEdit, c.Meeting.Criteria[at]
	}
	lines, hint := 1, ""
	if adding {
		lines, hint = 4, c.T(text.CriteriaHint)
	}

	type answers struct {
		name, typedMax string
		kind           meeting.CriterionKind
	}
	nameField := dialog.Field{
		Label: text.CriterionName, Value: old.Name, Hint: hint,
		TextBox: dialog.TextBox{Lines: lines, Tabular: true}, Private: adding,
	}
	questions := []ui.Question[answers]{
		ui.TextFieldQuestion(nameField, func(a *answers) *string { return &a.name }),
		ui.ChoiceQuestion(text.CriterionKind, "", criterionKinds, old.Kind, ui.LabelFunc(c, text.CriterionKinds),
			func(a *answers, kind meeting.CriterionKind) { a.kind = kind }),
		ui.TextQuestion(text.CriterionMax, text.FormatPoints(c.Lang, old.Max), c.T(text.LimitHint),
			func(a *answers) *string { return &a.typedMax }),
	}

	return ui.EventForm(c, c.T(title.Label), questions, answers{}, func(a answers) (meeting.Body, error) {
		maxPoints, err := meeting.ParsePoints(a.typedMax)
		if err != nil {
			return nil, err
		}

		criteria := slices.Clone(c.Meeting.Criteria)
		if !adding {
			at := criterionIndex(c.Meeting, old.ID) // another machine may have moved the criterion
			if at < 0 {
				return nil, &meeting.Refusal{Why: meeting.ErrUnknown, Details: []any{old.Name}}
			}
			criteria[at].Name, criteria[at].Kind, criteria[at].Max = a.name, a.kind, maxPoints
			return meeting.CriteriaSet{Criteria: criteria}, nil
		}

		names := ui.NonBlankLines(a.name)
		if len(names) == 0 {
			return nil, &meeting.Refusal{Why: meeting.ErrEmpty}
		}
		for i, line := range names {
			x := meeting.Criterion{ID: old.ID + meeting.ID("-"+strconv.Itoa(i)), Kind: a.kind}
			x.Name, x.Max = parseCriterionLine(ui.TrimListMarker(line), maxPoints)
			criteria = append(criteria, x)
		}
		return meeting.CriteriaSet{Criteria: criteria}, nil
	})
}

// maxSuffixPattern matches a criterion's name followed by its maximum score, as
// in "Công tác chuyên môn (60 điểm)", "… (tối đa 60)", "… : 60" and "… | 60".
var maxSuffixPattern = lazy.Regexp(`^(.*?)[\s:|–-]*(?:` +
	`\(\s*(?:tối đa|max)?\s*([\d.,]+)\s*(?:điểm|đ)?\s*\)|` +
	`[:|]\s*(?:tối đa|max)?\s*([\d.,]+)\s*(?:điểm|đ)?)$`)

// parseCriterionLine splits a typed line into a criterion's name and maximum
// score. If the line does not end with a maximum, it returns the whole line and
// defaultMax.
func parseCriterionLine(line string, defaultMax meeting.Points) (string, meeting.Points) {
	match := maxSuffixPattern().FindStringSubmatch(line)
	if match == nil || match[1] == "" {
		return line, defaultMax
	}
	if maxPoints, err := meeting.ParsePoints(match[2] + match[3]); err == nil {
		return match[1], maxPoints
	}
	return line, defaultMax
}

// criteriaPage returns p with the list of criteria and the sum of the basic
// criteria's maximum scores.
func (s *Screen) criteriaPage(c *ui.Context, p widget.Page) widget.Page {
	if len(c.Meeting.Criteria) == 0 {
		return c.EmptyPage(p, text.CriteriaNone)
	}
	var rows []widget.Row
	var basicTotal meeting.Points
	var decimals text.Decimals
	for _, x := range c.Meeting.Criteria {
		decimals = decimals.Including(x.Max)
	}
	for i, x := range c.Meeting.Criteria {
		if x.Kind == meeting.Basic {
			basicTotal += x.Max
		}
		kind, maximum := c.T(text.CriterionKinds[x.Kind]), formatMaxPoints(c, decimals, x)
		rows = append(rows, widget.Row{Cells: []string{strconv.Itoa(i + 1), x.Name, kind, maximum}})
	}
	if basicTotal > 0 {
		p.Summary.Text = c.T(text.MaxSum, text.FormatPoints(c.Lang, basicTotal))
	}
	columns := []widget.Column{
		ui.NumberColumn(len(rows)), {}, {Width: 12}, {Header: c.T(text.ColMax), Width: 15, AlignRight: true},
	}
	p.List, p.RowName = widget.NewTable(columns, rows, s.criteria.Index), c.Meeting.Criteria[s.criteria.Index].Name
	return p
}

// formatMaxPoints formats the maximum score of x to d decimal places, or says that it has none.
func formatMaxPoints(c *ui.Context, d text.Decimals, x meeting.Criterion) string {
	if x.Max > 0 {
		return d.Format(c.Lang, x.Max)
	}
	return c.T(text.NoMax)
}

// criterionIndex returns the index of the criterion with the given ID in m, or
// -1 if there is none.
func criterionIndex(m *meeting.Meeting, id meeting.ID) int {
	return slices.IndexFunc(m.Criteria, func(x meeting.Criterion) bool { return x.ID == id })
}
