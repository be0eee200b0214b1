package agenda

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// ShowUnplaced is a request to show the agenda at the business that has no item.
type ShowUnplaced struct{}

// IsRequest implements [request.Request].
func (ShowUnplaced) IsRequest() {}

// HoldingItemPicker returns a dialog that asks under which item to hold the election e now.
// It begins that item if necessary, and then handles next, which may be nil.
func HoldingItemPicker(c *ui.Context, e *meeting.Election, next request.Request) dialog.Dialog {
	vote := meeting.PlanRow{Type: meeting.Balloting, Election: e.ID}
	return ItemPicker(c, vote, func(it *meeting.Item) request.Request {
		placed := c.Meeting.EventToPlace(vote.Under(it.ID))
		if it == c.Meeting.RunningItem() {
			return ui.RecordOf(placed).AndThen(next)
		}
		placed.With = true
		return ui.RecordOf(meeting.ItemBegun{Item: it.ID}, placed).AndThen(request.Batch{ui.FollowAgenda{}, next})
	})
}

// AskForItemFirst returns a request that asks for an agenda item and then handles record, if
// the bodies in record decide an election that has no item. Otherwise it returns nil.
func AskForItemFirst(c *ui.Context, record request.Request, bodies ...meeting.Body) request.Request {
	m := c.Meeting
	for _, b := range bodies {
		switch b.(type) {
		case meeting.RoundOpened, meeting.UnopposedDeclared, meeting.ResultStated:
			vote := meeting.PlanRow{Type: meeting.Balloting, Election: ui.OrZero(m.ElectionOf(b)).ID}
			if m.StoresPlan() && m.Phase() == meeting.Running && slices.Contains(m.Unplaced(), vote) {
				return ui.OpenDialog{Dialog: HoldingItemPicker(c, m.ElectionOf(b), record)}
			}
		}
	}
	return nil
}
