package vote

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
)

// SelectedElection returns the election or award that is shown or selected, or "" if there is none.
func (v *Screen) SelectedElection(c *ui.Context) meeting.ID {
	id := v.Selection(c)
	if r := c.Meeting.Round(id); r != nil {
		return r.Election
	}
	return id
}

// SelectElection selects the latest row of an election or award in the list of votes. It does
// nothing while the screen shows an open vote.
func (v *Screen) SelectElection(c *ui.Context, id meeting.ID) {
	if v.CurrentOpenRound(c.Meeting) != "" || v.SelectedElection(c) == id {
		return
	}
	v.ShowRound("")
	for i, row := range voteListRows(c) {
		if ui.OrZero(row.election).ID == id {
			v.cursor.Index, v.savedListCursor.Index, v.previousID = i, i, ""
		}
	}
}

// Select shows the vote r. If r is nil, it shows the list of votes at the given election.
func (v *Screen) Select(c *ui.Context, r *meeting.Round, election meeting.ID) {
	switch {
	case r == nil:
		v.ShowRound("")
		v.SelectElection(c, election)
	case r.ID != v.roundID && (r.State != meeting.Open || !v.isShowing(c.Meeting.Pile(r))):
		v.ShowRound(r.ID)
	}
	v.Refresh(c)
}
