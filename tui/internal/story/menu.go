package story

import (
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/slice"
	"thuky/tui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// A menuUser chooses rows of pickers with the arrows and Enter.
type menuUser struct {
	t     testing.TB
	app   *tui.App
	press func(keys ...string)
	paste func(text string)
}

// ChooseFromMenu runs the named command from the menu of app. It searches only if no group lists
// the command. It sends its keys to press, and its search to paste.
func ChooseFromMenu(t testing.TB, app *tui.App, press func(keys ...string), paste func(string), command *text.Command) {
	t.Helper()
	press("f2")
	name, menu := name.Capitalise(app.Controls().Frame().T(command.Label)), app.Controls().Menu()
	i := slices.IndexFunc(menu, func(e tui.MenuEntry) bool { return e.Name == name })
	if i < 0 {
		t.Fatalf("the menu has no %q", name)
	}
	menuUser{t, app, press, paste}.chooseEntry(menu[i])
}

func (u menuUser) chooseEntry(e tui.MenuEntry) {
	u.t.Helper()
	switch {
	case e.Parent != "" || !e.Enabled:
		u.paste(e.Label)
	case !slices.Contains(u.listed(), e.Label):
		u.chooseRow(e.Group + " ›")
	}
	u.chooseRow(e.Label)
}

func (u menuUser) chooseRow(label string) {
	u.t.Helper()
	row := slices.Index(u.listed(), label)
	if row < 0 {
		u.t.Fatalf("%q is not among %q", label, u.listed())
	}
	if u.app.Controls().Dialog().(*dialog.Pick).HasNoSelection() {
		row++
	}
	u.press(append(slices.Repeat([]string{"down"}, row), "enter")...)
}

func (u menuUser) listed() (labels []string) {
	u.t.Helper()
	picker, ok := u.app.Controls().Dialog().(*dialog.Pick)
	if !ok {
		u.t.Fatalf("no picker is open\n%s", u.app.View().Content)
	}
	for _, o := range picker.Listed() {
		labels = append(labels, o.Label)
	}
	return labels
}

func (s *Story) menuUser() menuUser {
	return menuUser{s.T, s.App, func(keys ...string) { s.Press(keys...) }, s.Paste}
}

// Choose runs the named command from the menu; see [ChooseFromMenu].
func (s *Story) Choose(command *text.Command) *Story {
	s.T.Helper()
	ChooseFromMenu(s.T, s.App, s.menuUser().press, s.Paste, command)
	return s
}

// FindRow searches the menu for query, and chooses the row at which the first match's picker opens.
func (s *Story) FindRow(query string) {
	s.T.Helper()
	s.Find(query)
	s.Press("enter")
}

// SetUpProjector gives the answer to the question whether there is a projector.
func (s *Story) SetUpProjector(answer lang.Text) *Story {
	s.T.Helper()
	s.Choose(text.ProjectorChoose).Press(s.App.Controls().Frame().T(answer), "enter")
	return s
}

// ChooseEntry chooses e in the menu, which must have just opened.
func (s *Story) ChooseEntry(e tui.MenuEntry) { s.T.Helper(); s.menuUser().chooseEntry(e) }

// ChooseRow moves from the top of the open picker to the row with the given label, and presses Enter.
func (s *Story) ChooseRow(label string) { s.T.Helper(); s.menuUser().chooseRow(label) }

// Listed returns the labels of the rows of the open picker.
func (s *Story) Listed() []string { s.T.Helper(); return s.menuUser().listed() }

// EnabledCommands returns the commands of the menu that can run now.
func (s *Story) EnabledCommands() []tui.MenuEntry {
	return slices.DeleteFunc(s.App.Controls().Menu(), func(e tui.MenuEntry) bool { return !e.Enabled })
}

// CommandNames returns the names of the given commands.
func CommandNames(commands []tui.MenuEntry) []string {
	return slice.Map(commands, func(e tui.MenuEntry) string { return e.Name })
}

// WantForSelection checks that the first page of the menu has a command that contains part.
func (s *Story) WantForSelection(part string) {
	s.T.Helper()
	rows := s.Press("f2").Listed()
	s.Assert(strings.Contains(strings.Join(rows, "\n"), part), "the menu opens on %q, without %q", rows, part)
	s.Press("esc")
}

// WantMenuAsksAbout checks that the first page of the menu has command, and that its question starts
// at a row that contains row. It cancels the command.
func (s *Story) WantMenuAsksAbout(command *text.Command, row string) {
	s.T.Helper()
	s.WantForSelection(name.Capitalise(s.App.Controls().Frame().T(command.Label)))

	rows := s.Choose(command).Listed()
	at := s.App.Controls().Dialog().(*dialog.Pick).SelectedRow()
	s.Assert(at >= 0 && strings.Contains(rows[at], row),
		"the question starts at row %d of %q, not at %q", at, rows, row)
	s.Press("esc")
}

// AllowOnlyTaughtKeys returns a function for [teadriver.Program.OnKey]. It fails the test
// on a search of the menu, and on any key that is not taught, typed text or part of a count.
func AllowOnlyTaughtKeys(t testing.TB, app *tui.App) func(tea.KeyPressMsg) {
	return func(key tea.KeyPressMsg) {
		t.Helper()
		controls := app.Controls()
		if picker, ok := controls.Dialog().(*dialog.Pick); ok && picker.IsMenu() && key.Text != "" {
			t.Fatalf("%q searches the menu", key)
		}
		isText := key.Text != "" && (controls.Dialog() != nil || controls.IsInEditor())
		if !isText && !controls.IsTaught(key.String()) {
			t.Fatalf("%q is not taught with this meaning", key)
		}
	}
}
