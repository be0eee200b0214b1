package screen

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
)

// openForm opens a ballot. It asks how much the hall sees of a secret count, why there is a further round, and where that is wanted how
// many vote in writing: those who are absent rarely do.
func (c *Context) openForm(t *meeting.Title, body meeting.RoundOpened, writing bool) dialog.Dialog {
	next, _ := c.M.NextRound(t)                                                            // the action is refused where there is none
	q, further := c.M.Voting(), c.M.LastRound(t) != nil && !c.M.LastRound(t).Renominates() // which is its reason
	hint := c.T(text.RoundOpenHint, q.Members, q.Present, contenders(t, next), next.Seats)
	if next.Seats == 0 {
		hint = c.T(text.RoundOpenAll, q.Members, q.Present, contenders(t, next))
	}
	sheet, rule := c.M.SheetOf(t), t.Rule
	for _, o := range sheet { // where all members count, those who are absent are asked in writing
		rule.Sealed, writing = rule.Sealed || o.Rule.Sealed, writing || o.Rule.Base == tally.Members && q.Present < q.Members
	}
	sights, sight := c.sightField(rule)
	sight.Aside = writing
	why := text.SeatsOpen
	if further && paper.Tie(c.M.LastRound(t).Verdict) {
		why = text.SeatsTied
	}
	fields := []dialog.Field{
		sight,
		{
			Label:   text.Reason,
			Value:   strings.TrimSuffix(c.Own(why.With(next.Seats)), "."),
			Hint:    hint,
			Unasked: !further,
		},
		{Label: text.Of(t.Rule.Method, text.WrittenLabel), Value: "0", Hint: hint, Unasked: !writing, Public: true},
	}
	title := c.T(text.Of(t.Rule.Method, text.RoundOpen)) + ": " + t.Name
	if sheet != nil {
		title, fields[2].Hint = c.T(text.RoundOpen), c.T(text.SheetVoters, q.Members, q.Present)
		fields = append(fields, c.sheetField(t, sheet))
	}
	return dialog.NewForm(title, fields, c.explain, func(val []string) (_ tea.Msg, err error) {
		body := body
		if sheet != nil && val[3] == fields[3].Value {
			body = c.sheetOpened(sheet)
		}
		if further { // the chair has decided so
			if body.Reason = val[1]; body.Reason == "" {
				return nil, &meeting.Refusal{Why: meeting.ErrReason}
			}
		}
		if body.Written, err = number(val[2]); err != nil {
			return nil, err
		}
		if absent := q.Members - q.Present; body.Written < 0 || body.Written > absent {
			return nil, &dialog.FieldError{
				Field: 2, Err: &meeting.Refusal{Why: text.ErrWritten, Details: []any{body.Written, absent}},
			}
		}
		if _, err := c.decided(body); err != nil {
			return nil, err
		}
		return c.openBallot(t, body, sights[slices.Index(sight.Choices, val[0])]), nil
	})
}

// sightField offers what a rule lets the hall see of a count, and proposes what was chosen last.
func (c *Context) sightField(rule meeting.Rule) ([]roomview.Sight, dialog.Field) {
	sights := []roomview.Sight{roomview.EveryPaper, roomview.PapersOnly, roomview.NothingYet}
	if rule.Sealed {
		sights = sights[1:]
	}
	field := dialog.Field{Label: text.SightLabel, Hint: c.T(text.SightHint), Unasked: !rule.Method.Secret()}
	for _, s := range sights {
		if field.Choices = append(field.Choices, c.T(text.Sights[string(s)])); s == c.Sight {
			field.Value = c.T(text.Sights[string(s)])
		}
	}
	return sights, field
}

// openBallot opens a round. Where more stand than there are seats the title's rule may change first.
func (c *Context) openBallot(t *meeting.Title, body meeting.RoundOpened, sight roomview.Sight) tea.Msg {
	opened := tea.Msg(func(c *Context) tea.Msg {
		r := Record{Body: body, Then: Go{Screen: VoteScreen, Round: body.ID}}
		if !t.Rule.Method.Secret() {
			return r
		}
		if sight != roomview.EveryPaper {
			r.Body = body.Sealed(c.M)
		}
		return []tea.Msg{sight, r}
	})
	for _, part := range append([]meeting.RoundOpened{body}, body.With...) {
		opened = c.contested(c.M.Title(part.Title), opened)
	}
	return opened
}

// contested changes the rule of a title before its ballot is opened, where that has to be.
func (c *Context) contested(t *meeting.Title, opened tea.Msg) tea.Msg {
	changed := t.NewTitle
	if changed.Rule = t.Rule.Contested(); c.M.LastRound(t) != nil || changed.Rule.Base == t.Rule.Base {
		return opened
	}
	return Record{
		Body: meeting.TitleChanged{NewTitle: changed},
		Then: []tea.Msg{opened, Tell{Text: c.T(text.RuleContested, t.Name)}},
	}
}
