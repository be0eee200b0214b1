package vote

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/countview"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/scores"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// settle offers the ways in which the rule deals with the seats a round left open: a further round, or a settlement.
func (v *Screen) settle(c *ui.Context, r *meeting.Round) []ui.Action {
	t := c.Meeting.Title(r.Title)
	if t == nil || r.State != meeting.Declared || !r.Unsettled() || c.Meeting.LastRound(t) != r {
		return nil
	}
	return []ui.Action{ui.DialogAction([]string{"enter"}, text.SettleName, nil, func() dialog.Dialog {
		again := meeting.RoundOpened{ID: c.NewID(), Title: t.ID}
		label := text.RoundAgain
		if len(r.Verdict.Tied) > 0 {
			label = text.RunOffOpen
		}
		options := []dialog.Option{
			{
				Label: text.Capitalise(c.T(text.ForMethod(t.Rule.Method, label))),
				Why:   c.RefusalText(again),
				Out:   ui.OpenDialog{Dialog: OpenRoundForm(c, t, again, true)},
			},
		}
		if !t.Closed { // names come before a further ballot
			names := ui.BuildDialog(func() dialog.Dialog { return nominations.NomineePicker(c, t, ui.RunNextStep{}) })
			options[0] = dialog.Option{
				Label: c.T(text.DueMore, t.Name),
				Out:   request.Batch{ui.GoTo{Screen: ui.NominationsScreen, Title: t.ID}, names},
			}
		}
		ways := c.Meeting.WaysFor(t.Office)
		for _, w := range r.Ties { // what the rule says is on offer
			if !slices.Contains(ways, w) {
				ways = append(ways, w)
			}
		}
		for _, w := range ways {
			if w == meeting.RunOff {
				continue
			}
			name := text.Capitalise(c.T(text.ForMethod(r.Method, text.Ways[w])))
			options = append(options,
				dialog.Option{
					Label: name,
					Why:   c.RefusalText(v.probeWay(c, r, w)),
					Out:   ui.OpenDialog{Dialog: v.settleForm(c, r, w)},
				})
		}
		return dialog.NewPick(c.T(text.SettleName)+": "+r.Subject, options, nil).FromPossible()
	})}
}

// probeWay asks whether a way could be taken at all: with the first of the tied, or the best of them, in the open seats.
func (v *Screen) probeWay(c *ui.Context, r *meeting.Round, w meeting.Way) meeting.RoundSettled {
	chosen := tiedIDs(r)
	if w == meeting.HigherScore {
		names, _ := byScore(c, r)
		chosen = nil
		for _, n := range names {
			chosen = append(chosen, tiedIDs(r)[ui.ChoiceIndex(r.Verdict.Tied, n)])
		}
	}
	return meeting.RoundSettled{
		ID: "probe", Round: r.ID, Way: w, Chosen: chosen[:min(seats(r, w), len(chosen))], Reason: "?", Witnesses: "?",
	}
}

// seats is how many must be chosen in a way.
func seats(r *meeting.Round, w meeting.Way) int {
	if w == meeting.Council || w == meeting.LeaveOpen {
		return 0
	}
	return r.Verdict.Open
}

func tiedIDs(r *meeting.Round) []meeting.ID {
	var out []meeting.ID
	for _, c := range r.Candidates {
		if countview.IsTied(r.Verdict, c.Name) {
			out = append(out, c.ID)
		}
	}
	return out
}

