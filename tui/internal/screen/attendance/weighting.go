package attendance

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// voteWeightSettingsForm returns a form that sets what decides each member's
// number of votes, such as their shares. It also asks for the total, such as
// all shares issued, and whether the quorum counts votes or members.
func voteWeightSettingsForm(c *ui.Context) dialog.Dialog {
	questions := VoteWeightQuestions(c.Frame, c.Meeting.Weighting, c.Meeting.Info.QuorumRule())
	submit := func(w meeting.Weighting) (request.Request, error) {
		return c.RecordTogether(weightingEvents(c, w), nil)
	}
	return ui.QuestionForm(c.Explain, name.Capitalise(c.T(text.WeightingName.Label)), questions, meeting.Weighting{},
		submit)
}

// weightingEvents returns the event payloads that give the meeting the weighting w. If each member
// then has one vote, the elections that have not begun count heads too.
func weightingEvents(c *ui.Context, w meeting.Weighting) []meeting.Body {
	bodies := []meeting.Body{meeting.VotesWeighted{Weighting: w}}
	for _, e := range c.Meeting.Elections {
		byHeads := meeting.ElectionChanged{NewElection: e.NewElection}
		byHeads.Rule.Weighted = false
		if w.Measure == meeting.OneVoteEach && e.Rule.Weighted && c.Meeting.Check(byHeads, c.Now) == nil {
			bodies = append(bodies, byHeads)
		}
	}
	return bodies
}

// OneVoteEachActions returns the action that offers to give each member one vote, if votes are
// weighted but no member has a figure. Otherwise it returns nil.
func OneVoteEachActions(c *ui.Context) []ui.Action {
	m := c.Meeting
	if sum, missing := m.SumStakesOfListedMembers(); sum > 0 || missing == 0 || m.Phase() == meeting.Ended {
		return nil
	}
	record := ui.WithContext(func(c *ui.Context) request.Request {
		req, err := c.RecordTogether(weightingEvents(c, meeting.Weighting{}), nil)
		if err != nil {
			return request.Error{Err: err}
		}
		return req
	})
	action := ui.DialogAction(nil, text.OneVoteEachName, c.CheckFunc(meeting.VotesWeighted{}), func() dialog.Dialog {
		lines := []string{c.T(text.OneVoteEachReason, c.T(text.Measures[m.Weighting.Measure]))}
		return dialog.NewConfirm(c.T(text.OneVoteEachQuestion), lines, c.T(text.OneVoteEachName.Label), record)
	})
	return []ui.Action{action}
}

// VoteWeightQuestions returns the form questions on what decides each member's
// number of votes, such as their shares. w holds the initial answers.
func VoteWeightQuestions(
	f widget.Frame, w meeting.Weighting, rule meeting.QuorumRule,
) []ui.Question[meeting.Weighting] {
	type weighting = meeting.Weighting
	measureName := func(m meeting.Measure) string { return f.T(text.Measures[m]) }
	quorumUnits := map[bool]lang.Text{false: text.QuorumOfMembers, true: text.QuorumOfVotes}
	measure := ui.ChoiceQuestion(text.MeasureLabel, f.T(text.MeasureHint), meeting.VoteWeightUnits(), w.Measure,
		measureName, func(w *weighting, m meeting.Measure) { w.Measure = m })
	details := []ui.Question[weighting]{
		ui.ChoiceQuestion(text.RoundingLabel, "", meeting.Roundings(), w.Rounding,
			func(r meeting.Rounding) string { return f.T(text.Roundings[r]) },
			func(w *weighting, r meeting.Rounding) { w.Rounding = r }),
		ui.ParsedQuestion(text.KnownTotalLabel, formatStake(f, w.Total), f.T(text.KnownTotalHint),
			func(w *weighting, s string) (err error) {
				w.Total, err = parseStake(f, w.Measure, s)
				return err
			}),
		ui.ChoiceQuestion(text.QuorumUnitLabel, f.T(text.QuorumUnitHint, rule.Words()), ui.BoolChoices, w.QuorumInVotes,
			func(inVotes bool) string { return f.T(quorumUnits[inVotes]) },
			func(w *weighting, inVotes bool) { w.QuorumInVotes = inVotes }),
	}
	for i := range details {
		details[i].ShowIf = ui.FromAnswers(func(w weighting) bool { return w.Measure != meeting.OneVoteEach }, measure)
	}
	return append([]ui.Question[weighting]{measure}, details...)
}

// formatStake formats a member's shares, floor area or other source of votes
// for a form field. It returns "" if s is 0.
func formatStake(f widget.Frame, s meeting.Stake) string {
	if s == 0 {
		return ""
	}
	return s.FormatForInput(f.Lang)
}

// parseStake parses a member's shares, floor area or other source of votes.
// measure says which of these was typed. It returns 0 if the text is empty or
// every member has one vote.
func parseStake(f widget.Frame, measure meeting.Measure, typed string) (meeting.Stake, error) {
	if typed == "" || measure == meeting.OneVoteEach {
		return 0, nil
	}
	return measure.ParseStake(f.Lang, typed)
}

// stakeField returns the form field for the amount, such as shares, that
// decides how many votes the member u has. u is nil for a new member. The field
// is hidden if every member has one vote.
func stakeField(c *ui.Context, u *meeting.Unit) dialog.Field {
	label := name.Capitalise(c.T(text.Measures[c.Meeting.Weighting.Measure]))
	return dialog.Field{
		Label: lang.Same(label), Value: formatStake(c.Frame, ui.OrZero(u).Stake), Hidden: !c.Meeting.IsWeighted(),
	}
}

