package console_test

import (
	"testing"

	"thuky/tui/internal/screen/ui"
)

func TestGuests_TypedNameIsAddedAndSentenceMinuted(t *testing.T) {
	s := withJoanAbsent(t).Show(ui.AttendanceScreen).Press("right")
	before := len(s.M().Guests)
	s.Press("Hal Moor", "enter", "Hal Moor", "enter", "The chair thanked the visitors.", "enter")

	added := s.M().Guests[before:]
	s.Assert(len(added) == 1 && added[0].Person.Name == "Hal Moor", "the new guests are %v", added)
	s.WantMinutes("The chair thanked the visitors.")
}

func TestGuests_TypedMemberIsRefused(t *testing.T) {
	for _, typed := range []string{"Joan Whitby", "Mrs Joan Whitby"} {
		s := withJoanAbsent(t).Show(ui.AttendanceScreen).Press("right")
		s.WantNoEvents(func() { s.Press(typed, "enter") })
		s.Want(typed + " · Not added")
	}
}
