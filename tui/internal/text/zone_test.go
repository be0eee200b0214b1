package text

import (
	"testing"

	"thuky/meeting/lang"
)

// A clock is found by a part of its name that no other has, and is named where it tells the same time in summer and in winter.
func TestAClockIsKnownByItsName(t *testing.T) {
	for said, want := range map[string]string{
		"chicago":  "America/Chicago",
		"New York": "America/New_York",
		"pacific":  "America/Los_Angeles",
		"viet nam": "Asia/Ho_Chi_Minh",
		"Vietnam":  "Asia/Ho_Chi_Minh",
		"utc":      "UTC",
		"an":       "",
		"time":     "",
		"Boston":   "",
		"+07:00":   "",
		"-5":       "",
		"":         "",
	} {
		got := ""
		if zone := ZoneNamed(said); zone != nil {
			got = zone.String()
		}
		if got != want {
			t.Errorf("%q is %q", said, got)
		}
	}
	for _, named := range Zones(lang.English) {
		if ZoneNamed(named) == nil {
			t.Errorf("%s is not found by its own name", named)
		}
	}
}
