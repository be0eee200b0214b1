package nextstep

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/motions"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// passedConsentRow returns to a consent motion that has not been put, if the next item is one of its
// ticked sub-items. That happens when the meeting first takes a sub-item that was pulled out.
func passedConsentRow(c *Context) []row {
	m, next := c.Meeting, c.Meeting.NextItem()
	if next == nil || !m.SharesParentsVote(next) || m.Quorum().IsKnownNotMet() {
		return nil
	}

	parent := m.Parent(next)
	for m.ConsentMotion(parent).Item == "" {
		parent = m.Parent(parent)
	}
	p := m.ConsentMotion(parent)
	if parent == m.RunningItem() || p.MotionWords() == "" || !slices.Contains(m.WaitingMotions(parent), p) {
		return nil
	}

	put := ui.WithContext(func(c *ui.Context) request.Request { return motions.PutPlanned(c, p) })
	stage := func() (lang.Text, handler) {
		label := c.T(text.DueMotion, name.Capitalise(p.Offer))
		if m.OutermostConfidentialItem(parent.ID) != nil { // the running item may be public
			label = name.Capitalise(c.T(text.MotionOpen.Label))
		}
		return c.Literal(text.DueResumeItem, parent.Heading(), label),
			recordHandler(meeting.ItemBegun{Item: parent.ID}, ui.FollowAgenda{}, put)
	}
	return []row{{key: keyFor("consent", parent.ID), stage: stage}}
}
