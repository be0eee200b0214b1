package decisions

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// editDecisionAction returns the action that changes the wording of the
// decision d. If d resulted from a vote on a motion, the action corrects that
// motion instead.
func editDecisionAction(c *ui.Context, d *meeting.Decision) ui.Action {
	keys := []string{"ctrl+e"}
	if r := c.Meeting.Round(d.Round); r != nil && r.Title == "" {
		was := c.Meeting.CorrectableMotionTexts(r)[0].Text
		probe := meeting.MotionCorrected{Round: r.ID, Texts: []meeting.TextCorrection{{Was: was, Now: "?"}}}
		return ui.DialogAction(keys, text.MotionCorrect, c.CheckFunc(probe),
			func() dialog.Dialog { return NewMotionCorrectionForm(c, r) })
	}
	canEdit := c.CheckFunc(meeting.DecisionChanged{Decision: d.ID, Text: d.Text + "."})
	return ui.DialogAction(keys, text.DecisionEdit, canEdit, func() dialog.Dialog { return editDecisionForm(c, d) })
}

var motionTextLabels = map[meeting.MotionTextRole]lang.Text{
	meeting.MovedText:     text.Question,
	meeting.AmendmentText: text.AmendmentLabel,
	meeting.AmendedText:   text.AmendedText,
}

// NewMotionCorrectionForm returns a form that corrects typing errors in the
// motion r. It has a field for each of the motion's texts.
func NewMotionCorrectionForm(c *ui.Context, r *meeting.Round) dialog.Dialog {
	texts := c.Meeting.CorrectableMotionTexts(r)
	var fields []dialog.Field
	for _, t := range texts {
		fields = append(fields, dialog.Field{
			Label: motionTextLabels[t.Role], Hint: c.T(text.MotionCorrectHint), Value: t.Text, Lines: 4, Markup: true,
		})
	}
	return c.NewForm(text.Capitalise(c.T(text.MotionCorrect)), fields, func(v []string) (meeting.Body, error) {
		b := meeting.MotionCorrected{Round: r.ID}
		for i, t := range texts {
			if v[i] != t.Text {
				b.Texts = append(b.Texts, meeting.TextCorrection{Was: t.Text, Now: v[i]})
			}
		}
		return b, nil
	})
}
