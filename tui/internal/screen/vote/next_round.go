package vote

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// chooseCandidatesActions returns the action that records whom the meeting chose for the round
// after r. It returns nil unless another round can follow r.
func chooseCandidatesActions(c *ui.Context, r *meeting.Round) []ui.Action {
	e := c.Meeting.Election(r.Election)
	if e == nil || c.Meeting.LastRound(e) != r || len(c.Meeting.Contenders(e)) == 0 {
		return nil
	}
	probe := meeting.NextRoundChosen{Round: r.ID, Candidates: []meeting.ID{c.Meeting.Contenders(e)[0].ID}}
	return []ui.Action{ui.DialogAction(nil, text.NextRoundChoose, c.CheckFunc(probe), func() dialog.Dialog {
		return chooseCandidatesDialog(c, e, r)
	})}
}

// chooseCandidatesDialog returns a dialog in which the secretary ticks those who stand after r.
func chooseCandidatesDialog(c *ui.Context, e *meeting.Election, r *meeting.Round) dialog.Dialog {
	contenders := c.Meeting.Contenders(e)
	next, _ := c.Meeting.NextRound(e) // nobody is ticked after an error
	group := dialog.Group{Name: c.About(e).Suited(text.NextRoundChoose.Label), Items: meeting.Names(contenders)}
	for _, x := range contenders {
		isNext := func(y meeting.Candidate) bool { return x.ID == y.ID }
		group.Checked = append(group.Checked, slices.ContainsFunc(next.Candidates, isNext))
	}
	return dialog.NewChecks(e.Name, []dialog.Group{group}, func(groups []dialog.Group) request.Request {
		b := meeting.NextRoundChosen{Round: r.ID}
		for i, x := range contenders {
			if groups[0].Checked[i] {
				b.Candidates = append(b.Candidates, x.ID)
			}
		}
		return ui.RecordOf(b)
	})
}
