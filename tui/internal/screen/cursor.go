package screen

import (
	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
)

// cursor is a place in a list. A screen brings it back to its row when the record has changed; keys and drawing only read it.
type cursor struct {
	at   int
	rows int // when it was looked at last; none before the first time
	anchor
}

// anchor keeps a place in a list on what stands there, wherever others move that.
type anchor struct {
	place int // when it was looked at last
	of    meeting.ID
}

func (a *anchor) hold(at *int, n int, id func(int) meeting.ID) {
	if *at == a.place && (*at >= n || id(*at) != a.of) { // else the hand has left it, or it stands where it stood
		for i := range n {
			if id(i) == a.of {
				*at = i
				break
			}
		}
	}
	if *at = min(max(0, *at), max(0, n-1)); *at < n {
		*a = anchor{*at, id(*at)}
	}
}

// stay keeps the cursor on its row among n.
func (cu *cursor) stay(n int, id func(int) meeting.ID) { cu.hold(&cu.at, n, id) }

// grow is stay for a list that grows at its end: what has just been added here is under the cursor.
func (cu *cursor) grow(c *Context, n int, id func(int) meeting.ID) {
	if cu.rows > 0 && n == cu.rows && c.justHere() { // counted from 1, so that an empty list is known too
		cu.at = n - 1
	}
	cu.rows = n + 1
	cu.stay(n, id)
}

// within keeps the cursor among n rows that nobody moves.
func (cu *cursor) within(n int) { cu.at = min(max(0, cu.at), max(0, n-1)) }

// justHere reports whether what was recorded last was recorded at this machine.
func (c *Context) justHere() bool {
	_, machine := c.M.Head().EnteredBy()
	return machine == c.Machine
}

// moves are the keys that move a cursor over n rows.
func (cu *cursor) moves(c *Context, n int) []Action {
	step := func(key string, name lang.Text, by int) Action {
		return Action{Keys: []string{key}, Name: name, Quiet: true, Do: func() tea.Msg {
			cu.at += by
			cu.within(n)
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

// reorder are the keys that move the row under the cursor among n rows, up or down by one, and the cursor with it: see stay. body
// puts it before another, or last.
func (cu *cursor) reorder(
	c *Context, n int, id func(int) meeting.ID, body func(before meeting.ID) meeting.Body,
) []Action {
	move := func(key string, name lang.Text, by int) Action {
		before, ok := neighbour(n, cu.at, by, id)
		a := c.record([]string{"ctrl+" + key, "shift+" + key}, name, body(before))
		a.Decides = false // a row goes on while the key is held down
		if !ok {
			a.Why = Because(text.ErrEdge)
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
