package ui

import "thuky/meeting"

// A Memo holds a value that is derived from a meeting, until its record changes. The zero value is empty.
type Memo[T any] struct {
	meeting *meeting.Meeting
	head    meeting.Hash
	value   T
}

// Of returns derive(m), which it calls only if m has changed. The caller must not modify the result.
func (c *Memo[T]) Of(m *meeting.Meeting, derive func(*meeting.Meeting) T) T {
	if head := m.Head().Hash; c.meeting != m || c.head != head {
		*c = Memo[T]{m, head, derive(m)}
	}
	return c.value
}
