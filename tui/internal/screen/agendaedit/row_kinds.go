package agendaedit

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/tui/internal/text"
)

// A type row shows the step that F4 takes because of an item's type. It is written as a
// [meeting.PlanRow] with that type as its Type, but no plan stores it.

// typesWithStep lists the types of item that can have a type row.
var typesWithStep = []meeting.ItemType{meeting.LastTime, meeting.Directing}

// IsTypeRow reports whether p is a type row.
func IsTypeRow(p meeting.PlanRow) bool { return slices.Contains(typesWithStep, p.Type) }

// HasStepForType reports whether the item n of m has a step for its type. business holds its other rows.
func HasStepForType(m *meeting.Meeting, n meeting.NewItem, business []meeting.PlanRow) bool {
	if n.Type == meeting.LastTime {
		return !slices.ContainsFunc(business, func(p meeting.PlanRow) bool { return p.Type == meeting.Moving })
	}
	begun := &meeting.Item{NewItem: n, Spans: []meeting.Span{{}}}
	return n.Type == meeting.Directing && (m.TakesDirections(begun) || len(m.GuestsFor(begun)) > 0)
}

// HasTypeRow reports whether the agenda screen has a row for the type of the item. Once the item
// has begun, its steps take the place of that row.
func HasTypeRow(m *meeting.Meeting, it *meeting.Item) bool {
	isAhead := it.State() == meeting.ItemPending && m.Phase() != meeting.Ended && !m.HasOpenAgenda()
	hasOwnStep := slices.Contains(typesWithStep, it.Type) && len(it.Submissions) == 0 && !m.SharesParentsVote(it)
	return isAhead && hasOwnStep && HasStepForType(m, it.NewItem, m.BusinessUnder(it))
}

// TypeRowsToAdd returns the type rows that the item n of m would have with another type.
func TypeRowsToAdd(m *meeting.Meeting, n meeting.NewItem, business []meeting.PlanRow) (rows []meeting.PlanRow) {
	for _, itemType := range typesWithStep {
		retyped := n
		retyped.Type = itemType
		if itemType != n.Type && HasStepForType(m, retyped, business) {
			rows = append(rows, meeting.PlanRow{Type: itemType, Item: n.ID})
		}
	}
	return rows
}

// OwnType returns the type to show for an item. The rows under the item show its business.
func OwnType(p meeting.ItemType) meeting.ItemType {
	if p.IsBusiness() {
		return meeting.Other
	}
	return p
}

// PossibleBusiness returns all the business that m could have, without items. It omits rare
// types that m does not use, but not the scores: a meeting starts to use them by adding a row.
func PossibleBusiness(m *meeting.Meeting) (all []meeting.PlanRow) {
	for _, itemType := range []meeting.ItemType{meeting.Balloting, meeting.Nomination} {
		for _, e := range m.Elections {
			if itemType == meeting.Balloting || e.From == "" {
				all = append(all, meeting.PlanRow{Type: itemType, Election: e.ID})
			}
		}
	}
	all = append(all, meeting.PlanRow{Type: meeting.Tellers}, meeting.PlanRow{Type: meeting.Scores})
	for _, itemType := range []meeting.ItemType{meeting.NewHeads, meeting.Pledging} {
		if m.About(itemType) || (itemType == meeting.Pledging && slices.ContainsFunc(m.Items, namesPledge)) {
			all = append(all, meeting.PlanRow{Type: itemType})
		}
	}
	return all
}

// namesPledge reports whether the item is about a pledge. In a meeting of persons it gets no row
// unasked, but the secretary may add one if every member signs.
func namesPledge(it *meeting.Item) bool { return meeting.ItemTypeOf(it.Name) == meeting.Pledging }

// UnplacedNames lists the business of m that has no agenda item. It returns "" if there is none.
func UnplacedNames(s lang.Speaker, m *meeting.Meeting) string {
	nameOf := func(p meeting.PlanRow) string { return text.BusinessName(s, m, p) }
	return strings.Join(slice.Map(m.Unplaced(), nameOf), ", ")
}
