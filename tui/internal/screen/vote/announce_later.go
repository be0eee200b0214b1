package vote

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// CanAnnounceLater reports whether r is an election by ballot, and the agenda has a later item
// under which its result can be declared.
func CanAnnounceLater(m *meeting.Meeting, r *meeting.Round) bool {
	isBallot := !r.IsMotion() && r.Method.Secret()
	return isBallot && r.Reopened == nil && m.NextItem() != nil && !m.HasOpenAgenda()
}

// plansLaterResult reports whether an item that has yet to begin has a row for the result of e.
// A row that names no election is only a guess. It is enough to hide a count, but not to delay a result.
func plansLaterResult(m *meeting.Meeting, e *meeting.Election) bool {
	return slices.ContainsFunc(m.Plan(), func(p meeting.PlanRow) bool {
		announces := p.Type == meeting.Announcing && (p.Election == e.ID || p.Election == "")
		return announces && m.Item(p.Item) != nil && m.IsWaiting(m.Item(p.Item))
	})
}

// proposesHiddenCount reports whether to hide the count of e, although the secretary usually shows
// every ballot paper. The room would otherwise know the winners before they are announced.
func proposesHiddenCount(c *ui.Context, e *meeting.Election) bool {
	return c.HasProjector && c.CountVisibility == roomview.EveryPaper && plansLaterResult(c.Meeting, e)
}

// offeringLater returns the question whether to declare r, with the answer that leaves it for later.
func offeringLater(c *ui.Context, r *meeting.Round, question *dialog.Confirm) *dialog.Confirm {
	if !CanAnnounceLater(c.Meeting, r) || c.IsPast || c.Device != "" {
		return question
	}
	return question.WithOption(dialog.Key{Name: "f6", Description: text.AnnounceLater}, AnnounceLater(c, r))
}

// AnnounceLater returns a request that asks under which item to declare the result of r, and
// gives that item a row for it. It starts at the first item that has a row for results.
func AnnounceLater(c *ui.Context, r *meeting.Round) ui.BuildDialog {
	return func() dialog.Dialog {
		m, start := c.Meeting, -1
		var options []dialog.Option
		plan := m.Plan()
		for _, it := range m.Items {
			if !m.IsWaiting(it) {
				continue
			}
			announces := func(p meeting.PlanRow) bool { return p.Type == meeting.Announcing && p.Item == it.ID }
			if start < 0 && slices.ContainsFunc(plan, announces) {
				start = len(options)
			}
			label := text.ItemHeadingWithParents(m, it)
			options = append(options, dialog.Option{Label: label, Result: announceUnder(r, it)})
		}
		return dialog.NewPick(c.T(text.AnnounceLaterAsk), options, nil).StartAt(max(0, start))
	}
}

// announceUnder returns a request that makes the item the only one with a row for the result of r,
// and for those that share its ballot paper.
func announceUnder(r *meeting.Round, it *meeting.Item) ui.WithContext {
	return func(c *ui.Context) request.Request {
		m := c.Meeting
		old, rows := []meeting.PlanRow{{Type: meeting.Announcing, Item: it.ID}}, []meeting.PlanRow(nil)
		for _, part := range m.Pile(r).Parts() {
			if part.IsMotion() || part.State != meeting.Open {
				continue
			}
			row := meeting.PlanRow{Type: meeting.Announcing, Election: part.Election}
			rows = append(rows, row.Under(it.ID))
			for _, other := range m.Items {
				old = append(old, row.Under(other.ID))
			}
		}
		record, err := c.RecordTogether(m.EventsToReplaceRows(old, rows, nil, c.NewID), ui.FollowNominations{})
		if err != nil {
			return request.Error{Err: err}
		}
		return record
	}
}
