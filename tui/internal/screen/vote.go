package screen

import (
	"cmp"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
)

// Vote is the voting: the list of what is or can be voted on, a round's papers or totals, and its result.
type Vote struct {
	Here   meeting.ID // see Context.Here
	list   cursor     // in the list of votes, of papers that differ, or of the names of a result
	kept   cursor     // where it stood in the list of votes
	left   meeting.ID // the round that was shown before the list
	round  meeting.ID // the round shown; empty: the list
	result bool       // its result is shown, not the entry of papers
	entry  entry
	roll   roll
}

// Show opens a round, or the list when id is empty.
func (v *Vote) Show(id meeting.ID) {
	if id == "" && v.round != "" {
		v.left = v.round
	}
	v.round, v.result, v.entry, v.roll, v.list = id, false, entry{}, v.roll.again(id), v.listAt(id)
}

// Place says what is shown, in a form that Return reads: the round, and the result.
func (v *Vote) Place() string {
	place := string(v.round)
	if v.result {
		place += " result"
	}
	return place
}

// Return shows what Place said; what it does not understand is the list.
func (v *Vote) Return(place string) {
	if f := strings.Fields(place); !strings.HasPrefix(place, " ") && len(f) > 0 {
		v.Show(meeting.ID(f[0]))
		v.result = f[len(f)-1] == "result"
	}
}

// listAt keeps the cursor's place in the list of votes while that is what is shown; a list within a round starts anew.
func (v *Vote) listAt(id meeting.ID) cursor {
	if id == "" {
		return v.kept
	}
	if v.round == "" {
		v.kept = v.list
	}
	return cursor{}
}

// Shown is the round shown, or empty.
func (v *Vote) Shown() meeting.ID { return v.round }

// Marking reports whether digits mark names on a paper now, and are not for switching screens.
func (v *Vote) Marking(c *Context) bool {
	r := c.M.Round(v.round)
	return r != nil && c.Teller(r) == "" && !v.result && r.State == meeting.Open && r.Method == meeting.SecretPapers && r.Issued != nil
}

// Voting reports whether digits belong to the round shown: they are marks or numbers, and lead to no other screen.
func (v *Vote) Voting(c *Context) bool {
	r := c.M.Round(v.round)
	return r != nil && r.State == meeting.Open && c.Teller(r) == ""
}

// Teller is who enters a round's papers at another device now; empty: they are entered here.
func (c *Context) Teller(r *meeting.Round) string {
	switch {
	case c.Seat != "" || cmp.Or(r.Sheet, r.ID) == c.Here || r.State != meeting.Open || r.Method != meeting.SecretPapers || r.Issued == nil:
		return ""
	case r.Recounting():
		return c.Helpers[meeting.TellerSeat]
	}
	return c.Helpers[meeting.CountSeat]
}

// Through says that a count of a pile at other devices is over; empty where it is not.
func (c *Context) Through(r *meeting.Round) string {
	switch again := c.Helpers[meeting.TellerSeat]; {
	case r.Second == nil && c.Teller(r) != "" && len(r.Papers) >= *r.Issued:
		return c.T(text.PileThrough, c.Teller(r), len(r.Papers), r.Subject)
	case r.Second != nil && r.Second.Ended && again != "":
		return c.T(text.AgainThrough, r.Second.Teller, r.Subject)
	}
	return ""
}

// Busy reports whether what is due is done at another device, or waits for that.
func (c *Context) Busy(due meeting.Due) bool {
	r := due.Round
	switch due.Duty {
	case meeting.CountVotes:
		return c.Teller(r) != ""
	case meeting.DeclareResult: // the pile is to be counted once more
		return r.Method == meeting.SecretPapers && r.Second == nil && r.Sheet == "" && c.Helpers[meeting.TellerSeat] != ""
	}
	return false
}

// open is the round shown, or nil for the list; a round that was taken back is not shown any longer.
// While papers are entered it is their pile, with all that stands on them.
func (v *Vote) open(c *Context) *meeting.Round {
	r := c.M.Round(v.round)
	if r != nil && r.State == meeting.Open && !v.result {
		return c.M.Pile(r)
	}
	return r
}

// shows reports whether the round shown is this one, or a part of this pile.
func (v *Vote) shows(r *meeting.Round) bool {
	return slices.ContainsFunc(r.Parts(), func(part *meeting.Round) bool { return part.ID == v.round })
}

// subject is a line of the list: a title without a standing round, or a round.
type subject struct {
	title *meeting.Title
	round *meeting.Round
}

