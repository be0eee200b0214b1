package dialog

import (
	"slices"

	"thuky/tui/internal/text"
)

// Fill replaces the text of the field with the given ID, which must exist, and gives it the focus.
// It returns fm.
func (fm *Form) Fill(id text.FieldID, value string) *Form {
	fm.take(slices.IndexFunc(fm.fields, func(fd Field) bool { return fd.ID == id }), Offer{Value: value})
	return fm
}
