package agenda

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/ui"
)

// selectableParts are those that an item of such a meeting may be about; now is what it is about already.
func selectableParts(c *ui.Context, now meeting.Part) []meeting.Part {
	return slices.DeleteFunc(meeting.Parts(), func(p meeting.Part) bool {
		return p.Rare() && p != now && !c.Meeting.About(p)
	})
}

// partOf is what an item is about for which nobody has said it: scores are known by their name, since few bodies are asked about them.
func partOf(n meeting.NewItem) meeting.Part {
	if n.Part == meeting.Other && meeting.PartOf(n.Name) == meeting.Scores {
		return meeting.Scores
	}
	return n.Part
}
