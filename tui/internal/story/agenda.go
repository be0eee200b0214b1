package story

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/agendaedit"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// agendaRow returns the row of the agenda screen that shows the item with the given index.
func agendaRow(m *meeting.Meeting, item int) int {
	row := item
	for _, it := range m.Items[:item] {
		row += len(m.BusinessUnder(it)) + len(it.Submissions)
		if agendaedit.HasTypeRow(m, it) {
			row++
		}
	}
	return row
}

// KeysToItem returns the keys that select the item with the given index on the agenda screen. They
// avoid the steps of the running item, whose number the record does not give.
func KeysToItem(m *meeting.Meeting, item int) []string {
	if current := slices.Index(m.Items, m.Item(ui.LastBegunItem(m))); current < 0 || item <= current {
		return append([]string{"home"}, slices.Repeat([]string{"down"}, agendaRow(m, item))...)
	}
	last := agendaRow(m, len(m.Items)) - 1
	if n := len(m.Unplaced()); n > 0 {
		last += 1 + n
	}
	return append([]string{"end"}, slices.Repeat([]string{"up"}, last-agendaRow(m, item))...)
}

// SelectItem selects the agenda item with the given index. The agenda screen must be shown.
func (s *Story) SelectItem(item int) *Story {
	s.T.Helper()
	return s.Press(KeysToItem(s.M(), item)...)
}

// PostponeElection opens the form that postpones an election.
func (s *Story) PostponeElection() {
	s.T.Helper()
	s.Choose(text.SkipOrPostpone)
	s.Press(s.App.Controls().Frame().T(text.ElectionPostpone), "enter")
}
