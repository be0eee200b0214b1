package shell_test

import (
	"testing"
	"time"

	"thuky/meeting/lang"
	"thuky/tui/internal/shell/saving"
	"thuky/tui/internal/widget"
)

func TestNow_NeverPrecedesLastEvent(t *testing.T) {
	system := eventTime.Add(-time.Hour)
	c, f := saving.Clock{System: func() time.Time { return system }}, widget.Frame{Lang: lang.English}
	c.UpdateLag(newMeeting(t))
	system = system.Add(time.Minute)
	if got := c.Now().Sub(eventTime).Round(time.Second); got != time.Minute || c.LagWarning(f) == "" {
		t.Errorf("%v have passed since the last event, and the warning is %q", got, c.LagWarning(f))
	}
	system = eventTime.Add(time.Hour)
	c.UpdateLag(newMeeting(t))
	if !c.Now().Equal(system) || c.LagWarning(f) != "" {
		t.Errorf("once the clock is corrected, the time is %v", c.Now())
	}
}
