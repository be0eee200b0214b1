package storytest

import (
	"slices"
	"strings"

	"thuky/tui/internal/story"
	"thuky/tui/internal/widget/dialog"
)

// A FormPath leads to a form: the index of an enabled command in the menu, and of a
// row in the picker that the command may open.
type FormPath struct{ Command, Row int }

// Open follows the path and returns the form, or nil if it leads to none. It
// also reports whether the command opened a picker.
func (p FormPath) Open(s *story.Story) (form *dialog.Form, picker bool) {
	s.Press("f2")
	menu := s.App.Controls().Dialog()
	s.ChooseEntry(s.EnabledCommands()[p.Command])
	_, picker = s.App.Controls().Dialog().(*dialog.Pick)
	picker = picker && s.App.Controls().Dialog() != menu
	if picker {
		s.Program.Press(slices.Repeat([]string{"down"}, p.Row)...)
		s.Press("enter")
	}
	form = dialog.FormIn(s.App.Controls().Dialog())
	return form, picker
}

// MenuLength opens the menu and returns the number of its enabled commands.
func MenuLength(s *story.Story) int { return len(s.Press("f2").EnabledCommands()) }

// VisibleFields returns the fields of form in the order that Tab visits them,
// and leaves the focus where it was.
func VisibleFields(s *story.Story, form *dialog.Form) (fields []dialog.Field) {
	const mostFields = 100
	start, _ := form.Focused()
	for at := -1; at != start; at, _ = form.Focused() {
		_, field := form.Focused()
		fields = append(fields, field)
		s.Assert(len(fields) < mostFields, "Tab never returns to the first field")
		s.Press("tab")
	}
	return fields
}

// SaveForm saves form, filling in any other field that it insists on. It reports
// false if the form still refuses.
func SaveForm(s *story.Story, form *dialog.Form, target int) bool {
	filled := map[int]bool{target: true}
	for range 6 {
		s.Press("ctrl+s")
		if _, asks := s.App.Controls().Dialog().(*dialog.Confirm); asks {
			s.Press(dialog.YesKey)
		}
		if dialog.FormIn(s.App.Controls().Dialog()) != form {
			return true
		}
		if at, field := form.Focused(); !filled[at] && field.Value == "" {
			filled[at] = true
			s.Type("Filler")
		}
	}
	return false
}

// mostKeyPresses limits the search for a field or a choice in a form.
const mostKeyPresses = 30

// FocusField moves to the form field with the given label. It returns the line with its value,
// which for a choice is the line of the chosen option.
func FocusField(s *story.Story, label string) string {
	s.T.Helper()
	focused := "▸ " + label + "  "
	for i := 0; i < mostKeyPresses && !strings.Contains(s.Screen(), focused); i++ {
		s.Press("tab")
	}
	line := s.LineWith(focused)
	if _, field := dialog.FormIn(s.App.Controls().Dialog()).Focused(); field.Choice.Options != nil {
		_, fromLabel, _ := strings.Cut(s.Screen(), focused)
		_, chosen, _ := strings.Cut(fromLabel, dialog.ChosenMark)
		line, _, _ = strings.Cut(chosen, "\n")
	}
	return line
}

// Choose moves to the form field with the given label, and selects a choice.
func Choose(s *story.Story, label, choice string) {
	s.T.Helper()
	for range mostKeyPresses {
		if strings.Contains(FocusField(s, label), choice) {
			return
		}
		s.Press("right")
	}
	s.T.Fatalf("%s has no choice %s:\n%s", label, choice, s.Screen())
}
