package agenda

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
)

// selectableParts returns the types of agenda item to offer for this meeting.
// It omits rare types that the meeting does not use, but always includes the
// item's current type. It always offers the type for reviewing scores, because
// adding such an item is how a meeting starts to use scores.
func selectableParts(c *ui.Context, current meeting.Part) []meeting.Part {
	return slices.DeleteFunc(meeting.Parts(), func(p meeting.Part) bool {
		return p.Rare() && p != meeting.Scores && p != current && !c.Meeting.About(p)
	})
}
