package history

import (
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// Undo builds the undo action for this machine. It caches the action's name,
// validity and outcome for each state of the record, because computing them for
// a large meeting is too slow for every key press.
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
func naming(c *ui.Context, about lang.Text, words func(*ui.Context) string) lang.Text {
	in := func(l lang.Lang) string {
		speaking := *c
		speaking.Lang = l
		return about.In(l, words(&speaking))
	}
	return lang.Text{in(lang.Vietnamese), in(lang.English)}
}

// Action returns the action for Ctrl+Z, whose name describes what it will undo.
// If shown is true, voting is the current screen, and its unrecorded input is
// undone first. Otherwise the action undoes this machine's latest change.
func (u *Undo) Action(c *ui.Context, voting *vote.Screen, shown bool) ui.Action {
	act := ui.Action{Keys: []string{"ctrl+z"}, Name: text.UndoName}
	if shown {
		if own, ok := voting.LocalUndoAction(c); ok {
			own.Keys = act.Keys
			return own
		}
	}
	step, why := c.Meeting.LastActionAt(c.Machine)
	if why == nil && c.Station != "" && step.Event.Seat != c.Station {
		why = meeting.ErrNothingHere
	}
	if why == nil && !c.Meeting.Signing.IsZero() && c.Now.Sub(step.Event.At) > unsignable {
		why = meeting.ErrAdjourned // what was signed stays so
	}
	if why != nil {
		act.DisabledReason = ui.FixedReason(why)
		return act
	}
	if head := c.Meeting.Head().Hash; u.head != head {
		*u = Undo{head: head}
		u.body, u.why = c.Meeting.TakeBack(step)
	}
	if u.why != nil { // there is no telling what would be left
		act.DisabledReason = ui.FixedReason(u.why)
		if _, paper := step.Body.(meeting.PaperSealed); paper {
			act.DisabledReason = ui.FixedReason(text.ErrPaperUnder)
		}
		return act
	}
	words := func(c *ui.Context) string {
		return undoing(c, step, func() *meeting.Meeting { return u.without(c.Meeting, step) })
	}
	if u.name == (lang.Text{}) {
		u.name = naming(c, text.UndoOf, words)
	}
	act.Name = lang.Same(u.name[c.Lang]) // what somebody typed in it is not worded anew
	body := u.body
	act.Do = func() request.Request {
		then := request.Batch{ui.Notify{Text: c.T(text.Undone, words(c))}}
		switch step.Body.(type) {
		case meeting.ItemBegun, meeting.ItemFinished, meeting.ItemSkipped:
			then = append(then, ui.FollowAgenda{}) // what is written next is about the item that runs again
		case meeting.PaperSealed:
			then = append(then, ui.Notify{Text: c.T(text.Undone, words(c)) + ". " + c.T(text.PaperAnew)})
		}
		undone := ui.Record{Body: body, Then: then, Rebuild: func(m *meeting.Meeting) (meeting.Body, error) {
			step, err := m.LastActionAt(c.Machine)
			if err != nil {
				return nil, err //nolint:wrapcheck // the meeting's own
			}
			return m.TakeBack(step)
		}}
		if _, signed := step.Body.(meeting.MinutesSigned); signed {
			return ui.OpenDialog{
				Dialog: dialog.NewConfirm(c.Clock, c.T(text.UnsignTitle), []string{c.T(text.UnsignLine)},
					c.T(text.UnsignYes),
					undone),
			}
		}
		return undone
	}
	return voting.RequireCountInView(c, act, step, shown)
}

// RedoAction returns the action for Ctrl+Y, which redoes the change that this
// machine undid last. shown reports whether voting is the current screen.
func RedoAction(c *ui.Context, voting *vote.Screen, shown bool) ui.Action {
	act := ui.Action{Keys: []string{"ctrl+y"}, Name: text.RedoName}
	step, why := c.Meeting.NextActionAt(c.Machine)
	if why != nil {
		act.DisabledReason = ui.FixedReason(why)
		return act
	}
	if r := vote.RoundOfPaperEvent(c, step.Body); r != nil {
		act.DisabledReason = func() error { return voting.CheckNoPartialPaper(c, r) } // another paper is in hand
	}
	words := func(c *ui.Context) string { return redoing(c, step) }
	act.Name = lang.Same(naming(c, text.RedoOf, words)[c.Lang])
	act.Do = func() request.Request {
		said := ui.Notify{Text: c.T(text.Redone, words(c))}
		return ui.Record{
			Body: meeting.Redone{Seq: step.Event.Seq},
			Then: said,
			Rebuild: func(m *meeting.Meeting) (meeting.Body, error) {
				next, err := m.NextActionAt(c.Machine)
				if err != nil {
					return nil, err //nolint:wrapcheck // the meeting's own
				}
				return meeting.Redone{Seq: next.Event.Seq}, nil
			},
		}
	}
	return voting.RequireCountInView(c, act, step, shown)
}
