package story

import "time"

// Clock is a fake clock that only moves when the test advances it.
type Watch struct {
	Passed time.Duration // time since StartTime
}

// Now returns the clock's current time.
func (c *Watch) Now() time.Time { return Start.Add(c.Passed) }

// Wait advances the clock by a number of seconds.
func (c *Watch) Wait(seconds int) { c.Moment(time.Duration(seconds) * time.Second) }

// WaitMinutes advances the clock by n minutes.
func (c *Watch) WaitMinutes(n int) { c.Wait(60 * n) }

// Advance moves the clock forward by d.
func (c *Watch) Moment(d time.Duration) { c.Passed += d }
