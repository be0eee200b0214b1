package workspace

import (
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/search"
	"thuky/tui/internal/console/checklist"
	"thuky/tui/internal/console/correct"
	"thuky/tui/internal/console/editorpane"
	"thuky/tui/internal/console/menu"
	"thuky/tui/internal/console/projector"
	"thuky/tui/internal/screen/agenda"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/decisions"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/scores"
	"thuky/tui/internal/screen/speakers"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/shell/frame"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// A Host gives a [Workspace] what it needs from the application.
type Host struct {
	// Meeting returns the open meeting, or nil if there is none.
	Meeting func() *meeting.Meeting
	// Context returns the current context for a screen.
	Context func() *ui.Context
	// Frame returns the size, language and terms of the console.
	Frame func() widget.Frame

	Room    *projector.Projector
	Dialogs *dialog.Stack
	Status  *frame.Status
	Device  *Device // nil for the secretary
}

// A Workspace holds the screens of the open meeting, and which of them is shown. Call
// [Workspace.Enter] before using its screens.
type Workspace struct {
	Host

	All        []ui.Screen        // indexed by screen number
	Index      int                // the number of the current screen
	TextPage   int                // how many times PgDn has paged a long text
	Correction *correct.Session   // shown in place of all the screens; nil unless one is under way
	Editor     *editorpane.Editor // shared by the agenda and minutes screens

	// These screens are also in All, where they may be wrapped.
	Agenda      *agenda.Screen
	Speakers    *speakers.Screen
	Nominations *nominations.Screen
	Vote        *vote.Screen
	Decisions   *decisions.Screen
	Checklist   *checklist.Screen

	election meeting.ID // the selected election or award, which the screens share
	running  meeting.ID // the agenda item that was running at the last refresh
	editing  editingState
	intros   []string // the one-time messages already shown, such as projectorIntro
	cache    minutesCache
	public   ui.Memo[*meeting.Meeting]
	used     ui.Memo[[]bool] // see usedScreens
}

// Enter creates the screens of the meeting that has just been opened, and shows the first. intros is the
// result of [Workspace.EncodeIntros] when that meeting was last open.
func (w *Workspace) Enter(pane *editorpane.Editor, intros string) {
	w.reset(pane)
	w.restrictToDevice()
	w.intros = strings.Fields(intros)
	w.selectCurrent(w.Meeting())
}

// GoTo selects what to names, and shows its screen. It presses none of its keys.
func (w *Workspace) GoTo(to ui.GoTo) {
	if to.Election != "" {
		w.Nominations.SelectElection(w.Meeting(), to.Election)
		w.Nominations.Seek(w.Meeting(), search.Finding{Election: to.Election, ID: to.Nominee})
	}
	if to.ActionsOf != "" {
		w.Decisions.SelectFirstActionOf(w.Context(), to.ActionsOf)
	}
	if to.Tab > 0 {
		ui.SelectTab(w.All[to.Screen], to.Tab-1)
	}
	if to.Screen == ui.MinutesScreen { // it stays, even if editing began on another screen and now ends
		w.editing.opener = nil
	}
	w.leaveEditorTemporarily(interruptedByStep, func() { w.Switch(to.Screen, to.Round) })
}

// ShowForCommand shows the screen of a command that was chosen in the menu, unless a ballot paper is being marked.
func (w *Workspace) ShowForCommand(screen int) {
	if screen == ui.VoteScreen {
		w.showSelectedVote(w.Context())
	}
	if screen != menu.AnyScreen && !w.IsMarkingPaper(w.Context()) {
		w.leaveEditorTemporarily(interruptedByCommand, func() { w.Index = screen })
	}
}

// reset creates new screens, and shows the agenda. The agenda and minutes screens
// share the editor pane.
func (w *Workspace) reset(pane *editorpane.Editor) {
	w.Agenda, w.Speakers, w.Nominations = &agenda.Screen{}, &speakers.Screen{}, &nominations.Screen{}
	w.Vote, w.Decisions, w.Checklist = &vote.Screen{}, &decisions.Screen{}, &checklist.Screen{}
	w.All = []ui.Screen{
		ui.AgendaScreen:      pane.WrapScreenWithEditor(w.Agenda, ui.AgendaScreen),
		ui.AttendanceScreen:  &attendance.Screen{},
		ui.SpeakersScreen:    w.Speakers,
		ui.NominationsScreen: w.Nominations,
		ui.VoteScreen:        w.Vote,
		ui.DecisionsScreen:   w.Decisions,
		ui.MinutesScreen:     pane.WrapScreenWithEditor(&minutes.Screen{}, ui.MinutesScreen),
		ui.ScoresScreen:      &scores.Screen{},
		ui.ChecklistScreen:   w.Checklist,
	}
	w.Index, w.Correction, w.election, w.running = ui.AgendaScreen, nil, "", ""
	w.Editor, w.editing, w.cache = pane, editingState{}, minutesCache{}
}

// Current returns the screen that is shown.
func (w *Workspace) Current() ui.Screen {
	if w.Correction != nil {
		return w.Correction
	}
	return w.All[w.Index]
}

// Shows reports whether the screen with the given number is the current one.
func (w *Workspace) Shows(number int) bool { return w.Index == number && w.Correction == nil }

// refreshCursors moves the cursors of every screen to follow a change to the meeting. The
// Agenda replaces the checklist once the meeting opens.
func (w *Workspace) refreshCursors(c *ui.Context) {
	if w.Shows(ui.ChecklistScreen) {
		w.Checklist.MarkShown()
		if !ui.HasChecklist(c.Meeting) {
			w.Index = ui.AgendaScreen
		}
	}
	if w.Shows(ui.AgendaScreen) {
		w.Agenda.ListSteps(c)
	}
	for _, screen := range w.All {
		screen.Refresh(c)
	}
	if w.Correction != nil {
		w.Correction.Refresh(c)
	}
	w.selectElectionOfNewItem(c)
	w.shareElection(c)
}

// selectElectionOfNewItem selects the first undecided election of an item that has just begun.
func (w *Workspace) selectElectionOfNewItem(c *ui.Context) {
	m, previous := c.Meeting, w.running
	w.running = ui.OrZero(m.RunningItem()).ID
	if w.running == previous || !c.LastEventIsLocal() {
		return
	}
	for _, p := range m.BusinessUnder(m.RunningItem()) {
		if e := m.Election(p.Election); e != nil && m.LastRound(e) == nil && e.From == "" {
			w.Nominations.SelectElection(m, e.ID)
			w.Nominations.Refresh(c)
			return
		}
	}
}

// shareElection selects the same election on every screen, so that a command acts on the one
// that the user sees. A change on the nominations screen leads, and then the current screen.
func (w *Workspace) shareElection(c *ui.Context) {
	id := w.Nominations.Selection(c)
	isUnchanged := id == w.election || w.election == ""
	if shown := w.shownElection(c); isUnchanged && c.Meeting.Election(shown) != nil {
		id = shown
	}
	if id != w.Nominations.Selection(c) {
		w.Nominations.SelectElection(c.Meeting, id)
		w.Nominations.Refresh(c)
	}
	if id != w.election && w.election != "" && w.ShownVote(c.Meeting) == nil {
		w.Vote.SelectElection(c, id)
	}
	w.election = id
}

// shownElection returns the ID of the election in the selected row of the current screen. If
// there is none, the result is not the ID of an election.
func (w *Workspace) shownElection(c *ui.Context) meeting.ID {
	switch {
	case w.Shows(ui.AgendaScreen):
		return w.Agenda.SelectedElection(c, w.Nominations.Selection(c))
	case w.Shows(ui.VoteScreen):
		return w.Vote.SelectedElection(c)
	case w.Shows(ui.ChecklistScreen):
		return w.Checklist.Selection(c)
	}
	return ""
}

// selectCurrent selects the agenda item and the speech that m has reached.
func (w *Workspace) selectCurrent(m *meeting.Meeting) {
	w.Agenda.SelectCurrent(m)
	w.Speakers.SelectCurrent(m)
}

// FollowAgenda moves the agenda and decisions screens to the current item of m.
func (w *Workspace) FollowAgenda(m *meeting.Meeting) {
	w.Agenda.SelectCurrent(m)
	w.Decisions.FollowAgenda(m)
}

// ShownVote returns the vote of m that the current screen shows, or nil if it shows
// a list or anything else.
func (w *Workspace) ShownVote(m *meeting.Meeting) *meeting.Round {
	if !w.Shows(ui.VoteScreen) {
		return nil
	}
	return m.Round(w.Vote.CurrentRound())
}

// Switch makes the screen at index current. On the voting screen it shows
// the given round.
func (w *Workspace) Switch(index int, round meeting.ID) {
	if index != w.Index {
		w.endUnusedEditing()
	}
	w.Index, w.editing.interruption = index, notInterrupted
	if index == ui.VoteScreen {
		w.Vote.ShowRound(round)
	}
	w.Refresh()
}

// Refresh moves each screen's cursors to follow their rows after a
// change to the meeting. Key handling and drawing rely on this, and do not
// adjust the cursors themselves.
func (w *Workspace) Refresh() {
	if !w.IsOpen() {
		return
	}
	c := w.Context()
	if w.Shows(ui.ChecklistScreen) { // its rows lead to lists, and not back to the text
		w.Editor.StopEditing()
		w.editing.interruption = notInterrupted
	}
	w.refreshMinutesEditor(c)
	w.refreshCursors(c)
}

// ShowActions returns the actions that show the screens of a group.
func (w *Workspace) ShowActions(c *ui.Context, group menu.Group) (actions []ui.Action) {
	for i := range ui.ScreenNames {
		if menu.GroupOfScreen(i) != group {
			continue
		}
		command := text.ScreenGo.With(ui.ScreenName(c.Meeting, i)).FoundBy(ui.ScreenSynonyms[i])
		show := ui.Action{Command: command, ShowsScreen: true}
		show.Do = func() request.Request {
			return request.Call(func() { w.Switch(i, w.Vote.CurrentOpenRound(w.Meeting())) })
		}
		if w.digitsSwitchScreens(c) && i != ui.ChecklistScreen {
			show.Keys = []string{strconv.Itoa(i + 1)}
		}
		actions = append(actions, show)
	}
	return actions
}

// Stepper returns a function that switches to a neighbouring tab. Pass 1
// for the next tab, or -1 for the previous one.
func (w *Workspace) Stepper(by int) func() tea.Cmd {
	return func() tea.Cmd {
		w.Switch(w.Neighbour(by), w.Vote.CurrentRound())
		return nil
	}
}

// Neighbour returns the screen of the next (1) or previous (-1) tab.
func (w *Workspace) Neighbour(by int) int {
	to := (w.Index + by + len(w.All)) % len(w.All)
	for !w.ShowsTab(to) {
		to = (to + by + len(w.All)) % len(w.All)
	}
	return to
}

// ShowsTab reports whether the screen at index has a tab. A screen that the
// meeting does not use has one only while it is open.
func (w *Workspace) ShowsTab(index int) bool {
	used := w.IsDevice() || w.used.Of(w.Meeting(), usedScreens)[index]
	return index == w.Index || (used && w.hasScreen(index))
}

// usedScreens returns, by screen number, whether m uses each screen.
func usedScreens(m *meeting.Meeting) (used []bool) {
	for i := range ui.ScreenNames {
		used = append(used, ui.UsesScreen(m, i))
	}
	return used
}
