package countview

import (
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/roomview"
)

// GrowthTime is how long a bar takes to reach its new length.
const GrowthTime = 100 * time.Millisecond

// A Transition is one moment in the animation of the bars from old totals to
// new ones. The zero Transition shows the new totals.
type Transition struct {
	from     []int   // previous votes in favour, in ballot paper order
	progress float64 // from 0 to 1
}

// barLength returns the length at which to draw bar i at this moment, in
// thousandths of a vote. The parameter "votes" is the total that the bar is
// growing towards.
func (t Transition) barLength(i, votes int) int {
	if i >= len(t.from) {
		return votes * 1000
	}
	return int(1000 * (float64(t.from[i]) + t.progress*float64(votes-t.from[i])))
}

// frameTime is the time between animation frames.
const frameTime = 50 * time.Millisecond

// FrameMsg is the message that requests the next animation frame.
type FrameMsg struct{}

// An Animation moves the bars from their previous totals to the current ones.
// It runs on wall-clock time.
type Animation struct {
	after   func(time.Duration, func(time.Time) tea.Msg) tea.Cmd // nil if animation is off
	running bool
	from    []int
	started time.Time
}

// NewAnimation returns an Animation that uses the given timer function to
// schedule its frames. Nothing is animated if that function is nil or if off is
// true.
func NewAnimation(off bool, after func(time.Duration, func(time.Time) tea.Msg) tea.Cmd) Animation {
	if off {
		after = nil
	}
	return Animation{after: after}
}

// Start begins animating between two snapshots of the totals, if they differ
// and belong to the same vote. It returns the command for the first frame, or
// nil if none is needed. Pass the wall-clock time, not the meeting's time.
func (a *Animation) Start(before, after Snapshot, now time.Time) tea.Cmd {
	a.from = nil
	if a.after == nil || before.Round == "" || before.Round != after.Round {
		return nil
	}
	a.started = now
	if before.votes != nil && after.votes != nil && !slices.Equal(before.votes, after.votes) {
		a.from = before.votes
	}
	if a.running || a.from == nil {
		return nil
	}
	return a.scheduleFrame()
}

func (a *Animation) scheduleFrame() tea.Cmd {
	a.running = true
	return a.after(frameTime, func(time.Time) tea.Msg { return FrameMsg{} })
}

// Step handles a FrameMsg. It returns the command for the next frame, or nil if
// the animation has finished.
func (a *Animation) Step(now time.Time) tea.Cmd {
	if _, done := a.TransitionAt(now); done {
		a.running = false
		return nil
	}
	return a.scheduleFrame()
}

// TransitionAt returns the state of the animation at the given time, and
// whether it has finished.
func (a *Animation) TransitionAt(now time.Time) (t Transition, done bool) {
	if elapsed := now.Sub(a.started); a.from != nil && elapsed < GrowthTime {
		return Transition{from: a.from, progress: float64(elapsed) / float64(GrowthTime)}, false
	}
	return Transition{}, true
}

// A Snapshot holds the totals of a vote at one moment.
type Snapshot struct {
	Round meeting.ID
	votes []int // in ballot paper order; nil while the totals are hidden
}

// TakeSnapshot returns the current totals of the vote id. It returns the zero
// Snapshot if there is no such vote.
func TakeSnapshot(m *meeting.Meeting, id meeting.ID) Snapshot {
	r := m.Pile(m.Round(id))
	if r == nil {
		return Snapshot{}
	}
	snapshot := Snapshot{Round: r.ID}
	if r.State != meeting.Open || roomview.TotalsHidden(r) {
		return snapshot
	}
	v, err := r.Count()
	if err != nil { // no ballot papers issued yet, or inconsistent totals
		return snapshot
	}
	for _, n := range v.Names {
		snapshot.votes = append(snapshot.votes, n.Agree)
	}
	return snapshot
}
