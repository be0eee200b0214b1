package typing

import (
	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/screen/ui"
)

// Write is a request to add Text to the minutes as a paragraph, without moving the focus.
type Write struct{ Text string }

// Edit is a request to open the editor at a new paragraph that starts with Text.
type Edit struct{ Text string }

// Deliver is a request to pass a key to the focus, and not to the line.
type Deliver struct{ Key tea.KeyPressMsg }

// Retype is a request to handle Input as if it were typed next, once any save has finished.
type Retype struct{ Input []tea.Msg }

// Recall is like [Retype] for a line that has waited. The key that caused it has no other effect.
type Recall struct{ Input []tea.Msg }

// Perform is a request to run the action that a line has chosen.
type Perform struct{ Action ui.Action }

// IsRequest implements [request.Request].
func (Write) IsRequest() {}

// IsRequest implements [request.Request].
func (Edit) IsRequest() {}

// IsRequest implements [request.Request].
func (Deliver) IsRequest() {}

// IsRequest implements [request.Request].
func (Retype) IsRequest() {}

// IsRequest implements [request.Request].
func (Recall) IsRequest() {}

// IsRequest implements [request.Request].
func (Perform) IsRequest() {}

// KeysThatType returns the key presses that type s.
func KeysThatType(s string) (keys []tea.Msg) {
	for _, r := range s {
		keys = append(keys, keyFor(r))
	}
	return keys
}

func keyFor(r rune) tea.KeyPressMsg {
	if r == '\n' {
		return tea.KeyPressMsg{Code: tea.KeyEnter}
	}
	return tea.KeyPressMsg{Code: r, Text: string(r)}
}
