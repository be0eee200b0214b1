package ui

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
)

// Cursor is the selected row of a list. A screen's Refresh method keeps it on
// the same row when the meeting changes.
type Cursor struct {
	Index int
	rows  int // when it was looked at last; none before the first time
	Anchor
}

// Anchor remembers the ID of a selected row, so that the selection can follow
// the row when the list changes.
type Anchor struct {
	place int // when it was looked at last
	of    meeting.ID
}

// Track updates *index for a list of n rows, whose IDs id returns. If the user
// has not moved the selection since the last call, it follows the remembered
// row. The result is clamped to the list.
func (a *Anchor) Track(index *int, n int, id func(int) meeting.ID) {
	if *index == a.place && (*index >= n || id(*index) != a.of) { // else the hand has left it, or it stands where it stood
		for i := range n {
			if id(i) == a.of {
				*index = i
				break
			}
		}
	}
	if *index = min(max(0, *index), max(0, n-1)); *index < n {
		*a = Anchor{*index, id(*index)}
	}
}

// Sync keeps the cursor on the same row of a list that now has n rows, whose
// IDs id returns.
func (cu *Cursor) Sync(n int, id func(int) meeting.ID) { cu.Track(&cu.Index, n, id) }

// SyncGrowing is like [Cursor.Sync], but moves the cursor to the last row
// if this machine has just appended it.
func (cu *Cursor) SyncGrowing(c *Context, n int, id func(int) meeting.ID) {
	if cu.rows > 0 && n == cu.rows && c.LastEventIsLocal() { // counted from 1, so that an empty list is known too
		cu.Index = n - 1
	}
	cu.rows = n + 1
	cu.Sync(n, id)
}

// Clamp limits the cursor to a list of n rows.
func (cu *Cursor) Clamp(n int) { cu.Index = min(max(0, cu.Index), max(0, n-1)) }

// MoveActions returns the actions that move the cursor through a list of n
// rows.
func (cu *Cursor) MoveActions(c *Context, n int) []Action {
	step := func(key string, name lang.Text, by int) Action {
		return Action{Keys: []string{key}, Name: name, HideFromHelp: true, Do: func() request.Request {
			cu.Index += by
			cu.Clamp(n)
			return nil
		}}
	}
	page := max(1, c.H-4)
	return []Action{
		step("up", text.Up, -1), step("down", text.Down, 1), step("pgup", text.PageUp, -page),
		step("pgdown", text.PageDown, page),
		step("home", text.First, -n), step("end", text.Last, n),
	}
}

// ReorderActions returns the actions that move the selected row up or down by
// one in a list of n rows. body returns the event payload that puts the row
// before the given ID, or last if the ID is empty. [Cursor.Sync] then makes
// the cursor follow the row.
func (cu *Cursor) ReorderActions(
	c *Context, n int, id func(int) meeting.ID, body func(before meeting.ID) meeting.Body,
) []Action {
	move := func(key string, name lang.Text, by int) Action {
		before, ok := neighbour(n, cu.Index, by, id)
		a := c.RecordAction([]string{"ctrl+" + key, "shift+" + key}, name, body(before))
		a.RecordsAtOnce = false // a row goes on while the key is held down
		if !ok {
			a.DisabledReason = FixedReason(text.ErrEdge)
		}
		return a
	}
	return []Action{move("up", text.MoveUp, -1), move("down", text.MoveDown, 1)}
}

// neighbour gives the identity before which a row goes when it moves by one up or down.
func neighbour(n, at, by int, id func(int) meeting.ID) (before meeting.ID, ok bool) {
	switch {
	case at+by < 0 || at+by >= n:
		return "", false
	case by < 0:
		return id(at - 1), true
	case at+2 < n:
		return id(at + 2), true
	}
	return "", true
}
