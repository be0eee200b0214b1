package agenda

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/ui"
)

// selectableParts returns the types of agenda item to offer for this meeting.
// It omits rare types that the meeting does not use, unless current is one.
func selectableParts(c *ui.Context, current meeting.Part) []meeting.Part {
	return slices.DeleteFunc(meeting.Parts(), func(p meeting.Part) bool {
		return p.Rare() && p != current && !c.Meeting.About(p)
	})
}

// inferItemPart returns the type of the agenda item n. An item of type Other
// whose name refers to scores gets the type Scores, because the form offers
// that type to few meetings.
func inferItemPart(n meeting.NewItem) meeting.Part {
	if n.Part == meeting.Other && meeting.PartOf(n.Name) == meeting.Scores {
		return meeting.Scores
	}
	return n.Part
}
