package tui

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/console/history"
	"thuky/tui/internal/console/keyhelp"
	"thuky/tui/internal/console/station"
	"thuky/tui/internal/screen/decisions"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/text"
)

// A Station is a device on which an assistant helps the secretary, for example
// by counting votes. An App that runs for a station shows only the screens for
// the assistant's role.
type Station struct {
	Role          string // limits what may be entered; see meeting.MayEnter
	Name          string // the assistant's name
	ReconnectCode string // lets the device rejoin after a lost connection
	// LegacyName marks a station that an earlier version admitted. That version
	// identified assistants by their ASCII letters alone, so the record does
	// too.
	LegacyName bool
}

// Machine returns the station's name in the meeting record, which is the
// assistant's name reduced to ASCII. If that loses information, a hash is
// appended to keep similar names distinct.
func (s Station) Machine() string {
	isSeparator := func(r rune) bool { return (r < 'a' || r > 'z') && (r < '0' || r > '9') }
	words := strings.FieldsFunc(name.Search(s.Name), isSeparator)
	plain, full := strings.Join(words, "-"), name.Fold(s.Name)
	switch {
	case s.LegacyName:
		return cmp.Or(plain, "guest")
	case plain == strings.ReplaceAll(full, " ", "-"):
		return plain
	}
	sum := sha256.Sum256([]byte(full))
	return strings.TrimPrefix(plain+"-"+hex.EncodeToString(sum[:3]), "-")
}

// eventSource returns the label "role/machine" that marks the events entered on
// this device. It is stored in [meeting.Event.Seat].
func (s Station) eventSource() string { return s.Role + "/" + s.Machine() }

// stationScreens returns the indexes of the screens for the station's role.
func (a *App) stationScreens() []int {
	if a.opts.Station.Role == meeting.NotesSeat {
		return []int{ui.SpeakersScreen, ui.DecisionsScreen}
	}
	return []int{ui.VoteScreen}
}

// hasScreen reports whether the screen at index can be opened. Only a station
// is limited to some of the screens.
func (a *App) hasScreen(index int) bool {
	return a.opts.Station == nil || slices.Contains(a.stationScreens(), index)
}

// restrictToStation replaces a station's screens with versions that allow only
// the work of its role. It does nothing for the secretary.
func (a *App) restrictToStation() {
	if a.opts.Station == nil {
		return
	}
	restrict := func(index int, screen ui.Screen, keys ...string) {
		a.screens.all[index] = station.Screen{Screen: screen, AllowedKeys: keys}
	}
	if a.opts.Station.Role == meeting.NotesSeat {
		restrict(ui.SpeakersScreen, a.screens.all[ui.SpeakersScreen], "ctrl+n")
		restrict(ui.DecisionsScreen, decisions.DirectivesScreen{Screen: a.screens.decisions}, "+", "enter")
	} else {
		count := &vote.TellerScreen{
			Screen: a.screens.vote, SecondCount: a.opts.Station.Role == meeting.TellerSeat, Teller: a.opts.Station.Name,
		}
		restrict(ui.VoteScreen, count)
	}
	a.screens.index = a.stationScreens()[0]
}

// stationActions returns the actions that work on every screen of a station.
func (a *App) stationActions(c *ui.Context) []ui.Action {
	onVoteScreen := a.screens.shows(ui.VoteScreen)
	out := []ui.Action{
		appAction(text.HelpName, a.openHelp, keyhelp.HelpKey, "?"), a.undo.Action(c, a.screens.vote, onVoteScreen),
		history.RedoAction(c, a.screens.vote, onVoteScreen),
	}
	if screens := a.stationScreens(); len(screens) > 1 {
		out = append(out, appAction(text.ScreenOn, a.screenStepper(1), "tab"),
			appAction(text.ScreenBack, a.screenStepper(-1), "shift+tab"))
		for _, index := range screens {
			show := func() tea.Cmd { a.switchScreen(index, ""); return nil }
			out = append(out, appAction(text.ScreenGo.With(ui.ScreenNames[index]), show, strconv.Itoa(index+1)))
		}
	}
	return append(out,
		appAction(text.LanguageName, a.switchLanguage, "ctrl+l"), appAction(text.ThemeName, a.chooseTheme),
		// Ctrl+C does not quit here, because people press it to copy the code.
		appAction(text.StationLeave, func() tea.Cmd { return tea.Quit }, "ctrl+q"),
	)
}

// stationLabel returns the station's role and the assistant's name, for the
// footer.
func (a *App) stationLabel() string {
	s := a.opts.Station
	return text.Capitalise(a.t(text.DeviceRoles[s.Role])) + " · " + name.Normalize(s.Name)
}
