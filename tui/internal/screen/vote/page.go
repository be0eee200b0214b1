package vote

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/countview"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// Page returns the list of votes, or the count or result of the vote that is
// shown.
func (v *Screen) Page(c *ui.Context) widget.Page {
	r := v.open(c)
	switch {
	case r == nil:
		return v.listPage(c)
	case r.State == meeting.Open && len(r.Differences()) > 0:
		return v.differPage(c, r)
	case v.result || r.State != meeting.Open:
		return v.resultPage(c, r)
	case r.Method == meeting.RollCallVote:
		return v.rollPage(c, r)
	case r.Method == meeting.Consensus:
		return askPage(c, r)
	case r.Method == meeting.SecretPapers && r.Issued != nil:
		return v.paperPage(c, r)
	case r.Counted() && (r.Method.Secret() || r.Uncounted()): // which has no boxes to look over
		return v.resultPage(c, r)
	}
	typed := dialog.Typed{Values: make([]string, len(r.Candidates)), Focus: -1}
	for i, votes := range known(r).Names {
		typed.Values[i] = votesText(votes)
	}
	return votesPage(c, r, typed)
}

func (v *Screen) listPage(c *ui.Context) widget.Page {
	list := v.subjects(c)
	if len(list) == 0 {
		return c.EmptyPage(widget.Page{}, text.VotesNone)
	}
	rows, decided := make([]widget.Row, len(list)), 0
	for i, s := range list {
		name, state, _ := listed(c, s)
		rows[i] = widget.Row{
			Cells: []string{strconv.Itoa(i + 1), name, c.RenderTone(state.Tone, state.Text)},
			Dim:   state.Tone == widget.Faint,
		}
		if s.round != nil && s.round.State != meeting.Open {
			decided++
		}
	}
	_, _, detail := listed(c, list[v.list.Index])
	return widget.Page{
		Summary:      widget.Summary{Text: c.T(text.VotesHead), Extra: c.T(text.VotesOver, decided, len(list))},
		Detail:       detail,
		DetailHeight: 4,
		List: widget.NewTable([]widget.Column{ui.NumberColumn(len(rows)), {}, widget.FitColumn(rows, 2)}, rows,
			v.list.Index),
	}
}

// listed is a line of the list of votes: what it is on, how far it is, and the rest.
func listed(c *ui.Context, s subject) (name string, state widget.Span, detail []widget.Passage) {
	r := s.round
	if r == nil {
		next, err := c.Meeting.NextRound(s.title)
		if err == nil { // nor without tellers, where papers are counted
			err = c.Meeting.Check(meeting.RoundOpened{ID: "next", Title: s.title.ID}, c.Now)
		}
		state, said := widget.Plain.Span("› "+c.T(text.RoundReady, contenders(s.title, next), next.Seats)), text.Capitalise(text.FormatRule(c,
			s.title.Rule))
		if next.Seats == 0 {
			state.Text = "› " + c.T(text.RoundReadyAll, contenders(s.title, next))
		}
		if err != nil {
			state.Text, said = "· "+c.T(text.RoundNotYet), text.Explain(c, err)
		}
		return s.title.Name, state,
			[]widget.Passage{widget.NewPassage(widget.Strong.Span(s.title.Name), widget.Plain.Span(said))}
	}
	state, detail = widget.Faint.Span("✗ "+roundState(c, r)), []widget.Passage{subjectPassage(c, r)}
	switch r.State {
	case meeting.Open:
		if state = widget.Warning.Span("▶ " + roundState(c, r)); r.Method == meeting.SecretPapers && r.Issued != nil {
			state.Text += "  " + c.T(text.PapersOf, len(r.Papers), *r.Issued)
		}
	case meeting.Declared:
		state, detail = widget.Good.Span("✓ "+outcome(c, r)), append(detail,
			widget.NewPassage(countview.OutcomeSentences(c.Frame, c.Meeting, r, r.Verdict)...))
		if r.Title == "" && !r.Verdict.Names[0].Passes {
			state = widget.Plain.Span("✗ " + outcome(c, r))
		}
	}
	return roomview.VoteHeading(c.Frame, r), state, detail
}

