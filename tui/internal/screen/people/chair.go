package people

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// ChangeChairForm returns the form that records who takes over the chair, together with any rulings
// of the new chair. then is handled afterwards, and may be nil.
func ChangeChairForm(c *ui.Context, then request.Request, rulings ...meeting.Body) *dialog.Form {
	field := NameField(c, dialog.Field{Label: text.ChairWho, Hint: c.T(text.ChairHint)})
	return c.FieldForm(text.Capitalise(c.T(text.ChairHand.Label)), field, func(who string) (request.Request, error) {
		return c.RecordTogether(append([]meeting.Body{meeting.ChairTaken{Who: who}}, rulings...), then)
	})
}

// AskWhoPresides returns the request that opens the [ChangeChairForm], and says why the chair cannot
// break the tie in r.
func AskWhoPresides(c *ui.Context, r *meeting.Round, then request.Request, rulings ...meeting.Body) request.Request {
	reason := c.Explain(c.Meeting.CheckChairCanDecide(r))
	return ui.OpenDialog{Dialog: ChangeChairForm(c, then, rulings...).Required().WithSubject(reason)}
}
