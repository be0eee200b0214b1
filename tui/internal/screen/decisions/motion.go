package decisions

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// editDecisionAction returns the action that changes the wording of the
// decision d. If d resulted from a vote on a motion, the action corrects that
// motion instead.
func editDecisionAction(c *ui.Context, d *meeting.Decision) ui.Action {
	keys := []string{"ctrl+e"}
	if r := c.Meeting.Round(d.Round); r != nil && r.IsMotion() {
		was := c.Meeting.CorrectableMotionTexts(r)[0].Text
		probe := meeting.MotionCorrected{Round: r.ID, Texts: []meeting.TextCorrection{{Was: was, Now: "?"}}}
		return ui.DialogAction(keys, text.RowEdit, c.CheckFunc(probe),
			func() dialog.Dialog { return NewMotionCorrectionForm(c, r) })
	}
	canEdit := c.CheckFunc(meeting.DecisionChanged{Decision: d.ID, Text: d.Text + "."})
	return ui.DialogAction(keys, text.RowEdit, canEdit, func() dialog.Dialog { return editDecisionForm(c, d) })
}

var motionTextLabels = map[meeting.MotionTextRole]lang.Text{
	meeting.MovedText:     text.Question,
	meeting.AmendmentText: text.AmendmentLabel,
	meeting.AmendedText:   text.AmendedText,
	meeting.FinalText:     text.FinalWords,
}

// NewMotionCorrectionForm returns a form that corrects typing errors in the
// motion r. It has a field for each of the motion's texts. If r has a result, the form shows the old
// and new words before it saves them, because concise minutes will not note the change.
func NewMotionCorrectionForm(c *ui.Context, r *meeting.Round) dialog.Dialog {
	var questions []ui.Question[meeting.MotionCorrected]
	for _, t := range c.Meeting.CorrectableMotionTexts(r) {
		field := dialog.Field{
			Label: motionTextLabels[t.Role], Hint: c.T(text.MotionCorrectHint), Value: t.Text,
			TextBox: dialog.TextBox{Lines: 4, Markup: true, ValueIsDefault: true},
		}
		questions = append(questions, ui.FieldQuestion(field, func(b *meeting.MotionCorrected, typed string) error {
			if typed != t.Text {
				b.Texts = append(b.Texts, meeting.TextCorrection{Was: t.Text, Now: typed})
			}
			return nil
		}))
	}

	submit := func(b meeting.MotionCorrected) (request.Request, error) {
		save, err := c.CheckedRecord(b)
		if err != nil || r.State != meeting.Declared {
			return save, err
		}
		return ui.OpenDialog{Dialog: correctionPreview(c, b, save)}, nil
	}
	title := name.Capitalise(c.T(text.MotionCorrect))
	return ui.QuestionForm(c.Explain, title, questions, meeting.MotionCorrected{Round: r.ID}, submit)
}

// correctionPreview returns a dialog that shows the old and new words of b, and offers the request save.
func correctionPreview(c *ui.Context, b meeting.MotionCorrected, save request.Request) dialog.Dialog {
	var changes []widget.Span
	for _, t := range b.Texts {
		changes = append(changes, widget.Plain.Span(c.T(text.ReviewWas, text.PlainTextOnOneLine(t.Was))),
			widget.Warning.Span(c.T(text.ReviewNow, text.PlainTextOnOneLine(t.Now))))
	}

	reader := dialog.NewReader(c.T(text.ReviewTitle), func(f widget.Frame) (lines []string) {
		for _, change := range changes {
			lines = append(lines, widget.StyleLines(f.Style(change.Tone), widget.Wrap(change.Text, f.W))...)
		}
		return lines
	})
	preview := dialog.NewPreview(reader, text.ReviewSave, save)
	if c.Meeting.Secrets().IsConfidential(b.Round) {
		return preview
	}
	return preview.WithPublicLines(changes...)
}
