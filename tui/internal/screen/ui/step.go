package ui

import (
	"slices"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/widget/request"
)

// A Step is a row of the running item, as the next-step key sees it.
type Step struct {
	ID       string          // stays the same while the row lasts
	Business meeting.PlanRow // zero unless the agenda lists the row
	State    StepState
	IsNext   bool // the next-step key performs this row
	// IsOpenVote is true if the step continues an open vote. The next-step key takes such
	// a step before its turn, but it is drawn in the row of its Business, if it has any.
	IsOpenVote bool
	Elections  []meeting.ID // those that the open vote decides; they need no other row
	// Action performs the row's next stage, and is named after it. It is zero if the row is idle.
	Action Action
	// Pass moves past the row. It is nil if the later rows need this one.
	Pass request.Request
}

// A StepState says how far a [Step] has come.
type StepState int

// The states of a step.
const (
	StepIdle   StepState = iota // planned business that is finished, or waits for another row
	StepReady                   // unfinished
	StepPassed                  // the secretary has moved past it; its action reopens it
	StepDone                    // a slide or the like that has been shown
)

// LastEventButText returns the sequence number of the last event of m that is not an edit of the minutes.
func LastEventButText(m *meeting.Meeting) uint64 {
	for _, s := range slices.Backward(m.Trail()) {
		if _, isText := s.Body.(meeting.MinutesEdited); !isText {
			return s.Event.Seq
		}
	}
	return 0
}

// LooksLike reports whether s and other are drawn alike.
func (s Step) LooksLike(other Step) bool {
	return s.Business == other.Business && s.State == other.State && s.Action.Label() == other.Action.Label()
}

// PlannedSteps returns an idle step for each piece of business under the running item of m.
func PlannedSteps(m *meeting.Meeting) (steps []Step) {
	for _, p := range m.BusinessUnder(m.RunningItem()) {
		steps = append(steps, Step{Business: p})
	}
	return steps
}

// LastBegunItem returns the item under which the steps are listed: the running item of m, or else the
// item that ran last. It returns "" if none has begun.
func LastBegunItem(m *meeting.Meeting) (item meeting.ID) {
	if it := m.RunningItem(); it != nil {
		return it.ID
	}
	var latest time.Time
	for _, it := range m.Items {
		if n := len(it.Spans); n > 0 && !it.Spans[n-1].From.Before(latest) {
			item, latest = it.ID, it.Spans[n-1].From
		}
	}
	return item
}
