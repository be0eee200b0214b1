package roomview

import (
	"time"

	"thuky/meeting"
)

// PageTime is how long each page of a long list is shown.
const PageTime = 8 * time.Second

// A PageTimer records when the current picture appeared. A picture with several
// pages cycles through them from that time.
type PageTimer struct {
	Since   time.Time
	scene   Scene
	text    string
	lastSeq uint64 // number of the last event
}

// Update restarts the timer if the scene or its text has changed, or if an
// event was recorded. Events during a count do not restart it.
func (t *PageTimer) Update(m *meeting.Meeting, choice Choice, now time.Time) {
	next := PageTimer{now, choice.VisibleScene(m), choice.Text, m.Head().Seq}
	if next.scene.Kind == Count { // ballot papers arrive faster than pages turn
		next.lastSeq = t.lastSeq
	}
	next.Since = t.Since
	if next != *t || t.Since.IsZero() {
		next.Since = now
		*t = next
	}
}

// Turn returns how many times a list would have turned its page by now.
func (t *PageTimer) Turn(now time.Time) int { return int(now.Sub(t.Since) / PageTime) }
