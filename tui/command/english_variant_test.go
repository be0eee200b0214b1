package command

import (
	"testing"
	"time"

	"thuky/meeting"
)

func TestEnglishVariant_FollowsLocaleAndZone(t *testing.T) {
	utc := time.Date(2026, time.March, 12, 12, 0, 0, 0, time.UTC)
	london := utc.In(time.FixedZone("GMT", 0))
	for _, c := range []struct {
		locale string
		now    time.Time
		want   meeting.Language
	}{
		{"en_GB.UTF-8", utc.In(time.FixedZone("EST", -5*3600)), meeting.Britain},
		{"en_US.UTF-8", utc, meeting.America},
		{"en-US", london, ""},
		{"C", utc, ""},
	} {
		if got := englishVariant(c.locale, c.now); got != c.want {
			t.Errorf("%s at %v: got %q, want %q", c.locale, c.now, got, c.want)
		}
	}
}