// StakeForm returns a form for the amount, such as shares, that decides how many votes u has.
func StakeForm(c *ui.Context, u *meeting.Unit) dialog.Dialog {
	return c.FieldEventForm(u.Name, stakeField(c, u), func(typed string) (meeting.Body, error) {
		change, err := stakeChangePayload(c, u.ID, typed)
		if change == nil {
			return nil, cmp.Or(err, meeting.ErrNoChange)
		}
		return *change, nil
	})
}

// stakeChangePayload returns the event payload that sets a member's stake to
// the typed amount. A stake, such as a number of shares, decides how many votes
// the member has. The result is nil if the typed amount changes nothing.
func stakeChangePayload(c *ui.Context, member meeting.ID, typed string) (*meeting.VotesWeighted, error) {
	w := c.Meeting.Weighting
	stake, err := parseStake(c.Frame, w.Measure, typed)
	if err != nil || !c.Meeting.IsWeighted() || stake == ui.OrZero(c.Meeting.Unit(member)).Stake {
		return nil, err
	}
	return &meeting.VotesWeighted{Weighting: w, Stakes: []meeting.MemberStake{{Unit: member, Stake: stake}}}, nil
}

// weightedQuorumSummary returns a summary and progress bar for the quorum q of
// a meeting with weighted votes. The bar counts votes or members, whichever
// decides the quorum.
func weightedQuorumSummary(c *ui.Context, q meeting.Quorum) widget.Summary {
	const barLength = 1000 // billions of shares may not fit in an int
	summary, w := widget.Summary{Outcome: quorumStatusLabel(c, q)}, c.Meeting.Weighting
	summary.Text, summary.Extra = text.DescribeMembersAndVotesAttending(c, w, q)
	v := q.Votes
	switch {
	case q.Stated || q.Undecided:
	case q.InVotes:
		step := v.All/barLength + 1
		summary.Bar = widget.Bar{
			Votes: int(v.CountedTowardsQuorum() / step), Need: int(v.Needed / step), Total: int(v.All / step),
		}
		summary.Extra = ui.JoinParts(c.T(text.QuorumNeedsVotes, w.FormatVotes(c.Lang, v.Needed)), summary.Extra)
	default:
		summary.Bar = widget.Bar{Votes: q.Present + int(q.Represented), Need: q.Needed, Total: q.Members}
		summary.Extra = ui.JoinParts(c.T(text.QuorumNeedsHeads, q.Needed), summary.Extra)
	}
	summary.Bar.Good = q.Met
	return summary
}

// addVotesColumnAndTotals adds each member's number of votes as a column of the
// member list on the page p.
//
// It also adds up to two lines above the list. The first has the quorum
// details, which do not fit beside the tabs in a narrow window. The second
// compares the members' shares or floor areas with the known total.
func addVotesColumnAndTotals(c *ui.Context, p *widget.Page) {
	const at = 2
	w, plainRow := c.Meeting.Weighting, p.List.Row
	sum, missing := c.Meeting.SumStakesOfListedMembers()
	lines := []widget.Span{widget.Plain.Span(ui.JoinParts(name.Capitalise(p.Summary.Extra), c.T(text.DoorKeyTip)))}
	line := text.DescribeMembersTotalHoldings(c, w, sum)
	switch {
	case missing > 0:
		lines = append(lines, widget.Warning.Span(line+" "+c.T(text.StakesMissing, int(missing))))
	case w.Total > 0 && sum != w.Total:
		lines = append(lines, widget.Warning.Span(line))
	case c.Meeting.Phase() == meeting.Planned:
		lines = append(lines, widget.Faint.Span(line))
	}
	p.Summary.Extra, p.Intro = "", append(p.Intro, widget.Passage{Lines: lines})
	width := len(w.FormatVotes(c.Lang, w.VotesFor(sum))) + w.Decimals
	p.List.Columns = slices.Insert(p.List.Columns, at, widget.Column{Width: width, AlignRight: true})
	p.List.Row = func(i int) widget.Row {
		row := plainRow(i)
		row.Cells = slices.Insert(row.Cells, at, w.FormatVotes(c.Lang, c.Meeting.VotesOf(c.Meeting.Units[i])))
		return row
	}
}

// describeCardAndVotingPower returns a label for the voting card of the member
// u. It shows the card's number, u's shares or other voting weight, and any
// votes that u holds as a proxy. It returns "" if the meeting gives every
// member one vote.
func describeCardAndVotingPower(c *ui.Context, u *meeting.Unit) string {
	if !c.Meeting.IsWeighted() {
		return ""
	}
	parts, w := []string{c.T(text.DoorCard, int(u.Card))}, c.Meeting.Weighting
	if u.Stake > 0 {
		parts = append(parts, c.T(w.Measure.FormatWithUnit(u.Stake)))
	}
	var held meeting.Votes
	for _, h := range c.Meeting.Holdings {
		if h.Holder.Unit == u.ID && c.Meeting.IsProxyOrPostalVoteUsable(h) {
			held += h.Votes
		}
	}
	if held > 0 {
		parts = append(parts, c.T(text.HoldsForOthers, text.DescribeVotes(c, w, held)))
	}
	return ui.JoinParts(parts...)
}
