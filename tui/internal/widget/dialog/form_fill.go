package dialog

import (
	"slices"

	"thuky/meeting/lang"
	"thuky/tui/internal/text"
)

// Fill replaces the text of the field with the given ID, which must exist, and gives it the focus.
// It returns fm.
func (fm *Form) Fill(id text.FieldID, value string) *Form {
	fm.take(slices.IndexFunc(fm.fields, func(fd Field) bool { return fd.ID == id }), Offer{Value: value})
	return fm
}

// Propose is like [Form.Fill], but selects the text, so that typing replaces it.
func (fm *Form) Propose(id text.FieldID, value string) {
	fm.Fill(id, value).selected = value != ""
}

// fieldOfLine returns the index of the field that the focused line [Reading.BelongsTo], or -1.
func (fm *Form) fieldOfLine() int {
	label := fm.reading().BelongsTo
	return slices.IndexFunc(fm.fields, func(fd Field) bool { return label != lang.Text{} && fd.Label == label })
}

// passLineOn moves the focused line and the focus to any [Form.fieldOfLine], as if it had been typed there.
func (fm *Form) passLineOn() {
	if at := fm.fieldOfLine(); at >= 0 {
		typed := fm.values()[fm.focus]
		fm.inputs[fm.focus].setValue(fm.fields[fm.focus].Value)
		fm.take(at, Offer{Value: typed})
		fm.selected = false
	}
}

// WasAnswered reports whether the user has changed or retyped the field with the given ID. Passing it with
// Enter does not count. It reports false for a nil form; see [Form.HasVisited].
func (fm *Form) WasAnswered(id text.FieldID) bool {
	if fm == nil {
		return false
	}
	at := slices.IndexFunc(fm.fields, func(fd Field) bool { return fd.ID == id })
	return at >= 0 && (fm.values()[at] != fm.fields[at].Value || fm.histories[at].isRetyped)
}
