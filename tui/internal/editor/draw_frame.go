package editor

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
)

// statesDetail reports whether e was loaded as a line that states a detail of the
// meeting, such as who was present.
func (e *entry) statesDetail() bool { return e.read != nil && !e.read.States.IsEmpty() }

// isReportedInstead reports whether the minutes print generated text in place of e, a
// line that states a detail.
func (e *entry) isReportedInstead() bool { return e.statesDetail() && e.read.Printed == nil }

// MarkConfidential sets the function that says which items the margin marks as confidential.
func (b *Buffer) MarkConfidential(isConfidential func(item meeting.ID) bool) {
	b.isConfidential = isConfidential
}

// isInClosedItem reports whether the row at index belongs to a confidential item.
func (b *Buffer) isInClosedItem(index int) bool {
	return b.isConfidential != nil && b.isConfidential(b.rows[index].section.AgendaItemID())
}

// startsClosedItem reports whether the row at index is the heading of a confidential item.
func (b *Buffer) startsClosedItem(index int) bool {
	return b.rows[index].isHeading() && b.isInClosedItem(index)
}

// frameTag returns the words for the margin beside a written heading or a detail, such
// as "item 2" or "5 present". It returns "" for any other row.
func (v view) frameTag(index int) string {
	r := v.rows[index]
	if v.startsClosedItem(index) {
		return v.f.T(text.TagConfidential)
	}
	if r.heads != "" {
		number := ""
		if it := v.loadedItem(r.heads); it != nil && it.Label == "" {
			number = it.ShownNumber()
		}
		return strings.TrimSpace(v.f.T(text.TagItem, number))
	}
	if d := r.key.Detail(); d.IsSentence() {
		return v.f.T(text.DetailTags[d])
	}
	if !r.statesDetail() {
		return ""
	}
	count := max(len(r.read.States.People), r.read.States.Count.Present)
	if detail := r.key.Detail(); !detail.IsAttendance() || count == 0 {
		return v.f.T(text.DetailTags[detail])
	}
	if r.key.Detail() == meeting.PresentDetail {
		return v.f.T(text.TagPresent, count)
	}
	return v.f.T(text.TagAway, count)
}

// endsPageWithoutHeadings reports whether the row at index ends the only item of the
// minutes, and that item is untitled.
func (v view) endsPageWithoutHeadings(index int) bool {
	if !v.isLastRowOfSection(index) || !v.isUntitled(index) {
		return false
	}
	_, afterHead := v.rowRangeOfSection(v.titleRow())
	return v.isInSection(afterHead, v.rows[index].section) && v.endOfItems() == index+1
}

// hasWrittenLine reports whether the secretary has typed a line other than the cursor's.
func (v view) hasWrittenLine() bool {
	for i, r := range v.rows {
		if i != v.cursor.row && r.origin == typed && !r.isHeading() && strings.TrimSpace(r.text) != "" {
			return true
		}
	}
	return false
}

// blankLineHint returns the hint for the cursor's line, which is blank.
func (v view) blankLineHint() lang.Text {
	if v.endsPageWithoutHeadings(v.cursor.row) && !v.hasWrittenLine() {
		return text.EmptyPageHint
	}
	return text.GrammarHint
}
