package nominations

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/parse/heading"
)

// An election stores the majority that its heading proposes. It keeps that majority if the heading is
// reworded, or if it moves to another item. This file traces such a majority to its heading.

// formerMajority returns the share that e has, if any heading above e ever proposed it. Otherwise it
// returns the zero Majority.
func formerMajority(m *meeting.Meeting, e *meeting.Election) Majority {
	items := itemsEverAbove(m, e)
	for _, s := range slices.Backward(m.InForce()) {
		for _, w := range wordingsIn(s.Body) {
			if !items[w.item] {
				continue
			}
			x := Majority{heading.ShareOf(m.Info.Locale.Language, w.heading, w.lines)}.ForElection()
			if x.IsStated() && x.IsMetBy(e.Rule.Rule) {
				return x
			}
		}
	}
	return Majority{}
}

// itemsEverAbove returns the set of the items under which e has been placed, and of their parents.
func itemsEverAbove(m *meeting.Meeting, e *meeting.Election) map[meeting.ID]bool {
	items := map[meeting.ID]bool{}
	add := func(id meeting.ID) {
		items[id] = true // even if the item has been removed
		for it := m.Item(id); it != nil; it = m.Parent(it) {
			items[it.ID] = true
		}
	}

	add(m.ItemForElection(e.ID))
	for _, s := range m.InForce() {
		placed, _ := s.Body.(meeting.BusinessPlaced)
		for _, row := range placed.Rows {
			if row.Election == e.ID && row.Type == meeting.Balloting {
				add(row.Item)
			}
		}
	}
	return items
}

// A wording is the heading that an event gives an item, or the lines below that heading.
type wording struct {
	item    meeting.ID
	heading string
	lines   []string
}

// wordingsIn returns the wordings that body records, or nil if it records none.
func wordingsIn(body meeting.Body) (all []wording) {
	var items []meeting.NewItem
	switch b := body.(type) {
	case meeting.Created:
		items = b.Items
	case meeting.AgendaPlanned:
		items = b.Items
	case meeting.ItemInserted:
		items = append(items, b.NewItem)
	case meeting.ItemChanged:
		items = append(items, b.NewItem)
	case meeting.ProgrammeSet:
		for _, slot := range b.Items {
			all = append(all, wording{item: slot.Item, lines: slot.Lines})
		}
	}

	for _, it := range items {
		all = append(all, wording{item: it.ID, heading: headingOf(it)})
	}
	return all
}
