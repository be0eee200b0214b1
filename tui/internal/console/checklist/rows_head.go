package checklist

import (
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/console/nextstep"
	"thuky/tui/internal/screen/decisions"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// headRows returns the row for this year's head of a group of organisations, who signs its
// award proposal. It returns nil if there are no awards, or if the signer is known otherwise.
func headRows(c *ui.Context) []row {
	m := c.Meeting
	if m.Info.Form.Persons || !m.Awards() || !m.About(meeting.NewHeads) {
		return nil
	}
	head := ui.OrZero(m.ClusterHeads).Head.Called()
	hasSigner := paper.ProposalSignature(m).Name != "" || m.HouseStyle.Signers["proposal"] != meeting.UsualSigners
	if head == "" && hasSigner {
		return nil
	}
	r := row{kind: nextstep.HeadRow, label: text.PrepareHead, step: text.DueHead, value: c.T(text.PrepareNoHead)}
	if itemsOfType(m, meeting.NewHeads) != nil { // so the group is known to have a head for each year
		r.status = missing
	}
	r.open = ui.WithContext(func(c *ui.Context) request.Request { return decisions.CurrentHeadsActions(c)[0].Do() })
	return []row{r.doneWith(head)}
}
