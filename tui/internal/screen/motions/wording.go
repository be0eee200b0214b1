package motions

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// ownWords returns the name of an item as the words of a motion. It returns "" if the item has no
// name, only asks for motions, or has had a motion already. It also does so if the name only
// gives a type of business, as "Any other business" does.
func ownWords(c *ui.Context, item *meeting.Item) string {
	isItemMotion := func(r *meeting.Round) bool { return r.IsMotion() && r.Item == item.ID }
	if item.Untitled || c.Meeting.WaitingMotions(item) != nil || slices.ContainsFunc(c.Meeting.Rounds, isItemMotion) {
		return ""
	}

	hasType := item.Type != "" && item.Type != meeting.Other
	if hasType && item.ImpliedMotion() == "" {
		return ""
	}
	return name.Capitalise(item.OwnMotion())
}

// FormatMovers returns a line that names the mover and seconder of m, or "" if
// neither is known.
func FormatMovers(c *ui.Context, m meeting.Motion) string {
	var movers []string
	for i, person := range []string{m.Mover, m.Seconder} {
		if person != "" {
			movers = append(movers, c.T([]lang.Text{text.MovedBy, text.SecondedBy}[i])+": "+person)
		}
	}
	return ui.JoinParts(movers...)
}
