package dialog

import "thuky/meeting/markup"

// A TextDialog is a [Dialog] of another package that edits several lines of text.
type TextDialog interface {
	Dialog
	// Text returns the text as it is being typed.
	Text() string
}

// PasteAsMarkup converts a paste to the grammar of the minutes, and makes it safe
// to store and draw. It keeps a space or the line breaks at each end.
func PasteAsMarkup(content string) string { return pasteForText(markup.Paste(cleanPaste(content))) }

// TypedText returns the text of a key without invisible characters.
func TypedText(s string) string { return pasteForLine(s) }
