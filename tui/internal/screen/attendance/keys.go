package attendance

import (
	"slices"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// ticks are the keys that say of the unit under the cursor that it is there, and that it has left.
func (a *Screen) ticks(c *ui.Context, u *meeting.Unit) []ui.Action {
	mark := func(name lang.Text, s meeting.Status, keys ...string) ui.Action {
		return c.RecordAction(keys, name, meeting.UnitsMarked{Units: []meeting.ID{u.ID}, Status: s})
	}
	left := mark(text.MarkLeft, meeting.Left, "-")
	if c.Meeting.Phase() == meeting.Planned { // nobody leaves before it begins
		left = mark(text.MarkUnmarked, meeting.Unmarked, "-")
	}
	var tick ui.Action
	switch last := lastMark(c, u); {
	case last != nil && u.Status == meeting.Present && a.stayed == u.ID: // the key was pressed once too often
		tick = mark(text.MarkPresent, meeting.Present, "space")
		tick.DisabledReason = ui.FixedReason(&meeting.Refusal{Why: text.ErrMarked, Details: []any{u.Name}})
		return []ui.Action{tick, left}
	case last != nil:
		tick = c.RecordAction([]string{"space"}, text.MarkUnmarked, meeting.Undone{Seq: last.Event.Seq})
	case u.Status != meeting.Present:
		tick = mark(text.MarkPresent, meeting.Present, "space")
		step := tick.Do
		tick.Do = func() request.Request { a.goOn(c.Meeting.Units); return step() }
	case c.Meeting.Phase() == meeting.Running && !beingCalled(c, u):
		tick = left
		tick.Keys = []string{"space"}
		tick.Do = func() request.Request { return ui.OpenDialog{Dialog: askLeft(c, u, left.Do())} }
	default:
		tick = mark(text.MarkUnmarked, meeting.Unmarked, "space")
	}
	return []ui.Action{tick, left}
}

// askLeft asks whether a unit has left whose mark was pressed again long after it came: that may mean either, and only one is so.
func askLeft(c *ui.Context, u *meeting.Unit, out request.Request) dialog.Dialog {
	return dialog.NewConfirm(c.Clock, c.T(text.LeftQuestion, u.Name), []string{c.T(text.LeftLine)}, c.T(text.MarkLeft),
		out)
}

// goOn leaves a unit that is marked for the one below, where that is still to be called: who is there already is not reached
// by pressing the key once too often.
func (a *Screen) goOn(units []*meeting.Unit) {
	at := a.units.Index
	if a.stayed = units[at].ID; at+1 < len(units) && units[at+1].Status == meeting.Unmarked {
		a.units.Index, a.stayed = at+1, ""
	}
}

// taking is how long after a unit was marked the attendance may still be being taken.
const taking = 5 * time.Minute

// lastMark is the last action where it has just marked this unit alone, as there or as having left; else nil.
func lastMark(c *ui.Context, u *meeting.Unit) *meeting.Step {
	last, err := c.Meeting.LastAction()
	if err != nil || c.Now.Sub(last.Event.At) > taking {
		return nil
	}
	if own, err := c.Meeting.LastActionAt(c.Machine); err != nil || own.Event.Seq != last.Event.Seq { // another machine's mark stays
		return nil
	}
	b, ok := last.Body.(meeting.UnitsMarked)
	if !ok || !slices.Equal(b.Units, []meeting.ID{u.ID}) || b.Status != meeting.Present && b.Status != meeting.Left {
		return nil
	}
	return last
}

// beingCalled reports whether a unit was marked as there with the attendance that is still being taken: nothing else has
// been recorded since.
func beingCalled(c *ui.Context, u *meeting.Unit) bool {
	for _, s := range slices.Backward(c.Meeting.InForce()) {
		b, ok := s.Body.(meeting.UnitsMarked)
		if !ok || c.Now.Sub(s.Event.At) > taking {
			return false
		}
		if slices.Contains(b.Units, u.ID) {
			return true
		}
	}
	return false
}
