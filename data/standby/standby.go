// Package standby has a second place follow the record of the running meeting, for another computer to go on from. It knows only
// when to write: what is written, and where, is given to it.
package standby

import (
	"cmp"
	"sync"
	"time"
)

// Copy is what is kept there. It is written beside everything else: nobody waits for it but who closes it.
type Copy struct {
	closing, ended chan struct{}
	changed        chan struct{} // signals that queued has been set

	mu      sync.Mutex
	missing time.Time // the oldest change in a write that has failed or is under way
	queued  time.Time // the oldest change since the last write began
}

// Keep begins a copy. changes is closed at the next change; write writes what is missing, and busy is for how long that kept the
// processor.
func Keep(changes func() <-chan struct{}, write func() (busy time.Duration, err error)) *Copy {
	c := &Copy{closing: make(chan struct{}), ended: make(chan struct{}), changed: make(chan struct{}, 1)}
	go c.watch(changes(), changes)
	go c.run(write)
	return c
}

// MaxLag is how far a copy may fall behind before Behind reports it.
const MaxLag = 2 * time.Second

// Behind returns the time of the oldest change that the copy lacks. It returns
// the zero time unless that change is more than MaxLag old.
func (c *Copy) Behind() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	if since := cmp.Or(c.missing, c.queued); time.Since(since) > MaxLag {
		return since
	}
	return time.Time{}
}

// Close writes what is missing, and waits for that no longer than a few seconds. It says since when something still is, or zero.
func (c *Copy) Close() time.Time {
	const patience = 5 * time.Second
	close(c.closing)
	select {
	case <-c.ended:
	case <-time.After(patience):
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.missing
}

// watch notes the time of each change. It has its own goroutine, so that a
// change made during a slow write counts from when it was made.
func (c *Copy) watch(next <-chan struct{}, changes func() <-chan struct{}) {
	for {
		select {
		case <-next:
		case <-c.closing:
			return
		}
		next = changes() // before the signal, so that no change goes unnoticed
		c.mu.Lock()
		c.queued = cmp.Or(c.queued, time.Now())
		c.mu.Unlock()
		select {
		case c.changed <- struct{}{}:
		default:
		}
	}
}

func (c *Copy) run(write func() (busy time.Duration, err error)) {
	const again, rest = 2 * time.Second, 9 // a tenth of the time is for writing
	defer close(c.ended)
	for last := false; ; {
		c.mu.Lock()
		c.missing, c.queued = cmp.Or(c.missing, c.queued, time.Now()), time.Time{}
		c.mu.Unlock()
		busy, err := write()
		if err == nil {
			c.mu.Lock()
			c.missing = time.Time{}
			c.mu.Unlock()
		}
		if last {
			return
		}
		select {
		case <-time.After(rest * busy):
		case <-c.closing:
		}
		select {
		case <-c.changed:
		case <-time.After(again):
		case <-c.closing:
			last = true
		}
	}
}

// Look has the second place looked at, and waits for that no longer than a few seconds: a stick may hang.
func Look(files func() []string) (found []string, answered bool) {
	const patience = 3 * time.Second
	done := make(chan []string, 1)
	go func() { done <- files() }()
	select {
	case found = <-done:
		return found, true
	case <-time.After(patience):
		return nil, false
	}
}
