package tui

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/stored"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Devices lets other devices in the building, such as an assistant's laptop,
// take part in the open meeting. Several of its methods return a request, which
// App carries out as it would a request from a screen.
type Devices interface {
	// Actions returns commands for every screen. They are disabled during a
	// rehearsal.
	Actions(*ui.Context) []ui.Action
	// Follow is called after every message while a meeting is open, except
	// during a rehearsal.
	Follow(*ui.Context) request.Request
	// Leave is called when the user leaves the meeting or starts a rehearsal.
	Leave(*ui.Context) request.Request
	// WaitingGuest returns the name of a person who is waiting to join, and a
	// dialog that asks whether to admit them. The dialog is nil if nobody is
	// waiting.
	WaitingGuest(*ui.Context) (who string, ask dialog.Dialog)
	// Helpers returns the names of the assistants who are now entering data,
	// keyed by device.
	Helpers() map[string]string
	// HasViewers reports whether an invited browser is showing the slides.
	HasViewers() bool
	// ConnectedText returns the header's list of connected people, or "" if
	// no device can connect.
	ConnectedText(*ui.Context) string
	// Drafts returns the values to save under HostDraftKey and GuestsDraftKey.
	Drafts() map[string]string
}

// The keys under which the state of [Devices] is saved for a restart: the
// server's address and the invited guests.
const (
	HostDraftKey   = stored.HostKey
	GuestsDraftKey = stored.GuestsKey
)

// NoteGracePeriod is how long after a meeting closes an assistant may still
// finish a note on another device.
const NoteGracePeriod = 5 * time.Minute

// ShareRecord is a request that makes App watch for events which other devices
// add to the meeting record. It has no effect if App is watching already.
// Watching cannot be turned off again, because an event may still arrive after
// the device that sent it has disconnected.
type ShareRecord struct{ Peers }

// IsRequest implements [request.Request].
func (ShareRecord) IsRequest() {}

// syncDevices brings the connected devices up to date with the open meeting. It
// also saves the server's address and guest list if they have changed.
func (a *App) syncDevices() tea.Cmd {
	if !a.screens.IsOpen() || a.rehearsal != nil || a.opts.Devices == (noDevices{}) {
		return nil
	}
	return tea.Batch(a.handle(a.opts.Devices.Follow(a.screenContext())), a.autosave())
}

// noDevices is the Devices that App uses if no device can take part.
type noDevices struct{}

func (noDevices) Actions(*ui.Context) []ui.Action                  { return nil }
func (noDevices) Follow(*ui.Context) request.Request               { return nil }
func (noDevices) Leave(*ui.Context) request.Request                { return nil }
func (noDevices) WaitingGuest(*ui.Context) (string, dialog.Dialog) { return "", nil }
func (noDevices) Helpers() map[string]string                       { return nil }
func (noDevices) HasViewers() bool                                 { return false }
func (noDevices) ConnectedText(*ui.Context) string                 { return "" }
func (noDevices) Drafts() map[string]string                        { return nil }
