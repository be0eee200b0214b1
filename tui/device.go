package tui

import (
	"crypto/sha256"
	"encoding/hex"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/name"
	"thuky/tui/internal/console/history"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// A Device is a device on which an assistant helps the secretary, for example
// by counting votes. An App that runs for a device shows only the screens for
// the assistant's role.
type Device struct {
	Role          string // limits what may be entered; see meeting.MayEnter
	Name          string // the assistant's name
	ReconnectCode string // lets the device rejoin after a lost connection
}

// Machine returns the device's name in the meeting record, which is the
// assistant's name reduced to ASCII. If that loses information, a hash is
// appended to keep similar names distinct.
func (s Device) Machine() string {
	isSeparator := func(r rune) bool { return (r < 'a' || r > 'z') && (r < '0' || r > '9') }
	words := strings.FieldsFunc(name.Search(s.Name), isSeparator)
	plain, full := strings.Join(words, "-"), name.Fold(s.Name)
	if plain == strings.ReplaceAll(full, " ", "-") {
		return plain
	}
	sum := sha256.Sum256([]byte(full))
	return strings.TrimPrefix(plain+"-"+hex.EncodeToString(sum[:3]), "-")
}

// eventSource returns the label "role/machine" that marks the events entered on
// this device. It is stored in [meeting.Event.Seat].
func (s Device) eventSource() string { return s.Role + "/" + s.Machine() }

// deviceActions returns the actions that work on every screen of a device.
func (a *App) deviceActions(c *ui.Context) []ui.Action {
	onVoteScreen := a.screens.Shows(ui.VoteScreen)
	out := []ui.Action{
		a.helpAction(), a.undo.Action(c, a.screens.Vote, onVoteScreen),
		history.RedoAction(c, a.screens.Vote, onVoteScreen),
	}
	if screens := a.screens.DeviceScreens(); len(screens) > 1 {
		out = append(out, appAction(text.ScreenOn, a.screens.Stepper(1), "tab"),
			appAction(text.ScreenBack, a.screens.Stepper(-1), "shift+tab"))
		for _, index := range screens {
			show := func() tea.Cmd { a.screens.Switch(index, ""); return nil }
			out = append(out, appAction(text.ScreenGo.With(ui.ScreenNames[index]), show, strconv.Itoa(index+1)))
		}
	}
	return append(out,
		a.preferences.LanguageAction(), a.preferences.ThemeAction(),
		// Ctrl+C does not quit here, because people press it to copy the code.
		appAction(text.DeviceLeave, func() tea.Cmd { return tea.Quit }, "ctrl+q"),
	)
}
