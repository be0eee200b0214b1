package vote

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// Screen is the voting screen. It shows the list of votes, the entry of one
// vote's ballot papers or totals, or its result.
type Screen struct {
	LocalRound meeting.ID // see [ui.Context.LocalRound]
	list       ui.Cursor  // in the list of votes, of papers that differ, or of the names of a result
	kept       ui.Cursor  // where it stood in the list of votes
	left       meeting.ID // the round that was shown before the list
	round      meeting.ID // the round shown; empty: the list
	result     bool       // its result is shown, not the entry of papers
	entry      entry
	roll       roll
}

// ShowRound opens the vote id, or the list of votes if id is empty.
func (v *Screen) ShowRound(id meeting.ID) {
	if id == "" && v.round != "" {
		v.left = v.round
	}
	v.round, v.result, v.entry, v.roll, v.list = id, false, entry{}, v.roll.again(id), v.listAt(id)
}

// Position encodes which vote is open and whether its result is shown, for
// [Screen.RestorePosition].
func (v *Screen) Position() string {
	position := string(v.round)
	if v.result {
		position += " result"
	}
	return position
}

// RestorePosition returns to a position encoded by [Screen.Position]. It
// ignores a position that names no vote.
func (v *Screen) RestorePosition(position string) {
	if f := strings.Fields(position); !strings.HasPrefix(position, " ") && len(f) > 0 {
		v.ShowRound(meeting.ID(f[0]))
		v.result = f[len(f)-1] == "result"
	}
}

// listAt keeps the cursor's place in the list of votes while that is what is shown; a list within a round starts anew.
func (v *Screen) listAt(id meeting.ID) ui.Cursor {
	if id == "" {
		return v.kept
	}
	if v.round == "" {
		v.kept = v.list
	}
	return ui.Cursor{}
}

// CurrentRound returns the ID of the vote that is shown, or "" if the list is
// shown.
func (v *Screen) CurrentRound() meeting.ID { return v.round }

// IsMarkingPaper reports whether a ballot paper is being entered here, so that
// digit keys mark candidates.
func (v *Screen) IsMarkingPaper(c *ui.Context) bool {
	r := c.Meeting.Round(v.round)
	return r != nil && remoteTeller(c, r) == "" && !v.result && r.State == meeting.Open && r.Method == meeting.SecretPapers && r.Issued != nil
}

// CapturesDigits reports whether digit keys enter marks or totals for the vote
// that is shown, instead of switching screens.
func (v *Screen) CapturesDigits(c *ui.Context) bool {
	r := c.Meeting.Round(v.round)
	return r != nil && r.State == meeting.Open && remoteTeller(c, r) == ""
}

// remoteTeller is who enters a round's papers at another device now; empty: they are entered here.
func remoteTeller(c *ui.Context, r *meeting.Round) string {
	switch {
	case c.Station != "" || cmp.Or(r.Sheet, r.ID) == c.LocalRound || r.State != meeting.Open || r.Method != meeting.SecretPapers || r.Issued == nil:
		return ""
	case r.Recounting():
		return c.Helpers[meeting.TellerSeat]
	}
	return c.Helpers[meeting.CountSeat]
}

// RemoteCountSummary returns a message that a count of r on another device has
// finished, or "" if none has.
func RemoteCountSummary(c *ui.Context, r *meeting.Round) string {
	switch again := c.Helpers[meeting.TellerSeat]; {
	case r.Second == nil && remoteTeller(c, r) != "" && len(r.Papers) >= *r.Issued:
		return c.T(text.PileThrough, remoteTeller(c, r), len(r.Papers), r.Subject)
	case r.Second != nil && r.Second.Ended && again != "":
		return c.T(text.AgainThrough, r.Second.Teller, r.Subject)
	}
	return ""
}

// WaitsForDevice reports whether due is being done on another device or must
// wait for one.
func WaitsForDevice(c *ui.Context, due meeting.Due) bool {
	r := due.Round
	switch due.Duty {
	case meeting.CountVotes:
		return remoteTeller(c, r) != ""
	case meeting.DeclareResult: // the pile is to be counted once more
		return r.Method == meeting.SecretPapers && r.Second == nil && r.Sheet == "" && c.Helpers[meeting.TellerSeat] != ""
	}
	return false
}

// open is the round shown, or nil for the list; a round that was taken back is not shown any longer.
// While papers are entered it is their pile, with all that stands on them.
func (v *Screen) open(c *ui.Context) *meeting.Round {
	r := c.Meeting.Round(v.round)
	if r != nil && r.State == meeting.Open && !v.result {
		return c.Meeting.Pile(r)
	}
	return r
}