// subjectPassage is what a round is on: a title, or a motion as it is read out, with who has moved it.
func subjectPassage(c *ui.Context, r *meeting.Round) widget.Passage {
	if r.Title != "" {
		return widget.NewPassage(widget.Strong.Span(roomview.VoteHeading(c.Frame, r)))
	}
	p := widget.Passage{
		ReadAloud: roomview.MultilineVoteHeading(c.Frame, r),
		Lines:     []widget.Span{widget.Faint.Span(movedBy(c, r.Motion))},
	}
	for _, divide := range divide(c, r) {
		p.Lines = append(p.Lines, widget.Faint.Span("Ctrl+D "+c.T(divide.Name)))
	}
	return p
}

func movedBy(c *ui.Context, m meeting.Motion) string {
	var movers []string
	for i, who := range []string{m.Mover, m.Seconder} {
		if who != "" {
			movers = append(movers, c.T([]lang.Text{text.MovedBy, text.SecondedBy}[i])+": "+who)
		}
	}
	return ui.JoinParts(movers...)
}

// rule says how a round is decided, and by how many.
func rule(c *ui.Context, r *meeting.Round) widget.Passage {
	how := text.Capitalise(c.T(text.Methods[r.Method])) + ". "
	if r.Method != meeting.Consensus && len(r.Parts()) == 1 { // on a sheet each title has its own
		how += text.Capitalise(text.FormatRuleShort(c, r.Method, r.Rule)) + ". "
	}
	return widget.NewPassage(widget.Faint.Span(how + countview.VotersLine(c.Frame, r) + "."))
}

// votesPage is a round whose votes are still to be told: hands are typed in its boxes, one for each side of a motion or for each name.
func votesPage(c *ui.Context, r *meeting.Round, typed dialog.Typed) widget.Page {
	p := widget.Page{
		Intro: []widget.Passage{subjectPassage(c, r)}, Remarks: typed.Remarks, Detail: []widget.Passage{rule(c, r)},
	}
	var labels []string
	for _, x := range r.Candidates {
		labels = append(labels, x.Name)
	}
	boxes, at, wide := typed.Values, typed.Focus, 12
	switch {
	case r.Method.Secret() && r.Title == "":
		return p
	case r.Method.Secret():
		wide = 1
	case r.Title == "":
		labels, wide = []string{text.Capitalise(c.T(text.MarkAgree)), c.T(text.HandsAgainst), c.T(text.HandsNeither)}, 6
		boxes = append(votesTyped(typed.Values[0]), "", "", "")
		if typed.Values[0] == "-" { // which parts numbers too
			boxes[0] = "-"
		}
		boxes[2] = strings.TrimSpace(strings.Join(boxes[2:], " ")) // a number too many is seen
		at = min(len(votesTyped(typed.Before+"0"))-1, len(labels)-1)
		if typed.Focus < 0 {
			at = -1
		}
		asks := c.ChairScript(c.InMeetingLanguage(text.CueHands))
		asks.Title = c.T(text.ChairAsks)
		p.Detail = append([]widget.Passage{asks}, p.Detail...)
	}
	p.BodyHeight, p.DrawBody = len(labels), func(f widget.Frame) []string {
		return countview.DrawVoteInputs(f, labels, boxes, wide, at)
	}
	return p
}

