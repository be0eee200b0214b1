package vote

import (
	"cmp"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/countview"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// entry is where the hand stands while papers are entered: on which paper, and on which of its names.
type entry struct {
	ui.Cursor
	again *meeting.Paper // an earlier paper, as it has been marked since it was turned to; nil: the next one of the pile
	was   meeting.Paper  // as it was then
	paper string         // that the cursor is on: its draft's key, and see hand
	extra bool           // it is one more than were issued, and meant to be

	number int        // that is being typed, of a name; 0: none
	under  tally.Mark // what stood at that name before
}

// draftKey is under which a round's paper in hand is saved, mark by mark, until it is sealed.
func draftKey(r *meeting.Round) string { return "paper/" + string(r.ID) }

// secondKey is under which the paper in hand of the second count is saved.
func secondKey(r *meeting.Round) string { return draftKey(r) + "/second" }

// refreshPaper leaves an earlier paper that is gone, or that another machine has mended, and puts the cursor on the first name of one that
// was not in hand before.
func (v *Screen) refreshPaper(c *ui.Context, r *meeting.Round) {
	if again := v.entry.again; again != nil && (r.Recounting() || again.Number > len(r.Papers)) {
		v.entry.again = nil
	}
	if again := v.entry.again; again != nil && !reflect.DeepEqual(v.entry.was, r.Papers[again.Number-1]) {
		v.lookAt(r, again.Number)
	}
	if paper := handKey(r) + " " + hand(c, r); paper != v.entry.paper {
		v.entry = entry{again: v.entry.again, was: v.entry.was, paper: paper}
	}
}

// inHand is the paper being marked: the earlier one that is looked at, or the next one of the pile that is counted.
func (v *Screen) inHand(c *ui.Context, r *meeting.Round) meeting.Paper {
	if v.entry.again != nil {
		return *v.entry.again
	}
	return nextPaper(c, r)
}

// nextPaper is the next one of the pile that is counted, with the marks that were kept of it.
func nextPaper(c *ui.Context, r *meeting.Round) meeting.Paper {
	p := meeting.Paper{Number: len(r.Papers) + 1, Marks: make(tally.Marks, len(r.Candidates))}
	if r.Recounting() {
		p.Number = len(r.Second.Papers) + 1
	}
	// Else the marks are of an earlier paper. Programs before this one kept them by its number.
	if f := strings.Fields(c.Draft(handKey(r))); len(f) > 1 && (inHandStill(c, r, f[0]) || f[0] == strconv.Itoa(p.Number)) {
		var read tally.Marks
		if read.UnmarshalText([]byte(f[1])) == nil && len(read) == len(r.Candidates) {
			p.Marks = read
		}
	}
	return p
}

// keep saves the paper in hand as a draft. An earlier one is as it was sealed until it is mended.
func (v *Screen) keep(c *ui.Context, r *meeting.Round, p meeting.Paper) request.Request {
	if v.entry.again != nil {
		v.entry.again = &p
		return nil
	}
	marks, _ := p.Marks.MarshalText() // made of known marks
	return ui.SaveDraft{Key: handKey(r), Value: hand(c, r) + " " + string(marks)}
}

func handKey(r *meeting.Round) string {
	if r.Recounting() {
		return secondKey(r)
	}
	return draftKey(r)
}

// paperActions are the keys of the first count; back leaves it.
func (v *Screen) paperActions(c *ui.Context, r *meeting.Round, back ui.Action) []ui.Action {
	p := v.inHand(c, r)
	if v.entry.again != nil {
		back.Name, back.Do = text.PaperReturn, v.handBack
	}
	keys := v.paperKeys(c, r, p, v.seal(c, r, p))
	keys = slices.Insert(keys, 3, v.turnTo(r, "pgup", text.PaperBack, -1)) // what is rare comes after the way back to a paper
	return append(keys, v.turnTo(r, "pgdown", text.PaperOn, 1), v.showResult(r), v.recountBegin(c, r), v.issue(c, r),
		v.void(c, r), back)
}

// paperKeys are the keys of a ballot paper in every count, whoever enters it: enter is what Enter does with it.
func (v *Screen) paperKeys(c *ui.Context, r *meeting.Round, p meeting.Paper, enter ui.Action) []ui.Action {
	here := func(name lang.Text, m tally.Mark, keys ...string) ui.Action {
		return ui.Action{
			Keys: keys, Name: name, Do: func() request.Request { return v.mark(c, r, p, v.entry.Index, m) },
		}
	}
	keys := []ui.Action{
		enter,
		here(text.MarkAgree, tally.Agree, "space", "+"),
		here(text.MarkDisagree, tally.Disagree, "-"),
		v.spoil(c, r, p),
		here(text.MarkBoth, tally.BothBoxes, "*"),
		v.markRest(c, r, p, text.MarkRestAgainst, tally.Disagree),
	}
	if r.Rule.Strike {
		keys = []ui.Action{
			enter, here(text.StrikeName, tally.Disagree, "space", "-"), v.spoil(c, r, p),
			v.markRest(c, r, p, text.StrikeNoMore, tally.Agree),
		}
	}
	if v.entry.number > 0 { // Space only ends that
		keys[1].Do = func() request.Request { return nil }
	}
	keys = append(keys, v.entry.MoveActions(c, len(r.Candidates))[:2]...)
	for i, a := range keys {
		keys[i].Do = func() request.Request { v.entry.number = 0; return a.Do() }
	}
	return append(keys, v.numbers(c, r, p))
}

// mark puts a mark beside a name, or takes it away where it stands there. One paper more than were issued is asked about as it begins.
func (v *Screen) mark(c *ui.Context, r *meeting.Round, p meeting.Paper, i int, m tally.Mark) request.Request {
	put := func(m tally.Mark) request.Request {
		v.entry.Index, p.Marks[i] = i, m
		return v.keep(c, r, p)
	}
	if allIn(r, p) && !v.entry.extra {
		line := c.T(text.AskExtra, *r.Issued, p.Number)
		return ui.OpenDialog{Dialog: dialog.NewConfirm(c.Clock, c.T(text.PaperSeal)+"?", []string{line},
			c.T(text.PaperSeal),
			ui.WithContext(func(*ui.Context) request.Request {
				v.entry.extra = true
				return put(m)
			}))}
	}
	switch {
	case p.Marks[i] != m:
		return put(m)
	case m != tally.Agree:
		return put(tally.None)
	}
	left, known := unvoted(p.Marks, i)
	if known || v.entry.again == nil { // she is marking it still
		return put(left)
	}
	option := func(word lang.Text, m tally.Mark) dialog.Option {
		return dialog.Option{
			Label: text.Capitalise(c.T(word)), Out: ui.WithContext(func(*ui.Context) request.Request { return put(m) }),
		}
	}
	options := []dialog.Option{option(text.MarkDisagree, tally.Disagree), option(text.MarkNone, tally.None)}
	return ui.OpenDialog{Dialog: dialog.NewPick(r.Candidates[i].Name, options, nil)}
}

// unvoted is what a paper has at the names for which it is no vote, but for one of them; known where that is the same at each.
func unvoted(marks tally.Marks, but int) (m tally.Mark, known bool) {
	for i, at := range marks {
		switch {
		case i == but || at == tally.Agree:
		case at == tally.BothBoxes, known && at != m:
			return tally.None, false
		default:
			m, known = at, true
		}
	}
	return m, known
}

// numbers mark names by their numbers on the ballot. Up to ten names have a key each; of more, digits gather to a number as long as there
// is such a name.
func (v *Screen) numbers(c *ui.Context, r *meeting.Round, p meeting.Paper) ui.Action {
	n, mark := len(r.Candidates), tally.Agree
	a := ui.Action{Keys: digits[:min(len(digits), n)], Name: text.MarkAgree, HideFromHelp: true}
	if r.Rule.Strike { // tellers read out what the voter has done
		a.Name, mark = text.StrikeName, tally.Disagree
	}
	a.DoKey = func(key string) request.Request { return v.mark(c, r, p, slices.Index(digits, key), mark) }
	if n <= len(digits) {
		return a
	}
	a.DoKey = func(key string) request.Request {
		number := (slices.Index(digits, key) + 1) % len(digits)
		if open := v.entry.number; open > 0 && 10*open+number <= n {
			p.Marks[open-1] = v.entry.under
			number += 10 * open
		}
		if v.entry.number = number; number == 0 {
			return nil
		}
		v.entry.under = p.Marks[number-1]
		return v.mark(c, r, p, number-1, mark)
	}
	return a
}

// markRest marks every name that the paper says nothing of yet: on a paper with two boxes, those that were not chosen commonly bear
// the other mark.
func (v *Screen) markRest(c *ui.Context, r *meeting.Round, p meeting.Paper, name lang.Text, rest tally.Mark) ui.Action {
	a := ui.Action{Keys: []string{"ctrl+a"}, Name: name, Do: func() request.Request {
		for i, m := range p.Marks {
			if m == tally.None {
				p.Marks[i] = rest
			}
		}
		return v.keep(c, r, p)
	}}
	if !slices.Contains(p.Marks, tally.None) {
		a.DisabledReason = ui.FixedReason(&meeting.Refusal{Why: meeting.ErrNoChange})
	}
	return a
}

// showResult goes from the entry to the result.
func (v *Screen) showResult(r *meeting.Round) ui.Action {
	return ui.Action{
		Keys: []string{"ctrl+r"}, Name: text.ResultShow, DisabledReason: func() error { return v.counted(r) },
		Do: func() request.Request { v.result = true; return nil },
	}
}

func (v *Screen) counted(r *meeting.Round) error {
	if !r.Counted() {
		return &meeting.Refusal{Why: meeting.ErrNoCount}
	}
	return nil
}

// spoil enters the paper in hand as an invalid one with the tellers' reason: that is all there is to say of it. An earlier one
// that was set aside can be made valid again.
func (v *Screen) spoil(c *ui.Context, r *meeting.Round, p meeting.Paper) ui.Action {
	if p.Spoiled != "" {
		return ui.Action{
			Keys: []string{"ctrl+x"},
			Name: text.PaperUnspoil,
			Do:   func() request.Request { p.Spoiled = ""; return v.keep(c, r, p) },
		}
	}
	set := func(reason string) request.Request {
		spoiled := p
		spoiled.Spoiled = reason
		return v.seal(c, r, spoiled).Do()
	}
	return ui.DialogAction([]string{"ctrl+x"}, text.PaperSpoil, nil, func() dialog.Dialog { return spoilPick(c, set) })
}

// spoilPick asks why a paper is invalid.
func spoilPick(c *ui.Context, set func(reason string) request.Request) dialog.Dialog {
	var opts []dialog.Option
	for _, w := range text.SpoilReasons {
		opts = append(opts, dialog.Option{Label: c.T(w), Out: set(c.InMeetingLanguage(w))})
	}
	return dialog.NewPick(c.T(text.PaperSpoil), opts, func(typed string) request.Request {
		if !ui.LooksLikeReason(typed) {
			return ui.OpenDialog{Dialog: spoilPick(c, set)}
		}
		return set(typed)
	})
}

// turnTo looks at another paper of the pile.
func (v *Screen) turnTo(r *meeting.Round, key string, name lang.Text, by int) ui.Action {
	n := len(r.Papers)
	to := n + 1 + by
	if v.entry.again != nil {
		to = v.entry.again.Number + by
	}
	a := ui.Action{Keys: []string{key}, Name: name, Do: func() request.Request {
		if v.entry = (entry{}); to <= n {
			v.lookAt(r, to)
		}
		return nil
	}}
	if to < 1 || to > n+1 {
		a.DisabledReason = ui.FixedReason(&meeting.Refusal{Why: text.ErrNoPaper})
	}
	return a
}

func (v *Screen) lookAt(r *meeting.Round, number int) {
	v.entry.was = r.Papers[number-1]
	p := v.entry.was
	p.Marks = slices.Clone(p.Marks)
	v.entry.again = &p
}

// issue says how many papers were issued.
func (v *Screen) issue(c *ui.Context, r *meeting.Round) ui.Action {
	issued := 0
	if r.Issued != nil {
		issued = *r.Issued
	}
	why := c.CheckFunc(meeting.PapersIssued{Round: r.ID, Issued: issued + 1})
	return ui.DialogAction([]string{"ctrl+o"}, text.IssueEdit, why, func() dialog.Dialog {
		n := issued
		if n == 0 {
			n = r.Voters()
		}
		fields := []dialog.Field{
			{Label: text.IssuedLabel, Value: strconv.Itoa(n), Hint: c.T(text.IssuedHint, r.Voters())},
		}
		return c.NewForm(c.T(text.IssueEdit), fields, func(val []string) (meeting.Body, error) {
			n, err := ui.ParseInt(val[0])
			return meeting.PapersIssued{Round: r.ID, Issued: n}, err
		})
	})
}

// paperPage has the paper in hand at the left and the tally growing at the right, name by name on the same lines.
func (v *Screen) paperPage(c *ui.Context, r *meeting.Round) widget.Page {
	p := v.inHand(c, r)
	verdict, err := r.Count()
	hand := &countview.PaperEntry{Marks: p.Marks, Cursor: v.entry.Index, Typing: v.entry.number > 0}
	if !untouched(p) {
		hand.Marks = r.Whole(p).Marks
	}
	if remoteTeller(c, r) != "" {
		hand = nil
	}
	rule := ruleAt(c, r, v.entry.Index)
	rule.WideOnly = true
	const most = 2 // lines of a motion, which was read before: the paper in hand comes first
	subject := widget.NewPassage(widget.Strong.Span(strings.Join(widget.FirstLines(roomview.VoteHeading(c.Frame, r),
		min(c.W, 75)-2, most),
		"\n")))
	return widget.Page{
		Intro:        []widget.Passage{subject},
		Detail:       []widget.Passage{rule},
		MinListWidth: 75,
		BodyHeight:   c.H - 1,
		DrawBody: func(f widget.Frame) []string {
			top := v.paperHead(c, f, r, p, verdict)
			switch rest := f.WithSize(f.W-1, f.H-len(top)); {
			case err != nil:
				return append(top, c.Theme.Bad.Render(text.Explain(c, err)))
			case !roomview.TotalsHidden(r):
				return append(top, countview.DrawTally(rest, r, verdict, hand, c.Animation)...)
			case hand != nil:
				return append(top, handRows(rest, r, hand)...)
			}
			return top
		},
	}
}

// paperHead says which paper is in hand, and how the pile stands.
func (v *Screen) paperHead(
	c *ui.Context, f widget.Frame, r *meeting.Round, p meeting.Paper, verdict tally.Verdict,
) []string {
	head, entered := c.T(text.PaperNext, p.Number), verdict.Returned
	switch {
	case recounted(r, p) && c.Station != "":
		head, entered = c.Theme.Warn.Render(c.T(text.StationAgain, len(r.Second.Papers))), len(r.Second.Papers)
	case recounted(r, p) && remoteTeller(c, r) == "":
		head, entered = c.Theme.Warn.Render(c.T(text.RecountAll, len(r.Second.Papers))), len(r.Second.Papers)
	case r.Recounting() && remoteTeller(c, r) != "":
		head, entered = c.T(text.PaperElsewhere, remoteTeller(c, r)), len(r.Second.Papers)
	case r.Recounting():
		head, entered = c.Theme.Warn.Render(c.T(text.RecountPaper, p.Number, r.Second.Teller)), len(r.Second.Papers)
	case v.entry.again != nil:
		head = c.Theme.Warn.Render(c.T(text.PaperAgain, p.Number))
	case remoteTeller(c, r) != "":
		head = c.T(text.PaperElsewhere, remoteTeller(c, r))
	case allIn(r, p) && c.Station != "":
		head = c.T(text.StationAll, *r.Issued)
	case allIn(r, p):
		head = c.T(text.PaperAll, *r.Issued)
	}
	pile := c.T(text.PileLine, *r.Issued, verdict.Returned, verdict.Valid, verdict.Invalid)
	pileStyle := c.Theme.Text
	switch {
	case !verdict.Balanced:
		pile, pileStyle = "! "+text.FormatImbalances(c.Lang, verdict.Problems), c.Theme.Bad
	case roomview.TotalsHidden(r):
		pile = c.T(text.SealedNote)
	}
	var lines []string
	numbers := widget.BigDigits(strconv.Itoa(entered)+"/"+strconv.Itoa(*r.Issued), 1)
	say := []string{c.Theme.Strong.Render(head), paperJudgement(c, r, p), pileStyle.Render(pile)}
	if allIn(r, p) || recounted(r, p) || remoteTeller(c, r) != "" {
		say[1] = ""
	}
	if remoteTeller(c, r) != "" { // there may be several, with long names
		for i, line := range widget.FirstLines(head, f.W-widget.Width(numbers[0])-4, 2) {
			say[i] = c.Theme.Strong.Render(line)
		}
	} else if say[1] != "" && untouched(p) && r.Rule.Strike { // each time: the numbers of the others would turn the vote round
		say[1] = c.Theme.Warn.Render(c.T(text.StrikeHow))
	} else if say[1] != "" && p.Number == 1 && untouched(p) && entered == 0 {
		say[1] = c.Theme.Warn.Render(c.T(text.PaperHow))
	}
	for i, n := range numbers {
		lines = append(lines, widget.JoinLeftRight("  "+say[i], c.Theme.Strong.Render(n)+" ", f.W))
	}
	if len(r.Candidates) > f.H-len(lines)-1 { // rather all names than a rule
		return lines
	}
	return append(lines, widget.Divider(f, ""))
}

// allIn reports whether every paper issued has been entered, and none is in hand.
func allIn(r *meeting.Round, p meeting.Paper) bool {
	return untouched(p) && !r.Recounting() && p.Number > len(r.Papers) && len(r.Papers) >= *r.Issued
}

// paperJudgement says what the paper in hand would count as.
func paperJudgement(c *ui.Context, r *meeting.Round, p meeting.Paper) string {
	p = r.Whole(p)
	marked := 0
	for _, m := range p.Marks {
		if m == tally.Agree {
			marked++
		}
	}
	if reason := r.Invalid(p); reason != "" {
		return c.Theme.Bad.Render("✗ " + c.T(text.PaperInvalid, text.InvalidPaperReason(c.Lang, reason)))
	}
	if spoiled := spoiledPart(c, r, p); spoiled != "" {
		return c.Theme.Bad.Render("✗ " + spoiled)
	}
	valid := c.T(text.PaperValid, marked)
	switch {
	case r.Rule.Strike:
		valid = c.T(text.StrikeValid, len(p.Marks)-marked, marked)
	case r.Rule.Marks > 0:
		valid = c.T(text.PaperValidOf, marked, r.Rule.Marks)
	}
	return c.Theme.Good.Render("✓ ") + c.Theme.Text.Render(valid)
}

// handRows draws the candidates with the boxes of the paper in hand alone.
func handRows(f widget.Frame, r *meeting.Round, hand *countview.PaperEntry) []string {
	var names, lines []string
	for _, cand := range r.Candidates {
		names = append(names, cand.Name)
	}
	for i, name := range widget.TruncateDistinct(names, f.W-countview.RowPrefixWidth) {
		head, style := hand.RowPrefix(f, i, f.Theme.Text)
		lines = append(lines, head+style.Render(widget.Fit(name, f.W-countview.RowPrefixWidth)))
	}
	from := max(0, min(hand.Cursor-f.H/2, len(lines)-f.H))
	return lines[from:min(len(lines), from+f.H)]
}

// DraftKeys returns the keys of the drafts of partly marked ballot papers of r.
func DraftKeys(r *meeting.Round) []string { return []string{draftKey(r), secondKey(r)} }

// hand tells the paper in hand from the one before it, by who has it and what was entered there last of the round: its number moves as
// others enter papers too.
func hand(c *ui.Context, r *meeting.Round) string {
	who := cmp.Or(c.Station, "/"+c.Machine)
	return who + "@" + lastPaper(c, r, who)
}

// inHandStill reports whether marks that were kept are of a paper that is still to be entered, be it that another machine goes on with it.
func inHandStill(c *ui.Context, r *meeting.Round, hand string) bool {
	who, last, found := strings.Cut(hand, "@")
	return found && lastPaper(c, r, who) == last
}

// lastPaper is the event by which somebody has entered a paper of the round last: a seat or, after a stroke, whoever is at a machine.
func lastPaper(c *ui.Context, r *meeting.Round, who string) string {
	own := c.Meeting.Round(r.ID)
	for _, s := range slices.Backward(c.Meeting.InForce()) {
		_, machine := s.Event.EnteredBy()
		if _, mended := s.Body.(meeting.PaperMended); !mended && (s.Event.Seat == who || "/"+machine == who) && RoundOfPaperEvent(c, s.Body) == own {
			return strconv.FormatUint(s.Event.Seq, 10)
		}
	}
	return ""
}
