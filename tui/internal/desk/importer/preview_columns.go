package importer

import (
	"cmp"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/roster"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// This file lets the user say what a column contains.

// meaningKeys lists the keys that choose the meaning of a column. There is one
// key for each element of [roster.Meanings], in the same order.
const meaningKeys = "1234567890dv"

// canChangeColumns reports whether the user can say what the selected column contains. She cannot in a list
// that a command has already imported.
func (v *preview) canChangeColumns() bool {
	return v.column < len(v.plan.Roster.Columns) && !v.isChecking()
}

// needsMeaning reports whether the user has yet to say what the selected column contains, or which
// column has the members.
func (v *preview) needsMeaning() bool {
	columns := v.plan.Roster.Columns
	return v.canChangeColumns() && (v.memberColumn() < 0 || v.plan.Leaves(columns[v.column]))
}

// meaningPicker returns the list of meanings for the selected column. Each option shows the key that
// chooses it without the list.
func (v *preview) meaningPicker(f widget.Frame) dialog.Dialog {
	column := v.plan.Roster.Columns[v.column]
	leave := request.Call(func() {
		v.leaveColumn()
		v.warned = v.plan.Leaves(column) // this answer replaces the first of the two presses that accept a loss
	})
	options := []dialog.Option{{Label: f.T(text.RosterKeepColumn), Result: leave}}
	for i, m := range roster.Meanings {
		key := meaningKeys[i : i+1]
		options = append(options, dialog.Option{
			Label: name.Capitalise(f.T(v.meaningLabel(m.Meaning, m.Short))), Detail: key, Keywords: key,
			Result: ui.WithContext(func(*ui.Context) request.Request { return v.setColumnMeaning(m.Meaning) }),
		})
	}
	return dialog.NewPick(f.T(text.RosterMeans, cmp.Or(column.Title, roster.ColumnName(column.At+1))), options, nil)
}

// meaningLabel returns the words for a meaning, such as "owner" for the members of a block of flats. It
// returns usual if the weighting of the votes does not change them.
func (v *preview) meaningLabel(meaning roster.Meaning, usual lang.Text) lang.Text {
	switch measure := v.plan.Weighting.Measure; {
	case meaning == "unit" && measure == meeting.FloorArea:
		return roster.OwnerWords
	case meaning == "office" && measure == meeting.FloorArea:
		return roster.FlatWords
	case meaning == votesMeaning && measure != meeting.OneVoteEach:
		return text.Measures[measure]
	}
	return usual
}

// setColumnMeaning sets what the column under the cursor contains, such as
// phone numbers. It returns the request that refreshes the preview.
func (v *preview) setColumnMeaning(meaning roster.Meaning) request.Request {
	if !v.canChangeColumns() {
		return nil
	}
	updated, err := v.withColumnMeaning(v.plan.Roster.Columns[v.column], meaning)
	if err != nil {
		return request.Error{Err: err}
	}
	return v.refresh(updated)
}
