package storytest

import (
	"encoding/json"
	"maps"
	"strings"

	"thuky/data/fixture"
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

// LoadDrafts stores the drafts in a file of testdata for the open meeting. Such drafts are in users'
// databases, so never regenerate the file.
func LoadDrafts(s *story.Story, file string) {
	s.T.Helper()
	var drafts map[string]string
	fixture.Must(s.T, json.Unmarshal(fixture.Read(s.T, "testdata/"+file), &drafts))

	for key, value := range drafts {
		s.Backend.Drafts[story.MeetingID+"/"+key] = []byte(value)
	}
}
