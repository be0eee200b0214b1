package writing

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// withVoteAtCursor changes the editor's command for a motion, so that it first begins
// the heading under which the secretary is writing. A vote belongs to the running
// item, and in a meeting without an agenda she need not begin any.
func (e *Editor) withVoteAtCursor(c *ui.Context, actions []ui.Action) []ui.Action {
	m, it := c.Meeting, e.AgendaItemAtCursor(c.Meeting)
	isBehindCursor := m.HasOpenAgenda() && m.Phase() == meeting.Running && it != nil && m.IsWaiting(it)
	at := slices.IndexFunc(actions, func(a ui.Action) bool { return a.Name == text.MotionOpen })
	if !isBehindCursor || at < 0 {
		return actions
	}
	open := actions[at].Do
	actions[at].Do = func() request.Request {
		then := ui.WithContext(func(*ui.Context) request.Request { return open() })
		return ui.Record{Body: meeting.ItemBegun{Item: it.ID}, Then: then}
	}
	return actions
}
