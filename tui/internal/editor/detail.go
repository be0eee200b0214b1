package editor

import (
	"reflect"
	"slices"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/parse/label"
)

// entryForDetail returns the entry for the finished row at index, which reads as line,
// if it can state a detail of the meeting. Otherwise it returns nil. Officers are
// named only above the first item, and belowHeading is set if a heading has just been
// finished above the row.
func (b *Buffer) entryForDetail(index int, line label.Line, belowHeading bool) *entry {
	r := b.rows[index]
	if !r.canBecomeFact() || line.Words == "" || line.Kind < label.Present {
		return nil
	}
	labelled := index
	for line.Listed && labelled > 0 && label.Read(b.rows[labelled].text).Kind != line.Kind {
		labelled--
	}
	isOfficer := line.Kind == label.Chair || line.Kind == label.Secretary
	if isOfficer && (belowHeading || (r.section != meeting.HeadSection && !b.isUntitled(index))) {
		return nil
	}
	return &entry{key: label.Detail(b.rows[labelled].text).Key(b.newID()), section: r.section}
}

// detailLines returns what the changed and deleted lines of c state about the meeting
// m. A line under a confidential item states nothing, because the details are public.
func (c MinutesChange) detailLines(m *meeting.Meeting, idPrefix meeting.ID) (lines []meeting.DetailLine) {
	newID := numberedIDs(idPrefix + "-p")
	read, wanted := entriesByKey(c.read), map[meeting.EntryKey]bool{}
	for _, s := range c.want {
		isPublic := c.isPublic(m, s.ID.AgendaItemID())
		for _, e := range s.Entries {
			wanted[e.Key] = true
			isDetail := e.Key.Detail() != "" && isPublic && len(e.Lines) > 0
			if isDetail && !slices.Equal(e.Lines, lastSavedLines(read[e.Key])) {
				lines = append(lines, label.ReadDetail(m, e.Key, e.Lines[0], newID))
				lines = append(lines, label.ReadOfficers(m, e.Key, e.Lines[0], newID)...)
			}
		}
	}
	for _, s := range c.read {
		isChanged := slices.ContainsFunc(c.want, func(w paper.SectionState) bool { return w.ID == s.ID })
		for _, e := range s.Entries {
			if isChanged && e.Key.Detail() != "" && !wanted[e.Key] {
				lines = append(lines, meeting.DetailLine{Key: e.Key})
				lines = append(lines, label.ReadOfficers(m, e.Key, "", newID)...)
			}
		}
	}
	return slices.DeleteFunc(lines, func(l meeting.DetailLine) bool {
		return reflect.DeepEqual(l, m.DetailLine(l.Key))
	})
}

// isPublic reports whether the item is public in m. A new item is like the one above.
func (c MinutesChange) isPublic(m *meeting.Meeting, item meeting.ID) bool {
	for _, h := range slices.Backward(c.headings) {
		if h.Item == item && m.Item(item) == nil {
			item = h.After
		}
	}
	return m.OutermostConfidentialItem(item) == nil
}

// withPeopleOf returns m as it would be with the people of the lines, so that an action
// can name someone who is recorded in the same edit.
func withPeopleOf(m *meeting.Meeting, lines []meeting.DetailLine) *meeting.Meeting {
	preview, _ := label.Preview(m, lines) // saving reports any refusal
	return preview
}
