package writing

import (
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// recordedActionAtCursor returns the action, of this meeting or an earlier one, whose
// passage has the cursor. It returns nil if there is none.
func (e *Editor) recordedActionAtCursor(m *meeting.Meeting) *meeting.Directive {
	key := e.buffer.MinutesEntryAtCursor().Key
	id := key.ActionID()
	if carried, found := strings.CutPrefix(string(key), string(meeting.CarriedActionKey(""))); found {
		id = meeting.ID(carried)
	}
	for _, d := range m.Directives {
		if d.ID == id {
			return d
		}
	}
	return nil
}

// tickAction returns the command that marks the action d as done, or as open again.
func tickAction(c *ui.Context, key string, d *meeting.Directive) ui.Action {
	name := text.LineTick
	if d.Done {
		name = text.DirectiveReopen
	}
	return c.RecordAction([]string{key}, name, meeting.DirectiveDone{Directive: d.ID, Done: !d.Done})
}

// tickAtCursorAction returns the command that ticks the action under the cursor. ok is
// false on any other line.
func (e *Editor) tickAtCursorAction(c *ui.Context) (_ ui.Action, ok bool) {
	const key = "ctrl+k"
	if d := e.recordedActionAtCursor(c.Meeting); d != nil {
		return tickAction(c, key, d), true
	}
	// The key saves a new line first, and then finds the recorded action.
	kind, _ := e.buffer.FactAtCursor(c.Meeting)
	unsaved := ui.Action{Keys: []string{key}, Name: text.LineTick, Do: asActionFunc(func() {})}
	return unsaved, kind == label.Action
}

// tickOptions returns the menu option that ticks the action under the cursor, or nil
// on any other line.
func (e *Editor) tickOptions(c *ui.Context) []dialog.Option {
	d := e.recordedActionAtCursor(c.Meeting)
	if d == nil {
		return nil
	}
	tick := tickAction(c, "", d)
	return []dialog.Option{{Label: text.Capitalise(c.T(tick.Name)), Result: tick.Do()}}
}
