package history

import (
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// programmeDetails names the items that b changes, and gives the new slot of each.
func (d describer) programmeDetails(b meeting.ProgrammeSet) eventDetails {
	nameOf := func(s meeting.ItemSlot) string { return ui.OrZero(d.m.Item(s.Item)).Name }
	formatSlot := func(s meeting.ItemSlot) string {
		role := ""
		if s.ProgrammeOnly {
			role = d.T(text.ProgrammeOnly)
		} else if s.WithParent {
			role = d.T(text.WithParentsVote)
		}
		return ui.JoinParts(string(s.At), role, d.formatNote(strings.Join(s.Lines, "\n")))
	}
	return eventDetails{
		subject: formatNameList(d, text.DetailItems, b.Items, nameOf),
		extra:   func() string { return ui.JoinNames(b.Items, formatSlot) },
	}
}
