package ui

import (
	"cmp"
	"slices"
	"strconv"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// ConfirmColumns returns a request that opens a form with the proposed columns of t. Saving the
// form calls accept with the chosen columns.
func ConfirmColumns(c *Context, t label.ActionTable, accept func(label.ActionTable) request.Request) request.Request {
	type table = label.ActionTable
	columns := make([]int, len(t.Rows[0]))
	for i := range columns {
		columns[i] = i
	}
	optional := append(slices.Clip(columns), label.NoColumn)
	title := func(column int) string {
		if column == label.NoColumn {
			return c.T(text.TableNoColumn)
		}
		return strconv.Itoa(column+1) + ". " + cmp.Or(t.Rows[0][column], "…")
	}
	task := ChoiceQuestion(text.TableTask, c.T(text.TableHint), columns, t.Task, title,
		func(t *table, i int) { t.Task = i })
	owner := ChoiceQuestion(text.TableOwner, "", optional, t.Owner, title, func(t *table, i int) { t.Owner = i })
	due := ChoiceQuestion(text.TableDue, "", optional, t.Due, title, func(t *table, i int) { t.Due = i })
	task.Private, owner.Private, due.Private = true, true, true
	firstRow := ChoiceQuestion(text.TableFirstRow, "", []bool{true, false}, t.HasHeader,
		BoolLabelFunc(c, text.TableRowIsAction, text.TableRowIsHeader),
		func(t *table, isHeader bool) { t.HasHeader = isHeader })
	mark := func(t table) (request.Request, error) {
		if t.Task == t.Owner || t.Task == t.Due || (t.Owner == t.Due && t.Due != label.NoColumn) {
			return nil, lang.Errorf(nil, text.TableColumnTwice)
		}
		return accept(t), nil
	}
	questions := []Question[table]{task, owner, due, firstRow}
	return OpenDialog{Dialog: QuestionForm(c.Explain, name.Capitalise(c.T(text.MarkTable.Label)), questions, t, mark)}
}
