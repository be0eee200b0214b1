package device

import (
	"errors"
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
)

// Screen wraps another screen for a person who helps the secretary from another
// device. It offers only the actions that are allowed on that device.
type Screen struct {
	ui.Screen
	AllowedKeys []string // if nil, every key is allowed
}

// Actions returns the allowed actions of the wrapped screen. Navigation is
// always allowed.
func (s Screen) Actions(c *ui.Context) []ui.Action {
	return slices.DeleteFunc(s.Screen.Actions(c), func(a ui.Action) bool {
		return !s.allowsKeyOf(a) || errors.Is(a.Err(), meeting.ErrSeat)
	})
}

// allowsKeyOf reports whether the given action is for navigation or has one of
// s.AllowedKeys.
func (s Screen) allowsKeyOf(a ui.Action) bool {
	if a.HideFromHelp || s.AllowedKeys == nil {
		return true
	}
	return slices.ContainsFunc(a.Keys, func(key string) bool { return slices.Contains(s.AllowedKeys, key) })
}

// Answer implements [ui.AnswerScreen].
func (s Screen) Answer(c *ui.Context, typed string) (ui.Answer, bool) {
	if own, ok := s.Screen.(ui.AnswerScreen); ok {
		return own.Answer(c, typed)
	}
	return ui.Answer{}, false
}
