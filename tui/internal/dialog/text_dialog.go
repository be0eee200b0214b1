package dialog

import (
	"strings"

	"thuky/meeting/markup"
)

// A TextDialog is a [Dialog] of another package that edits several lines of text.
type TextDialog interface {
	Dialog
	// Text returns the text as it is being typed.
	Text() string
}

// PasteAsMarkup converts a paste to the grammar of the minutes, and makes it safe
// to store and draw. It keeps a space or the line breaks at each end.
func PasteAsMarkup(content string) string {
	// tmux sends each "\r\n" as "\r\r", which would split a table at every row.
	if strings.Contains(content, "\t") && strings.Count(content, "\r") == 2*strings.Count(content, "\r\r") {
		content = strings.ReplaceAll(content, "\r\r", "\r")
	}
	return pasteForText(markup.Paste(cleanPaste(content)))
}

// TypedText returns the text of a key without invisible characters.
func TypedText(s string) string { return pasteForLine(s) }
