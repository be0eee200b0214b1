package screen

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
)

// Undo takes back the last action of this machine, and does it again. Whether that may be, what it would leave and what it is called is
// found out once for each state of the record: of a large meeting that takes longer than a key may.
type Undo struct {
	head meeting.Hash
	body meeting.Body // which takes it back
	why  error        // it may not be: what others recorded since needs it
	left *meeting.Meeting
	name lang.Text
}

// unsignable is how long after the minutes were marked as signed that may have been a wrong key.
const unsignable = 5 * time.Minute

// without is the meeting as it would stand without that action.
func (u *Undo) without(m *meeting.Meeting, action *meeting.Step) *meeting.Meeting {
	if u.left == nil {
		u.left = m.Without(action)
	}
	return u.left
}

// naming is an action's name with what it is about, in both languages.
func naming(c *Context, about lang.Text, words func(*Context) string) lang.Text {
	in := func(l lang.Lang) string {
		speaking := *c
		speaking.Lang = l
		return about.In(l, words(&speaking))
	}
	return lang.Text{in(lang.Vietnamese), in(lang.English)}
}

// Action takes back what the vote has to be taken back first, if that is shown, else the last action of this machine, which its name
// tells beforehand.
func (u *Undo) Action(c *Context, vote *Vote, shown bool) Action {
	act := Action{Keys: []string{"ctrl+z"}, Name: text.UndoName}
	if shown {
		if own, ok := vote.undo(c); ok {
			own.Keys = act.Keys
			return own
		}
	}
	step, why := c.M.LastActionAt(c.Machine)
	if why == nil && c.Seat != "" && step.Event.Seat != c.Seat {
		why = meeting.ErrNothingHere
	}
	if why == nil && !c.M.Signing.IsZero() && c.Now.Sub(step.Event.At) > unsignable {
		why = meeting.ErrAdjourned // what was signed stays so
	}
	if why != nil {
		act.Why = Because(why)
		return act
	}
	if head := c.M.Head().Hash; u.head != head {
		*u = Undo{head: head}
		u.body, u.why = c.M.TakeBack(step)
	}
	if u.why != nil { // there is no telling what would be left
		act.Why = Because(u.why)
		if _, paper := step.Body.(meeting.PaperSealed); paper {
			act.Why = Because(text.ErrPaperUnder)
		}
		return act
	}
	words := func(c *Context) string {
		return undoing(c, step, func() *meeting.Meeting { return u.without(c.M, step) })
	}
	if u.name == (lang.Text{}) {
		u.name = naming(c, text.UndoOf, words)
	}
	act.Name = lang.Same(u.name[c.Lang]) // what somebody typed in it is not worded anew
	body := u.body
	act.Do = func() tea.Msg {
		then := []tea.Msg{Tell{Text: c.T(text.Undone, words(c))}}
		switch step.Body.(type) {
		case meeting.ItemBegun, meeting.ItemFinished, meeting.ItemSkipped:
			then = append(then, FollowAgenda{}) // what is written next is about the item that runs again
		case meeting.PaperSealed:
			then = append(then, Tell{Text: c.T(text.Undone, words(c)) + ". " + c.T(text.PaperAnew)})
		}
		undone := Record{Body: body, Then: then, Anew: func(m *meeting.Meeting) (meeting.Body, error) {
			step, err := m.LastActionAt(c.Machine)
			if err != nil {
				return nil, err //nolint:wrapcheck // the meeting's own
			}
			return m.TakeBack(step)
		}}
		if _, signed := step.Body.(meeting.MinutesSigned); signed {
			return Open{
				dialog.NewConfirm(c.Clock, c.T(text.UnsignTitle), []string{c.T(text.UnsignLine)}, c.T(text.UnsignYes),
					undone),
			}
		}
		return undone
	}
	return vote.inSight(c, act, step, shown)
}

// RedoAction does again what was taken back last.
func RedoAction(c *Context, vote *Vote, shown bool) Action {
	act := Action{Keys: []string{"ctrl+y"}, Name: text.RedoName}
	step, why := c.M.NextActionAt(c.Machine)
	if why != nil {
		act.Why = Because(why)
		return act
	}
	if r := c.pile(step.Body); r != nil {
		act.Why = func() error { return vote.halfMarked(c, r) } // another paper is in hand
	}
	words := func(c *Context) string { return redoing(c, step) }
	act.Name = lang.Same(naming(c, text.RedoOf, words)[c.Lang])
	act.Do = func() tea.Msg {
		said := Tell{Text: c.T(text.Redone, words(c))}
		return Record{
			Body: meeting.Redone{Seq: step.Event.Seq},
			Then: said,
			Anew: func(m *meeting.Meeting) (meeting.Body, error) {
				next, err := m.NextActionAt(c.Machine)
				if err != nil {
					return nil, err //nolint:wrapcheck // the meeting's own
				}
				return meeting.Redone{Seq: next.Event.Seq}, nil
			},
		}
	}
	return vote.inSight(c, act, step, shown)
}

// inSight has a paper taken back, or entered once more, only where the hand stands at its pile: from elsewhere it is brought there
// first.
func (v *Vote) inSight(c *Context, act Action, step *meeting.Step, shown bool) Action {
	r := c.pile(step.Body)
	if r == nil || shown && v.shows(c.M.Pile(r)) && v.Marking(c) {
		return act
	}
	act.Name, act.Why = text.PaperReturn, nil
	act.Do = func() tea.Msg { return Go{Screen: VoteScreen, Round: r.ID} }
	return act
}
