package writing

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// writtenHeadings returns the items of m whose headings are edited like text.
func writtenHeadings(m *meeting.Meeting) (items []meeting.NewItem) {
	for _, it := range m.Items {
		if it.Written {
			items = append(items, meeting.NewItem{ID: it.ID, Name: it.Name})
		}
	}
	return items
}

// headingGuard returns the function that says why an item of m must keep its heading.
// It lets a heading go that has not been saved yet.
func headingGuard(m *meeting.Meeting) func(meeting.ID) error {
	return func(item meeting.ID) error {
		if m.Item(item) == nil {
			return nil
		}
		return m.CheckHeadingRemovable(item)
	}
}

// withoutUnusedSections returns the sections to show. A meeting that started with an
// empty page shows those after its items only once they have something to say.
func (e *Editor) withoutUnusedSections(m *meeting.Meeting, sections []paper.Section) []paper.Section {
	if !m.HasOpenAgenda() {
		return sections
	}
	current := e.buffer.MinutesEntryAtCursor().Section
	return slices.DeleteFunc(slices.Clone(sections), func(s paper.Section) bool {
		isUsed := slices.ContainsFunc(s.Entries, func(entry paper.Entry) bool {
			isBlankToFill := entry.Key == closingTimeKey && m.Phase() != meeting.Ended
			return len(entry.Lines) > 0 || (entry.Kind != paper.HeadingEntry && !isBlankToFill)
		})
		return s.Item == nil && s.ID != meeting.HeadSection && s.ID != current && !isUsed
	})
}

// closingTimeKey identifies the sentence that says when the meeting closed.
const closingTimeKey = "end/time"

// warnOfUnrecordedPeople returns a request that warns if the saved edit has a line about
// people that the record could not follow, because a vote has opened or because part
// of the line names nobody.
func warnOfUnrecordedPeople(c *ui.Context, edit meeting.MinutesEdited) request.Request {
	isAttendance := func(l meeting.DetailLine) bool { return l.Key.Detail().IsAttendance() }
	isTooLate := len(c.Meeting.Rounds) > 0 && slices.ContainsFunc(edit.Details, isAttendance)
	if isTooLate && !c.Meeting.IsStatedByLines(meeting.PresentDetail) {
		return ui.Warn{Text: c.T(text.AttendanceFixed)}
	}
	for _, e := range edit.Entries {
		missed := label.NotPeople(c.Meeting, e.Key.Detail(), strings.Join(e.Lines, " "))
		if len(missed) == 0 {
			continue
		}
		message := text.NotAName
		if e.Key.Detail().IsAttendance() && !c.Meeting.Info.Form.Persons {
			message = text.NotAMember
		}
		return ui.Warn{Text: c.T(message, "…"), PrivateText: c.T(message, strings.Join(missed, ", "))}
	}
	return nil
}

// moveItemByHeading returns a request that moves the whole item, if key moves a
// paragraph and the cursor is on a written heading. Otherwise it returns nil.
func (e *Editor) moveItemByHeading(key string) request.Request {
	if (key != "ctrl+up" && key != "ctrl+down") || !e.buffer.IsOnWrittenHeading() {
		return nil
	}
	return e.saveLatestTextRequest(ui.WithContext(func(c *ui.Context) request.Request {
		it := e.AgendaItemAtCursor(c.Meeting)
		if it == nil {
			return nil
		}
		move := c.Meeting.EventToMoveItemDown(it)
		if key == "ctrl+up" {
			move = c.Meeting.EventToMoveItemUp(it)
		}
		if c.CheckFunc(move)() != nil {
			return request.Error{Err: text.ErrEdge}
		}
		return ui.Record{Body: move}
	}))
}
