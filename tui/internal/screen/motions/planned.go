package motions

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// PlannedMajority returns the majority that a motion on the agenda of m needs, such as "2/3". stated is
// that of its heading. own is nil unless the secretary has given the motion a rule of its own.
func PlannedMajority(f widget.Frame, m *meeting.Meeting, stated nominations.Majority, own *meeting.Submission) string {
	c := &ui.Context{Frame: f.ForMeeting(m), Meeting: m, NewID: func() meeting.ID { return "" }}
	x := defaultMotion(c).withMajority(c, stated)
	if own != nil {
		x.rule, x.Special = own.Rule, own.Special
	}

	if x.Special {
		return meeting.SpecialResolution
	}
	return nominations.FormatMajority(f, x.rule.Rule)
}

// PlannedMotionForm returns the form for the words and the majority of a motion on the agenda. stated and own
// are as for [PlannedMajority]. submit receives nil for own if the motion has the majority that was proposed.
func PlannedMotionForm(
	c *ui.Context, title, words string, stated nominations.Majority, own *meeting.Submission,
	submit func(words string, own *meeting.Submission) (request.Request, error),
) *dialog.Form {
	usual := defaultMotion(c).withMajority(c, stated)
	x := usual
	if own != nil {
		x = motionFromEvent(meeting.Put(own.ID, own))
	}
	field := dialog.Field{
		ID: text.MotionField, Label: text.Question, Value: words, TextBox: dialog.TextBox{Markup: true},
		NotPrinted: text.MotionRowNotPrinted,
	}
	field.Read = func(string, []string) dialog.Reading { return dialog.Reading{Kind: dialog.Prose} }
	wording := ui.TextFieldQuestion(field, func(x *motionInput) *string { return &x.Question })
	questions := append([]motionQuestion{wording}, ui.UnderMore(shareQuestions(c, x)...)...)
	form := ui.QuestionForm(c.Explain, title, questions, x, func(x motionInput) (request.Request, error) {
		switch isUsual := x.rule.Rule == usual.rule.Rule && slices.Equal(x.rule.Ties, usual.rule.Ties); {
		case x.Question == "":
			return nil, &meeting.Refusal{Why: meeting.ErrEmpty}
		case isUsual && x.Special == usual.Special:
			return submit(x.Question, nil)
		}
		return submit(x.Question, new(x.submittedEvent(&meeting.Item{}).Submission))
	})
	majority := c.T(text.MajorityLabel) + ": " + PlannedMajority(c.Frame, c.Meeting, stated, own)
	return form.WithMoreNote(majority).InLocale(c.Locale)
}
