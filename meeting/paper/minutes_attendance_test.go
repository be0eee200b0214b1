package paper

import (
	"testing"
	"time"

	"thuky/meeting"
)

// A wrong line marked and put right at once is told by the record alone.
func TestWhoIsBackAtOnceHasNotLeft(t *testing.T) {
	at := time.Date(2026, 12, 22, 9, 0, 0, 0, time.UTC)
	for away, told := range map[time.Duration]int{20 * time.Second: 1, 5 * time.Minute: 3} {
		u := &meeting.Unit{Moves: []meeting.Move{
			{Status: meeting.Present, At: at},
			{Status: meeting.Left, At: at.Add(time.Hour)},
			{Status: meeting.Present, At: at.Add(time.Hour + away)},
		}}
		if got := stay(u); len(got) != told {
			t.Errorf("away for %v: %+v", away, got)
		}
	}
}
