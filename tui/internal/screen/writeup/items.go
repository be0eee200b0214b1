package writeup

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// AskWhichItemsTookPlace returns a request that lists the agenda items not yet
// marked as begun, and asks the user to tick those that took place. onAnswer
// receives the event payloads that confirm and begin the ticked items, and returns
// the next request.
//
// The question is only for a past meeting that is being entered afterwards, and
// is not a page. An item with text under its heading took place. If
// there is nothing to ask, onAnswer is called at once with nil.
func AskWhichItemsTookPlace(
	c *ui.Context, onAnswer func(beginItemEvents []meeting.Body) request.Request,
) request.Request {
	m := c.Meeting
	items := slices.DeleteFunc(slices.Clone(m.Items), func(it *meeting.Item) bool {
		return !m.IsWaiting(it) || c.IsWrittenUnder(it)
	})
	if !m.IsEnteredAfterMeeting() || m.HasOpenAgenda() || m.Phase() != meeting.Running || len(items) == 0 {
		return onAnswer(nil)
	}

	group := dialog.Group{Name: text.WriteUpItemsHint, Optional: true, Checked: make([]bool, len(items))}
	for _, it := range items {
		group.Items = append(group.Items, it.Heading())
	}
	for _, e := range m.Elections { // a result that was entered under another item moves to its own
		own := slices.Index(items, m.Item(m.ItemForElection(e.ID)))
		if own >= 0 && m.LastRound(e) != nil && m.ItemAboutElection(meeting.Balloting, e) == "" {
			group.Checked[own] = true
		}
	}

	submit := func(groups []dialog.Group) request.Request {
		var confirmed, begun []meeting.Body
		for i, it := range items {
			if !groups[0].Checked[i] {
				continue
			}
			begun = append(begun, meeting.ItemBegun{Item: it.ID})
			if m.Footing(meeting.DefaultAgenda, it.ID) == meeting.OnlyProposed {
				confirmed = append(confirmed,
					meeting.DefaultsMarked{Confirmed: []meeting.Default{meeting.DefaultAgenda}, Of: it.ID})
			}
		}
		return onAnswer(append(confirmed, begun...)) // the items must begin directly before the close
	}

	return ui.OpenDialog{Dialog: dialog.NewChecks(c.T(text.WriteUpItemsAsk), []dialog.Group{group}, submit)}
}

// NeedsTotalMembersReminder reports whether to remind the secretary to enter
// the total number of members. If every listed member is present, the secretary
// may have listed only those who came, so the total could be too low.
//
// The reminder is only for meetings that are typed in after they took place,
// and whose members are individuals. It stops once attendance has been entered
// as numbers.
func NeedsTotalMembersReminder(m *meeting.Meeting, present int) bool {
	everyonePresent := present > 0 && present == len(m.Units)
	return m.IsEnteredAfterMeeting() && m.Info.Settings.Persons && len(m.HeadCounts) == 0 && everyonePresent
}
