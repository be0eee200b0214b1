package story

import (
	"strings"

	"thuky/tui/internal/text"
)

// AsksForVoters reports whether the preview of a list asks how many have a vote.
func (s *Story) AsksForVoters() bool {
	screen := s.Screen()
	return strings.Contains(screen, "How many have a vote?") || strings.Contains(screen, "có quyền biểu quyết? ")
}

// ConfirmRows imports the list in the open preview as it was read. If the preview asks how many have a vote,
// ConfirmRows goes through the rows instead of giving a number.
func (s *Story) ConfirmRows() *Story {
	s.T.Helper()
	if !s.AsksForVoters() {
		return s.Press("f4")
	}

	s.Press("ctrl+t")
	for before := ""; isReviewing(s.Screen()) && s.Screen() != before; s.Press("f4") {
		before = s.Screen()
	}
	return s
}

// isReviewing reports whether screen shows the rows of a list for the user to confirm.
func isReviewing(screen string) bool {
	for _, sentences := range text.VotersReview {
		if question, _, _ := strings.Cut(sentences, "?"); strings.Contains(screen, question) {
			return true
		}
	}
	return false
}
