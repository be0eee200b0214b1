package agenda

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/parse/agendatext"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// This file lets one motion decide the sub-items of its item, as in a consent calendar.

// A consentItem is a sub-item that has no business but guessed motions.
type consentItem struct {
	id            meeting.ID
	heading       string
	motions       []meeting.Placement
	isWithParent  bool
	isLastMinutes bool // it is an approval even without a motion
}

func (c consentItem) hasMotions() bool { return len(c.motions) > 0 }

func isOtherThanMotion(b meeting.Placement) bool { return b.Part != meeting.Moving }

// consentItems returns the sub-items that a motion of parent could decide.
func consentItems(m *meeting.Meeting, parent *meeting.Item) (items []consentItem) {
	for _, it := range m.ItemWithSubItems(parent)[1:] {
		rows := m.BusinessUnder(it)
		if len(it.Submissions)+len(m.ChosenMotions(it)) == 0 && !slices.ContainsFunc(rows, isOtherThanMotion) {
			isLastMinutes := it.Part == meeting.LastTime
			items = append(items, consentItem{it.ID, it.Heading(), rows, m.SharesParentsVote(it), isLastMinutes})
		}
	}
	return items
}

// consentItems is like the function [consentItems], for the item of the preview with the given index.
func (p *preview) consentItems(parent int) (items []consentItem) {
	if p.after == nil {
		return nil
	}
	for _, c := range consentItems(p.after, p.after.Items[parent]) {
		line := p.agenda.Items[slices.Index(p.after.Items, p.after.Item(c.id))].Line
		c.id, c.motions = lineID(line), slices.DeleteFunc(p.rowsUnder(line), isOtherThanMotion)
		items = append(items, c)
	}
	return items
}

// dropSharedTypeRows removes the type rows of the sub-items that share a vote, because F4 does not
// begin those.
func (p *preview) dropSharedTypeRows() {
	for i, it := range p.agenda.Items {
		if p.after != nil && p.after.SharesParentsVote(p.after.Items[i]) {
			isItsTypeRow := func(b meeting.Placement) bool { return isTypeRow(b) && b.Item == lineID(it.Line) }
			p.plan.rows = slices.DeleteFunc(p.plan.rows, isItsTypeRow)
		}
	}
}

// consentList returns the dialog in which the user ticks the sub-items that the item's own motion
// decides. It adds that motion, and removes theirs.
func (e rowEditor) consentList(subItems []consentItem) dialog.Dialog {
	group := dialog.Group{Name: text.ConsentTick, Optional: true}
	for _, c := range subItems {
		group.Items = append(group.Items, c.heading)
		group.Checked = append(group.Checked, c.isWithParent || c.hasMotions() || c.isLastMinutes)
	}

	add := func(groups []dialog.Group) request.Request {
		edit := rowEdit{withParent: map[meeting.ID]bool{}}
		for i, c := range subItems {
			isTicked := groups[0].Checked[i]
			if isTicked != c.isWithParent {
				edit.withParent[c.id] = isTicked
			}
			if isTicked {
				edit.old = append(edit.old, c.motions...)
			}
		}

		if len(edit.withParent) == 0 {
			return e.addSeparateMotion()
		}
		if !slices.Contains(e.plan, e.ownMotion()) {
			edit.rows = []meeting.Placement{e.ownMotion()}
		}
		return orError(e.apply(edit))
	}
	return dialog.NewChecks(e.T(text.ConsentTitle, e.item.Name), []dialog.Group{group}, add)
}

// consentPayloads returns the event payload, if any is needed, that sets [meeting.Slot.WithParent]
// for the given items of m.
func consentPayloads(m *meeting.Meeting, withParent map[meeting.ID]bool) []meeting.Body {
	var set meeting.ProgrammeSet
	for _, it := range m.Items {
		if is, isListed := withParent[it.ID]; isListed && is != it.Slot.WithParent {
			slot := it.Slot
			slot.WithParent = is
			set.Items = append(set.Items, meeting.ItemSlot{Item: it.ID, Slot: slot})
		}
	}

	if set.Items == nil {
		return nil
	}
	return []meeting.Body{set}
}

// isWithParent reports whether the secretary has left it to its parent's motion. old is the slot of
// the item that it replaces.
func (a Import) isWithParent(it agendatext.Item, old meeting.Slot) bool {
	for _, e := range slices.Backward(a.edits) {
		if is, isListed := e.withParent[lineID(it.Line)]; isListed {
			return is
		}
	}
	return old.WithParent
}
