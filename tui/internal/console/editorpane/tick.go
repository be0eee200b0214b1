package editorpane

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// recordedActionAtCursor returns the action, of this meeting or an earlier one, whose
// passage has the cursor. It returns nil if there is none.
func (e *Editor) recordedActionAtCursor(m *meeting.Meeting) *meeting.Action {
	key := e.buffer.MinutesEntryAtCursor().Key
	id := key.ActionID()
	if carried, found := strings.CutPrefix(string(key), string(meeting.CarriedActionKey(""))); found {
		id = meeting.ID(carried)
	}
	for _, a := range m.Actions {
		if a.ID == id {
			return a
		}
	}
	return nil
}

// tickAction returns the command that marks the action as done, or as open again.
func tickAction(c *ui.Context, key string, action *meeting.Action) ui.Action {
	name := text.ActionFinish
	if action.Done {
		name = text.ActionReopen
	}
	return c.RecordAction([]string{key}, name, meeting.ActionDone{Action: action.ID, Done: !action.Done})
}

// tickLineAction is like tickAction for action, the action at the cursor. If its line has a box
// that shows its status, the command changes the box, and saving changes the status.
func (e *Editor) tickLineAction(c *ui.Context, key string, action *meeting.Action) ui.Action {
	act := tickAction(c, key, action)
	if box := e.buffer.BoxAtCursor(); box != label.NoBox && (box == label.TickedBox) == action.Done {
		act.Do = func() request.Request { return e.editAndSave(e.buffer.ToggleBox, nil) }
	}
	return act
}

// A tickRun is a series of events that only follow the tick boxes in the text. Undo passes
// over them, and reverses the typing instead.
type tickRun struct{ before, last uint64 } // the action before the series, and its last event

// lastCommandSeq returns the sequence number of the secretary's last action, apart from any
// that follow a tick box. It returns 0 if there is none.
func (e *Editor) lastCommandSeq(c *ui.Context) uint64 {
	switch action, err := c.Meeting.LastActionAt(c.Machine); {
	case err != nil:
		return 0
	case action.Event.Seq == e.ticks.last:
		return e.ticks.before
	default:
		return action.Event.Seq
	}
}

// recordTicks returns a request that records each of ticks that changes an action, and then
// handles next, which may be nil.
func (e *Editor) recordTicks(c *ui.Context, ticks []meeting.Body, next request.Request) request.Request {
	at := slices.IndexFunc(ticks, func(b meeting.Body) bool { return c.Meeting.Check(b, c.Now) == nil })
	if at < 0 {
		return next
	}
	before := e.lastCommandSeq(c)
	return ui.RecordOf(ticks[at]).AndThen(ui.WithContext(func(c *ui.Context) request.Request {
		e.ticks = tickRun{before, c.Meeting.Head().Seq}
		return e.recordTicks(c, ticks[at+1:], next)
	}))
}

// tickAtCursorAction returns the command that ticks the action under the cursor. ok is
// false on any other line.
func (e *Editor) tickAtCursorAction(c *ui.Context) (_ ui.Action, ok bool) {
	const key = "ctrl+k"
	if a := e.recordedActionAtCursor(c.Meeting); a != nil {
		return e.tickLineAction(c, key, a), !e.buffer.HasSelection() || !e.buffer.CanMark()
	}
	// The key saves a new line first, and then finds the recorded action.
	kind, _ := e.buffer.FactAtCursor(c.Meeting)
	unsaved := ui.Action{Keys: []string{key}, Command: text.ActionFinish, Do: asActionFunc(func() {})}
	return unsaved, kind == label.Action
}

// tickOptions returns the menu option that ticks the action under the cursor, or nil
// on any other line.
func (e *Editor) tickOptions(c *ui.Context) []dialog.Option {
	a := e.recordedActionAtCursor(c.Meeting)
	if a == nil {
		return nil
	}
	tick := e.tickLineAction(c, "", a)
	return []dialog.Option{{Label: name.Capitalise(c.T(tick.Label())), Result: tick.Do()}}
}
