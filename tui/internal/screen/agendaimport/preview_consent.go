package agendaimport

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/parse/agendatext"
	"thuky/tui/internal/screen/agendaedit"
)

// consentCandidates is like [agendaedit.ConsentItems], for the item of the preview with the given index.
func (p *preview) consentCandidates(parent int) (items []agendaedit.ConsentItem) {
	if p.after == nil {
		return nil
	}
	for _, c := range agendaedit.ConsentItems(p.after, p.after.Items[parent]) {
		line := p.agenda.Items[slices.Index(p.after.Items, p.after.Item(c.ID))].Line
		c.ID, c.Motions = lineID(line), slices.DeleteFunc(p.rowsUnder(line), isOtherThanMotion)
		items = append(items, c)
	}
	return items
}

// dropSharedTypeRows removes the type rows of the sub-items that share a vote, because F4 does not
// begin those.
func (p *preview) dropSharedTypeRows() {
	for i, it := range p.agenda.Items {
		if p.after != nil && p.after.SharesParentsVote(p.after.Items[i]) {
			isItsTypeRow := func(b meeting.PlanRow) bool {
				return agendaedit.IsTypeRow(b) && b.Item == lineID(it.Line)
			}
			p.plan.rows = slices.DeleteFunc(p.plan.rows, isItsTypeRow)
		}
	}
}

// isWithParent reports whether the secretary has left it to its parent's motion. old is the slot of
// the item that it replaces.
func (a Import) isWithParent(it agendatext.Item, old meeting.Slot) bool {
	for _, e := range slices.Backward(a.edits) {
		if is, isListed := e.WithParent[lineID(it.Line)]; isListed {
			return is
		}
	}
	return old.WithParent
}

func isOtherThanMotion(b meeting.PlanRow) bool { return b.Type != meeting.Moving }
