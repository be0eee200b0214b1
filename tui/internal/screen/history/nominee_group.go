package history

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// describeNomineeGroup describes an event that puts nominees in a named group. It
// gives the election or award and the nominees' names. It also says whether the
// meeting decides their grades or only proposes them.
func (d describer) describeNomineeGroup(m *meeting.Meeting, b meeting.NomineesGrouped) string {
	title := ui.OrZero(m.Title(b.Title))
	if len(b.Nominees) == 0 {
		return ui.JoinParts(title.Name, d.T(text.NomineeGroupRemoved))
	}
	members := slices.DeleteFunc(slices.Clone(title.Nominees), func(n *meeting.Nominee) bool {
		return !slices.Contains(b.Nominees, n.ID)
	})
	role := text.NomineeGroupDecides
	if b.Group.Proposes {
		role = text.NomineeGroupProposes
	}
	return ui.JoinParts(title.Name, formatNameList(d, text.DetailNames, members, m.NomineeName),
		d.formatLabelled(text.NomineeGroupRole, d.T(role)))
}
