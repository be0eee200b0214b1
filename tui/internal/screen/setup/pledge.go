package setup

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// PledgeAction returns the action that edits the pledge that members sign. The
// pledge has its own form because it is often agreed during the meeting.
func PledgeAction(c *ui.Context) ui.Action {
	info := c.Meeting.Info
	info.Pledge += "."
	return ui.DialogAction([]string{"ctrl+e"}, text.PledgeWrite, c.CheckFunc(meeting.InfoChanged{Info: info}),
		func() dialog.Dialog { return PledgeForm(c) })
}

// PledgeForm returns a form that edits the text of the pledge, and names its witness.
func PledgeForm(c *ui.Context) dialog.Dialog {
	type answers struct{ pledge, witness string }
	pledge := dialog.Field{
		ID: text.PledgeField, Label: text.NewPledge, Value: c.Meeting.Info.Pledge, TextBox: dialog.TextBox{Lines: 8},
	}
	if last := c.Proposals().Pledge; pledge.Value == "" && last != "" {
		pledge.Value, pledge.Hint = last, c.T(text.AsLastTime)
	}
	witness := dialog.Field{Label: text.PledgeWitness, Value: c.Meeting.PledgeWitness, SkipInitialFocus: true}
	questions := []ui.Question[answers]{
		ui.TextFieldQuestion(pledge, func(a *answers) *string { return &a.pledge }),
		ui.TextFieldQuestion(people.NameField(c, witness), func(a *answers) *string { return &a.witness }),
	}

	submit := func(a answers) (request.Request, error) {
		var bodies []meeting.Body
		if info := c.Meeting.Info; a.pledge != info.Pledge {
			info.Pledge = a.pledge
			bodies = append(bodies, meeting.InfoChanged{Info: info})
		}
		if a.witness != c.Meeting.PledgeWitness {
			bodies = append(bodies, meeting.PledgeWitnessNamed{Who: a.witness})
		}
		return c.RecordTogether(bodies, nil)
	}
	return ui.QuestionForm(c.Explain, c.T(text.NewPledge), questions, answers{}, submit).
		WithDraft(ui.PledgeDraftKey, c.Draft(ui.PledgeDraftKey))
}
