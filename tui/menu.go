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
	if a.inMeeting() {
		a.selectElectionInView(a.screenContext())
	}
	if a.inMeeting() && !a.screens.shows(ui.AgendaScreen) {
		a.screens.agenda.Seek(a.ledger.M, meeting.Finding{ID: a.selectedAgendaItemID(a.screenContext())})
	}
	a.dialogs.Open(a.currentMenu().Dialog())
	return nil
}

// currentMenu returns a menu of every command, starting with those of the current screen.
func (a *App) currentMenu() *menu.Menu {
	c := a.screenContext()
	m := menu.New(menu.Context{
		Frame:   c.Frame,
		MayShow: func(row string) bool { return !c.VisibleToRoom || !a.quotesSecret(row) },
	})
	if !a.inMeeting() {
		m.AddInView(menu.AnyScreen, menu.Meeting, a.home.Actions(c))
		m.AddGlobal(a.groupedHomeActions())
		m.AddUnavailable(nil)
		return m
	}
	if s := a.screens.correction; s != nil {
		m.AddInView(menu.AnyScreen, menu.Meeting, s.Actions(c))
		m.AddGlobal(a.groupedGlobalActions(c))
		return m
	}
	group := menu.GroupOfScreen(a.screens.index)
	if a.showsEditor() {
		group = menu.Minutes
	}
	inView := a.screens.current().Actions(c)
	if skip := a.skipAction(c); skip.Keys != nil { // it acts on the selected item
		inView = slices.Insert(inView, min(1, len(inView)), skip)
	}
	m.AddInView(a.screens.index, group, inView)
	m.AddScreen(a.screens.index, ui.AllActions(a.screens.current(), c))
	m.AddGlobal(a.groupedGlobalActions(c))
	for i, s := range a.screens.all {
		switch {
		case i != a.screens.index && !ui.OffersScreen(a.ledger.M, i):
		case i == ui.VoteScreen:
			m.AddScreen(i, a.voteScreenActions(c))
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
	onCall(t, func(r menu.ShowList) { a.switchScreen(r.Screen, ""); ui.SelectTab(a.screens.current(), r.Tab) })
	onRun(t, func(r menu.Run) tea.Cmd {
		if r.Screen == ui.VoteScreen {
			a.showSelectedVote(a.screenContext())
		}
		if r.Screen != menu.AnyScreen && !a.isMarkingPaper(a.screenContext()) {
			a.leaveEditorTemporarily(interruptedByCommand, func() { a.screens.index = r.Screen })
		}
		cmd := a.handle(r.Action.Do())
		r.FocusSoughtPart(a.screenContext(), a.dialogs.Top())
		return cmd
	})
}
