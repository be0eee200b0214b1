package ui

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/name"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// AnyLetter matches every letter key when it appears in [Action.Keys].
const AnyLetter = "a…z"

// FindKey is the key that searches a list. While the meeting is open, a letter writes the
// minutes instead, except on a list that takes names.
const FindKey = "ctrl+f"

// IsLetter reports whether key names a single letter, with or without Shift.
// Combining accents may follow the letter.
func IsLetter(key string) bool {
	typed := strings.TrimPrefix(key, "shift+")
	r, size := utf8.DecodeRuneInString(typed)
	return unicode.IsLetter(r) && strings.TrimFunc(typed[size:], unicode.IsMark) == ""
}

// PrivateNoteKey is the key that, typed twice, begins a private note.
const PrivateNoteKey = "/"

// StartsNote reports whether key, pressed outside the editor, begins a line of the
// minutes. A lost PrivateNoteKey would publish the words after it.
func StartsNote(key string) bool { return IsLetter(key) || key == PrivateNoteKey }

// TypedLetter converts the name of a letter key to the text that it types. For
// example, it returns "A" for "shift+a".
func TypedLetter(key string) string {
	if letter, shifted := strings.CutPrefix(key, "shift+"); shifted {
		return strings.ToUpper(letter)
	}
	return key
}

// TypeToSearchAction returns the action that runs when the user types a letter on a
// list, or presses [FindKey]. It builds a searchable picker and opens it with that letter as the
// query. The picker then receives the rest of the text, whose spaces and digits
// would otherwise run commands.
func TypeToSearchAction(label *text.Command, newPicker func() *dialog.Pick) Action {
	open := func(key string) request.Request {
		return OpenDialog{newPicker().WithQuery(TypedLetter(strings.TrimPrefix(key, FindKey)))}
	}
	return Action{
		Keys: []string{AnyLetter, FindKey}, Command: label, HideFromHelp: true, OpensField: true,
		DoKey: open, Do: func() request.Request { return open("") },
	}
}

// FindRowAction returns an action that lets the user find a row of a list by
// typing its name. The first letter opens a [RowPicker].
func FindRowAction[T any](c *Context, cu *Cursor, rows []T, label func(T) string) Action {
	return TypeToSearchAction(text.FindRow, func() *dialog.Pick { return RowPicker(c, cu, rows, label) })
}

// TypeToAddNameAction returns an action that lets the user add a name to a list
// just by starting to type. The first letter opens the dialog that newAddPicker
// returns.
//
// While add is disabled, typing only searches the list, in the dialog that
// newSearchOnlyPicker returns. If the search finds nothing, that dialog
// explains why the name cannot be added.
func TypeToAddNameAction(c *Context, add Action, newAddPicker, newSearchOnlyPicker func() *dialog.Pick) Action {
	return TypeToSearchAction(text.AddByName, func() *dialog.Pick {
		if err := add.Err(); err != nil {
			return newSearchOnlyPicker().WithNoMatchRemark(c.T(text.About, name.Capitalise(c.T(add.Label())),
				c.Explain(err)))
		}
		return newAddPicker()
	})
}

// RowPicker returns a dialog that lists the rows by their labels and moves the
// cursor to the chosen row. It records no event.
func RowPicker[T any](c *Context, cursor *Cursor, rows []T, label func(T) string) *dialog.Pick {
	options := make([]dialog.Option, len(rows))
	for i, row := range rows {
		options[i] = dialog.Option{Label: name.Normalize(label(row)), Result: request.Call(func() { cursor.Index = i })}
	}
	return RowSearchDialog(c, options)
}

// RowSearchDialog returns a searchable dialog that lists the rows of a screen as
// options. It is hidden from the audience if the meeting has a confidential
// agenda item, because any row may belong to that item.
func RowSearchDialog(c *Context, options []dialog.Option) *dialog.Pick {
	picker := dialog.NewPick(c.T(text.FindRow.Label), options, nil).OfPeople(c.Meeting)
	if c.Meeting.HasClosedSession() {
		return picker.Private()
	}
	return picker
}
