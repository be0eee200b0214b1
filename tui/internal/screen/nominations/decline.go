package nominations

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// DeclineAction returns the action that records that a winner of t declines the
// office, and what happens to the seat. who is the winner to preselect. t must
// have a winner.
func DeclineAction(c *ui.Context, keys []string, name lang.Text, t *meeting.Title, who string) ui.Action {
	r, winners := c.Meeting.LastRound(t), c.Meeting.Winners(t)
	probe := meeting.SeatDeclined{Round: r.ID, Nominee: winners[0].ID, Then: meeting.StaysOpen}
	return ui.DialogAction(keys, name, c.CheckFunc(probe), func() dialog.Dialog {
		names, ways, next := meeting.Names(winners), meeting.Successions(), c.Meeting.RunnerUp(r)
		goes := dialog.Field{
			Label:   text.DeclineThen,
			Choices: ui.Labels(ways, ui.LabelFunc(c, text.Successions)),
			Hint:    c.T(text.DeclineHint),
		}
		goes.Choices[0] += ": " + next.Name
		if next.ID == "" {
			ways, goes.Choices, goes.Hint = ways[1:], goes.Choices[1:], c.Explain(&meeting.Refusal{
				Why: meeting.ErrNobodyNext,
			})
		} else if held := OfficeHolderWarning(c, t, next); held != "" {
			goes.Hint = held
		}
		goes.Value = goes.Choices[0]
		fields := []dialog.Field{
			{Label: text.DeclineWho, Choices: names, Value: names[max(0, slices.Index(names, who))], Hint: goes.Hint},
			goes,
		}
		return c.NewForm(text.Capitalise(c.T(text.Decline, t.Name)), fields, func(v []string) (meeting.Body, error) {
			return meeting.SeatDeclined{
				Round:   r.ID,
				Nominee: winners[ui.ChoiceIndex(names, v[0])].ID,
				Then:    ways[ui.ChoiceIndex(goes.Choices, v[1])],
			}, nil
		}, ui.ShowScene{Then: ui.GoTo{Screen: ui.VoteScreen, Round: r.ID}}) // which ends the reading out of names
	})
}

// OfficeHolderWarning returns a warning about those candidates who have already
// been elected to an office other than t, or "" if there are none.
func OfficeHolderWarning(c *ui.Context, t *meeting.Title, candidates ...meeting.Candidate) string {
	var said []string
	for _, x := range candidates {
		if held := held(c, t, x); held != "" {
			said = append(said, "! "+x.Name+" "+held+".")
		}
	}
	return strings.Join(said, " ")
}

// held names those offices of one candidate.
func held(c *ui.Context, t *meeting.Title, x meeting.Candidate) string {
	if t == nil || len(c.Meeting.Holds(t, x)) == 0 {
		return ""
	}
	return c.T(text.AlreadyElected,
		strings.Join(ui.Labels(c.Meeting.Holds(t, x), func(o *meeting.Title) string { return o.Name }), ", "))
}
