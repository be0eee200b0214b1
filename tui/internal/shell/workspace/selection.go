package workspace

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/console/menu"
	"thuky/tui/internal/screen/agenda"
	"thuky/tui/internal/screen/decisions"
	"thuky/tui/internal/screen/ui"
)

// A VoteSelection is a vote, an election, or a vote in an election. The zero value is neither.
type VoteSelection struct {
	Vote     *meeting.Round
	Election *meeting.Election
}

// selectionFor returns the vote or election to which id belongs. For an election, it includes
// the latest vote.
func selectionFor(m *meeting.Meeting, id meeting.ID) VoteSelection {
	if r := m.Round(cmp.Or(ui.OrZero(m.Decision(id)).Round, id)); r != nil {
		return VoteSelection{r, m.Election(r.Election)}
	}
	if e := m.Election(id); e != nil {
		return VoteSelection{m.LastRound(e), e}
	}
	return VoteSelection{}
}

// selectionForPassage returns the vote or election that the passage with the given key reports.
func selectionForPassage(m *meeting.Meeting, key meeting.EntryKey) VoteSelection {
	for _, id := range slices.Backward(strings.Split(string(key), "/")[1:]) {
		if s := selectionFor(m, meeting.ID(id)); s != (VoteSelection{}) {
			return s
		}
	}
	return VoteSelection{}
}

// VoteInView returns the vote or election of the selected row, or of the passage at the cursor.
func (w *Workspace) VoteInView(c *ui.Context) VoteSelection {
	subject := ui.SubjectOf(c, w.Current())
	if subject.Passage != "" {
		return selectionForPassage(c.Meeting, subject.Passage)
	}
	return selectionFor(c.Meeting, cmp.Or(subject.Election, subject.ID))
}

// SelectedVote returns the vote on which a command acts, or nil if there is none. It is the vote
// in view. Otherwise it is the open vote that the user left, or the vote that the selected
// text or agenda item clearly means.
func (w *Workspace) SelectedVote(c *ui.Context) *meeting.Round {
	m := c.Meeting
	if inView := w.VoteInView(c); inView != (VoteSelection{}) {
		return inView.Vote
	}
	if above := w.voteAboveCursor(c); above != nil {
		return above
	}
	left, item := m.Round(w.Vote.CurrentRound()), w.SelectedAgendaItemID(c)
	var underItem []*meeting.Round
	for _, r := range m.Rounds {
		if r.Item == item && w.EditorScreen() != nil {
			underItem = append(underItem, r)
		}
	}
	switch {
	case len(underItem) == 1:
		return underItem[0]
	case slices.Contains(underItem, left), len(underItem) == 0 && left != nil && left.State == meeting.Open:
		return left
	}
	return nil
}

// voteAboveCursor returns the vote of the nearest passage above the editor's cursor, within its
// section. It returns nil if there is none, or if the user is not editing.
func (w *Workspace) voteAboveCursor(c *ui.Context) *meeting.Round {
	key := ui.SubjectOf(c, w.Current()).Passage
	if key == "" {
		return nil
	}
	for _, section := range w.MinutesSections() {
		at := slices.IndexFunc(section.Entries, func(e minutes.Entry) bool { return e.Key == key })
		for _, e := range slices.Backward(section.Entries[:max(0, at)]) {
			if r := selectionForPassage(c.Meeting, e.Key).Vote; r != nil {
				return r
			}
		}
	}
	return nil
}

// SelectedItem returns the item on which a command acts; see [ui.Context.SelectedItem].
func (w *Workspace) SelectedItem(c *ui.Context) *meeting.Item {
	switch {
	case w.ShowsEditor():
		return w.Editor.AgendaItemAtCursor(c.Meeting)
	case c.Meeting.InClosedSession() && w.Agenda.IsOnCurrent(c.Meeting): // the secretary has not moved the cursor on
	case w.Shows(ui.AgendaScreen):
		return w.Agenda.SelectedItem(c.Meeting)
	}
	return cmp.Or(c.CursorItem, c.Meeting.CurrentItem())
}

// SelectElectionInView makes the election in view, if there is one, the selected election of every screen.
func (w *Workspace) SelectElectionInView(c *ui.Context) {
	if e := w.VoteInView(c).Election; e != nil && w.Correction == nil {
		w.Nominations.SelectElection(c.Meeting, e.ID)
		w.Nominations.Refresh(c)
	}
	w.shareElection(c)
}

// showSelectedVote turns the Vote screen to the vote on which a command acts, unless that screen is
// the current one. Without such a vote it shows the list, whose commands ask for a row.
func (w *Workspace) showSelectedVote(c *ui.Context) {
	if !w.Shows(ui.VoteScreen) {
		w.Vote.Select(c, w.SelectedVote(c), w.Nominations.Selection(c))
	}
}

// VoteScreenActions returns the commands of the Vote screen for the selected vote. It leaves
// that screen as it was, because the user may choose none of them.
func (w *Workspace) VoteScreenActions(c *ui.Context) []ui.Action {
	before := *w.Vote
	defer func() { *w.Vote = before }()
	w.showSelectedVote(c)
	return ui.AllActions(w.Vote, c)
}

// SelectedAgendaItemID returns the ID of the agenda item under the cursor of
// the agenda screen or the minutes editor. On other screens it returns the item
// under discussion, if there is one.
func (w *Workspace) SelectedAgendaItemID(c *ui.Context) meeting.ID {
	switch {
	case w.IsEditingMinutes():
		return ui.OrZero(w.Editor.AgendaItemAtCursor(c.Meeting)).ID
	case w.Shows(ui.AgendaScreen), c.Meeting.RunningItem() == nil:
	case w.Shows(ui.MinutesScreen):
		return c.CurrentSection().AgendaItemID()
	default:
		return w.SectionForTyping(c).AgendaItemID()
	}
	return w.Agenda.EditTarget(c).Section.AgendaItemID()
}

// ConfidentialActions returns the commands that control whether the selected
// agenda item is confidential, meaning that it is discussed in a closed
// session. If a decision or an action is selected, they act on its item.
func (w *Workspace) ConfidentialActions(c *ui.Context) []ui.Action {
	if screen, ok := w.Current().(*decisions.Screen); ok && screen.Selection(c) != "" {
		return agenda.ConfidentialActions(c, screen.ItemOfSelection(c))
	}
	return agenda.ConfidentialActions(c, w.SelectedAgendaItemID(c))
}

// RowLists returns the lists for whose rows the menu asks, starting with those of the current screen.
// hasFocus is false if a dialog has the keys.
func (w *Workspace) RowLists(c *ui.Context, hasFocus bool) (lists []menu.List) {
	add := func(s ui.Screen, number int, hasFocus bool) {
		for _, list := range ui.RowListsOf(s, c) {
			lists = append(lists, menu.List{RowList: list, Screen: number, HasFocus: hasFocus})
		}
	}
	if w.Correction != nil {
		add(w.Correction, ui.AttendanceScreen, false)
		return lists
	}

	add(w.Current(), w.Index, hasFocus && !w.ShowsEditor())
	for i, s := range w.All {
		if i != w.Index && ui.OffersScreen(c.Meeting, i) {
			add(s, i, false)
		}
	}
	return lists
}
