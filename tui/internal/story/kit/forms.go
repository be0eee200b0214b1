package kit

import (
	"slices"
	"strings"

	"thuky/tui/internal/story"
	"thuky/tui/internal/widget/dialog"
)

// A FormPath leads to a form: the index of a command in the palette, and of a
// row in the picker that the command may open.
type FormPath struct{ Command, Row int }

// Open follows the path and returns the form, or nil if it leads to none. It
// also reports whether the command opened a picker.
func (p FormPath) Open(s *story.Story) (form *dialog.Form, picker bool) {
	choose := func(index int) {
		s.Program.Press(slices.Repeat([]string{"down"}, index)...)
		s.Press("enter")
	}
	s.Press("f2")
	palette := s.App.Controls().Dialog()
	choose(p.Command)
	_, picker = s.App.Controls().Dialog().(*dialog.Pick)
	picker = picker && s.App.Controls().Dialog() != palette
	if picker {
		choose(p.Row)
	}
	form = dialog.FormIn(s.App.Controls().Dialog())
	return form, picker
}

// PaletteLength opens the command palette and returns the number of its rows.
func PaletteLength(s *story.Story) (rows int) {
	s.Press("f2")
	for previous, shown := "", s.Screen(); shown != previous; previous, shown = shown, s.Screen() {
		rows++
		s.Program.Press("down")
	}
	return rows
}

// VisibleFields returns the fields of form in the order that Tab visits them,
// and leaves the focus where it was.
func VisibleFields(s *story.Story, form *dialog.Form) (fields []dialog.Field) {
	start, _ := form.Focused()
	for at := -1; at != start; at, _ = form.Focused() {
		_, field := form.Focused()
		fields = append(fields, field)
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
			s.Press("enter")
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

// FocusField moves to the form field with the given label, and returns its line.
func FocusField(s *story.Story, label string) string {
	s.T.Helper()
	focused := "▸ " + label + "  "
	for i := 0; i < mostKeyPresses && !strings.Contains(s.Screen(), focused); i++ {
		s.Press("tab")
	}
	return s.LineWith(focused)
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
