package tui

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/console/menu"
	"thuky/tui/internal/screen/ui"
)

// openMenu opens the menu of all commands.
//
// On other screens the user cannot see the agenda's cursor, so the agenda's actions
// apply to the current item. Otherwise a note on a closed session could go under a
// public item.
func (a *App) openMenu() tea.Cmd {
	if a.screens.IsOpen() {
		a.screens.SelectElectionInView(a.screenContext())
	}
	if a.screens.IsOpen() && !a.screens.Shows(ui.AgendaScreen) {
		a.screens.Agenda.Seek(a.ledger.M, meeting.Finding{ID: a.screens.SelectedAgendaItemID(a.screenContext())})
	}
	a.dialogs.Open(a.currentMenu().Dialog())
	return nil
}

// currentMenu returns a menu of every command, starting with those of the current screen.
func (a *App) currentMenu() *menu.Menu {
	c := a.screenContext()
	m := menu.New(menu.Context{
		Frame:   c.Frame,
		MayShow: func(row string) bool { return !c.VisibleToRoom || !a.secrets.QuotesSecret(row) },
	})

	if !a.screens.IsOpen() {
		m.AddInView(menu.AnyScreen, menu.Meeting, a.home.Actions(c))
		m.AddGlobal(a.groupedHomeActions())
		m.AddUnavailable(nil)
		return m
	}

	if s := a.screens.Correction; s != nil {
		m.AddInView(menu.AnyScreen, menu.Meeting, s.Actions(c))
		m.AddGlobal(a.groupedGlobalActions(c))
		return m
	}

	group := menu.GroupOfScreen(a.screens.Index)
	if a.screens.ShowsEditor() {
		group = menu.Minutes
	}
	inView := a.screens.Current().Actions(c)
	if skip := a.skipAction(c); skip.Keys != nil { // it acts on the selected item
		inView = slices.Insert(inView, min(1, len(inView)), skip)
	}
	m.AddInView(a.screens.Index, group, inView)

	m.AddScreen(a.screens.Index, ui.AllActions(a.screens.Current(), c))
	m.AddGlobal(a.groupedGlobalActions(c))

	for i, s := range a.screens.All {
		switch {
		case i != a.screens.Index && !ui.OffersScreen(a.ledger.M, i):
		case i == ui.VoteScreen:
			m.AddScreen(i, a.screens.VoteScreenActions(c))
		default:
			m.AddScreen(i, ui.AllActions(s, c))
		}
	}

	m.AddUnavailable(c.Meeting)
	return m
}

// addMenuHandlers adds the requests that open the menu or come from it.
func (a *App) addMenuHandlers(t handlerTable) {
	onRun(t, func(ui.OpenMenu) tea.Cmd { return a.openMenu() })
	onCall(t, func(r menu.ShowList) { a.screens.Switch(r.Screen, ""); ui.SelectTab(a.screens.Current(), r.Tab) })
	onRun(t, func(r menu.Run) tea.Cmd {
		a.screens.ShowForCommand(r.Screen)
		cmd := a.handle(r.Action.Do())
		r.FocusSoughtPart(a.dialogs.Top())
		return cmd
	})
}
