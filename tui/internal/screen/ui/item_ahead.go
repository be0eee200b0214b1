package ui

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// ItemTypedAhead returns the selected item if it has not begun, and the secretary has just typed under it.
// The chair may have taken it early, or the text may be only a reminder.
//
// It returns nil otherwise, and if [Context.CursorItem] already gives the item for new business. It also
// returns nil if the item is confidential or follows a closed session, since an answer must not start or end one.
func (c *Context) ItemTypedAhead() *meeting.Item {
	m := c.Meeting
	isLive := m.Phase() == meeting.Running && !c.IsPast && c.SelectedItem != nil
	if !isLive || c.CursorItem != nil || m.CurrentItem() == nil || m.InClosedSession() {
		return nil
	}

	it := c.SelectedItem()
	isWaiting := it != nil && it.State() == meeting.ItemPending && m.OutermostConfidentialItem(it.ID) == nil
	if !isWaiting || !isLastTypedUnder(m, it) {
		return nil
	}
	return it
}

// isLastTypedUnder reports whether the latest text is under it, and no item or business has begun since.
func isLastTypedUnder(m *meeting.Meeting, it *meeting.Item) bool {
	isUnder := func(e meeting.EntryEdit) bool { return m.SectionOf(e.Key) == meeting.ItemSection(it.ID) }
	for _, s := range slices.Backward(m.Trail()) {
		switch b := s.Body.(type) {
		case meeting.MinutesEdited:
			if len(b.Entries) > 0 {
				return slices.ContainsFunc(b.Entries, isUnder)
			}
		case meeting.ItemBegun, meeting.RoundOpened, meeting.ResultStated, meeting.ElectionAdded:
			return false
		}
	}
	return false
}

// AskWhichItem returns a request that asks under which item new business goes, and selects neither answer.
// here records it under the current item, and there begins [Context.ItemTypedAhead] for it. thereErr is the
// error, if any, from building there.
func (c *Context) AskWhichItem(here, there request.Request, thereErr error) request.Request {
	options := []dialog.Option{
		{Label: c.ItemTypedAhead().Heading(), Result: there},
		{Label: c.Meeting.CurrentItem().Heading(), Result: here},
	}
	if thereErr != nil {
		options[0].DisabledReason = c.Explain(thereErr)
	}
	return OpenDialog{Dialog: dialog.NewPick(c.T(text.AskWhichItem), options, nil).Unselected()}
}