// shows reports whether the round shown is this one, or a part of this pile.
func (v *Screen) shows(r *meeting.Round) bool {
	return slices.ContainsFunc(r.Parts(), func(part *meeting.Round) bool { return part.ID == v.round })
}

// subject is a line of the list: a title without a standing round, or a round.
type subject struct {
	title *meeting.Title
	round *meeting.Round
}

// subjects lists every round under its title, then the motions; a title that can be voted on (again) has a line of its own.
func (v *Screen) subjects(c *ui.Context) []subject {
	var out []subject
	for _, t := range c.Meeting.Titles {
		for _, r := range c.Meeting.Rounds {
			if r.Title == t.ID {
				out = append(out, subject{t, r})
			}
		}
		if last := c.Meeting.LastRound(t); last == nil || last.State == meeting.Declared && last.Unsettled() || last.Renominates() {
			out = append(out, subject{title: t})
		}
	}
	for _, r := range c.Meeting.Rounds {
		if r.Title == "" && r.Division.Out == "" { // else its motions stand in the votes that followed
			out = append(out, subject{round: r})
		}
	}
	return out
}

// Refresh updates the cursor and the current ballot paper after the meeting has
// changed.
func (v *Screen) Refresh(c *ui.Context) {
	r := v.open(c)
	switch {
	case r == nil:
		v.refreshList(c)
	case r.State != meeting.Open:
	case v.result && !r.Counted(): // that was taken back
		v.result = false
	case len(r.Differences()) > 0:
		v.list.Clamp(len(r.Differences()))
	case r.Method == meeting.RollCallVote:
		v.roll.on = min(v.roll.on, len(r.Candidates)-1)
		v.roll.place(r, v.called(c, r), c.Meeting.Head().Seq)
	case r.Method == meeting.SecretPapers:
		v.refreshPaper(c, r)
	}
}

// refreshList puts the cursor on the round that was left, or on the motion that its amendment leads back to.
func (v *Screen) refreshList(c *ui.Context) {
	list := v.subjects(c)
	if done := c.Meeting.Round(v.left); done != nil && done.State != meeting.Open && amendable(c.Meeting.Round(done.Amends)) {
		v.left = done.Amends // which is voted on next
	}
	for i, s := range list {
		if s.round != nil && s.round.ID == v.left {
			v.list.Index = i
		}
	}
	v.left = ""
	v.list.Clamp(len(list))
}

// Actions returns the actions for the list or vote that is shown.
func (v *Screen) Actions(c *ui.Context) []ui.Action {
	r := v.open(c)
	actions := slices.Concat(v.actions(c, r), edits(c, r), declines(c))
	if r != nil && v.CapturesDigits(c) && awaits(r) && !v.IsMarkingPaper(c) {
		actions = append(actions, v.digits(r))
	}
	return actions
}

// digits bring the hand to where the round's papers or numbers are entered, and are the first of them. So are the signs by which hands are
// told without counting them all.
func (v *Screen) digits(r *meeting.Round) ui.Action {
	keys := digits
	if r.Method == meeting.ShowOfHands {
		keys = append([]string{"*", "+", "-"}, digits...)
	}
	return ui.Action{Keys: keys, HideFromHelp: true, DoKey: func(key string) request.Request {
		if r.Method == meeting.SecretPapers && r.Issued != nil {
			return ui.GoTo{Screen: ui.VoteScreen, Round: r.ID, PressKey: key}
		}
		return ui.GoTo{Screen: ui.VoteScreen, Round: r.ID, PressKey: "enter", TypeDigit: key}
	}}
}

var digits = []string{"1", "2", "3", "4", "5", "6", "7", "8", "9", "0"}

