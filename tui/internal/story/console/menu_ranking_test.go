package console_test

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
)

func TestMenu_RanksWholeWordsFirst(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Begun(5, 4)).Press("The chair spoke.", "f2")
	for typed, want := range map[string]string{
		"tie":              "Settle", // not "Tiếng Việt"
		"returned":         "Mark present",
		"returned minutes": "Open a file",
		"dự thay":          "Absent or apologies",
		"mark absent":      "Absent or apologies",
		"ghi vắng":         "Absent or apologies",
	} {
		listed := s.Press("ctrl+u", typed).Listed()
		s.Assert(strings.HasPrefix(listed[0], want), "%q lists %q", typed, listed)
	}
}
