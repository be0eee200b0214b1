package agendaedit

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/ledger/disclosure"
	"thuky/tui/internal/screen/nominations"
)

// FollowHeadings returns bodies, followed by the changes of method and of giver that they cause in the awards
// of m. It adds nothing to its own result.
func FollowHeadings(m *meeting.Meeting, bodies []meeting.Body) []meeting.Body {
	if slices.ContainsFunc(bodies, mayChangeHeading) && m.Phase() != meeting.Ended && len(m.Titles) > 0 {
		if after := stateAfter(m, bodies); after != nil {
			bodies = slices.Concat(bodies, nominations.ChangesOfMethod(m, after))
		}
	}
	return WithGrantors(m, bodies)
}

// mayChangeHeading reports whether b can change the heading above a vote.
func mayChangeHeading(b meeting.Body) bool {
	switch b.(type) {
	case meeting.ItemChanged, meeting.ItemRemoved, meeting.BusinessPlaced, meeting.OutlineSet, meeting.ProgrammeSet:
		return true
	}
	return false
}

// stateAfter returns a copy of m with bodies applied. It returns nil if they would be refused, which recording
// then reports.
func stateAfter(m *meeting.Meeting, bodies []meeting.Body) *meeting.Meeting {
	steps, err := m.NextSteps(bodies, m.Head().At, meeting.SecretarySeat)
	if err != nil {
		return nil
	}
	after, err := disclosure.Preview(m, steps...)
	if err != nil {
		return nil
	}
	return after
}