func (v *Screen) actions(c *ui.Context, r *meeting.Round) []ui.Action {
	if r == nil {
		return v.listActions(c)
	}
	back := ui.Action{Keys: []string{"esc"}, Name: text.BackToVotes, Do: func() request.Request {
		if v.result && r.State == meeting.Open {
			v.result = false
			return nil
		}
		return ui.GoTo{Screen: ui.VoteScreen}
	}}
	if count := waiting(c.Meeting); r.State != meeting.Open && count != nil { // it was left for this one
		back.Name, back.Do = text.PaperReturn, func() request.Request {
			return ui.GoTo{Screen: ui.VoteScreen, Round: count.ID}
		}
	}
	if motion := c.Meeting.Round(r.Amends); r.State != meeting.Open && amendable(motion) {
		back.Name, back.Do = text.MotionReturn, func() request.Request { // the hall reads it as amended
			return ui.ShowScene{
				Scene: roomview.Scene{Kind: roomview.Count, ID: motion.ID},
				Then:  ui.GoTo{Screen: ui.VoteScreen, Round: motion.ID, EnterHands: true},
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
	case remoteTeller(c, r) != "":
		here := ui.Action{
			Keys: []string{"ctrl+e"},
			Name: text.CountHere,
			Do:   func() request.Request { v.LocalRound = cmp.Or(r.Sheet, r.ID); return nil },
		}
		return []ui.Action{here, v.showResult(r), v.recountBegin(c, r), v.issue(c, r), v.void(c, r), back}
	case r.Recounting():
		return append(v.recountActions(c, r), back)
	case r.Method == meeting.RollCallVote:
		return append(v.rollActions(c, r), back)
	case r.Method == meeting.Consensus:
		return append(v.askActions(c, r), back)
	case r.Method == meeting.SecretPapers && r.Issued != nil:
		return offerPaper(c, r, v.paperActions(c, r, back))
	}
	return append(offerPaper(c, r, v.totalActions(c, r)), back)
}

func (v *Screen) listActions(c *ui.Context) []ui.Action {
	list := v.subjects(c)
	moves := append(nominations.CombinedPaperActions(c), v.list.MoveActions(c, len(list))...)
	motion := MotionAction(c)
	if len(list) == 0 {
		return append([]ui.Action{motion}, moves...)
	}
	s := list[v.list.Index]
	if s.round != nil {
		show := ui.Action{
			Keys: []string{"enter"},
			Name: text.RoundShow,
			Do:   func() request.Request { return ui.GoTo{Screen: ui.VoteScreen, Round: s.round.ID} },
		}
		return slices.Concat([]ui.Action{show, motion, v.void(c, s.round)}, edits(c, s.round), moves)
	}
	id := c.NewID()
	body := meeting.RoundOpened{ID: id, Title: s.title.ID}
	begin := ui.DialogAction([]string{"enter"}, text.ForMethod(s.title.Rule.Method, text.RoundOpen), c.CheckFunc(body),
		func() dialog.Dialog {
			return OpenRoundForm(c, s.title, body, true)
		})
	return slices.Concat([]ui.Action{begin}, UnopposedActions(c, s.title), []ui.Action{motion}, moves)
}

func (v *Screen) void(c *ui.Context, r *meeting.Round) ui.Action {
	name := text.ForMethod(r.Method, text.RoundVoid)
	switch { // before there is a result it is the vote that is given up
	case r.State == meeting.Declared, r.State == meeting.Void:
	case r.Title == "" && !r.Counted():
		name = text.MotionLeave
	case r.Method.Secret():
		name = text.RoundStop
	default:
		name = text.VoteStop
	}
	return ui.DialogAction([]string{"delete"}, name, c.CheckFunc(meeting.RoundVoided{Round: r.ID, Reason: "?"}),
		func() dialog.Dialog {
			if r.Title == "" && r.State == meeting.Open && !r.Counted() {
				return left(c, r)
			}
			hint := text.ForMethod(r.Method, text.VoidHint)
			if r.Title == "" && r.State == meeting.Open {
				hint = text.VotedHint
			}
			fields := []dialog.Field{{Label: text.Reason, Hint: c.T(hint)}}
			subject := r.Subject
			if r.State == meeting.Open { // all that is on its paper ends with it
				subject = roomview.VoteHeading(c.Frame, c.Meeting.Pile(r))
			}
			return c.NewForm(c.T(name)+": "+subject, fields, func(val []string) (meeting.Body, error) {
				return meeting.RoundVoided{Round: r.ID, Reason: val[0]}, nil
			})
		})
}

// roundState says how far a round is: a vote by hands is not a ballot, and papers that are read are being counted.
func roundState(c *ui.Context, r *meeting.Round) string {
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
func outcome(c *ui.Context, r *meeting.Round) string {
	v := r.Verdict
	said := func(w lang.Text, n ...any) string {
		if t := c.Meeting.Title(r.Title); t != nil && t.Office != meeting.Award {
			w = text.ForElection(w)
		}
		return c.T(text.ForMethod(r.Method, w), n...)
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
