package typing

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/widget/dialog"
)

// A joinedPaste is a paste whose lines or cells a dialog's field has joined, because it may be an answer.
type joinedPaste struct {
	inField, inMinutes string
}

// notePaste remembers paste if it goes to a field of f, which may join its lines or cells.
func (l *Line) notePaste(c Context, f focus, paste tea.PasteMsg) {
	if !f.HasField || !strings.ContainsAny(strings.TrimSpace(paste.Content), "\r\n\t") {
		return
	}

	inField := dialog.PasteOnOneLine(c.Frame, paste)
	if lines, err := dialog.TextForLine(c.Frame, "", paste); err == nil && inField != "" {
		l.pastes = append(slices.Clip(l.pastes), joinedPaste{inField, strings.TrimSpace(lines)})
	}
}

// withPastedLines returns typed with the lines and cells of each paste that it still has word for word.
func (l *Line) withPastedLines(typed string) string {
	for _, p := range l.pastes {
		typed = strings.Replace(typed, p.inField, p.inMinutes, 1)
	}
	return typed
}
