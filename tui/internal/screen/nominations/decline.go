package nominations

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// DeclineAction returns the action that records that a winner of t declines, and how the seat
// is then filled. The form starts at the selected winner, or at the only one. t must have a winner.
func DeclineAction(c *ui.Context, keys []string, name lang.Text, t *meeting.Title, selected meeting.ID) ui.Action {
	r, winners := c.Meeting.LastRound(t), c.Meeting.Winners(t)
	probe := meeting.SeatDeclined{Round: r.ID, Nominee: winners[0].ID, Then: meeting.StaysOpen}
	return ui.DialogAction(keys, name, c.CheckFunc(probe), func() dialog.Dialog {
		var proposed meeting.Candidate
		for _, w := range winners {
			if w.ID == selected || len(winners) == 1 {
				proposed = w
			}
		}
		succession := successionQuestion(c, t, c.Meeting.RunnerUp(r))
		winner := ui.TargetQuestion(text.DeclineWho, succession.Hint, winners, proposed,
			func(w meeting.Candidate) string { return w.Name },
			func(b *meeting.SeatDeclined, w meeting.Candidate) { b.Nominee = w.ID })
		questions := []ui.Question[meeting.SeatDeclined]{winner, succession}
		// Resetting the room view ends the reading out of the winners.
		showResult := ui.ShowScene{Then: ui.GoTo{Screen: ui.VoteScreen, Round: r.ID}}
		title := text.Capitalise(c.T(text.Decline, t.Name))
		return ui.EventForm(c, title, questions, meeting.SeatDeclined{Round: r.ID}, ui.AsPayload, showResult)
	})
}

// successionQuestion returns the question about how a declined seat of t is filled.
// runnerUp is zero if nobody is next in line.
func successionQuestion(c *ui.Context, t *meeting.Title, runnerUp meeting.Candidate) ui.Question[meeting.SeatDeclined] {
	ways, hint := meeting.Successions(), c.T(text.DeclineHint)
	toRunnerUp := ways[0]
	if runnerUp.ID == "" {
		ways, hint = ways[1:], c.Explain(&meeting.Refusal{Why: meeting.ErrNobodyNext})
	} else if warning := OfficeHolderWarning(c, t, runnerUp); warning != "" {
		hint = warning
	}
	label := func(way meeting.Succession) string {
		if way == toRunnerUp {
			return c.T(text.Successions[way]) + ": " + runnerUp.Name
		}
		return c.T(text.Successions[way])
	}
	return ui.ChoiceQuestion(text.DeclineThen, hint, ways, ways[0], label,
		func(b *meeting.SeatDeclined, way meeting.Succession) { b.Then = way })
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
