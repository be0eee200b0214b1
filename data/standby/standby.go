// Package standby has a second place follow the record of the running meeting, for another computer to go on from. It knows only
// when to write: what is written, and where, is given to it.
package standby

import (
	"sync/atomic"
	"time"
)

// Copy is what is kept there. It is written beside everything else: nobody waits for it but who closes it.
type Copy struct {
	closing, ended chan struct{}
	missing        atomic.Pointer[time.Time] // since when something is; nil where nothing is
}

// Keep begins a copy. changes is closed at the next change; write writes what is missing, and busy is for how long that kept the
// processor.
func Keep(changes func() <-chan struct{}, write func() (busy time.Duration, err error)) *Copy {
	c := &Copy{closing: make(chan struct{}), ended: make(chan struct{})}
	go c.run(changes, write)
	return c
}

// Behind is since when something is missing, where that is more than a moment; else zero.
func (c *Copy) Behind() time.Time {
	const moment = 5 * time.Second
	if since := c.missing.Load(); since != nil && time.Since(*since) > moment {
		return *since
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
	if since := c.missing.Load(); since != nil {
		return *since
	}
	return time.Time{}
}

func (c *Copy) run(changes func() <-chan struct{}, write func() (busy time.Duration, err error)) {
	const again, rest = 2 * time.Second, 9 // a tenth of the time is for writing
	defer close(c.ended)
	for last := false; ; {
		changed, begun := changes(), time.Now() // before looking, so that nothing happens between looking and waiting
		c.missing.CompareAndSwap(nil, &begun)
		busy, err := write()
		if err == nil {
			c.missing.Store(nil)
		}
		if last {
			return
		}
		select {
		case <-time.After(rest * busy):
		case <-c.closing:
		}
		select {
		case <-changed:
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
