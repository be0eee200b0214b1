package agendaedit

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/ledger/disclosure"
	"thuky/tui/internal/screen/nominations"
)

// FollowHeadings returns bodies, followed by the changes of method and of giver that they cause in the awards
// of m. Calling it again on the result adds nothing.
func FollowHeadings(m *meeting.Meeting, bodies []meeting.Body) []meeting.Body {
	if slices.ContainsFunc(bodies, mayChangeHeading) && m.Phase() != meeting.Ended && len(m.Titles) > 0 {
		if after, err := WithEvents(m, bodies); err == nil { // recording reports any refusal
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

// WithEvents returns a copy of m that has recorded the bodies, or the reason why it refuses them. It returns m
// itself if there are none.
func WithEvents(m *meeting.Meeting, bodies []meeting.Body) (*meeting.Meeting, error) {
	if len(bodies) == 0 {
		return m, nil
	}
	steps, err := m.NextSteps(bodies, m.Head().At, meeting.SecretarySeat)
	if err != nil {
		return nil, err
	}
	return disclosure.Preview(m, steps...)
}
