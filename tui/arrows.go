package tui

import "thuky/tui/internal/screen/ui"

// arrowsSwitchScreens reports whether Left and Right lead to other screens, because the current one has
// no sections for them to select.
func (a *App) arrowsSwitchScreens() bool {
	return a.screens.Shows(ui.AgendaScreen) || a.screens.Shows(ui.SpeakersScreen)
}

// leadsOutOfSight reports whether key is an arrow that would move to a document while the room view is
// shown. The control strip has no space for one.
func (a *App) leadsOutOfSight(key string) bool {
	by := map[string]int{"left": -1, "right": 1}[key]
	switch {
	case by == 0, !a.screens.IsConsoleCovered(), a.screens.IsEditingMinutes():
		return false
	case a.arrowsSwitchScreens():
		return a.screens.Neighbour(by) == ui.MinutesScreen
	}
	return a.screens.Shows(ui.MinutesScreen)
}
