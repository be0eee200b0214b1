package vote

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/countview"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// resultActions are the keys while a round's result is shown; back leaves it.
func (v *Screen) resultActions(c *ui.Context, r *meeting.Round, back ui.Action) []ui.Action {
	if r.State != meeting.Open {
		return slices.Concat(ReadOutActions(c, r), v.settle(c, r), []ui.Action{v.void(c, r), back},
			v.list.MoveActions(c, len(r.Candidates)))
	}
	declare, void := v.declare(c, r), v.void(c, r)
	if verdict, err := r.Count(); err == nil && provisional(r, verdict) {
		// Papers may never come back, so that it can be done; but the others are to be entered first.
		declare.Name = text.DeclareShort
		return append([]ui.Action{back, void, declare}, v.list.MoveActions(c, len(r.Candidates))...)
	}
	return slices.Concat(casting(c, r), []ui.Action{declare, void, back}, v.list.MoveActions(c, len(r.Candidates)))
}

// declare announces the result after a question; papers that do not balance need the chair's reason.
func (v *Screen) declare(c *ui.Context, r *meeting.Round) ui.Action {
	body, err := c.Meeting.Declare(r, "")
	if half := v.CheckNoPartialPaper(c, r); half != nil {
		err = half
	}
	if err != nil {
		return ui.Action{Keys: []string{"enter"}, Name: text.Declare, DisabledReason: ui.FixedReason(err)}
	}
	if !body.Verdict.Balanced {
		probe := body
		probe.Reason = "?"
		return ui.DialogAction([]string{"enter"}, text.Declare, c.CheckFunc(probe), func() dialog.Dialog {
			hint := c.T(text.UnbalancedHint, text.FormatImbalances(c.Lang, body.Verdict.Problems))
			fields := []dialog.Field{{Label: text.ChairReason, Hint: hint}}
			return dialog.NewForm(c.T(text.Declare)+": "+r.Subject, fields, c.Explain,
				func(val []string) (request.Request, error) {
					body.Reason = val[0]
					if val[0] == "" {
						return nil, &meeting.Refusal{Why: meeting.ErrReason}
					}
					lines := []string{roomview.VoteHeading(c.Frame, r), "", c.T(text.ChairReason) + ": " + val[0], ""}
					lines = append(lines, warned(c, r, mayWin(r, body.Verdict), c.T(text.DeclareWarning))...)
					return ui.OpenDialog{
						Dialog: dialog.NewConfirm(c.Clock, c.T(text.DeclareQuestion), lines, c.T(text.Declare),
							announce(r, body)),
					}, nil
				})
		})
	}
	return ui.DialogAction([]string{"enter"}, text.Declare, c.CheckFunc(body), func() dialog.Dialog {
		lines := declareWarnings(c, r, body.Verdict)
		if !roomview.TotalsHidden(r) { // the box covers the result: it says it again
			lines = append([]string{countview.OutcomeText(c.Frame, c.Meeting, r, body.Verdict), ""}, lines...)
		}
		above := func(n int) []string {
			const figures = 3 // lines that a long motion leaves
			said := widget.FirstLines(strings.Join(widget.SplitSentences(roomview.MultilineVoteHeading(c.Frame, r)),
				"\n"),
				min(74, c.W-4), max(1, n-figures))
			if !roomview.TotalsHidden(r) {
				said = append(append(said, arithmetic(c, r, body.Verdict, n-len(said)-1)...), "")
			}
			return said
		}
		return dialog.NewConfirm(c.Clock, c.T(text.DeclareQuestion), lines, c.T(text.Declare), announce(r, body)).
			Above(above)
	})
}

// declareWarnings are what is to be thought of before a result is declared.
func declareWarnings(c *ui.Context, r *meeting.Round, v tally.Verdict) []string {
	lines := warned(c, r, mayWin(r, v))
	if w := ceilingWarning(c, r); w != "" {
		lines = append(lines, w, "")
	}
	if r.Issued != nil && v.Returned < *r.Issued {
		lines = append(lines,
			strings.TrimSpace(c.T(text.DeclareFewer, v.Returned, *r.Issued)+" "+leftWords(c, r, v.Returned)), "")
	}
	if n := r.Unanswered(); r.Method == meeting.RollCallVote && n > 0 {
		lines = append(lines, c.T(text.DeclareUncalled, n), "")
	}
	if teller := remoteTeller(c, r); teller != "" {
		lines = append(lines, c.T(text.DeclareTeller, teller), "")
	}
	return append(lines, c.T(text.DeclareWarning))
}

// mayWin are those who are about to be declared elected; all who stand, where nobody is to know that yet.
func mayWin(r *meeting.Round, v tally.Verdict) []string {
	if roomview.TotalsHidden(r) {
		return meeting.Names(r.Candidates)
	}
	return v.Elected
}

// arithmetic says what is declared in n lines, or in a few: what is needed, and what each name has.
func arithmetic(c *ui.Context, r *meeting.Round, v tally.Verdict, n int) []string {
	if r.Uncounted() {
		return nil
	}
	var lines []string
	if needed := countview.ThresholdText(c.Frame, r, v); needed != "" {
		lines = append(lines, needed)
	}
	const fewest = 2
	return append(lines, countview.TopResultLines(c.Frame, r, v, max(fewest, n-len(lines)))...)
}

// provisional reports whether papers that were issued are still to be entered: nothing is concluded from the others.
func provisional(r *meeting.Round, v tally.Verdict) bool {
	return r.State == meeting.Open && r.Method == meeting.SecretPapers && r.Issued != nil && v.Returned < *r.Issued
}

// totalActions are the keys of a round whose numbers are entered as totals.
func (v *Screen) totalActions(c *ui.Context, r *meeting.Round) []ui.Action {
	var actions []ui.Action
	if r.Method.Secret() && r.Issued == nil {
		issue := v.issue(c, r)
		issue.Keys = append([]string{"enter"}, issue.Keys...)
		return []ui.Action{issue, v.void(c, r)}
	}
	enter := ui.DialogAction([]string{"space", "+"}, text.TotalsEnter, nil, func() dialog.Dialog {
		if r.Method.Secret() {
			return totalsForm(c, r)
		}
		return handsForm(c, r)
	})
	if r.Method == meeting.ShowOfHands && !r.Counted() { // a sign is the first that is typed there
		enter.Keys = []string{"space"}
	}
	if !r.Counted() {
		enter.Keys = append([]string{"enter"}, enter.Keys...)
	} else {
		actions = append(actions, ui.Action{
			Keys: []string{"enter", "ctrl+r"},
			Name: text.ResultShow,
			Do:   func() request.Request { v.result = true; return nil },
		})
	}
	if r.Counted() && r.Method == meeting.ShowOfHands { // who types the hands anew begins with that key
		anew := func(key string) request.Request {
			return ui.GoTo{Screen: ui.VoteScreen, Round: r.ID, PressKey: "space", TypeDigit: key}
		}
		actions = append(actions, ui.Action{Keys: append([]string{"*"}, digits...), HideFromHelp: true, DoKey: anew})
	}
	actions = append(actions, enter)
	if r.Method.Secret() {
		actions = append(actions, v.issue(c, r))
	}
	return append(actions, v.void(c, r))
}
