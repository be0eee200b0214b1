package checklist

import (
	"thuky/meeting"
	"thuky/meeting/paper/awards"
	"thuky/tui/internal/console/nextstep"
	"thuky/tui/internal/screen/decisions"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// headRows returns the row for this year's head of a group of organisations. It returns nil unless
// the head signs an award proposal, or the post has been vacated.
func headRows(c *ui.Context) []row {
	m := c.Meeting
	canName := m.ClusterHeads != nil || m.About(meeting.NewHeads)
	if m.Info.Settings.Persons || !canName {
		return nil
	}
	head, wasVacated := ui.OrZero(m.ClusterHeads).Head.Called(), wasHeadRemoved(m)
	if !wasVacated && !signsProposal(m, head) {
		return nil
	}

	r := row{kind: nextstep.HeadRow, label: text.PrepareHead, step: text.DueHead, value: c.T(text.PrepareNoHead)}
	if wasVacated || itemsOfType(m, meeting.NewHeads) != nil { // so the group is known to have a head for each year
		r.status = missing
	}
	r.open = ui.WithContext(func(c *ui.Context) request.Request { return decisions.CurrentHeadsActions(c)[0].Do() })
	return []row{r.doneWith(head)}
}

// signsProposal reports whether this year's head signs an award proposal of m. If head is empty, that
// is so only if the signer is not known otherwise.
func signsProposal(m *meeting.Meeting, head string) bool {
	if !m.Awards() || !m.About(meeting.NewHeads) {
		return false
	}
	hasSigner := awards.ProposalSignature(m).Name != "" || m.HouseStyle.Signers["proposal"] != meeting.UsualSigners
	return head != "" || !hasSigner
}

// wasHeadRemoved reports whether an event of m named this year's head, and a later one vacated the post.
func wasHeadRemoved(m *meeting.Meeting) bool {
	hadHead := false
	for _, step := range m.Trail() {
		if named, ok := step.Body.(meeting.ClusterHeadsNamed); ok {
			if hadHead && named.Head.IsZero() {
				return true
			}
			hadHead = !named.Head.IsZero()
		}
	}
	return false
}
