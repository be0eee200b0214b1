package ui

import (
	"thuky/meeting"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// Cursor is the selected row of a list. A screen's Refresh method keeps it on
// the same row when the meeting changes.
type Cursor struct {
	Index int
	Anchor

	lastLen int  // the number of rows at the last call of SyncGrowing
	synced  bool // SyncGrowing has been called, so lastLen is valid
}

// Anchor remembers the ID of a selected row, so that the selection can follow
// the row when the list changes.
type Anchor struct {
	lastIndex int        // the selected index after the last call of Track
	lastID    meeting.ID // the ID of the row at lastIndex
}

// Track keeps *index on the same row after a list has changed. The list now has
// n rows, and id(i) returns the ID of row i. If the user has moved the
// selection since the last call, Track remembers the new row instead. It clamps
// *index to the list.
func (a *Anchor) Track(index *int, n int, id func(int) meeting.ID) {
	userMoved := *index != a.lastIndex
	if !userMoved && (*index >= n || id(*index) != a.lastID) {
		for i := range n {
			if id(i) == a.lastID {
				*index = i
				break
			}
		}
	}
	*index = min(max(0, *index), max(0, n-1))
	if *index < n {
		*a = Anchor{lastIndex: *index, lastID: id(*index)}
	}
}

// Sync keeps the cursor on the same row after a list has changed. The list now
// has n rows, and id(i) returns the ID of row i.
func (cu *Cursor) Sync(n int, id func(int) meeting.ID) { cu.Track(&cu.Index, n, id) }

// SyncGrowing is like [Cursor.Sync], but moves the cursor to the last row
// if this machine has just appended it.
func (cu *Cursor) SyncGrowing(c *Context, n int, id func(int) meeting.ID) {
	if cu.synced && n == cu.lastLen+1 && c.LastEventIsLocal() {
		cu.Index = n - 1
	}
	cu.lastLen, cu.synced = n, true
	cu.Sync(n, id)
}

// Clamp limits the cursor to a list of n rows.
func (cu *Cursor) Clamp(n int) { cu.Index = min(max(0, cu.Index), max(0, n-1)) }

// MoveActions returns the actions that move the cursor through a list of n
// rows.
func (cu *Cursor) MoveActions(c *Context, n int) []Action {
	step := func(key string, name *text.Command, by int) Action {
		return Action{Keys: []string{key}, Command: name, HideFromHelp: true, Do: func() request.Request {
			cu.Index += by
			cu.Clamp(n)
			return nil
		}}
	}
	page := max(1, c.H-4)
	return []Action{
		step("up", text.Up, -1), step("down", text.Down, 1),
		step("pgup", text.PageUp, -page), step("pgdown", text.PageDown, page),
		step("home", text.First, -n), step("end", text.Last, n),
	}
}

// ReorderActions returns the actions that move the selected row up or down by
// one in a list of n rows. The body function returns the event payload that
// puts the row before the given ID, or last if the ID is empty. [Cursor.Sync]
// then makes the cursor follow the row. row is the name of the selected row.
func (cu *Cursor) ReorderActions(
	c *Context, kind *text.RowKind, row string,
	n int, id func(int) meeting.ID, body func(before meeting.ID) meeting.Body,
) []Action {
	move := func(key string, name *text.Command, by int) Action {
		before, ok := moveTarget(n, cu.Index, by, id)
		a := c.RecordAction([]string{"ctrl+" + key, "shift+" + key}, name, body(before))
		if !ok {
			a.DisabledReason = FixedReason(text.ErrEdge)
		}
		return a.OnRowOf(kind, row)
	}
	return []Action{move("up", text.MoveUp, -1), move("down", text.MoveDown, 1)}
}

// moveTarget works out where a row goes when it moves by one place in a list of
// n rows. The direction is -1 for up and 1 for down. It returns the ID of the
// row that will then follow it, or "" if it will be last. It reports false if
// the row would leave the list.
func moveTarget(n, index, by int, id func(int) meeting.ID) (before meeting.ID, ok bool) {
	switch {
	case index+by < 0 || index+by >= n:
		return "", false
	case by < 0:
		return id(index - 1), true
	case index+2 < n:
		return id(index + 2), true
	}
	return "", true
}
