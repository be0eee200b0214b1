// Package standby schedules the writes that keep a copy of the running meeting
// in the second backup location, so that another computer can take over.
//
// [Keep] starts a [Copy] in the background. The package only decides when to
// write; the caller supplies the function that does it. It imports only the
// standard library.
package standby

import (
	"cmp"
	"sync"
	"time"
)

// A Copy keeps a spare copy of a database up to date, by calling a write
// function in the background after each change. Only Close ever waits for a
// write.
type Copy struct {
	closing, ended chan struct{}
	changed        chan struct{} // signals that queued has been set

	mu        sync.Mutex
	unwritten time.Time // the oldest change in a write that has failed or is under way
	queued    time.Time // the oldest change since the last write began
}

// Keep starts updating a spare copy of a database in the background.
//
// The first function must return a channel that is closed when the database
// next changes. The second must bring the copy up to date, and return the
// processor time that it used. It is called at once, after each change, and
// every two seconds when idle.
func Keep(changes func() <-chan struct{}, write func() (busy time.Duration, err error)) *Copy {
	c := &Copy{closing: make(chan struct{}), ended: make(chan struct{}), changed: make(chan struct{}, 1)}
	go c.watchChanges(changes(), changes)
	go c.writeLoop(write)
	return c
}

// MaxLag is how far a copy may fall behind before Behind reports it.
const MaxLag = 2 * time.Second

// Behind returns the time of the oldest change that the copy lacks. It returns
// the zero time unless that change is more than MaxLag old.
func (c *Copy) Behind() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	if since := cmp.Or(c.unwritten, c.queued); time.Since(since) > MaxLag {
		return since
	}
	return time.Time{}
}

// Close makes a final write and waits up to five seconds for it. It returns the
// time of the oldest change that the copy still lacks, or the zero time if it
// is up to date.
func (c *Copy) Close() time.Time {
	const timeout = 5 * time.Second
	close(c.closing)
	select {
	case <-c.ended:
	case <-time.After(timeout):
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.unwritten
}

// watchChanges notes the time of each change. It has its own goroutine, so that a
// change made during a slow write counts from when it was made.
func (c *Copy) watchChanges(next <-chan struct{}, changes func() <-chan struct{}) {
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

// writeLoop calls write until the Copy is closed, and once more after that.
func (c *Copy) writeLoop(write func() (busy time.Duration, err error)) {
	const idleInterval = 2 * time.Second
	const restFactor = 9 // resting nine times as long leaves a tenth of the time for writing
	defer close(c.ended)
	for last := false; ; {
		c.mu.Lock()
		c.unwritten, c.queued = cmp.Or(c.unwritten, c.queued, time.Now()), time.Time{}
		c.mu.Unlock()
		busy, err := write()
		if err == nil {
			c.mu.Lock()
			c.unwritten = time.Time{}
			c.mu.Unlock()
		}
		if last {
			return
		}
		select {
		case <-time.After(restFactor * busy):
		case <-c.closing:
		}
		select {
		case <-c.changed:
		case <-time.After(idleInterval):
		case <-c.closing:
			last = true
		}
	}
}

// Look runs a function that searches the second backup location, and returns
// its result. It waits at most three seconds, because a USB stick may hang. The
// boolean is false after a timeout.
func Look(files func() []string) (found []string, answered bool) {
	const timeout = 3 * time.Second
	done := make(chan []string, 1)
	go func() { done <- files() }()
	select {
	case found = <-done:
		return found, true
	case <-time.After(timeout):
		return nil, false
	}
}
