package capital

import (
	"strings"
	"testing"
)

func TestFirst_ChangesOnlyFirstLetter(t *testing.T) {
	for s, want := range map[string]string{"": "", "đơn vị": "Đơn vị", "an AGM": "An AGM", "3 seats": "3 seats"} {
		if got := First(s); got != want {
			t.Errorf("First(%q) = %q, want %q", s, got, want)
		}
	}
}

func TestStartsEach_NeedsCapitalInEveryWord(t *testing.T) {
	for s, want := range map[string]bool{"": true, "Đỗ Thị Ánh": true, "Ann de Wit": false, "Flat 3": false} {
		if got := StartsEach(strings.Fields(s)); got != want {
			t.Errorf("StartsEach(%q) = %v, want %v", s, got, want)
		}
	}
}
