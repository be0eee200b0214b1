package menu

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/console/keyhelp"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
)

// Context is what a [Menu] needs in order to label its commands.
type Context struct {
	widget.Frame

	// MayShow reports whether the name of a selected row may appear on this screen.
	MayShow func(row string) bool
}

// A command is an action as the menu lists it.
type command struct {
	ui.Action
	label      string
	rowName    string // the end of label, if that names the selected row
	parent     string // the label of the command of which it is a variant, or ""
	refusal    error  // why it cannot run now, or nil
	screen     int    // the screen on which it runs, or AnyScreen
	group      Group
	isInView   bool // it belongs to the list or text that is shown
	isShadowed bool // the current screen uses its key for something else
	isTaught   bool // the help teaches its key
	leadsGroup bool // it is listed first in its group
}

// isListed reports whether the menu shows cmd without a search.
func (cmd command) isListed() bool { return !cmd.SearchOnly && cmd.parent == "" && cmd.refusal == nil }

// isOutOfView reports whether cmd needs a row of a list that is not shown. The agenda is
// never out of view, because its cursor follows the current item.
func (cmd command) isOutOfView() bool {
	return cmd.NeedsRow && !cmd.isInView && cmd.screen != ui.AgendaScreen
}

// A commandID tells apart the commands of a [Menu].
type commandID struct {
	name    string
	rowKind *text.RowKind
}

// A Menu collects commands. If several have one name, the first is kept. It goes
// in the group of the global one, or else of the last, so that its place does not depend on
// the current screen.
type Menu struct {
	c        Context
	commands []command
	indexes  map[commandID]int
	global   map[int]bool    // by index
	usedKeys map[string]bool // the keys of the current screen
}

// New returns a menu without commands.
func New(c Context) *Menu {
	return &Menu{c: c, indexes: map[commandID]int{}, usedKeys: map[string]bool{}}
}

func (m *Menu) idOf(act ui.Action) commandID {
	return commandID{text.Capitalise(m.c.T(act.Label())), act.RowKind}
}

// AddInView adds the actions of the list or text that is shown. Call it first.
func (m *Menu) AddInView(screen int, group Group, actions []ui.Action) {
	m.add(command{screen: screen, group: group, isInView: true}, actions)
}

// AddScreen adds actions that switch to the given screen before they run.
func (m *Menu) AddScreen(screen int, actions []ui.Action) {
	m.add(command{screen: screen, group: screenGroups[screen]}, actions)
}

// AddGlobal adds actions that need no particular screen. The first of each group that
// can run leads it.
func (m *Menu) AddGlobal(groups Grouped) {
	m.global = map[int]bool{}
	for _, g := range searchOrder {
		hasLeader := false
		for _, i := range m.add(command{screen: AnyScreen, group: g}, groups[g]) {
			m.global[i] = true
			if cmd := &m.commands[i]; !hasLeader && cmd.isListed() && !actsImmediately(cmd.Action) {
				cmd.leadsGroup, hasLeader = true, true
			}
		}
	}
}

// AddUnavailable adds the common commands that m lacks, with the way to each. Call it last.
// open is the open meeting, or nil.
func (m *Menu) AddUnavailable(open *meeting.Meeting) {
	for _, act := range unavailableActions(open) {
		if _, exists := m.indexes[m.idOf(act)]; !exists {
			m.addCommand(command{Action: act, screen: AnyScreen})
		}
	}
}

// add adds a copy of template for each action that is not hidden, and returns the
// indexes of their commands.
func (m *Menu) add(template command, actions []ui.Action) (added []int) {
	for _, act := range actions {
		if act.Command != nil && !act.HideFromHelp && !act.FooterOnly {
			template.Action = act
			added = append(added, m.addCommand(template))
		}
		if act.Variants != nil {
			variant := template
			variant.parent = m.idOf(act).name
			added = append(added, m.add(variant, act.Variants)...)
		}
		for _, key := range act.Keys {
			m.usedKeys[key] = m.usedKeys[key] || template.isInView
		}
	}
	return added
}

// addCommand adds cmd unless its name is taken, and returns the index of that name's command.
func (m *Menu) addCommand(cmd command) int {
	id := m.idOf(cmd.Action)
	cmd.label = id.name
	i, exists := m.indexes[id]
	switch {
	case !exists:
		i = len(m.commands)
		cmd.isTaught = len(cmd.Keys) > 0 && keyhelp.IsTaught(cmd.Keys[0], cmd.Command)
		cmd.isShadowed = len(cmd.Keys) > 0 && m.usedKeys[cmd.Keys[0]]
		m.indexes[id], m.commands = i, append(m.commands, m.forSelection(cmd))
	case !m.global[i]:
		m.commands[i].group = cmd.group
	}
	return i
}

// forSelection returns cmd with the name of its row, and any reason why it cannot run. A
// command never acts on a row that is out of view: it shows the list instead.
func (m *Menu) forSelection(cmd command) command {
	isOutOfView := cmd.isOutOfView()
	if isOutOfView {
		cmd = m.leadingToList(cmd)
	} else {
		cmd.refusal = cmd.Err()
	}
	if cmd.RowKind != nil { // the menu lists one Edit, one Remove and one Move in each direction
		hasName := func(other command) bool { return other.Command == cmd.Command && !other.SearchOnly }
		cmd.SearchOnly = cmd.SearchOnly || isOutOfView || slices.ContainsFunc(m.commands, hasName)
	}
	switch {
	case cmd.Row != "" && !isOutOfView && m.c.MayShow(cmd.Row):
		cmd.rowName = name.Normalize(cmd.Row)
		cmd.label += ": " + cmd.rowName
	case cmd.RowKind != nil:
		cmd.label += ": " + m.c.T(cmd.RowKind.Noun) + "…"
	}
	return cmd
}

// leadingToList returns cmd so that it shows its list, and says how to go on from there.
func (m *Menu) leadingToList(cmd command) command {
	hint := m.c.T(text.MenuNeedsRow, cmd.label)
	if cmd.isTaught {
		hint = m.c.T(text.MenuNeedsRowKey, m.c.T(cmd.Label()), keyhelp.Name(cmd.Keys[0]))
	}
	show := request.Batch{ShowList{cmd.screen, cmd.Tab}, ui.Notify{Text: hint}}
	cmd.Do = func() request.Request { return show }
	cmd.screen, cmd.isShadowed = AnyScreen, true
	if cmd.RowKind != nil { // no search names it by its verb alone, and it needs no warning
		cmd.Keys, cmd.RecordsAtOnce = nil, false
	}
	return cmd
}
