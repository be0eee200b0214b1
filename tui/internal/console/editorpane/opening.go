package editorpane

import (
	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/tui/internal/console/nextstep"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// readsLabels reports whether a labelled line becomes a decision or an action in m.
// Until a meeting with an agenda opens, its text is only preparation. A page has no
// such stage.
func readsLabels(m *meeting.Meeting) bool { return m.Phase() != meeting.Planned || m.HasOpenAgenda() }

// awaitsOpening reports whether m has not opened, and has an item to open with.
func awaitsOpening(m *meeting.Meeting) bool {
	return m.Phase() == meeting.Planned && m.NextItem() != nil
}

// openMeetingAction returns the command that opens the meeting, whatever preparation
// F4 still suggests. The meeting must await its opening.
func (s *Screen) openMeetingAction(c *ui.Context) ui.Action {
	open := nextstep.Action(c, due.Step{Duty: due.BeginItem, Item: c.Meeting.NextItem()})
	return ui.Action{Keys: []string{"f8"}, Command: text.MeetingOpen, Do: open.Do, RecordsAtOnce: true}
}
