package questions

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/request"
)

// record returns the request that saves an answer to q together with all that follows from it, so that one undo
// reopens the question. then, which may be nil, is handled afterwards.
func (q Question) record(c *ui.Context, chosen []bool, then request.Request) request.Request {
	m, answer := c.Meeting, q.answer(chosen)
	var accepted []Paragraph
	for i, p := range q.Paragraphs {
		if chosen[i] && p.isUnchangedIn(m) {
			accepted = append(accepted, p)
		}
	}

	var edit meeting.MinutesEdited
	switch {
	case accepted == nil:
	case q.Doubt == meeting.AttendanceDoubt && len(m.Rounds) > 0: // a line no longer changes the attendance
		return correctAttendance(c, accepted, answer, then)
	case q.Doubt == meeting.AttendanceDoubt:
		for _, p := range accepted {
			edit.Details = append(edit.Details, label.ReadDetail(m, p.Key, p.Text, c.NewID))
			edit.Details = append(edit.Details, label.ReadOfficers(m, p.Key, p.Text, c.NewID)...)
		}
	case q.Doubt == meeting.DateDoubt:
		edit.Details = label.AcceptedDates(m.WithAnswer(answer))
	case q.Doubt == meeting.ActionDoubt:
		edit = markAsActions(c, accepted)
	}

	if m.Check(edit, c.Now) != nil { // it changes nothing
		return ui.RecordOf(answer).AndThen(then)
	}
	return ui.RecordOf(answer, meeting.EventsJoined{}, edit).AndThen(then)
}

// isUnchangedIn reports whether m still has p. Another computer may have edited it while the question was open.
func (p Paragraph) isUnchangedIn(m *meeting.Meeting) bool {
	lines := m.Wording(p.Key).Lines
	return p.Key == "" || (len(lines) > 0 && lines[0] == p.Text && m.SectionOf(p.Key) == p.Section)
}

// markAsActions returns the edit that replaces each paragraph of an address with an action in the same words.
func markAsActions(c *ui.Context, paragraphs []Paragraph) (edit meeting.MinutesEdited) {
	m, actions := c.Meeting, map[meeting.EntryKey]meeting.EntryKey{}
	reader := editor.NewActionReader(m)
	var sections []meeting.SectionID
	for _, p := range paragraphs {
		action := meeting.EntryEdit{Key: meeting.ActionKey(c.NewID()), EntryWording: m.Wording(p.Key)}
		words := name.NormalizeText(label.CutLabel(p.Text))
		action.Fact = reader.Revise(meeting.Fact{Text: words}, "")
		edit.Entries = append(edit.Entries, meeting.EntryEdit{Key: p.Key}, action)
		actions[p.Key], sections = action.Key, append(sections, p.Section)
	}

	for _, section := range slices.Compact(sections) {
		order := meeting.SectionOrder{Section: section}
		for _, key := range m.EntryOrderInSection(section) {
			order.Keys = append(order.Keys, key)
			if action, found := actions[key]; found {
				order.Keys = append(order.Keys, action)
			}
		}
		edit.Orders = append(edit.Orders, order)
	}
	return edit
}
