package demo

import (
	"time"

	"thuky/meeting"
)

// Clock returns a clock that runs on the day of the demo meeting m, at the same
// rate as now. It starts five minutes before the planned start, or at the last
// event of m if that is later.
func Clock(m *meeting.Meeting, now func() time.Time) func() time.Time {
	start := m.Info.Start.Add(-5 * time.Minute)
	if last := m.Head().At; last.After(start) {
		start = last
	}
	begun := now()
	return func() time.Time { return start.Add(now().Sub(begun)) }
}
