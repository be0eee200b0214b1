package ui

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
)

// AnyLetter matches every letter key when it appears in [Action.Keys].
const AnyLetter = "a…z"

// IsLetter reports whether key names a single letter, with or without Shift.
// Combining accents may follow the letter.
func IsLetter(key string) bool {
	typed := strings.TrimPrefix(key, "shift+")
	r, size := utf8.DecodeRuneInString(typed)
	return unicode.IsLetter(r) && strings.TrimFunc(typed[size:], unicode.IsMark) == ""
}

// TypedLetter returns the text that the letter key types.
func TypedLetter(key string) string {
	if letter, shifted := strings.CutPrefix(key, "shift+"); shifted {
		return strings.ToUpper(letter)
	}
	return key
}

// LetterAction returns the action for letters on a list. It opens the picker
// that build returns, containing the letter. The picker then receives the rest
// of the text, whose spaces and digits would otherwise run commands.
func LetterAction(label lang.Text, build func() *dialog.Pick) Action {
	open := func(key string) request.Request { return OpenDialog{build().WithQuery(TypedLetter(key))} }
	return Action{
		Keys: []string{AnyLetter}, Name: label, HideFromHelp: true,
		DoKey: open, Do: func() request.Request { return open("") },
	}
}

// FindRowAction returns the [LetterAction] that opens a [RowPicker].
func FindRowAction[T any](c *Context, cu *Cursor, rows []T, label func(T) string) Action {
	return LetterAction(text.FindRow, func() *dialog.Pick { return RowPicker(c, cu, rows, label) })
}

// AddByNameAction returns the [LetterAction] of a list to which names are added.
// It opens the picker that adder returns. If add is disabled, it opens the one
// that finder returns, which gives the reason if nothing matches.
func AddByNameAction(c *Context, add Action, adder, finder func() *dialog.Pick) Action {
	return LetterAction(text.AddByName, func() *dialog.Pick {
		if err := add.Err(); err != nil {
			return finder().WithNoMatchRemark(c.T(text.CannotNow, text.Capitalise(c.T(add.Name)), c.Explain(err)))
		}
		return adder()
	})
}

// RowPicker returns a dialog that moves cu to one of rows, which label names.
// It records nothing.
func RowPicker[T any](c *Context, cu *Cursor, rows []T, label func(T) string) *dialog.Pick {
	options := make([]dialog.Option, len(rows))
	for i, row := range rows {
		options[i] = dialog.Option{Label: name.Normalize(label(row)), Result: request.Call(func() { cu.Index = i })}
	}
	return dialog.NewPick(c.T(text.FindRow), options, nil)
}
