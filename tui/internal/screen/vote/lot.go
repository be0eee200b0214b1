package vote

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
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
	probe := meeting.LotDrawn{Round: r.ID, Lot: ballot.Lot{Draw: draw, Drawn: draw.Among[0]}, By: "?", Witnesses: "?"}
	return ui.DialogAction([]string{"enter"}, text.LotRecord, c.CheckFunc(probe), func() dialog.Dialog {
		hints := []string{c.T(r.DescribeEffectOfDrawingLots(draw)), c.T(text.LotHint)}
		if isProvisional(r, v) {
			hints[1] = c.T(text.DeclareFewer, v.Returned, *r.Issued)
		}
		fields := []dialog.Field{
			// No name is preselected, so that Enter alone cannot decide the tie.
			{
				Label: text.LotName, Choices: append([]string{""}, draw.Among...), Hint: strings.Join(hints, " "),
				Private: roomview.TotalsHidden(r), // the names reveal who has equal votes
			},
			people.NameField(c, dialog.Field{Label: text.LotBy}),
			people.OwnersField(c, dialog.Field{Label: text.SettleWitness}),
		}
		title := c.T(text.LotDue, text.PlainTextOnOneLine(r.Subject))
		return c.NewForm(title, fields, func(values []string) (meeting.Body, error) {
			for i, value := range values[:2] {
				if value == "" {
					return nil, &dialog.FieldError{Field: i, Err: &meeting.Refusal{Why: meeting.ErrEmpty}}
				}
			}
			lot := ballot.Lot{Draw: draw, Drawn: draw.Among[ui.ChoiceIndex(draw.Among, values[0])]}
			return meeting.LotDrawn{Round: r.ID, Lot: lot, By: values[1], Witnesses: values[2]}, nil
		})
	}).AsStep(meeting.Due{Duty: meeting.DeclareResult, Round: r})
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
