package terms

import (
	"testing"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

func TestFormatPercent_HasNoTrailingZero(t *testing.T) {
	for share, want := range map[tally.Share]string{"87,50": "87,5%", "70": "70%", "100": "100%", "0,01": "0,01%"} {
		if got := FormatPercent(lang.Vietnamese, tally.NameResult{Percent: share}); got != want {
			t.Errorf("formatPercent(%q) = %q, want %q", share, got, want)
		}
	}
}
