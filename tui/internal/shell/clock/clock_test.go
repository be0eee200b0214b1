package clock_test

import (
	"testing"
	"time"

	"thuky/meeting/lang"
	"thuky/tui/internal/shell/clock"
	"thuky/tui/internal/shell/shelltest"
	"thuky/tui/internal/widget"
)

func TestNow_NeverPrecedesLastEvent(t *testing.T) {
	system := shelltest.Now.Add(-time.Hour)
	c, f := clock.Clock{System: func() time.Time { return system }}, widget.Frame{Lang: lang.English}
	c.UpdateLag(shelltest.Meeting(t))
	system = system.Add(time.Minute)
	if got := c.Now().Sub(shelltest.Now).Round(time.Second); got != time.Minute || c.LagWarning(f) == "" {
		t.Errorf("%v have passed since the last event, and the warning is %q", got, c.LagWarning(f))
	}
	system = shelltest.Now.Add(time.Hour)
	c.UpdateLag(shelltest.Meeting(t))
	if !c.Now().Equal(system) || c.LagWarning(f) != "" {
		t.Errorf("once the clock is corrected, the time is %v", c.Now())
	}
}
