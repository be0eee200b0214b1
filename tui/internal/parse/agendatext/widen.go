package agendatext

import (
	"slices"
	"strings"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/dates"
)

// This file widens an extent beyond its lists. A surplus item is easier to notice in the preview
// than a missing one.

// reachOpeningAndClosing extends the extent up to a title such as "Call to order", and down to a
// title such as "Adjournment". The rows on the way are items if they look like that title.
func (e *extent) reachOpeningAndClosing() {
	first, last, top := e.first, e.last, max(e.indexBelowDetails(), e.indexBelowDate())
	if at := slices.IndexFunc(e.rows[top:first], (*row).opens); at >= 0 {
		e.first = e.startOfList(top+at, top)
	}
	if at := slices.IndexFunc(e.rows[last:], (*row).closes); at >= 0 {
		e.last = last + at
	}
	for e.last+1 < len(e.rows) && e.rows[e.last+1].closes() { // "Adjourn" below "Next meeting"
		e.last++
	}

	before, after := e.rows[e.first:first], e.rows[last+1:e.last+1]
	hasSections := slices.ContainsFunc(after, (*row).isLabelled)
	markLooseTitles(before, e.rows[e.first], hasSections)
	markLooseTitles(after, e.rows[e.last], hasSections)
}

// startOfList returns the index of the first row, from top on, that has the same bullet as the row
// at index. "- Welcome" above "- Apologies" is an item too. It returns index if that row has no bullet.
func (e *extent) startOfList(index, top int) int {
	bullet := e.rows[index].bullet
	if bullet == 0 {
		return index
	}
	return top + slices.IndexFunc(e.rows[top:], func(r *row) bool { return r.bullet == bullet })
}

// indexBelowDetails returns how far up the extent can grow: the business follows "Venue: Elm Hall".
func (e *extent) indexBelowDetails() int {
	top := e.first
	for top > e.start && !isLabelledDetail(e.rows[top-1].detailText()) {
		top--
	}
	return top
}

// indexBelowDate returns the index after the first date above the extent. A line above that date, such
// as "School Attendance Committee", is no item. It returns 0 if there is no date, or if an item has it.
func (e *extent) indexBelowDate() int {
	for i, r := range e.rows[:min(e.first, longestHead)] {
		switch {
		case r.bullet != 0, r.isLabelled():
			return 0
		case !dates.HasDate(r.source):
		case r.isUsualItem(): // "Minutes of 9 March"
			return 0
		default:
			return i + 1
		}
	}
	return 0
}

// takeMajority extends the extent over all numbered and bulleted titles, if it leaves out more of
// them than it has marked rows. It doubts each of those titles, and reports whether it added any.
func (e *extent) takeMajority() bool {
	kept, outside := 0, []int{}
	for i := e.indexBelowDetails(); i < len(e.rows); i++ {
		switch r := e.rows[i]; {
		case i >= e.first && i <= e.last && r.isMarked():
			kept++
		case hasSuffixIn(r.source, "."): // a note, such as "1. A member may appoint a proxy."
		case r.bullet != 0, r.isLabelled():
			outside = append(outside, i)
		}
	}
	if len(outside) <= kept {
		return false
	}

	for _, i := range outside {
		e.first, e.last = min(e.first, i), max(e.last, i)
		e.rows[i].doubt = MayNotBelong
	}
	return true
}

// markLooseTitles marks model as an unnumbered item, with the short rows that look like it and do
// not continue a long row. Such an item can head a numbered list only if the agenda has sections.
func markLooseTitles(rows []*row, model *row, hasSections bool) {
	for i, r := range rows {
		isAlike := r.style() == model.style() && (r.isEmphasised() || r.isShortTitle())
		wraps := i > 0 && !r.followsGap && rows[i-1].style() == r.style() && rows[i-1].mayWrap()
		r.isLoose = !r.isLabelled() && (r == model || (isAlike && !wraps))
		r.headsNoList = r.isLoose && !hasSections
	}
}

// opens reports whether r is the title of an item with which a meeting can start.
func (r *row) opens() bool {
	if hasSuffixIn(r.title, ":") { // "Apologies:" is the caption of some names
		return r.isTitleOf(meeting.Opening)
	}
	return r.isTitleOf(meeting.Opening, meeting.RollCall, meeting.LastTime)
}

// closes reports whether r is the title of an item that ends a meeting.
func (r *row) closes() bool { return r.isTitleOf(meeting.Closing) || name.Search(r.title) == "adjourn" }

// isUsualItem reports whether r has the words of a known type of item, such as "Report".
func (r *row) isUsualItem() bool { return meeting.ItemTypeOf(r.title) != meeting.Other }

// isTitleOf reports whether r is a short title for one of the given types of item.
func (r *row) isTitleOf(types ...meeting.ItemType) bool {
	return r.isShortTitle() && slices.Contains(types, meeting.ItemTypeOf(r.title))
}

// isShortTitle reports whether r is a title of a few words that starts with a capital.
func (r *row) isShortTitle() bool {
	const longest = 6 // words
	topic, _, _ := strings.Cut(r.title, ":")
	switch {
	case r.isInCell, len(strings.Fields(topic)) > longest, !startsWith(topic, unicode.IsUpper):
		return false
	case r.isLabelled():
		return true
	case digits().MatchString(r.title): // a detail, such as "Opening at 7 pm"
		return false
	}
	return r.isEmphasised() || r.couldBeTitle()
}
