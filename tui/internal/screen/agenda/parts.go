package agenda

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/ui"
)

// selectableParts returns the types of agenda item to offer for this meeting.
// It omits rare types that the meeting does not use, but always includes the
// item's current type.
func selectableParts(c *ui.Context, current meeting.Part) []meeting.Part {
	return slices.DeleteFunc(meeting.Parts(), func(p meeting.Part) bool {
		return p.Rare() && p != current && !c.Meeting.About(p)
	})
}

// inferItemPart returns the type of the agenda item n. It changes the type
// Other to Scores if the item's name mentions scores, because in most meetings
// the form does not let the user choose Scores.
func inferItemPart(n meeting.NewItem) meeting.Part {
	if n.Part == meeting.Other && meeting.PartOf(n.Name) == meeting.Scores {
		return meeting.Scores
	}
	return n.Part
}
