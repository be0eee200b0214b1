package storytest

import (
	"strings"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
)

// OpenChecklistRow shows the checklist, and opens the first row with the given label.
func OpenChecklistRow(s *story.Story, label lang.Text) *story.Story {
	s.T.Helper()
	s.Find("checklist")
	s.Press("home")
	want := s.App.Controls().Frame().T(label)
	for presses := 0; !strings.Contains(s.LineWith("▸"), want); presses++ {
		s.Assert(presses < 30, "the checklist has no row %q", want)
		s.Press("down")
	}
	return s.Press("enter")
}
