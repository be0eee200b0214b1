package dialog

import (
	"strings"

	"thuky/meeting/markup"
)

// A TextDialog is a [Dialog] that edits several lines of text. Other packages
// implement it.
type TextDialog interface {
	Dialog
	// Text returns the text as it is being typed.
	Text() string
}

// ConvertPasteToMarkup converts pasted text to the Markdown-like markup of the
// minutes, and makes it safe to store and draw. It keeps a space or the line
// breaks at each end.
func ConvertPasteToMarkup(content string) string {
	// tmux sends each "\r\n" as "\r\r", which would split a table at every row.
	if strings.Contains(content, "\t") && strings.Count(content, "\r") == 2*strings.Count(content, "\r\r") {
		content = strings.ReplaceAll(content, "\r\r", "\r")
	}
	return pasteForText(markup.ConvertPastedText(cleanPaste(content)))
}

// CleanTypedText removes invisible characters from s, the text that a key press
// produced. It keeps Unicode joiners, such as the zero-width joiner.
func CleanTypedText(s string) string { return pasteForLine(s) }