// settleForm asks who gets the seats, why, and who witnessed a lot. Nobody is proposed but by the scores. What is then
// announced is asked about first.
func (v *Screen) settleForm(c *ui.Context, r *meeting.Round, w meeting.Way) dialog.Dialog {
	b := meeting.RoundSettled{ID: c.NewID(), Round: r.ID, Way: w}
	ids := tiedIDs(r)
	n := min(seats(r, w), len(ids))
	var fields []dialog.Field
	names, reason := make([]string, n), ""
	if w == meeting.HigherScore {
		if best, why := byScore(c, r); why != "" {
			names, reason = best, why
		}
	}
	choices := append([]string{""}, r.Verdict.Tied...)
	for i := range n {
		fields = append(fields, dialog.Field{
			Label: text.SettleSeat.With(i + 1), Choices: choices, Value: names[i], Hint: c.T(text.SettleHint),
		})
	}
	fields = append(fields, dialog.Field{Label: text.Reason, Value: reason, Hint: c.T(text.RoomTextHint)})
	if w == meeting.Lot {
		fields = append(fields, people.OwnersField(c, dialog.Field{Label: text.SettleWitness}))
	}
	return c.NewForm(c.T(text.ForMethod(r.Method, text.Ways[w])), fields, func(val []string) (meeting.Body, error) {
		b.Chosen, names = nil, val[:n]
		for i, chosen := range val[:n] {
			if chosen == "" {
				return nil, &dialog.FieldError{Field: i, Err: &meeting.Refusal{Why: meeting.ErrEmpty}}
			}
			b.Chosen = append(b.Chosen, ids[ui.ChoiceIndex(r.Verdict.Tied, chosen)])
		}
		b.Reason = val[n]
		if w == meeting.Lot {
			b.Witnesses = val[n+1]
		}
		return b, nil
	}).Asking(func(decided request.Request) request.Request {
		said := text.Capitalise(countview.SettlementDetails(c.Frame, r,
			&meeting.Settlement{Way: w, Names: names, Witnesses: b.Witnesses}))
		lines := []string{
			roomview.VoteHeading(c.Frame, r), "", said, "", c.T(text.Reason) + ": " + b.Reason, "",
			c.T(text.SettleWarning),
		}
		return ui.OpenDialog{
			Dialog: dialog.NewConfirm(c.Clock, c.T(text.DeclareQuestion), warned(c, r, names, lines...),
				c.T(text.Declare),
				decided),
		}
	})
}

// byScore are the names that tie in a round, the higher score first, and those scores as a reason. Where one of them has
// none, or two at the edge of the seats have the same, the scores decide nothing: the names stand as they did, without a
// reason.
func byScore(c *ui.Context, r *meeting.Round) (names []string, reason string) {
	type scored struct {
		name  string
		total meeting.Points
	}
	var all []scored
	totals := scores.RankingByMember(c.Meeting)
	for _, cand := range r.Candidates {
		if !countview.IsTied(r.Verdict, cand.Name) {
			continue
		}
		total, ok := totals[cand.Unit]
		if !ok {
			return r.Verdict.Tied, ""
		}
		all = append(all, scored{cand.Name, total.Total})
	}
	slices.SortStableFunc(all, func(a, b scored) int { return cmp.Compare(b.total, a.total) })
	if n := seats(r, meeting.HigherScore); n < len(all) && all[n-1].total == all[n].total {
		return r.Verdict.Tied, ""
	}
	var said []string
	for _, s := range all {
		names = append(names, s.name)
		said = append(said, s.name+" "+text.FormatPoints(c.Locale.Lang(), s.total))
	}
	return names, c.InMeetingLanguage(text.ScoreReason, strings.Join(said, "; "))
}

// ceilingWarning says that a title's winners are more than is recommended; empty when they are not.
func ceilingWarning(c *ui.Context, r *meeting.Round) string {
	t := c.Meeting.Title(r.Title)
	if t == nil || r.State == meeting.Void {
		return ""
	}
	pending := 0
	if v, err := r.Count(); err == nil && r.State == meeting.Open && !roomview.TotalsHidden(r) {
		pending = len(v.Elected)
	}
	winners, of, above := c.Meeting.AboveCeiling(t, pending)
	if !above {
		return ""
	}
	return c.T(text.CeilingWarning, winners, of, t.Ceiling.Share, t.Ceiling.Source)
}
