package countview

import (
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/roomview"
)

// Growth is how long a bar takes to grow.
const Growth = 100 * time.Millisecond

// Motion is a picture on its way from one state to the next. The zero Motion stands still.
type Motion struct {
	from []int   // agreements before, in ballot order
	part float64 // how far the bars have come, from 0 to 1
}

// agree is how long a bar is drawn, in thousandths of an agreement.
func (g Motion) agree(i, agree int) int {
	if i >= len(g.from) {
		return agree * 1000
	}
	return int(1000 * (float64(g.from[i]) + g.part*float64(agree-g.from[i])))
}

// frameTime is how long a frame of a motion stands.
const frameTime = 50 * time.Millisecond

// Frame asks for the next frame of an animation.
type Frame struct{}

// Animation remembers what was drawn before, and moves the picture on from it, frame by frame, on a clock of the day.
type Animation struct {
	after   func(time.Duration, func(time.Time) tea.Msg) tea.Cmd // nil: nothing moves
	running bool
	from    []int
	begun   time.Time
}

// NewAnimation makes one that asks for its frames by after; where that is nil, or it is off, nothing moves.
func NewAnimation(off bool, after func(time.Duration, func(time.Time) tea.Msg) tea.Cmd) Animation {
	if off {
		after = nil
	}
	return Animation{after: after}
}

// Turn begins the motion from what a round came to before to what it comes to now, if there is anything to move. now is the time
// of day, not the meeting's.
func (a *Animation) Turn(before, after Standing, now time.Time) tea.Cmd {
	a.from = nil
	if a.after == nil || before.Round == "" || before.Round != after.Round {
		return nil
	}
	a.begun = now
	if before.agree != nil && after.agree != nil && !slices.Equal(before.agree, after.agree) {
		a.from = before.agree
	}
	if a.running || a.from == nil {
		return nil
	}
	return a.next()
}

func (a *Animation) next() tea.Cmd {
	a.running = true
	return a.after(frameTime, func(time.Time) tea.Msg { return Frame{} })
}

// Go goes on with the next frame, until the picture stands.
func (a *Animation) Go(now time.Time) tea.Cmd {
	if _, done := a.At(now); done {
		a.running = false
		return nil
	}
	return a.next()
}

// At is the motion at a time; done says that the picture stands still from then on.
func (a *Animation) At(now time.Time) (m Motion, done bool) {
	if gone := now.Sub(a.begun); a.from != nil && gone < Growth {
		return Motion{from: a.from, part: float64(gone) / float64(Growth)}, false
	}
	return Motion{}, true
}

// Standing is what a round comes to at a moment.
type Standing struct {
	Round meeting.ID
	agree []int // in ballot order; nil while the hall must not see them
}

// Look takes down what a round of a meeting comes to; without a round, nothing.
func Look(m *meeting.Meeting, id meeting.ID) Standing {
	r := m.Pile(m.Round(id))
	if r == nil {
		return Standing{}
	}
	c := Standing{Round: r.ID}
	if r.State != meeting.Open || roomview.Hidden(r) {
		return c
	}
	v, err := r.Count()
	if err != nil { // papers not issued yet, or totals that do not add up: there is nothing to draw
		return c
	}
	for _, n := range v.Names {
		c.agree = append(c.agree, n.Agree)
	}
	return c
}
