package storytest

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"thuky/tui/internal/story"
)

// newIDPattern matches the IDs that story.Backend generates.
var newIDPattern = regexp.MustCompile(`["/]n\d+`)

// insertedTimePattern matches the time of an entry that a correction inserts.
var insertedTimePattern = regexp.MustCompile(`"occurred":"[^"]*",`)

// RecordText returns the type and payload of each saved event, but not when it occurred.
// It renumbers new IDs, because drawing the working view uses up more of them.
func RecordText(s *story.Story) string { return RecordTextOf(s, story.MeetingID) }

// RecordTextOf is like [RecordText] for the meeting with the given ID.
func RecordTextOf(s *story.Story, id string) string {
	var all strings.Builder
	for _, e := range s.Backend.Records[id] {
		fmt.Fprintf(&all, "%s %s\n", e.Kind, insertedTimePattern.ReplaceAll(e.Body, nil))
	}
	var ids []string
	return newIDPattern.ReplaceAllStringFunc(all.String(), func(id string) string {
		if !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
		return "#" + strconv.Itoa(slices.Index(ids, id))
	})
}
