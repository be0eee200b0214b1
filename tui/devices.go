package tui

import (
	"time"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/dialog"
	"thuky/tui/internal/ui"
)

// Devices lets other devices in the building take part in the meeting that is open. What it returns is handled as a screen's answer is.
type Devices interface {
	// Actions work on every screen, but not in a rehearsal.
	Actions(*ui.Context) []ui.Action
	// Follow is called after every message while a meeting is open for the record, and Leave once it no longer is.
	Follow(*ui.Context) request.Request
	Leave(*ui.Context) request.Request
	// Waiting is who is yet to be let in, and the question whether to; nil where nobody is.
	Waiting(*ui.Context) (who string, ask dialog.Dialog)
	// Helpers names who enters something there now, by their seats.
	Helpers() map[string]string
	// Connected says who is here, for the header; empty where nobody gets in.
	Connected(*ui.Context) string
	// Kept is what is to stand beside the record, under HostKey and GuestsKey.
	Kept() map[string]string
}

// The drafts of Devices.
const (
	HostKey   = "host"
	GuestsKey = "guests"
)

// LastWords is how long after the meeting a note may still be finished at another device.
const LastWords = 5 * time.Minute

// Share makes this machine one of several that write the record, unless it is already. It stays so: what a device has sent may still come
// once that has gone.
type Share struct{ Others }

// IsRequest implements [request.Request].
func (Share) IsRequest() {}

// followDevices has them follow the meeting, and keeps what has changed of them.
func (a *App) followDevices() tea.Cmd {
	if !a.inMeeting() || a.rehearsal != nil || a.opts.Devices == (noDevices{}) {
		return nil
	}
	return tea.Batch(a.handle(a.opts.Devices.Follow(a.context())), a.saveAside())
}

// noDevices stands in where none can take part.
type noDevices struct{}

func (noDevices) Actions(*ui.Context) []ui.Action             { return nil }
func (noDevices) Follow(*ui.Context) request.Request          { return nil }
func (noDevices) Leave(*ui.Context) request.Request           { return nil }
func (noDevices) Waiting(*ui.Context) (string, dialog.Dialog) { return "", nil }
func (noDevices) Helpers() map[string]string                  { return nil }
func (noDevices) Connected(*ui.Context) string                { return "" }
func (noDevices) Kept() map[string]string                     { return nil }