// subjects lists every round under its title, then the motions; a title that can be voted on (again) has a line of its own.
func (v *Vote) subjects(c *Context) []subject {
	var out []subject
	for _, t := range c.M.Titles {
		for _, r := range c.M.Rounds {
			if r.Title == t.ID {
				out = append(out, subject{t, r})
			}
		}
		if last := c.M.LastRound(t); last == nil || last.State == meeting.Declared && last.Unsettled() || last.Renominates() {
			out = append(out, subject{title: t})
		}
	}
	for _, r := range c.M.Rounds {
		if r.Title == "" && r.Division.Out == "" { // else its motions stand in the votes that followed
			out = append(out, subject{round: r})
		}
	}
	return out
}

// Refresh keeps the hand where it stands: on its line of a list, its name of a roll call, its paper.
func (v *Vote) Refresh(c *Context) {
	r := v.open(c)
	switch {
	case r == nil:
		v.refreshList(c)
	case r.State != meeting.Open:
	case v.result && !r.Counted(): // that was taken back
		v.result = false
	case len(r.Differences()) > 0:
		v.list.within(len(r.Differences()))
	case r.Method == meeting.RollCallVote:
		v.roll.on = min(v.roll.on, len(r.Candidates)-1)
		v.roll.place(r, v.called(c, r), c.M.Head().Seq)
	case r.Method == meeting.SecretPapers:
		v.refreshPaper(c, r)
	}
}

// refreshList puts the cursor on the round that was left, or on the motion that its amendment leads back to.
func (v *Vote) refreshList(c *Context) {
	list := v.subjects(c)
	if done := c.M.Round(v.left); done != nil && done.State != meeting.Open && amendable(c.M.Round(done.Amends)) {
		v.left = done.Amends // which is voted on next
	}
	for i, s := range list {
		if s.round != nil && s.round.ID == v.left {
			v.list.at = i
		}
	}
	v.left = ""
	v.list.within(len(list))
}

// Actions are the keys of what is shown.
func (v *Vote) Actions(c *Context) []Action {
	r := v.open(c)
	actions := slices.Concat(v.actions(c, r), c.edits(r), c.declines())
	if r != nil && v.Voting(c) && awaits(r) && !v.Marking(c) {
		actions = append(actions, v.digits(r))
	}
	return actions
}

// digits bring the hand to where the round's papers or numbers are entered, and are the first of them. So are the signs by which hands are
// told without counting them all.
func (v *Vote) digits(r *meeting.Round) Action {
	keys := digits
	if r.Method == meeting.ShowOfHands {
		keys = append([]string{"*", "+", "-"}, digits...)
	}
	return Action{Keys: keys, Quiet: true, Each: func(key string) tea.Msg {
		if r.Method == meeting.SecretPapers && r.Issued != nil {
			return Go{Screen: VoteScreen, Round: r.ID, Press: key}
		}
		return Go{Screen: VoteScreen, Round: r.ID, Press: "enter", Type: key}
	}}
}

var digits = []string{"1", "2", "3", "4", "5", "6", "7", "8", "9", "0"}

func (v *Vote) actions(c *Context, r *meeting.Round) []Action {
	if r == nil {
		return v.listActions(c)
	}
	back := Action{Keys: []string{"esc"}, Name: text.BackToVotes, Do: func() tea.Msg {
		if v.result && r.State == meeting.Open {
			v.result = false
			return nil
		}
		return Go{Screen: VoteScreen}
	}}
	if count := waiting(c.M); r.State != meeting.Open && count != nil { // it was left for this one
		back.Name, back.Do = text.PaperReturn, func() tea.Msg { return Go{Screen: VoteScreen, Round: count.ID} }
	}
	if motion := c.M.Round(r.Amends); r.State != meeting.Open && amendable(motion) {
		back.Name, back.Do = text.MotionReturn, func() tea.Msg { // the hall reads it as amended
			return Show{
				Scene: roomview.Scene{Kind: roomview.Count, ID: motion.ID},
				Then:  Go{Screen: VoteScreen, Round: motion.ID, Count: true},
			}
		}
	}
	switch {
	case r.State == meeting.Open && len(r.Differences()) > 0:
		return append(v.differActions(c, r), back)
	case v.result || r.State != meeting.Open:
		switch {
		case r.State == meeting.Open:
			back.Keys, back.Name = []string{"esc", "ctrl+r"}, text.BackToEntry
		case r.Title == "": // of a motion that has been decided there is no more to be done here
			back.Keys = []string{"enter", "esc"}
		}
		return v.resultActions(c, r, back)
	case c.Teller(r) != "":
		here := Action{
			Keys: []string{"ctrl+e"},
			Name: text.CountHere,
			Do:   func() tea.Msg { v.Here = cmp.Or(r.Sheet, r.ID); return nil },
		}
		return []Action{here, v.showResult(r), v.recountBegin(c, r), v.issue(c, r), v.void(c, r), back}
	case r.Recounting():
		return append(v.recountActions(c, r), back)
	case r.Method == meeting.RollCallVote:
		return append(v.rollActions(c, r), back)
	case r.Method == meeting.Consensus:
		return append(v.askActions(c, r), back)
	case r.Method == meeting.SecretPapers && r.Issued != nil:
		return c.offerPaper(r, v.paperActions(c, r, back))
	}
	return append(c.offerPaper(r, v.totalActions(c, r)), back)
}

