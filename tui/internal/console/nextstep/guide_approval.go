package nextstep

import "thuky/meeting"

// An approval notes the state in which the secretary last answered the question about the last minutes.
// She may word the approval herself, so the record cannot show whether she has answered.
type approval struct {
	item       meeting.ID
	textBefore string
	lastEvent  uint64
}

// noteApproval notes that the question under the item is being answered.
func (g *Guide) noteApproval(m *meeting.Meeting, item meeting.ID) {
	if it := m.Item(item); it != nil {
		g.approval = approval{item, m.ItemText(it), m.Head().Seq}
	}
}

// followApproval follows an answer that records nothing: Skip, or one that leads to a form.
func (g *Guide) followApproval(c *Context) {
	if c.Dialog != nil || g.isPassed[g.opened.key] {
		g.opened.dialog, g.approval = c.Dialog, approval{}
	}
}

// unansweredApprovalRow is like [approvalRow], but returns nil while the secretary's answer is in the minutes.
func (g *Guide) unansweredApprovalRow(c *Context) []row {
	m, it := c.Meeting, c.Meeting.RunningItem()
	switch {
	case it == nil || it.ID != g.approval.item:
	case m.ItemText(it) != g.approval.textBefore:
		return nil
	case m.Head().Seq > g.approval.lastEvent: // the secretary has undone it
		g.approval = approval{}
	}
	return approvalRow(c)
}
