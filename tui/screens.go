package tui

import (
	"thuky/meeting"
	"thuky/tui/internal/console/checklist"
	"thuky/tui/internal/console/correct"
	"thuky/tui/internal/console/editorpane"
	"thuky/tui/internal/screen/agenda"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/decisions"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/scores"
	"thuky/tui/internal/screen/speakers"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/screen/vote"
)

// A screenSet holds the screens of the open meeting, and which of them is shown.
type screenSet struct {
	all      []ui.Screen // indexed by screen number
	index    int         // the number of the current screen
	textPage int         // how many times PgDn has paged a long text
	drawn    drawCache
	election meeting.ID // the selected election or award, which the screens share
	running  meeting.ID // the agenda item that was running at the last refresh

	correction *correct.Session // shown in place of all the screens; nil unless one is under way

	// These screens are also in all, where they may be wrapped.
	agenda      *agenda.Screen
	speakers    *speakers.Screen
	nominations *nominations.Screen
	vote        *vote.Screen
	decisions   *decisions.Screen
	checklist   *checklist.Screen
}

// reset creates new screens, and shows the agenda. The agenda and minutes screens
// share editor.
func (s *screenSet) reset(editor *editorpane.Editor) {
	s.agenda, s.speakers, s.nominations = &agenda.Screen{}, &speakers.Screen{}, &nominations.Screen{}
	s.vote, s.decisions, s.checklist = &vote.Screen{}, &decisions.Screen{}, &checklist.Screen{}
	s.all = []ui.Screen{
		ui.AgendaScreen:      editor.WrapScreenWithEditor(s.agenda, ui.AgendaScreen),
		ui.AttendanceScreen:  &attendance.Screen{},
		ui.SpeakersScreen:    s.speakers,
		ui.NominationsScreen: s.nominations,
		ui.VoteScreen:        s.vote,
		ui.DecisionsScreen:   s.decisions,
		ui.MinutesScreen:     editor.WrapScreenWithEditor(&minutes.Screen{}, ui.MinutesScreen),
		ui.ScoresScreen:      &scores.Screen{},
		ui.ChecklistScreen:   s.checklist,
	}
	s.index, s.correction, s.election, s.running = ui.AgendaScreen, nil, "", ""
}

// current returns the screen that is shown.
func (s *screenSet) current() ui.Screen {
	if s.correction != nil {
		return s.correction
	}
	return s.all[s.index]
}

// shows reports whether the screen with the given number is the current one.
func (s *screenSet) shows(number int) bool { return s.index == number && s.correction == nil }

// refresh moves the cursors of every screen to follow a change to the meeting. The
// agenda replaces the checklist once the meeting opens.
func (s *screenSet) refresh(c *ui.Context) {
	if s.shows(ui.ChecklistScreen) {
		s.checklist.MarkShown()
		if !ui.HasChecklist(c.Meeting) {
			s.index = ui.AgendaScreen
		}
	}
	for _, screen := range s.all {
		screen.Refresh(c)
	}
	if s.correction != nil {
		s.correction.Refresh(c)
	}
	s.selectElectionOfNewItem(c)
	s.shareElection(c)
}

// selectElectionOfNewItem selects the first undecided election of an item that has just begun.
func (s *screenSet) selectElectionOfNewItem(c *ui.Context) {
	m, previous := c.Meeting, s.running
	s.running = ui.OrZero(m.RunningItem()).ID
	if s.running == previous || !c.LastEventIsLocal() {
		return
	}
	for _, p := range m.BusinessUnder(m.RunningItem()) {
		if t := m.Title(p.Title); t != nil && m.LastRound(t) == nil && t.From == "" {
			s.nominations.SelectTitle(m, t.ID)
			s.nominations.Refresh(c)
			return
		}
	}
}

// shareElection selects the same election on every screen, so that a command acts on the one
// that the user sees. A change on the nominations screen leads, and then the current screen.
func (s *screenSet) shareElection(c *ui.Context) {
	id := s.nominations.Selection(c)
	isUnchanged := id == s.election || s.election == ""
	if shown := s.shownElection(c); isUnchanged && c.Meeting.Title(shown) != nil {
		id = shown
	}
	if id != s.nominations.Selection(c) {
		s.nominations.SelectTitle(c.Meeting, id)
		s.nominations.Refresh(c)
	}
	if id != s.election && s.election != "" && s.shownVote(c.Meeting) == nil {
		s.vote.SelectElection(c, id)
	}
	s.election = id
}

// shownElection returns the ID of the election in the selected row of the current screen. If
// there is none, the result is not the ID of an election.
func (s *screenSet) shownElection(c *ui.Context) meeting.ID {
	switch {
	case s.shows(ui.AgendaScreen):
		return s.agenda.SelectedElection(c, s.nominations.Selection(c))
	case s.shows(ui.VoteScreen):
		return s.vote.SelectedElection(c)
	case s.shows(ui.ChecklistScreen):
		return s.checklist.Selection(c)
	}
	return ""
}

// selectCurrent selects the agenda item and the speech that m has reached.
func (s *screenSet) selectCurrent(m *meeting.Meeting) {
	s.agenda.SelectCurrent(m)
	s.speakers.SelectCurrent(m)
}

// followAgenda moves the agenda and decisions screens to the current item of m.
func (s *screenSet) followAgenda(m *meeting.Meeting) {
	s.agenda.SelectCurrent(m)
	s.decisions.FollowAgenda(m)
}

// shownVote returns the vote of m that the current screen shows, or nil if it shows
// a list or anything else.
func (s *screenSet) shownVote(m *meeting.Meeting) *meeting.Round {
	if !s.shows(ui.VoteScreen) {
		return nil
	}
	return m.Round(s.vote.CurrentRound())
}
