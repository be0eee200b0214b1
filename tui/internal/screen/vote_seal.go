package screen

import (
	"reflect"
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
)

// untouched reports whether nobody has marked the paper in hand yet.
func untouched(p meeting.Paper) bool {
	return p.Spoiled == "" && !slices.ContainsFunc(p.Marks, func(m tally.Mark) bool { return m != tally.None })
}

// seal enters the paper in hand in the count that runs; an earlier one is mended, with a reason. A blank paper and one more
// than were issued are asked about first: a second Enter by mistake must not make a vote.
func (v *Vote) seal(c *Context, r *meeting.Round, p meeting.Paper) Action {
	marks := r.Whole(p).Marks
	record := Record{Body: meeting.PaperSealed{Round: r.ID, Marks: marks, Spoiled: p.Spoiled}, Draft: handKey(r)}
	switch {
	case r.Recounting():
		record.Body, record.Seat = meeting.PaperRecounted{Round: r.ID, Marks: marks, Spoiled: p.Spoiled}, meeting.TellerSeat
	case v.entry.again != nil:
		return v.mend(c, r, p)
	}
	return v.sealOrAsk(c, r, record, p)
}

// sealOrAsk records the paper in hand at once, or after a question.
func (v *Vote) sealOrAsk(c *Context, r *meeting.Round, record Record, p meeting.Paper) Action {
	issued := *r.Issued
	a := Action{Keys: []string{"enter"}, Name: text.PaperSeal, Why: c.May(record.Body), Decides: true}
	if _, first := record.Body.(meeting.PaperSealed); first && untouched(p) && p.Number > issued { // the pile is through
		return Action{
			Keys: []string{"enter"}, Name: text.ResultShow, Do: func() tea.Msg { v.result = true; return nil },
		}
	}
	a.Do = func() tea.Msg {
		question := func(lines ...string) *dialog.Confirm {
			return dialog.NewConfirm(c.Clock, c.T(text.PaperSeal)+"?", lines, c.T(text.PaperSeal), record)
		}
		switch {
		case untouched(p): // Enter came twice: the next mark is that of this paper
			return Build(func() dialog.Dialog { return question(c.askUntouched(r, p)...).Passing() })
		case p.Number > issued && !v.entry.extra:
			return Build(func() dialog.Dialog { return question(c.T(text.AskExtra, issued, p.Number)) })
		}
		sealed := record
		sealed.Anew = func(m *meeting.Meeting) (meeting.Body, error) { // others have entered papers: this may be one too many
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
func (c *Context) askUntouched(r *meeting.Round, p meeting.Paper) []string {
	if !r.Rule.Strike {
		return []string{c.T(text.AskBlank, p.Number)}
	}
	return []string{c.T(text.StrikeAsk, p.Number), paperJudgement(c, r, p)}
}

// mend sets an earlier paper right, with a reason, and goes back to the next one of the pile.
func (v *Vote) mend(c *Context, r *meeting.Round, p meeting.Paper) Action {
	body := meeting.PaperMended{Round: r.ID, Paper: p.Number, Marks: r.Whole(p).Marks, Spoiled: p.Spoiled}
	probe := body
	probe.Reason = "?" // asked for in the form
	name := lang.Same("%s %d").With(text.PaperMend, body.Paper)
	return open([]string{"enter"}, name, c.May(probe), func() dialog.Dialog {
		return c.form(c.T(name), []dialog.Field{{Label: text.Reason, Hint: c.T(text.MendHint)}},
			func(val []string) (meeting.Body, error) {
				if body.Reason = val[0]; !isReason(body.Reason) {
					return nil, &meeting.Refusal{Why: meeting.ErrReason}
				}
				return body, nil
			}, Go{Screen: VoteScreen, Round: r.ID})
	})
}

// handBack goes from an earlier paper to the one that is being entered.
func (v *Vote) handBack() tea.Msg {
	v.entry = entry{}
	return nil
}

// undo is what Ctrl+Z does here before it takes back what was recorded: it leaves an earlier paper, takes the marks off the
// paper in hand, or takes back the name that was read out last. It reports whether there is any of it.
func (v *Vote) undo(c *Context) (Action, bool) {
	r := v.open(c)
	switch {
	case r != nil && r.State == meeting.Declared:
		return c.unread(r)
	case !v.Marking(c):
		return Action{}, false
	}
	p := v.inHand(c, r)
	if v.entry.again != nil {
		return Action{Name: text.PaperReturn, Do: v.handBack}, true
	}
	clear := func() tea.Msg { return Save{Key: handKey(r)} }
	return Action{Name: text.UndoOf.With(text.PaperUnmark.With(p.Number)), Do: clear}, !untouched(p)
}

// pile is the open round whose papers a body has changed; nil for any other.
func (c *Context) pile(b meeting.Body) *meeting.Round {
	var round meeting.ID
	switch b := b.(type) {
	case meeting.PaperSealed:
		round = b.Round
	case meeting.PaperMended:
		round = b.Round
	case meeting.PaperRecounted:
		round = b.Round
	}
	if r := c.M.Round(round); r != nil && r.State == meeting.Open {
		return r
	}
	return nil
}

// Unfinished is the round shown while it is open, or empty.
func (v *Vote) Unfinished(m *meeting.Meeting) meeting.ID {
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

// halfMarked says which paper is still in hand, marked but not sealed: nothing is declared over it.
func (v *Vote) halfMarked(c *Context, r *meeting.Round) error {
	if r.Method != meeting.SecretPapers || r.State != meeting.Open {
		return nil
	}
	r = c.M.Pile(r)
	p := c.nextPaper(r)
	if v.changed(r) {
		p = *v.entry.again
	} else if untouched(p) {
		return nil
	}
	return &meeting.Refusal{Why: text.ErrHalfMarked, Details: []any{p.Number}}
}

// changed reports whether an earlier paper of a round is in hand and has been marked otherwise.
func (v *Vote) changed(r *meeting.Round) bool {
	return v.shows(r) && v.entry.again != nil && !reflect.DeepEqual(r.Whole(*v.entry.again), r.Whole(v.entry.was))
}

// Status says for a secretary who cannot see it which paper is in hand, and that there are marks on it: no more, for it is not
// finished. Before there are any, it says of the paper sealed last how many names are marked, and whether it is valid, where
// the totals may be seen. It is empty where no paper is in hand.
func (v *Vote) Status(c *Context) string {
	if !v.Marking(c) {
		return ""
	}
	r := v.open(c)
	p := v.inHand(c, r)
	if r.Sealed && c.Sight == roomview.NothingYet { // nor how many papers there are
		return c.T(text.HallWriting)
	}
	if !untouched(p) {
		return c.T(text.HallPaper, p.Number) + " ✎"
	}
	through := r.Issued != nil && p.Number > *r.Issued
	switch n := len(r.Papers); {
	case r.Second != nil && r.Second.Ended: // both piles have been told
		return ""
	case n > 0 && p.Number == n+1 && !roomview.Hidden(r):
		return sealed(c, r, r.Papers[n-1])
	case through:
		return ""
	}
	return c.T(text.HallPaper, p.Number)
}

func sealed(c *Context, r *meeting.Round, p meeting.Paper) string {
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
	return c.T(text.HallHand, p.Number, marked) + " " + sign
}
