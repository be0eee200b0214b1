package vote

import (
	"reflect"
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// paperEntry is the state of ballot paper entry: which ballot paper is being
// marked, and which of its candidates is selected.
type paperEntry struct {
	ui.Cursor

	// earlier is a recorded ballot paper that the user has gone back to, with
	// any unsaved changes. It is nil while the next ballot paper is entered.
	earlier *meeting.Paper
	// original is earlier as it was recorded.
	original meeting.Paper
	// identity is the draft key and draftStamp of the ballot paper that the
	// cursor belongs to. The cursor is reset when it changes.
	identity string
	// extraConfirmed is true once the user has confirmed that this ballot paper
	// is to be entered although it exceeds the number issued.
	extraConfirmed bool

	typedNumber int        // the candidate number typed so far; 0 if none
	overwritten tally.Mark // that candidate's previous mark, restored if a digit follows
}

// refreshPaper updates the ballot paper on screen after the meeting has
// changed. If the user is reviewing a recorded ballot paper, it reloads that
// paper if another machine has corrected it, and closes it if it is no longer
// available. On a new ballot paper, it selects the first candidate.
func (v *Screen) refreshPaper(c *ui.Context, r *meeting.Round) {
	if earlier := v.entry.earlier; earlier != nil && (r.Recounting() || earlier.Number > len(r.Papers)) {
		v.entry.earlier = nil
	}
	earlier := v.entry.earlier
	if earlier != nil && !reflect.DeepEqual(v.entry.original, r.Papers[earlier.Number-1]) {
		v.openEarlierPaper(r, earlier.Number)
	}
	if identity := currentDraftKey(r) + " " + draftStamp(c, r); identity != v.entry.identity {
		v.entry = paperEntry{earlier: v.entry.earlier, original: v.entry.original, identity: identity}
	}
}

// currentPaper returns the ballot paper that is being marked: the earlier one
// that the user has gone back to, or else the next one in the count.
func (v *Screen) currentPaper(c *ui.Context, r *meeting.Round) meeting.Paper {
	if v.entry.earlier != nil {
		return *v.entry.earlier
	}
	return nextPaper(c, r)
}

// firstCountActions returns the actions for entering ballot papers in the first
// count of r. The caller supplies the action that leaves the count.
func (v *Screen) firstCountActions(c *ui.Context, r *meeting.Round, back ui.Action) []ui.Action {
	p := v.currentPaper(c, r)
	if v.entry.earlier != nil {
		back.Name, back.Do = text.PaperReturn, v.leaveEarlierPaper
	}
	actions := v.markingActions(c, r, p, v.submitPaperAction(c, r, p))
	// List the way to the previous ballot paper before the rarely used marks.
	actions = slices.Insert(actions, 3, v.browsePapersAction(r, "pgup", text.PaperBack, -1))
	return append(actions, v.browsePapersAction(r, "pgdown", text.PaperOn, 1), v.showResultAction(r),
		v.beginRecountAction(c, r), v.papersIssuedAction(c, r), v.voidAction(c, r), back)
}

// markingActions returns the actions that enter the marks on the ballot paper
// p. They are the same in the first and second count and on every device. The
// caller supplies the action for the Enter key.
func (v *Screen) markingActions(c *ui.Context, r *meeting.Round, p meeting.Paper, enter ui.Action) []ui.Action {
	markSelected := func(name lang.Text, m tally.Mark, keys ...string) ui.Action {
		return ui.Action{
			Keys: keys, Name: name, Do: func() request.Request { return v.toggleMark(c, r, p, v.entry.Index, m) },
		}
	}
	keys := []ui.Action{
		enter,
		markSelected(text.MarkAgree, tally.Agree, "space", "+"),
		markSelected(text.MarkDisagree, tally.Disagree, "-"),
		v.spoilAction(c, r, p),
		markSelected(text.MarkBoth, tally.BothBoxes, "*"),
		v.markRestAction(c, r, p, text.MarkRestAgainst, tally.Disagree),
	}
	if r.Rule.Strike {
		keys = []ui.Action{
			enter, markSelected(text.StrikeName, tally.Disagree, "space", "-"), v.spoilAction(c, r, p),
			v.markRestAction(c, r, p, text.StrikeNoMore, tally.Agree),
		}
	}
	if v.entry.typedNumber > 0 { // Space only ends the number that is being typed
		keys[1].Do = func() request.Request { return nil }
	}
	keys = append(keys, v.entry.MoveActions(c, len(r.Candidates))[:2]...)
	for i, a := range keys {
		keys[i].Do = func() request.Request { v.entry.typedNumber = 0; return a.Do() }
	}
	return append(keys, v.markByNumberAction(c, r, p))
}

// toggleMark sets the mark of candidate i on the ballot paper p to m, or
// removes m if it is already there. It asks for confirmation before the first
// mark on a ballot paper beyond the number issued.
func (v *Screen) toggleMark(c *ui.Context, r *meeting.Round, p meeting.Paper, i int, m tally.Mark) request.Request {
	set := func(m tally.Mark) request.Request {
		v.entry.Index, p.Marks[i] = i, m
		return v.saveMarks(c, r, p)
	}
	if allPapersEntered(r, p) && !v.entry.extraConfirmed {
		confirmed := ui.WithContext(func(*ui.Context) request.Request {
			v.entry.extraConfirmed = true
			return set(m)
		})
		label, lines := c.T(text.PaperSeal), []string{c.T(text.AskExtra, *r.Issued, p.Number)}
		return ui.OpenDialog{Dialog: dialog.NewConfirm(c.Clock, label+"?", lines, label, confirmed)}
	}
	switch {
	case p.Marks[i] != m:
		return set(m)
	case m != tally.Agree:
		return set(tally.None)
	}
	// A vote in favour is being removed. Replace it with the mark of the other
	// candidates who got no vote. If that is unclear, ask, but only on an
	// earlier ballot paper: a new one is still being marked.
	replacement, known := commonNonVoteMark(p.Marks, i)
	if known || v.entry.earlier == nil {
		return set(replacement)
	}
	option := func(word lang.Text, m tally.Mark) dialog.Option {
		return dialog.Option{
			Label:  text.Capitalise(c.T(word)),
			Result: ui.WithContext(func(*ui.Context) request.Request { return set(m) }),
		}
	}
	options := []dialog.Option{option(text.MarkDisagree, tally.Disagree), option(text.MarkNone, tally.None)}
	picker := dialog.NewPick(r.Candidates[i].Name, options, nil)
	if r.Sealed { // the question shows that the paper had a vote for this candidate
		picker.Private()
	}
	return ui.OpenDialog{Dialog: picker}
}

// commonNonVoteMark looks at the candidates on a ballot paper who got no vote
// in favour, and returns their mark if they all have the same one. It ignores
// the candidate at the given index. It returns tally.None and false if there
// are no such candidates, if their marks differ, or if any has both boxes
// ticked.
func commonNonVoteMark(marks tally.Marks, except int) (common tally.Mark, ok bool) {
	for i, mark := range marks {
		switch {
		case i == except || mark == tally.Agree:
		case mark == tally.BothBoxes, ok && mark != common:
			return tally.None, false
		default:
			common, ok = mark, true
		}
	}
	return common, ok
}

// markByNumberAction returns the action that marks a candidate by their number
// on the ballot paper. With up to ten candidates, each has one digit key. With
// more, successive digits form one number for as long as it names a candidate.
func (v *Screen) markByNumberAction(c *ui.Context, r *meeting.Round, p meeting.Paper) ui.Action {
	n, mark := len(r.Candidates), tally.Agree
	a := ui.Action{Keys: digitKeys[:min(len(digitKeys), n)], Name: text.MarkAgree, HideFromHelp: true}
	if r.Rule.Strike { // tellers read out the names that were struck out
		a.Name, mark = text.StrikeName, tally.Disagree
	}
	a.DoKey = func(key string) request.Request { return v.toggleMark(c, r, p, slices.Index(digitKeys, key), mark) }
	if n <= len(digitKeys) {
		return a
	}
	a.DoKey = func(key string) request.Request {
		number := (slices.Index(digitKeys, key) + 1) % len(digitKeys)
		if prefix := v.entry.typedNumber; prefix > 0 && 10*prefix+number <= n {
			p.Marks[prefix-1] = v.entry.overwritten
			number += 10 * prefix
		}
		v.entry.typedNumber = number
		if number == 0 {
			return nil
		}
		v.entry.overwritten = p.Marks[number-1]
		return v.toggleMark(c, r, p, number-1, mark)
	}
	return a
}

// markRestAction returns the action that gives the same mark to every unmarked
// candidate on the ballot paper p. This saves typing, because voters often tick
// "against" for everyone whom they did not choose.
func (v *Screen) markRestAction(
	c *ui.Context, r *meeting.Round, p meeting.Paper, name lang.Text, rest tally.Mark,
) ui.Action {
	a := ui.Action{Keys: []string{"ctrl+a"}, Name: name, Do: func() request.Request {
		for i, m := range p.Marks {
			if m == tally.None {
				p.Marks[i] = rest
			}
		}
		return v.saveMarks(c, r, p)
	}}
	if !slices.Contains(p.Marks, tally.None) {
		a.DisabledReason = ui.FixedReason(&meeting.Refusal{Why: meeting.ErrNoChange})
	}
	return a
}

// showResultAction returns the action that leaves the count of the vote r and
// shows its result.
func (v *Screen) showResultAction(r *meeting.Round) ui.Action {
	return ui.Action{
		Keys: []string{"ctrl+r"}, Name: text.ResultShow, DisabledReason: func() error { return v.checkCounted(r) },
		Do: func() request.Request { v.showingResult = true; return nil },
	}
}

// checkCounted returns an error if no votes have been entered for r.
func (v *Screen) checkCounted(r *meeting.Round) error {
	if !r.Counted() {
		return &meeting.Refusal{Why: meeting.ErrNoCount}
	}
	return nil
}

// spoilAction returns the action that asks for the tellers' reason and records
// p as invalid, with no need for marks. If p is an earlier ballot paper that
// was recorded as invalid, the action makes it valid again.
func (v *Screen) spoilAction(c *ui.Context, r *meeting.Round, p meeting.Paper) ui.Action {
	if p.Spoiled != "" {
		return ui.Action{
			Keys: []string{"ctrl+x"},
			Name: text.PaperUnspoil,
			Do:   func() request.Request { p.Spoiled = ""; return v.saveMarks(c, r, p) },
		}
	}
	set := func(reason string) request.Request {
		spoiled := p
		spoiled.Spoiled = reason
		return v.submitPaperAction(c, r, spoiled).Do()
	}
	return ui.DialogAction([]string{"ctrl+x"}, text.PaperSpoil, nil, func() dialog.Dialog {
		return spoilReasonPicker(c, set)
	})
}

// spoilReasonPicker returns a dialog that asks why a ballot paper is invalid.
// It passes the chosen or typed reason to the callback.
func spoilReasonPicker(c *ui.Context, set func(reason string) request.Request) dialog.Dialog {
	var opts []dialog.Option
	for _, w := range text.SpoilReasons {
		opts = append(opts, dialog.Option{Label: c.T(w), Result: set(c.InMeetingLanguage(w))})
	}
	return dialog.NewPick(c.T(text.PaperSpoil), opts, func(typed string) request.Request {
		if !ui.LooksLikeReason(typed) {
			return ui.OpenDialog{Dialog: spoilReasonPicker(c, set)}
		}
		return set(typed)
	}).PrivateText()
}

// browsePapersAction returns the action that steps through the recorded ballot
// papers in the first count of r. A negative offset moves backwards. Moving
// past the last one resumes the count.
func (v *Screen) browsePapersAction(r *meeting.Round, key string, name lang.Text, offset int) ui.Action {
	n := len(r.Papers)
	target := n + 1 + offset
	if v.entry.earlier != nil {
		target = v.entry.earlier.Number + offset
	}
	a := ui.Action{Keys: []string{key}, Name: name, Do: func() request.Request {
		v.entry = paperEntry{}
		if target <= n {
			v.openEarlierPaper(r, target)
		}
		return nil
	}}
	if target < 1 || target > n+1 {
		a.DisabledReason = ui.FixedReason(&meeting.Refusal{Why: text.ErrNoPaper})
	}
	return a
}

// openEarlierPaper shows the recorded ballot paper with the given number, so
// that the user can review or correct it. The user edits a copy.
func (v *Screen) openEarlierPaper(r *meeting.Round, number int) {
	v.entry.original = r.Papers[number-1]
	p := v.entry.original
	p.Marks = slices.Clone(p.Marks)
	v.entry.earlier = &p
}

// papersIssuedAction returns the action that records or corrects the number of
// ballot papers issued for r.
func (v *Screen) papersIssuedAction(c *ui.Context, r *meeting.Round) ui.Action {
	issued := 0
	if r.Issued != nil {
		issued = *r.Issued
	}
	check := c.CheckFunc(meeting.PapersIssued{Round: r.ID, Issued: issued + 1})
	return ui.DialogAction([]string{"ctrl+o"}, text.IssueEdit, check, func() dialog.Dialog {
		n := issued
		if n == 0 {
			n = r.Voters()
		}
		fields := []dialog.Field{
			{Label: text.IssuedLabel, Value: strconv.Itoa(n), Hint: c.T(text.IssuedHint, r.Voters())},
		}
		if r.Unknown.Present { // there is no number to propose
			fields[0].Hint = ""
			if r.Issued == nil {
				fields[0].Value = ""
			}
		}
		return c.NewForm(c.T(text.IssueEdit), fields, func(val []string) (meeting.Body, error) {
			n, err := ui.ParseInt(val[0])
			return meeting.PapersIssued{Round: r.ID, Issued: n}, err
		})
	}).AsStep(meeting.Due{Duty: meeting.IssuePapers, Round: r})
}

// allPapersEntered reports whether every ballot paper issued for the vote r has
// been entered in the first count. It also requires that p, the ballot paper on
// screen, is new and unmarked.
func allPapersEntered(r *meeting.Round, p meeting.Paper) bool {
	return isUnmarked(p) && !r.Recounting() && p.Number > len(r.Papers) && len(r.Papers) >= *r.Issued
}
