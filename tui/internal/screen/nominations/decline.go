package nominations

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// DeclineAction returns the action that records that a winner of t declines the
// office, and how the seat is then filled. The form preselects the winner named
// winnerName. t must have a winner.
func DeclineAction(c *ui.Context, keys []string, name lang.Text, t *meeting.Title, winnerName string) ui.Action {
	r, winners := c.Meeting.LastRound(t), c.Meeting.Winners(t)
	probe := meeting.SeatDeclined{Round: r.ID, Nominee: winners[0].ID, Then: meeting.StaysOpen}
	return ui.DialogAction(keys, name, c.CheckFunc(probe), func() dialog.Dialog {
		names := dialog.NumberDuplicateLabels(meeting.Names(winners))
		ways, runnerUp := meeting.Successions(), c.Meeting.RunnerUp(r)
		succession := dialog.Field{
			Label:   text.DeclineThen,
			Choices: ui.Labels(ways, ui.LabelFunc(c, text.Successions)),
			Hint:    c.T(text.DeclineHint),
		}
		succession.Choices[0] += ": " + runnerUp.Name
		if runnerUp.ID == "" { // drop the first choice, which gives the seat to the runner-up
			ways, succession.Choices = ways[1:], succession.Choices[1:]
			succession.Hint = c.Explain(&meeting.Refusal{Why: meeting.ErrNobodyNext})
		} else if warning := OfficeHolderWarning(c, t, runnerUp); warning != "" {
			succession.Hint = warning
		}
		succession.Value = succession.Choices[0]
		winner := names[max(0, slices.Index(names, winnerName))]
		fields := []dialog.Field{
			{Label: text.DeclineWho, Choices: names, Value: winner, Hint: succession.Hint},
			succession,
		}
		// Resetting the room view ends the reading out of the winners.
		showResult := ui.ShowScene{Then: ui.GoTo{Screen: ui.VoteScreen, Round: r.ID}}
		return c.NewForm(text.Capitalise(c.T(text.Decline, t.Name)), fields, func(v []string) (meeting.Body, error) {
			return meeting.SeatDeclined{
				Round:   r.ID,
				Nominee: winners[ui.ChoiceIndex(names, v[0])].ID,
				Then:    ways[ui.ChoiceIndex(succession.Choices, v[1])],
			}, nil
		}, showResult)
	})
}

// OfficeHolderWarning returns a warning that names the candidates who have
// already won an election other than t. It returns "" if there are none.
func OfficeHolderWarning(c *ui.Context, t *meeting.Title, candidates ...meeting.Candidate) string {
	var warnings []string
	for _, x := range candidates {
		if offices := formatOfficesHeld(c, t, x); offices != "" {
			warnings = append(warnings, "! "+x.Name+" "+offices+".")
		}
	}
	return strings.Join(warnings, " ")
}

// formatOfficesHeld returns a phrase that names the offices other than t to
// which x has been elected. It returns "" if there are none or t is nil.
func formatOfficesHeld(c *ui.Context, t *meeting.Title, x meeting.Candidate) string {
	if t == nil || len(c.Meeting.Holds(t, x)) == 0 {
		return ""
	}
	return c.T(text.AlreadyElected,
		strings.Join(ui.Labels(c.Meeting.Holds(t, x), func(o *meeting.Title) string { return o.Name }), ", "))
}
