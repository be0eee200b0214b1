package agendaedit

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// This file lets one motion decide the sub-items of its item, as in a consent calendar.

// A ConsentItem is one of the [meeting.Meeting.ConsentCandidates].
type ConsentItem struct {
	ID            meeting.ID
	heading       string
	Motions       []meeting.PlanRow
	implied       string // the motion that it gets if it is unticked, if any
	isWithParent  bool
	isLastMinutes bool // it is an approval even without a motion
}

// ConsentItems returns the sub-items that a motion of parent could decide.
func ConsentItems(m *meeting.Meeting, parent *meeting.Item) (items []ConsentItem) {
	for _, it := range m.ConsentCandidates(parent) {
		items = append(items, ConsentItem{
			ID: it.ID, heading: it.Heading(), Motions: m.BusinessUnder(it), implied: it.ImpliedMotion(),
			isWithParent: m.SharesParentsVote(it), isLastMinutes: it.Type == meeting.LastTime,
		})
	}
	return items
}

// consentList returns the dialog in which the user ticks the sub-items that the item's consent motion decides.
func (e RowEditor) consentList(subItems []ConsentItem) dialog.Dialog {
	group := dialog.Group{Name: text.ConsentTick, Optional: true}
	for _, c := range subItems {
		group.Items = append(group.Items, c.heading)
		group.Checked = append(group.Checked, c.isWithParent || len(c.Motions) > 0 || c.isLastMinutes)
	}

	add := func(groups []dialog.Group) request.Request {
		edit := e.tick(subItems, groups[0].Checked)
		if len(edit.WithParent) == 0 {
			return e.addSeparateMotion()
		}
		return OrError(e.Apply(edit))
	}
	return dialog.NewChecks(e.T(text.ConsentTitle, e.Item.Name), []dialog.Group{group}, add)
}

// tick returns the edit that gives subItems the ticks in isTicked. A sub-item has either a tick or its
// own motions. If the item has no consent motion yet, it gets one in its own words.
func (e RowEditor) tick(subItems []ConsentItem, isTicked []bool) RowEdit {
	edit := RowEdit{WithParent: map[meeting.ID]bool{}}
	for i, c := range subItems {
		if isTicked[i] == c.isWithParent {
			continue
		}

		edit.WithParent[c.ID] = isTicked[i]
		if isTicked[i] {
			edit.Old = append(edit.Old, c.Motions...)
		} else if c.implied != "" {
			edit.Rows = append(edit.Rows, meeting.PlanRow{Type: meeting.Moving, Offer: c.implied, Item: c.ID})
		}
	}

	if !slices.ContainsFunc(subItems, func(c ConsentItem) bool { return c.isWithParent }) {
		edit.Consent = e.OwnMotion()
		if !slices.Contains(e.Plan, edit.Consent) {
			edit.Rows = append(edit.Rows, edit.Consent)
		}
	}
	return edit
}

// ConsentAfter returns the consent motion of an item after e, given the one before. Either may be zero.
func (e RowEdit) ConsentAfter(before meeting.PlanRow) meeting.PlanRow {
	isReworded := len(e.Rows) == 1 && slices.Equal(e.Old, []meeting.PlanRow{before})
	if isReworded && before.Item == e.Rows[0].Item {
		return e.Rows[0]
	}
	return cmp.Or(e.Consent, before)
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