func (v *Vote) listActions(c *Context) []Action {
	list := v.subjects(c)
	moves := append(c.sheetChoice(), v.list.moves(c, len(list))...)
	motion := MotionAction(c)
	if len(list) == 0 {
		return append([]Action{motion}, moves...)
	}
	s := list[v.list.at]
	if s.round != nil {
		show := Action{
			Keys: []string{"enter"},
			Name: text.RoundShow,
			Do:   func() tea.Msg { return Go{Screen: VoteScreen, Round: s.round.ID} },
		}
		return slices.Concat([]Action{show, motion, v.void(c, s.round)}, c.edits(s.round), moves)
	}
	id := c.NewID()
	body := meeting.RoundOpened{ID: id, Title: s.title.ID}
	begin := open([]string{"enter"}, text.Of(s.title.Rule.Method, text.RoundOpen), c.May(body), func() dialog.Dialog {
		return c.openForm(s.title, body, true)
	})
	return slices.Concat([]Action{begin}, c.unopposed(s.title), []Action{motion}, moves)
}

func (v *Vote) void(c *Context, r *meeting.Round) Action {
	name := text.Of(r.Method, text.RoundVoid)
	switch { // before there is a result it is the vote that is given up
	case r.State == meeting.Declared, r.State == meeting.Void:
	case r.Title == "" && !r.Counted():
		name = text.MotionLeave
	case r.Method.Secret():
		name = text.RoundStop
	default:
		name = text.VoteStop
	}
	return open([]string{"delete"}, name, c.May(meeting.RoundVoided{Round: r.ID, Reason: "?"}), func() dialog.Dialog {
		if r.Title == "" && r.State == meeting.Open && !r.Counted() {
			return c.left(r)
		}
		hint := text.Of(r.Method, text.VoidHint)
		if r.Title == "" && r.State == meeting.Open {
			hint = text.VotedHint
		}
		fields := []dialog.Field{{Label: text.Reason, Hint: c.T(hint)}}
		subject := r.Subject
		if r.State == meeting.Open { // all that is on its paper ends with it
			subject = roomview.Heading(c.Frame, c.M.Pile(r))
		}
		return c.form(c.T(name)+": "+subject, fields, func(val []string) (meeting.Body, error) {
			return meeting.RoundVoided{Round: r.ID, Reason: val[0]}, nil
		})
	})
}

// roundState says how far a round is: a vote by hands is not a ballot, and papers that are read are being counted.
func roundState(c *Context, r *meeting.Round) string {
	switch {
	case r.State != meeting.Open:
	case !r.Method.Secret():
		return c.T(text.StateVoting)
	case r.Counted():
		return c.T(text.StateCounting)
	}
	return c.T(text.RoundStates[r.State])
}

// outcome is a round's result in a few words, for the list.
func outcome(c *Context, r *meeting.Round) string {
	v := r.Verdict
	said := func(w lang.Text, n ...any) string {
		if t := c.M.Title(r.Title); t != nil && t.Office != meeting.Award {
			w = text.Elected(w)
		}
		return c.T(text.Of(r.Method, w), n...)
	}
	switch {
	case r.Title == "" && v.Names[0].Passes:
		return c.T(text.Carried)
	case r.Title == "":
		return c.T(text.Lost)
	case r.Settlement != nil:
		return said(text.SettledShort, len(r.Winners()))
	case v.Status == tally.Tied:
		return said(text.TiedShort, len(v.Elected), v.Open)
	}
	return said(text.ElectedShort, len(r.Winners()))
}
