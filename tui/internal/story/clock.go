package story

import "time"

// Clock is a fake clock that only moves when the test advances it.
type Clock struct {
	Elapsed time.Duration // time since StartTime
}

// Now returns the clock's current time.
func (c *Clock) Now() time.Time { return StartTime.Add(c.Elapsed) }

// Wait advances the clock by a number of seconds.
func (c *Clock) Wait(seconds int) { c.Advance(time.Duration(seconds) * time.Second) }

// WaitMinutes advances the clock by n minutes.
func (c *Clock) WaitMinutes(n int) { c.Wait(60 * n) }

// Advance moves the clock forward by d.
func (c *Clock) Advance(d time.Duration) { c.Elapsed += d }
