package vote

import (
	"reflect"
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// untouched reports whether nobody has marked the paper in hand yet.
func untouched(p meeting.Paper) bool {
	return p.Spoiled == "" && !slices.ContainsFunc(p.Marks, func(m tally.Mark) bool { return m != tally.None })
}

// seal enters the paper in hand in the count that runs; an earlier one is mended, with a reason. A blank paper and one more
// than were issued are asked about first: a second Enter by mistake must not make a vote.
func (v *Screen) seal(c *ui.Context, r *meeting.Round, p meeting.Paper) ui.Action {
	marks := r.Whole(p).Marks
	record := ui.Record{Body: meeting.PaperSealed{Round: r.ID, Marks: marks, Spoiled: p.Spoiled}, DraftKey: handKey(r)}
	switch {
	case r.Recounting():
		record.Body, record.Station = meeting.PaperRecounted{Round: r.ID, Marks: marks, Spoiled: p.Spoiled}, meeting.TellerSeat
	case v.entry.again != nil:
		return v.mend(c, r, p)
	}
	return v.sealOrAsk(c, r, record, p)
}

// sealOrAsk records the paper in hand at once, or after a question.
func (v *Screen) sealOrAsk(c *ui.Context, r *meeting.Round, record ui.Record, p meeting.Paper) ui.Action {
	issued := *r.Issued
	a := ui.Action{
		Keys: []string{"enter"}, Name: text.PaperSeal, DisabledReason: c.CheckFunc(record.Body), RecordsAtOnce: true,
	}
	if _, first := record.Body.(meeting.PaperSealed); first && untouched(p) && p.Number > issued { // the pile is through
		return ui.Action{
			Keys: []string{"enter"}, Name: text.ResultShow, Do: func() request.Request { v.result = true; return nil },
		}
	}
	a.Do = func() request.Request {
		question := func(lines ...string) *dialog.Confirm {
			return dialog.NewConfirm(c.Clock, c.T(text.PaperSeal)+"?", lines, c.T(text.PaperSeal), record)
		}
		switch {
		case untouched(p): // Enter came twice: the next mark is that of this paper
			return ui.BuildDialog(func() dialog.Dialog { return question(askUntouched(c, r, p)...).Passing() })
		case p.Number > issued && !v.entry.extra:
			return ui.BuildDialog(func() dialog.Dialog { return question(c.T(text.AskExtra, issued, p.Number)) })
		}
		sealed := record
		sealed.Rebuild = func(m *meeting.Meeting) (meeting.Body, error) { // others have entered papers: this may be one too many
			if r := m.Round(r.ID); r != nil && !r.Recounting() && r.Issued != nil && len(r.Papers) >= *r.Issued {
				return nil, &meeting.Refusal{Why: text.ErrExtraPaper, Details: []any{*r.Issued, len(r.Papers) + 1}}
			}
			return record.Body, nil
		}
		return sealed
	}
	return a
}

// askUntouched asks whether a paper is as it was printed. One on which names are to be struck out may leave too many then.
func askUntouched(c *ui.Context, r *meeting.Round, p meeting.Paper) []string {
	if !r.Rule.Strike {
		return []string{c.T(text.AskBlank, p.Number)}
	}
	return []string{c.T(text.StrikeAsk, p.Number), paperJudgement(c, r, p)}
}

// mend sets an earlier paper right, with a reason, and goes back to the next one of the pile.
func (v *Screen) mend(c *ui.Context, r *meeting.Round, p meeting.Paper) ui.Action {
	body := meeting.PaperMended{Round: r.ID, Paper: p.Number, Marks: r.Whole(p).Marks, Spoiled: p.Spoiled}
	probe := body
	probe.Reason = "?" // asked for in the form
	name := lang.Same("%s %d").With(text.PaperCorrect, body.Paper)
	return ui.DialogAction([]string{"enter"}, name, c.CheckFunc(probe), func() dialog.Dialog {
		return c.NewForm(c.T(name), []dialog.Field{{Label: text.Reason, Hint: c.T(text.PaperCorrectHint)}},
			func(val []string) (meeting.Body, error) {
				if body.Reason = val[0]; !ui.LooksLikeReason(body.Reason) {
					return nil, &meeting.Refusal{Why: meeting.ErrReason}
				}
				return body, nil
			}, ui.GoTo{Screen: ui.VoteScreen, Round: r.ID})
	})
}

// handBack goes from an earlier paper to the one that is being entered.
func (v *Screen) handBack() request.Request {
	v.entry = entry{}
	return nil
}

// LocalUndoAction returns what Ctrl+Z does on this screen before it undoes an
// event: leave an earlier ballot paper, clear the marks on the current one, or
// hide the last winner announced. It reports whether any of these applies.
func (v *Screen) LocalUndoAction(c *ui.Context) (ui.Action, bool) {
	r := v.open(c)
	switch {
	case r != nil && r.State == meeting.Declared:
		return unread(c, r)
	case !v.IsMarkingPaper(c):
		return ui.Action{}, false
	}
	p := v.inHand(c, r)
	if v.entry.again != nil {
		return ui.Action{Name: text.PaperReturn, Do: v.handBack}, true
	}
	clear := func() request.Request { return ui.SaveDraft{Key: handKey(r)} }
	return ui.Action{Name: text.UndoOf.With(text.PaperUnmark.With(p.Number)), Do: clear}, !untouched(p)
}

// RoundOfPaperEvent returns the open vote whose ballot papers b enters,
// corrects or recounts, or nil if there is none.
func RoundOfPaperEvent(c *ui.Context, b meeting.Body) *meeting.Round {
	var round meeting.ID
	switch b := b.(type) {
	case meeting.PaperSealed:
		round = b.Round
	case meeting.PaperMended:
		round = b.Round
	case meeting.PaperRecounted:
		round = b.Round
	}
	if r := c.Meeting.Round(round); r != nil && r.State == meeting.Open {
		return r
	}
	return nil
}

// CurrentOpenRound returns the ID of the vote that is shown if it is still
// open, and otherwise "".
func (v *Screen) CurrentOpenRound(m *meeting.Meeting) meeting.ID {
	if r := m.Round(v.round); r != nil && r.State == meeting.Open {
		return r.ID
	}
	return ""
}

// waiting is the only count of papers that is under way, and nil where there is none or several.
func waiting(m *meeting.Meeting) (found *meeting.Round) {
	for _, r := range m.Piles() {
		if r.Method != meeting.SecretPapers || r.Issued == nil || !awaits(r) {
			continue
		}
		if found != nil {
			return nil
		}
		found = r
	}
	return found
}

// awaits reports whether papers or numbers of a round are still to be entered.
func awaits(r *meeting.Round) bool {
	switch r.Method {
	case meeting.SecretPapers:
		return r.Issued == nil || len(r.Papers) < *r.Issued || r.Recounting()
	case meeting.SecretTotals, meeting.ShowOfHands:
		return !r.Counted()
	}
	return false
}

// CheckNoPartialPaper returns an error if a ballot paper of r has marks that
// are not yet recorded. A result must not be declared until they are.
func (v *Screen) CheckNoPartialPaper(c *ui.Context, r *meeting.Round) error {
	if r.Method != meeting.SecretPapers || r.State != meeting.Open {
		return nil
	}
	r = c.Meeting.Pile(r)
	p := nextPaper(c, r)
	if v.changed(r) {
		p = *v.entry.again
	} else if untouched(p) {
		return nil
	}
	return &meeting.Refusal{Why: text.ErrHalfMarked, Details: []any{p.Number}}
}

// changed reports whether an earlier paper of a round is in hand and has been marked otherwise.
func (v *Screen) changed(r *meeting.Round) bool {
	return v.shows(r) && v.entry.again != nil && !reflect.DeepEqual(r.Whole(*v.entry.again), r.Whole(v.entry.was))
}

// PaperStatus describes the progress of the count for a secretary whose screen
// is covered by the room view. It gives the number of the current ballot paper
// and whether it has marks, but not the marks themselves. If it has none and
// totals may be shown, it summarises the previous ballot paper. It returns ""
// if no ballot paper is being entered.
func (v *Screen) PaperStatus(c *ui.Context) string {
	if !v.IsMarkingPaper(c) {
		return ""
	}
	r := v.open(c)
	p := v.inHand(c, r)
	if r.Sealed && c.CountVisibility == roomview.NothingUntilDeclared { // nor how many papers there are
		return c.T(text.RoomWriting)
	}
	if !untouched(p) {
		return c.T(text.RoomPaper, p.Number) + " ✎"
	}
	through := r.Issued != nil && p.Number > *r.Issued
	switch n := len(r.Papers); {
	case r.Second != nil && r.Second.Ended: // both piles have been told
		return ""
	case n > 0 && p.Number == n+1 && !roomview.TotalsHidden(r):
		return sealed(c, r, r.Papers[n-1])
	case through:
		return ""
	}
	return c.T(text.RoomPaper, p.Number)
}

func sealed(c *ui.Context, r *meeting.Round, p meeting.Paper) string {
	marked := 0
	for _, m := range p.Marks {
		if m != tally.None && (m != tally.Agree || !r.Rule.Strike) {
			marked++
		}
	}
	sign := "✓"
	if r.Invalid(p) != "" {
		sign = "✗"
	}
	return c.T(text.RoomPaperMarked, p.Number, marked) + " " + sign
}

// RequireCountInView returns act, which undoes or redoes step, unless step
// changed a ballot paper of a count that is not in view. In that case the
// returned action goes to that count instead. shown reports whether this is the
// current screen.
func (v *Screen) RequireCountInView(c *ui.Context, act ui.Action, step *meeting.Step, shown bool) ui.Action {
	r := RoundOfPaperEvent(c, step.Body)
	if r == nil || shown && v.shows(c.Meeting.Pile(r)) && v.IsMarkingPaper(c) {
		return act
	}
	act.Name, act.DisabledReason = text.PaperReturn, nil
	act.Do = func() request.Request { return ui.GoTo{Screen: ui.VoteScreen, Round: r.ID} }
	return act
}