// resultPage has the names from most votes to fewest, or the sides of a motion, and what they come to.
func (v *Screen) resultPage(c *ui.Context, r *meeting.Round) widget.Page {
	p, verdict, err := widget.Page{Intro: []widget.Passage{subjectPassage(c, r)}}, r.Verdict, error(nil)
	if r.State == meeting.Open {
		verdict, err = r.Count()
	}
	p.Summary.Text = text.Capitalise(roundState(c, r))
	final := !provisional(r, verdict) && r.State != meeting.Void
	var said []widget.Span
	switch {
	case err != nil:
		p.Intro = append(p.Intro, widget.NewPassage(widget.Bad.Span(text.Explain(c, err))))
		return p
	case roomview.TotalsHidden(r) && r.State == meeting.Open:
		return c.EmptyPage(p, text.SealedNote)
	case r.State == meeting.Void:
		p.Intro = append(p.Intro, widget.NewPassage(widget.Bad.Span(c.T(text.VoidBecause, r.VoidReason))))
	case r.State == meeting.Open && r.Cast == nil && r.Casting(): // it is not lost yet
		said = []widget.Span{widget.Warning.Span(c.T(text.CastingWait))}
	case !final:
		p.Summary.Text = c.T(text.Provisional, verdict.Returned, *r.Issued)
	case len(verdict.Names) > 0:
		said = countview.OutcomeSentences(c.Frame, c.Meeting, r, verdict)
		if p.Summary.Badge = verdictPassage(c, r, verdict); r.State == meeting.Open {
			p.Summary.Text = c.T(text.NotDeclared)
		}
	}
	if len(verdict.Names) == 0 { // it has ended before there was a result
		return p
	}
	if !r.Uncounted() {
		var arithmetic string
		p.List, arithmetic = countview.ResultTable(c.Frame, r, verdict, final, v.list.Index)
		p.Detail = []widget.Passage{widget.NewPassage(widget.Plain.Span(arithmetic))}
	}
	if !verdict.Balanced {
		said = slices.Insert(said, 0,
			widget.Bad.Span("! "+c.T(text.Unbalanced, text.FormatImbalances(c.Lang, verdict.Problems))))
	}
	p.Remarks = append(said, widget.Good.Span(countview.SettlementSentence(c.Frame, r)),
		widget.Warning.Span(ceilingWarning(c, r)))
	p.Intro = append(p.Intro, grounds(c, r, verdict))
	return p
}

// verdictPassage is what a vote comes to, in a word or two.
func verdictPassage(c *ui.Context, r *meeting.Round, v tally.Verdict) widget.Span {
	switch {
	case r.Title == "" && v.Names[0].Passes:
		return widget.Good.Span("✓ " + strings.ToUpper(c.T(text.Carried)))
	case r.Title == "":
		return widget.Strong.Span("✗ " + strings.ToUpper(c.T(text.Lost)))
	case v.Status == tally.Tied && r.Settlement == nil:
		return widget.Warning.Span("= " + strings.ToUpper(strings.TrimSuffix(c.T(text.ForMethod(r.Method,
			text.TiedName)),
			".")))
	}
	return widget.Span{}
}

// grounds says what a result rests on: who voted, the papers, what is needed.
func grounds(c *ui.Context, r *meeting.Round, v tally.Verdict) widget.Passage {
	voters, papers := countview.VotersLine(c.Frame, r), ""
	if r.Method.Secret() && r.Issued != nil {
		papers = c.T(text.PileLine, *r.Issued, v.Returned, v.Valid, v.Invalid) +
			countview.InvalidReasonsText(c.Frame, v)
	}
	if r.Second != nil && len(r.Differences()) == 0 {
		voters = ui.JoinParts(voters, c.T(text.RecountAgreed, len(r.Second.Papers)))
	} else if r.Second != nil {
		voters = ui.JoinParts(voters, c.T(text.RecountDone, len(r.Second.Papers), len(r.Differences())))
	}
	p := widget.NewPassage(widget.Faint.Span(voters), widget.Plain.Span(papers),
		widget.Plain.Span(leftWords(c, r, v.Returned)))
	if r.Reason != "" {
		p.Lines = append(p.Lines, widget.Warning.Span(c.T(text.ChairReason)+": "+r.Reason))
	}
	if !r.Uncounted() {
		p.Lines = append(p.Lines, widget.Plain.Span(countview.ThresholdText(c.Frame, r, v)))
	}
	return p
}
