package vote

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/due"
	"thuky/meeting/tally"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// recordDrawnLotAction returns the action that records which name was drawn by
// lot to break a tie in the vote r. v is the provisional result, which contains
// the tie. The action is offered instead of the one that declares the result.
func recordDrawnLotAction(c *ui.Context, r *meeting.Round, v tally.Verdict) ui.Action {
	draw := *r.PendingDraw(v)
	probe := meeting.LotDrawn{Round: r.ID, Draw: draw, Drawn: draw.Among[0], By: "?", Witnesses: "?"}
	return ui.DialogAction([]string{"enter"}, text.LotRecord, c.CheckFunc(probe), func() dialog.Dialog {
		hints := []string{c.T(r.DescribeEffectOfDrawingLots(draw)), c.T(text.LotHint)}
		if isProvisional(r, v) {
			hints[1] = c.T(text.DeclareFewer, v.Returned, *r.Issued)
		}
		return drawnLotForm(c, r, draw, strings.Join(hints, " "))
	}).AsStep(due.Step{Duty: due.DeclareResult, Round: r})
}

// drawnLotForm returns a form that asks which name was drawn in the vote r, who
// drew it and who witnessed that.
func drawnLotForm(c *ui.Context, r *meeting.Round, draw ballot.Draw, hint string) dialog.Dialog {
	drawn := ui.TextQuestion(text.LotName, "", hint, func(b *meeting.LotDrawn) *string { return &b.Drawn })
	// No name is preselected, so that Enter alone cannot decide the tie.
	drawn.Choice.Options = append([]string{""}, draw.Among...)
	drawn.Private = roomview.TotalsHidden(r) // the names reveal who has equal votes
	by := ui.TextFieldQuestion(people.NameField(c, dialog.Field{Label: text.LotBy}),
		func(b *meeting.LotDrawn) *string { return &b.By })
	witnesses := ui.TextFieldQuestion(people.NameField(c, dialog.Field{
		Label: text.SettleWitness, Names: dialog.Names{IsList: true},
	}),
		func(b *meeting.LotDrawn) *string { return &b.Witnesses })
	payload := func(b meeting.LotDrawn) (meeting.Body, error) {
		switch {
		case b.Drawn == "":
			return nil, drawn.Refuse(&meeting.Refusal{Why: meeting.ErrEmpty})
		case b.By == "":
			return nil, by.Refuse(&meeting.Refusal{Why: meeting.ErrEmpty})
		}
		return b, nil
	}
	title := c.T(text.LotDue, text.PlainTextOnOneLine(r.Subject))
	questions := []ui.Question[meeting.LotDrawn]{drawn, by, witnesses}
	return ui.EventForm(c, title, questions, meeting.LotDrawn{Round: r.ID, Draw: draw}, payload)
}

// awaitsDrawingOfLots reports whether the count of the open vote r has stopped
// at a tie that must be broken by drawing lots.
func awaitsDrawingOfLots(r *meeting.Round) bool {
	if _, mayDraw := r.BallotType().(ballot.LotDrawer); !mayDraw {
		return false
	}
	v, err := r.Count()
	return err == nil && r.PendingDraw(v) != nil
}
