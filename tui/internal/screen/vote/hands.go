package vote

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// handsForm asks how many hands were counted: for every candidate agree and disagree. Of a motion the Chair may say what hands were
// more, without counting them.
func handsForm(c *ui.Context, r *meeting.Round) dialog.Dialog {
	r = c.Meeting.Asked(r)
	fields := votes(c, r, known(r))
	for i := range fields {
		fields[i].Heard = func(s string) string { return heard(c, r, i, s) }
		if r.Title == "" {
			fields[i].Hint = c.T(text.HandsHint)
		}
	}
	form := dialog.NewForm(c.T(text.TotalsEnter)+": "+r.Subject, fields, c.Explain,
		func(val []string) (request.Request, error) {
			if seen := val[0]; r.Title == "" && (seen == "+" || seen == "-") {
				return c.CheckedRecord(meeting.ConsensusAsked{Round: r.ID, Agreed: seen == "+"})
			}
			if at := slices.Index(val, ""); at >= 0 {
				return nil, &dialog.FieldError{Field: at, Err: text.ErrNoVotes}
			}
			votes := make([]tally.Votes, len(val))
			for i, s := range val {
				var err error
				if votes[i], err = readHands(r, i, s); err != nil {
					return nil, err
				}
			}
			return hands(c, r, votes)
		}).Inline(func(typed dialog.Typed) widget.Page { return votesPage(c, r, typed) }).Needed().
		Or("f2", ui.OpenPalette{})
	for _, divide := range divide(c, r) {
		form.Or(divide.Keys[0], divide.Do())
	}
	return form
}

// hands records votes, once it is known how many were against wherever that could change the result.
func hands(c *ui.Context, r *meeting.Round, votes []tally.Votes) (request.Request, error) {
	for i := range votes {
		if !r.Certain(i, votes[i]) {
			return ui.OpenDialog{Dialog: against(c, r, votes, i)}, nil
		}
	}
	return c.CheckedRecord(meeting.TotalsEntered{
		Round: r.ID, Totals: tally.Totals{Returned: r.Voters(), Valid: r.Voters(), Names: votes},
	})
}

// against asks how many were against a candidate of whom only those in favour were counted.
func against(c *ui.Context, r *meeting.Round, votes []tally.Votes, i int) dialog.Dialog {
	agree := strconv.Itoa(votes[i].Agree) + " "
	question := c.T(text.AgainstAsk)
	return dialog.NewForm(question, []dialog.Field{{
		Label: text.HandsAgainst,
		Hint:  c.T(text.AgainstHint, votes[i].Agree, votes[i].Uncounted),
		Heard: func(s string) string {
			if s == "" {
				return ""
			}
			return heard(c, r, i, agree+s)
		},
	}}, c.Explain, func(val []string) (request.Request, error) {
		v, err := readHands(r, i, agree+val[0])
		if err != nil {
			return nil, err
		}
		if v.Uncounted > 0 {
			return nil, &meeting.Refusal{Why: meeting.ErrUncounted}
		}
		all := slices.Clone(votes)
		all[i] = v
		return hands(c, r, all)
	}).Inline(func(typed dialog.Typed) widget.Page {
		all := dialog.Typed{
			Focus: i, Before: agree, Remarks: append([]widget.Span{widget.Strong.Span(question)}, typed.Remarks...),
		}
		for _, v := range votes {
			all.Values = append(all.Values, votesText(v))
		}
		all.Values[i] = agree + typed.Values[0]
		return votesPage(c, r, all)
	}).Needed()
}

// heard says what becomes of those who were not counted, before Enter takes it.
func heard(c *ui.Context, r *meeting.Round, i int, s string) string {
	v, err := readHands(r, i, s)
	switch typed := votesTyped(s); {
	case err != nil:
	case v.Computed == tally.Agree:
		return c.T(text.HeardAgree, v.Agree)
	case v.Computed == tally.Disagree:
		return c.T(text.HeardDisagree, v.Disagree)
	case v.Uncounted > 0 && r.Certain(i, v):
		return c.T(text.HeardUncounted, v.Agree, v.Uncounted)
	case v.Uncounted > 0:
		return c.T(text.HeardAsked, v.Uncounted)
	case len(typed) == 2 && v.None > 0:
		return c.T(text.HeardNone, v.None)
	}
	return ""
}

// readHands reads votes as readVotes does. One number is of those in favour alone: of the others nothing is known.
func readHands(r *meeting.Round, i int, s string) (tally.Votes, error) {
	v, err := readVotes(s, r.Voters(), r.Recusals(r.Candidates[i]))
	if err != nil {
		return v, err
	}
	if len(votesTyped(s)) == 1 {
		v.None, v.Uncounted = 0, v.None
	}
	if all := v.Agree + v.Disagree + v.None + v.Recused + v.Uncounted; all != r.Voters() { // no papers are spoken of
		return v, &meeting.Refusal{Why: text.ErrHands, Details: []any{all, r.Voters()}}
	}
	return v, nil
}
