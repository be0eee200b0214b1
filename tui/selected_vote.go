package tui

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
)

// A voteSelection is a vote, an election, or a vote in an election. The zero value is neither.
type voteSelection struct {
	vote     *meeting.Round
	election *meeting.Title
}

// selectionFor returns the vote or election to which id belongs. For an election, it includes
// the latest vote.
func selectionFor(m *meeting.Meeting, id meeting.ID) voteSelection {
	if r := m.Round(cmp.Or(ui.OrZero(m.Decision(id)).Round, id)); r != nil {
		return voteSelection{r, m.Title(r.Title)}
	}
	if t := m.Title(id); t != nil {
		return voteSelection{m.LastRound(t), t}
	}
	return voteSelection{}
}

// selectionForPassage returns the vote or election that the passage with the given key reports.
func selectionForPassage(m *meeting.Meeting, key meeting.EntryKey) voteSelection {
	for _, id := range slices.Backward(strings.Split(string(key), "/")[1:]) {
		if s := selectionFor(m, meeting.ID(id)); s != (voteSelection{}) {
			return s
		}
	}
	return voteSelection{}
}

// voteInView returns the vote or election of the selected row, or of the passage at the cursor.
func (a *App) voteInView(c *ui.Context) voteSelection {
	subject := ui.SubjectOf(c, a.screens.current())
	if subject.Passage != "" {
		return selectionForPassage(c.Meeting, subject.Passage)
	}
	return selectionFor(c.Meeting, cmp.Or(subject.Title, subject.ID))
}

// selectedVote returns the vote on which a command acts, or nil if there is none. It is the vote
// in view. Otherwise it is the open vote that the user left, or the vote that the selected
// text or agenda item clearly means.
func (a *App) selectedVote(c *ui.Context) *meeting.Round {
	m := c.Meeting
	if inView := a.voteInView(c); inView != (voteSelection{}) {
		return inView.vote
	}
	if above := a.voteAboveCursor(c); above != nil {
		return above
	}
	left, item := m.Round(a.screens.vote.CurrentRound()), a.selectedAgendaItemID(c)
	var underItem []*meeting.Round
	for _, r := range m.Rounds {
		if r.Item == item && a.currentEditorScreen() != nil {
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
func (a *App) voteAboveCursor(c *ui.Context) *meeting.Round {
	key := ui.SubjectOf(c, a.screens.current()).Passage
	if key == "" {
		return nil
	}
	for _, section := range a.cachedMinutesSections() {
		at := slices.IndexFunc(section.Entries, func(e paper.Entry) bool { return e.Key == key })
		for _, e := range slices.Backward(section.Entries[:max(0, at)]) {
			if r := selectionForPassage(c.Meeting, e.Key).vote; r != nil {
				return r
			}
		}
	}
	return nil
}

// selectedItem returns the item on which a command acts; see [ui.Context.SelectedItem].
func (a *App) selectedItem(c *ui.Context) *meeting.Item {
	switch {
	case a.showsEditor():
		return a.minutes.AgendaItemAtCursor(c.Meeting)
	case c.Meeting.InClosedSession() && a.screens.agenda.IsOnCurrent(c.Meeting): // she has not moved the cursor on
	case a.screens.shows(ui.AgendaScreen):
		return a.screens.agenda.SelectedItem(c.Meeting)
	}
	return cmp.Or(c.CursorItem, c.Meeting.CurrentItem())
}

// selectElectionInView makes the election in view, if there is one, the selected election of every screen.
func (a *App) selectElectionInView(c *ui.Context) {
	if t := a.voteInView(c).election; t != nil && a.screens.correction == nil {
		a.screens.nominations.SelectTitle(c.Meeting, t.ID)
		a.screens.nominations.Refresh(c)
	}
	a.screens.shareElection(c)
}

// showSelectedVote turns the Vote screen to the vote on which a command acts, unless that screen is
// the current one. Without such a vote it shows the list, whose commands ask for a row.
func (a *App) showSelectedVote(c *ui.Context) {
	if !a.screens.shows(ui.VoteScreen) {
		a.screens.vote.Select(c, a.selectedVote(c), a.screens.nominations.Selection(c))
	}
}

// voteScreenActions returns the commands of the Vote screen for the selected vote. It leaves
// that screen as it was, because the user may choose none of them.
func (a *App) voteScreenActions(c *ui.Context) []ui.Action {
	before := *a.screens.vote
	defer func() { *a.screens.vote = before }()
	a.showSelectedVote(c)
	return ui.AllActions(a.screens.vote, c)
}
