package vote

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// OpenRoundForm returns a form that opens a vote on t. As needed, it asks how
// much of a secret count the room sees, why a further round is held, and how
// many absent members vote in writing. writing forces the last question.
func OpenRoundForm(c *ui.Context, t *meeting.Title, body meeting.RoundOpened, writing bool) dialog.Dialog {
	next, _ := c.Meeting.NextRound(t)                                                                        // the action is refused where there is none
	q, further := c.Meeting.Voting(), c.Meeting.LastRound(t) != nil && !c.Meeting.LastRound(t).Renominates() // which is its reason
	hint := c.T(text.RoundOpenHint, q.Members, q.Present, contenders(t, next), next.Seats)
	if next.Seats == 0 {
		hint = c.T(text.RoundOpenAll, q.Members, q.Present, contenders(t, next))
	}
	sheet, rule := c.Meeting.SheetOf(t), t.Rule
	for _, o := range sheet { // where all members count, those who are absent are asked in writing
		rule.Sealed, writing = rule.Sealed || o.Rule.Sealed, writing || o.Rule.Base == tally.Members && q.Present < q.Members
	}
	sights, sight := sightField(c, rule)
	sight.Aside = writing
	why := text.SeatsOpen
	if further && paper.Tie(c.Meeting.LastRound(t).Verdict) {
		why = text.SeatsTied
	}
	fields := []dialog.Field{
		sight,
		{
			Label:   text.Reason,
			Value:   strings.TrimSuffix(c.InMeetingLanguage(why.With(next.Seats)), "."),
			Hint:    hint,
			Unasked: !further,
		},
		{
			Label:   text.ForMethod(t.Rule.Method, text.WrittenLabel),
			Value:   "0",
			Hint:    hint,
			Unasked: !writing,
			Public:  true,
		},
	}
	title := c.T(text.ForMethod(t.Rule.Method, text.RoundOpen)) + ": " + t.Name
	if sheet != nil {
		title, fields[2].Hint = c.T(text.RoundOpen), c.T(text.CombinedPaperVoters, q.Members, q.Present)
		fields = append(fields, sheetField(c, t, sheet))
	}
	return dialog.NewForm(title, fields, c.Explain, func(val []string) (_ request.Request, err error) {
		body := body
		if sheet != nil && val[3] == fields[3].Value {
			body = sheetOpened(c, sheet)
		}
		if further { // the chair has decided so
			if body.Reason = val[1]; body.Reason == "" {
				return nil, &meeting.Refusal{Why: meeting.ErrReason}
			}
		}
		if body.Written, err = ui.ParseInt(val[2]); err != nil {
			return nil, err
		}
		if absent := q.Members - q.Present; body.Written < 0 || body.Written > absent {
			return nil, &dialog.FieldError{
				Field: 2, Err: &meeting.Refusal{Why: text.ErrWritten, Details: []any{body.Written, absent}},
			}
		}
		if _, err := c.CheckedRecord(body); err != nil {
			return nil, err
		}
		return OpenRound(c, t, body, sights[slices.Index(sight.Choices, val[0])]), nil
	})
}

// sightField offers what a rule lets the hall see of a count, and proposes what was chosen last.
func sightField(c *ui.Context, rule meeting.Rule) ([]roomview.CountVisibility, dialog.Field) {
	sights := []roomview.CountVisibility{roomview.EveryPaper, roomview.PaperCountOnly, roomview.NothingUntilDeclared}
	if rule.Sealed {
		sights = sights[1:]
	}
	field := dialog.Field{
		Label: text.CountVisibilityLabel, Hint: c.T(text.CountVisibilityHint), Unasked: !rule.Method.Secret(),
	}
	for _, s := range sights {
		if field.Choices = append(field.Choices, c.T(text.CountVisibilities[string(s)])); s == c.CountVisibility {
			field.Value = c.T(text.CountVisibilities[string(s)])
		}
	}
	return sights, field
}

// OpenRound returns a request that opens a vote on t. If there are more
// candidates than seats, the voting rule may be changed first.
func OpenRound(
	c *ui.Context, t *meeting.Title, body meeting.RoundOpened, sight roomview.CountVisibility,
) request.Request {
	opened := request.Request(ui.WithContext(func(c *ui.Context) request.Request {
		r := ui.Record{Body: body, Then: ui.GoTo{Screen: ui.VoteScreen, Round: body.ID}}
		if !t.Rule.Method.Secret() {
			return r
		}
		if sight != roomview.EveryPaper {
			r.Body = body.Sealed(c.Meeting)
		}
		return request.Batch{ui.SetCountVisibility{Visibility: sight}, r}
	}))
	for _, part := range append([]meeting.RoundOpened{body}, body.With...) {
		opened = contested(c, c.Meeting.Title(part.Title), opened)
	}
	return opened
}

// contested changes the rule of a title before its ballot is opened, where that has to be.
func contested(c *ui.Context, t *meeting.Title, opened request.Request) request.Request {
	changed := t.NewTitle
	if changed.Rule = t.Rule.Contested(); c.Meeting.LastRound(t) != nil || changed.Rule.Base == t.Rule.Base {
		return opened
	}
	return ui.Record{
		Body: meeting.TitleChanged{NewTitle: changed},
		Then: request.Batch{opened, ui.Notify{Text: c.T(text.RuleContested, t.Name)}},
	}
}
