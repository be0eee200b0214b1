package storytest

import (
	"strings"

	"thuky/meeting/paper"
	"thuky/tui/internal/story"
)

// WantPassagesInOrder fails the test unless the minutes print the given passages in that order. Each is
// a whole line of the secretary's text or, if it has a slash, the start of a passage's key.
func WantPassagesInOrder(s *story.Story, passages ...string) {
	s.T.Helper()
	var printed []string
	for _, section := range paper.MinutesSections(s.M()) {
		for _, e := range section.Entries {
			if len(e.Printed) > 0 {
				printed = append(append(printed, string(e.Key)), e.Lines...)
			}
		}
	}

	missing := passages
	for _, line := range printed {
		if len(missing) == 0 {
			break
		}
		isKey := strings.Contains(missing[0], "/")
		if line == missing[0] || (isKey && strings.HasPrefix(line, missing[0])) {
			missing = missing[1:]
		}
	}
	s.Assert(len(missing) == 0, "the minutes have %q, want %q", printed, passages)
}
