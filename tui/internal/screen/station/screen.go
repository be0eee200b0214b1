package station

import (
	"errors"
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/ui"
)

// Screen wraps a screen for a helper on another device. It offers only the
// actions that the helper's station may perform.
type Screen struct {
	ui.Screen
	AllowedKeys []string // if nil, every key is allowed
}

// Actions returns the allowed actions of the wrapped screen. Navigation is
// always allowed.
func (b Screen) Actions(c *ui.Context) []ui.Action {
	return slices.DeleteFunc(b.Screen.Actions(c), func(a ui.Action) bool {
		kept := a.HideFromHelp || b.AllowedKeys == nil || slices.ContainsFunc(a.Keys, func(key string) bool { return slices.Contains(b.AllowedKeys, key) })
		return !kept || errors.Is(a.Err(), meeting.ErrSeat)
	})
}
