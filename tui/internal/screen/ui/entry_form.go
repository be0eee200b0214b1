package ui

import "slices"

// An EntryForm identifies a form that makes an entry, whatever its key or label. A correction
// uses it to open that form again. The zero value is no form.
type EntryForm int

// The forms that corrections open.
const (
	RowForm    EntryForm = iota + 1 // edits the selected member, guest, speech, decision or action
	StatusForm                      // sets the selected member's attendance
	HeadsForm
	VerifiedScoresForm
	OwnScoresForm
	IssuedPapersForm
	TotalsForm
	OutcomeForm // gives a motion its result, or an election its winners without a count
	SettlementForm
)

// AsForm returns a copy of the action with [Action.Form] set to the form that it opens.
func (a Action) AsForm(form EntryForm) Action {
	a.Form = form
	return a
}

// FindForm returns the first action that opens form, and reports whether there is one.
func FindForm(actions []Action, form EntryForm) (Action, bool) {
	if i := slices.IndexFunc(actions, func(a Action) bool { return a.Form == form }); i >= 0 {
		return actions[i], true
	}
	return Action{}, false
}
