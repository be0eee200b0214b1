package storytest

import (
	"maps"
	"strings"

	"thuky/tui/internal/shell/retrace"
	"thuky/tui/internal/story"
)

// ForgetDialogs deletes the saved way to any open dialog, so that the next restart opens none. It
// returns s.
func ForgetDialogs(s *story.Story) *story.Story {
	maps.DeleteFunc(s.Backend.Drafts, func(key string, _ []byte) bool {
		return strings.HasSuffix(key, "/"+retrace.DraftKey)
	})
	return s
}
