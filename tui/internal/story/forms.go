package story

import (
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/tui/internal/widget/dialog"
)

// Answer moves to the field of the open form that has the given label, even under More, and types
// value. In a field with choices, which must be untouched, it selects the first that contains value.
func (s *Story) Answer(label lang.Text, value string) *Story {
	s.T.Helper()
	const mostFields = 40
	form := dialog.FormIn(s.App.Controls().Dialog())
	s.Assert(form != nil, "there is no form")
	_, field := form.Focused()
	for presses := 0; field.Label != label; presses++ {
		s.Assert(presses < mostFields, "the form has no field %q", label)
		s.Press("tab")
		_, field = form.Focused()
	}
	if field.Choice.Options == nil {
		s.Press("ctrl+u").Type(value)
		return s
	}
	want := slices.IndexFunc(field.Choice.Options, func(choice string) bool { return strings.Contains(choice, value) })
	s.Assert(want >= 0, "%q is not among %q", value, field.Choice.Options)
	options := field.Choice.Options
	for at := max(0, slices.Index(options, field.Value)); at != want; at = (at + 1) % len(options) {
		s.Press("right")
	}
	return s
}

// StartPlannedVote saves the open form for a motion, and ends its debate with the planned method.
func (s *Story) StartPlannedVote() *Story { s.T.Helper(); return s.Press("ctrl+s", "enter", "enter") }

// WantWrapped is like Want, for a sentence that a dialog may wrap.
func (s *Story) WantWrapped(sentence string) {
	s.T.Helper()
	var inside []string
	for line := range strings.Lines(s.Screen()) {
		if cells := strings.Split(line, "│"); len(cells) > 2 {
			inside = append(inside, strings.Fields(cells[len(cells)-2])...)
		}
	}
	s.Assert(strings.Contains(strings.Join(inside, " "), sentence), "no dialog says %q", sentence)
}
