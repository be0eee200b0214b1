package story

import (
	"strings"

	"thuky/tui/internal/text"
)

// SkipBallotPrinting passes over the step that prints the ballot papers, if F4 offers
// it. It returns s.
func (s *Story) SkipBallotPrinting() *Story {
	s.T.Helper()
	for _, label := range text.DueBallots {
		if start, _, _ := strings.Cut(label, "%s"); strings.Contains(s.Footer(), "F4  "+start) {
			return s.Press("f4", "f4")
		}
	}
	return s
}
