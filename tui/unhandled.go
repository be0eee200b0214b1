package tui

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
)

// unhandledError is the panic value for a message that App has no case for.
type unhandledError struct{ msg tea.Msg }

func (e unhandledError) Error() string {
	return fmt.Sprintf("tui: unhandled message of type %T", e.msg)
}

// reportUnhandled panics in a test binary, so that any test that produces msg
// fails. Otherwise it does nothing: a dropped message must not end a meeting.
func reportUnhandled(msg tea.Msg) {
	if testing.Testing() {
		panic(unhandledError{msg})
	}
}

// isBubbleTeaMessage reports whether msg is nil or one of Bubble Tea's own
// messages. App ignores those that it has no use for, such as focus events.
func isBubbleTeaMessage(msg tea.Msg) bool {
	switch msg.(type) {
	case nil:
		return true
	case tea.Cmd:
		return false
	}
	path := reflect.TypeOf(msg).PkgPath()
	return strings.HasPrefix(path, "charm.land/") || strings.HasPrefix(path, "github.com/charmbracelet/")
}
