package demo

import (
	"time"

	"thuky/meeting"
)

// Clock returns a simulated clock for the demo meeting m. It starts five
// minutes before the meeting's planned start, or at its last event if that is
// later. It advances at the same rate as the real clock that is passed in.
func Clock(m *meeting.Meeting, now func() time.Time) func() time.Time {
	start := m.Info.Start.Add(-5 * time.Minute)
	if last := m.Head().At; last.After(start) {
		start = last
	}
	begun := now()
	return func() time.Time { return start.Add(now().Sub(begun)) }
}
