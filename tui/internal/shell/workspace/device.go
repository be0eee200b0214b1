package workspace

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/console/device"
	"thuky/tui/internal/screen/decisions"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// A Device describes an assistant's device.
type Device struct {
	Role          string // see meeting.MayEnter
	Name          string // the assistant's name
	ReconnectCode string
}

// Label returns the device's role and the assistant's name, for the footer.
func (s *Device) Label(f widget.Frame) string {
	return name.Capitalise(f.T(text.DeviceRoles[s.Role])) + " · " + name.Normalize(s.Name)
}

// IsDevice reports whether this is an assistant's device.
func (w *Workspace) IsDevice() bool { return w.Device != nil }

// DeviceScreens returns the indexes of the screens for the device's role.
func (w *Workspace) DeviceScreens() []int {
	if w.Device.Role == meeting.NotesSeat {
		return []int{ui.SpeakersScreen, ui.DecisionsScreen}
	}
	return []int{ui.VoteScreen}
}

// hasScreen reports whether the screen at index can be opened. Only a device
// is limited to some of the screens.
func (w *Workspace) hasScreen(index int) bool {
	return !w.IsDevice() || slices.Contains(w.DeviceScreens(), index)
}

// restrictToDevice replaces a device's screens with versions that allow only
// the work of its role. It does nothing for the secretary.
func (w *Workspace) restrictToDevice() {
	if !w.IsDevice() {
		return
	}
	restrict := func(index int, screen ui.Screen, keys ...string) {
		w.All[index] = device.Screen{Screen: screen, AllowedKeys: keys}
	}
	if w.Device.Role == meeting.NotesSeat {
		restrict(ui.SpeakersScreen, w.All[ui.SpeakersScreen], "ctrl+n")
		restrict(ui.DecisionsScreen, decisions.ActionsScreen{Screen: w.Decisions}, "+", "enter")
	} else {
		count := &vote.TellerScreen{
			Screen: w.Vote, SecondCount: w.Device.Role == meeting.TellerSeat, Teller: w.Device.Name,
		}
		restrict(ui.VoteScreen, count)
	}
	w.Index = w.DeviceScreens()[0]
}
