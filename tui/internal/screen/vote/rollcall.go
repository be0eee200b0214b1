package vote

import (
	"cmp"
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
	"thuky/tui/internal/countview"
	"thuky/tui/internal/request"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// roll is where the hand stands in a roll call.
type roll struct {
	ui.Cursor
	round        meeting.ID
	on           int          // the candidate being voted on
	listed       []meeting.ID // the units when they were looked at last; none: the hand begins anew
	last         meeting.ID   // the unit that answered last
	since        uint64       // and the event before its answer
	alphabetical bool         // the order of calling
}

// again is where a roll call goes on that was left: at the same name. Another one begins with the first.
func (ro *roll) again(round meeting.ID) roll {
	if round != "" && round != ro.round {
		return roll{round: round}
	}
	return roll{round: ro.round, on: ro.on, alphabetical: ro.alphabetical}
}

// turned is the same roll call at another name.
func (ro *roll) turned(on int) roll {
	next := ro.again(ro.round)
	next.on = on
	return next
}

// place puts the hand on the first unit that has not answered; from then on it stays on its unit, whoever comes or leaves, and
// goes back to one whose answer was taken back.
func (ro *roll) place(r *meeting.Round, units []*meeting.Unit, head uint64) {
	stays := func(u *meeting.Unit) bool { return ro.Index < len(ro.listed) && u.ID == ro.listed[ro.Index] }
	if back := ro.last; back != "" && head > ro.since && !r.Answered(back, ro.on) {
		ro.last, stays = "", func(u *meeting.Unit) bool { return u.ID == back }
	}
	if len(ro.listed) == 0 {
		ro.Index, stays = 0, func(u *meeting.Unit) bool { return !r.Answered(u.ID, ro.on) }
	}
	if at := slices.IndexFunc(units, stays); at >= 0 {
		ro.Index = at
	}
	ro.listed = ro.listed[:0]
	for _, u := range units {
		ro.listed = append(ro.listed, u.ID)
	}
}

// next goes on to the next unit that has not answered, from the last one to whom was passed over or has come meanwhile. Where all
// have, it stays.
func (ro *roll) next(r *meeting.Round, units []*meeting.Unit, head uint64) {
	ro.last, ro.since = units[ro.Index].ID, head
	for i := 1; i < len(units); i++ {
		if at := (ro.Index + i) % len(units); ro.waits(r)(units[at]) {
			ro.Index = at
			return
		}
	}
}

// waits tells which units have not answered on the name being voted on.
func (ro *roll) waits(r *meeting.Round) func(*meeting.Unit) bool {
	return func(u *meeting.Unit) bool { return !r.Answered(u.ID, ro.on) && !r.Recused(u.ID, r.Candidates[ro.on]) }
}

// called lists the units in the order in which they are called on the name being voted on.
func (v *Screen) called(c *ui.Context, r *meeting.Round) []*meeting.Unit {
	var units []*meeting.Unit
	for _, u := range c.Meeting.Units {
		if c.Meeting.MayAnswer(r, u.ID, v.roll.on) {
			units = append(units, u)
		}
	}
	if v.roll.alphabetical {
		slices.SortStableFunc(units, func(a, b *meeting.Unit) int {
			return cmp.Compare(name.Alphabetical(a.Name, b.Name), 0)
		})
	}
	return units
}

func (v *Screen) rollActions(c *ui.Context, r *meeting.Round) []ui.Action {
	units := v.called(c, r)
	moves := v.roll.MoveActions(c, len(units))
	if len(units) == 0 {
		return append([]ui.Action{v.void(c, r)}, moves...)
	}
	u := units[v.roll.Index]
	answer := func(keys []string, word lang.Text, mark tally.Mark) ui.Action {
		a := c.RecordAction(keys, word,
			meeting.AnswerGiven{Round: r.ID, Unit: u.ID, Candidate: r.Candidates[v.roll.on].ID, Mark: mark})
		do := a.Do
		a.Do = func() request.Request { v.roll.next(r, units, c.Meeting.Head().Seq); return do() }
		if on := r.Candidates[v.roll.on]; r.Recused(u.ID, on) && mark == tally.Agree { // passed over
			a.DisabledReason, a.Do = nil, func() request.Request {
				v.roll.next(r, units, c.Meeting.Head().Seq)
				return ui.Notify{
					Text: text.Explain(c, &meeting.Refusal{Why: meeting.ErrRecused, Details: []any{u.Name}}),
				}
			}
		}
		return a
	}
	turn := func(keys []string, word lang.Text, by int) ui.Action {
		n := len(r.Candidates)
		return ui.Action{Keys: keys, Name: word, HideFromHelp: true, Do: func() request.Request {
			v.roll = v.roll.turned((v.roll.on + by + n) % n)
			return nil
		}}
	}
	yes, show, on := []string{"enter", "+"}, v.showResult(r), turn([]string{"right"}, text.RollNextName, 1)
	if !slices.ContainsFunc(units, v.roll.waits(r)) { // the key that went from one to the next must not change the last one's vote
		yes = []string{"+"}
		if r.Unanswered() == 0 {
			show.Keys = append([]string{"enter"}, show.Keys...)
		} else {
			on.Keys, on.HideFromHelp = append([]string{"enter"}, on.Keys...), false
		}
	}
	actions := []ui.Action{
		answer(yes, text.RollYes, tally.Agree),
		answer([]string{"-"}, text.RollNo, tally.Disagree),
		answer([]string{"space"}, text.RollNone, tally.None),
		show,
		v.void(c, r),
		{Keys: []string{"ctrl+o"}, Name: text.RollOrder, Do: func() request.Request {
			v.roll = v.roll.again(r.ID)
			v.roll.alphabetical = !v.roll.alphabetical
			return nil
		}},
	}
	if len(r.Candidates) > 1 {
		actions = append([]ui.Action{on, turn([]string{"left"}, text.RollLastName, -1)}, actions...)
	}
	return append(actions, moves...)
}

// rollPage calls the units one by one, under what has come of it so far.
func (v *Screen) rollPage(c *ui.Context, r *meeting.Round) widget.Page {
	on, asked := r.Candidates[v.roll.on], len(r.Called(v.roll.on))
	verdict, _ := r.Count() // answers are never wrong
	x := roomview.DisplayVerdict(r, verdict, false).Names[v.roll.on]
	p := widget.Page{
		Intro:  []widget.Passage{subjectPassage(c, r)},
		Detail: []widget.Passage{rule(c, r)},
		Summary: widget.Summary{
			Text:  c.T(text.RoomInFavour, x.Agree),
			Extra: c.T(text.RollProgress, asked-r.UnansweredOn(v.roll.on), asked),
			Bar:   widget.Bar{Votes: x.Agree, Need: x.Needed, Total: max(1, x.Base, x.Agree), Good: x.Passes},
		},
	}
	if r.Title != "" {
		p.Intro = append(p.Intro, widget.NewPassage(widget.Strong.Span("◂ "+c.T(text.RollFor, on.Name)+" ▸")))
	}
	units := v.called(c, r)
	p.List = widget.Table{
		Columns: []widget.Column{ui.NumberColumn(len(units)), {}, {Width: 26}}, Len: len(units), Cursor: v.roll.Index,
	}
	p.List.Row = func(i int) widget.Row {
		return widget.Row{Cells: []string{strconv.Itoa(i + 1), units[i].Name, v.answer(c, r, units[i], on)}}
	}
	return p
}

// answer is what a unit said of a candidate.
func (v *Screen) answer(c *ui.Context, r *meeting.Round, u *meeting.Unit, on meeting.Candidate) string {
	at := slices.Index(r.Candidates, on)
	switch {
	case r.Recused(u.ID, on):
		return c.Theme.Warn.Render("○ " + c.T(text.RollRecused))
	case !r.Answered(u.ID, at) && !slices.Contains(r.Called(at), u.ID):
		return c.Theme.Dim.Render("· " + c.T(text.RollLate))
	case !r.Answered(u.ID, at):
		return c.Theme.Dim.Render("· " + c.T(text.RollWaiting))
	}
	switch r.Vote(u.ID).Marks[at] {
	case tally.Agree:
		return c.Theme.Good.Render("✓ " + c.T(text.RollYes))
	case tally.Disagree:
		return c.Theme.Bad.Render("✗ " + c.T(text.RollNo))
	}
	return c.Theme.Text.Render("– " + c.T(text.RollNone))
}

// askActions are the keys of a consensus: the hall's answer, then the result is there to be declared.
func (v *Screen) askActions(c *ui.Context, r *meeting.Round) []ui.Action {
	yes := c.RecordAction([]string{"enter", "+"}, text.AskYes, meeting.ConsensusAsked{Round: r.ID, Agreed: true})
	no := c.RecordAction([]string{"-"}, text.AskNo, meeting.ConsensusAsked{Round: r.ID, Agreed: false})
	if r.Consensus == nil {
		return []ui.Action{yes, no, v.void(c, r)}
	}
	yes.Keys = []string{"+"}
	return []ui.Action{v.declare(c, r), yes, no, v.showResult(r), v.void(c, r)}
}

// askPage is the chair's question where nobody is counted, and what the hall has answered.
func askPage(c *ui.Context, r *meeting.Round) widget.Page {
	question := widget.Passage{Title: c.T(text.ChairAsks), ReadAloud: roomview.ConsentQuestion(c.Frame, c.Meeting, r)}
	answer := widget.NewPassage(widget.Plain.Span(c.T(text.AskWait)))
	if r.Consensus != nil {
		if answer.Lines[0] = widget.Good.Span("✓ " + c.T(text.AskYes)); !*r.Consensus {
			answer.Lines[0] = widget.Bad.Span("✗ " + c.T(text.AskNo))
		}
		verdict, _ := r.Count() // an answer is never wrong
		answer.Lines = append(answer.Lines, countview.OutcomeSentences(c.Frame, c.Meeting, r, verdict)...)
	}
	return widget.Page{
		Intro: []widget.Passage{subjectPassage(c, r), question, answer}, Detail: []widget.Passage{rule(c, r)},
	}
}
