package story

import (
	tea "charm.land/bubbletea/v2"
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// Choose runs the named command from the menu with the arrows and Enter, without searching.
func (s *Story) Choose(command lang.Text) *Story {
	s.T.Helper()
	s.Press("f2")
	name, menu := text.Capitalise(s.App.Controls().Frame().T(command)), s.App.Controls().Menu()
	i := slices.IndexFunc(menu, func(e tui.MenuEntry) bool { return e.Name == name })
	s.Assert(i >= 0, "the menu has no %q", name)
	s.ChooseEntry(menu[i])
	return s
}

// ChooseEntry chooses e in the menu, which must have just opened.
func (s *Story) ChooseEntry(e tui.MenuEntry) {
	s.T.Helper()
	if !slices.Contains(s.Listed(), e.Label) {
		s.ChooseRow(e.Group + " ›")
	}
	s.ChooseRow(e.Label)
}

// ChooseRow moves from the top of the open picker to the row with the given label, and presses Enter.
func (s *Story) ChooseRow(label string) {
	s.T.Helper()
	row := slices.Index(s.Listed(), label)
	s.Assert(row >= 0, "%q is not among %q", label, s.Listed())
	s.Press(slices.Repeat([]string{"down"}, row)...).Press("enter")
}

// Listed returns the labels of the rows of the open picker.
func (s *Story) Listed() (labels []string) {
	s.T.Helper()
	picker, ok := s.App.Controls().Dialog().(*dialog.Pick)
	s.Assert(ok, "no picker is open")
	for _, o := range picker.Listed() {
		labels = append(labels, o.Label)
	}
	return labels
}

// EnabledCommands returns the commands of the menu that can run now.
func (s *Story) EnabledCommands() []tui.MenuEntry {
	return slices.DeleteFunc(s.App.Controls().Menu(), func(e tui.MenuEntry) bool { return !e.Enabled })
}

// CommandNames returns the names of the given commands.
func CommandNames(commands []tui.MenuEntry) (names []string) {
	for _, e := range commands {
		names = append(names, e.Name)
	}
	return names
}

// WantForSelection checks that the first page of the menu has a command that contains part.
func (s *Story) WantForSelection(part string) {
	s.T.Helper()
	rows := s.Press("f2").Listed()
	s.Assert(strings.Contains(strings.Join(rows, "\n"), part), "the menu opens on %q, without %q", rows, part)
	s.Press("esc")
}

// AllowOnlyTaughtKeys returns a function for [teatest.Program.OnKey]. It fails the test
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
