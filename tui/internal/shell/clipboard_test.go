package shell_test

import (
	"errors"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/input"
	"thuky/tui/internal/widget/request"
)

func TestPaste_UsesOwnCopyOnlyIfSystemRefusedIt(t *testing.T) {
	errNone := errors.New("no clipboard")
	for writeErr, want := range map[error]string{errNone: "Ann Ash", nil: ""} {
		c := input.NewClipboard(func() (string, error) { return "", errNone }, func(string) error { return writeErr })
		if forget, ok := c.Copy("Ann Ash")().(request.Call); ok {
			forget()
		}
		got := ""
		if deliver, ok := c.Paste(func(msg tea.Msg) { got = msg.(tea.PasteMsg).Content })().(request.Call); ok {
			deliver()
		}
		if got != want {
			t.Errorf("after the error %v, it pastes %q, want %q", writeErr, got, want)
		}
	}
}
