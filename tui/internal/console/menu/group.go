package menu

import (
	"slices"

	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// A Group is one of the groups into which the menu divides the commands.
type Group int

// The groups, in the order of the menu.
const (
	Meeting Group = iota
	Agenda
	People
	Votes
	Minutes
	Projector
	Documents
	Program
	groupCount
)

var groupNames = [groupCount]struct{ label, summary lang.Text }{
	Meeting:   {text.MenuMeeting, text.MenuMeetingAbout},
	Agenda:    {text.MenuAgenda, text.MenuAgendaAbout},
	People:    {text.MenuPeople, text.MenuPeopleAbout},
	Votes:     {text.MenuVotes, text.MenuVotesAbout},
	Minutes:   {text.MenuMinutes, text.MenuMinutesAbout},
	Projector: {text.MenuProjector, text.MenuProjectorAbout},
	Documents: {text.MenuDocuments, text.MenuDocumentsAbout},
	Program:   {text.MenuProgram, text.MenuProgramAbout},
}

// searchOrder decides between commands that match a search equally well.
var searchOrder = [groupCount]Group{
	Votes, Documents, Meeting, Minutes, Agenda, Projector, People, Program,
}

// screenGroups holds the group of each screen's actions, indexed by screen number.
var screenGroups = [len(ui.ScreenNames)]Group{
	ui.AgendaScreen:      Agenda,
	ui.AttendanceScreen:  People,
	ui.SpeakersScreen:    Agenda,
	ui.NominationsScreen: Votes,
	ui.VoteScreen:        Votes,
	ui.DecisionsScreen:   Minutes,
	ui.MinutesScreen:     Minutes,
	ui.ChecklistScreen:   Meeting,
	ui.ScoresScreen:      Votes,
}

// Grouped holds actions by their group in the menu.
type Grouped [groupCount][]ui.Action

// All returns the actions of every group.
func (g Grouped) All() []ui.Action { return slices.Concat(g[:]...) }

// GroupOfScreen returns the group that has the actions of the screen with the given number.
func GroupOfScreen(screen int) Group { return screenGroups[screen] }
