package dialog

import (
	"slices"

	"thuky/meeting/lang"
)

// Fill replaces the text of the field with the given label, which must exist, and gives it the focus.
// It returns fm.
func (fm *Form) Fill(label lang.Text, value string) *Form {
	fm.take(slices.IndexFunc(fm.fields, func(fd Field) bool { return fd.Label == label }), Offer{Value: value})
	return fm
}
