package dialog

import (
	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
)

// BusyNotice is a notice that blocks all input while an operation runs. The user
// cannot dismiss it; the code that opened it must close it.
type BusyNotice struct {
	origin
	title, message string
}

// NewBusyNotice returns a blocking notice with a one-line message.
func NewBusyNotice(title, message string) *BusyNotice {
	return &BusyNotice{newOrigin(), title, message}
}

// Update implements [Dialog]. It ignores all input.
func (*BusyNotice) Update(widget.Frame, tea.Msg) (bool, request.Request) { return false, nil }

// View implements [Dialog].
func (w *BusyNotice) View(f widget.Frame) (string, *tea.Cursor) {
	f = f.WithSize(f.W, 3)
	return widget.Box(f, w.title, []string{f.Theme.Warn.Render(w.message)}), nil
}

// Keys implements [Dialog]. There are no keys, so the message takes the place
// of the next-step hint.
func (w *BusyNotice) Keys() (next Key, all []Key) { return Key{Description: lang.Same(w.message)}, nil }

// Traits implements [Dialog].
func (*BusyNotice) Traits() Traits {
	return Traits{BlocksCommands: true, IsOneOff: true, IsAside: true}
}

// Line implements [Dialog]. Characters are ignored.
func (*BusyNotice) Line(bool) (Line, bool) { return Line{}, false }

// Describe implements [Dialog].
func (*BusyNotice) Describe() Content { return Content{Title: OtherTitle} }
