package ui

import (
	"cmp"
	"slices"
	"strconv"

	"thuky/meeting/lang"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// ConfirmColumns returns a request that opens a form with the proposed columns of t. Saving the
// form calls accept with the chosen columns.
func ConfirmColumns(c *Context, t label.ActionTable, accept func(label.ActionTable) request.Request) request.Request {
	columns := make([]string, len(t.Rows[0]))
	for i, cell := range t.Rows[0] {
		columns[i] = strconv.Itoa(i+1) + ". " + cmp.Or(cell, "…")
	}
	optional := append(slices.Clip(columns), c.T(text.TableNoColumn))
	choice := func(column int) string { return optional[(column+len(optional))%len(optional)] }
	roles := []string{c.T(text.TableRowIsHeader), c.T(text.TableRowIsAction)}
	role := roles[1]
	if t.HasHeader {
		role = roles[0]
	}
	fields := []dialog.Field{
		{Label: text.TableTask, Choices: columns, Value: columns[t.Task], Private: true, Hint: c.T(text.TableHint)},
		{Label: text.TableOwner, Choices: optional, Value: choice(t.Owner), Private: true},
		{Label: text.TableDue, Choices: optional, Value: choice(t.Due), Private: true},
		{Label: text.TableFirstRow, Choices: roles, Value: role},
	}
	mark := func(v []string) (request.Request, error) {
		t.Task, t.Owner, t.Due = slices.Index(columns, v[0]), slices.Index(columns, v[1]), slices.Index(columns, v[2])
		t.HasHeader = v[3] == roles[0]
		if t.Task == t.Owner || t.Task == t.Due || (t.Owner == t.Due && t.Due != label.NoColumn) {
			return nil, lang.Errorf(nil, text.TableColumnTwice)
		}
		return accept(t), nil
	}
	return OpenDialog{Dialog: dialog.NewForm(text.Capitalise(c.T(text.MarkTable)), fields, c.Explain, mark)}
}
