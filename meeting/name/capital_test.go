package name

import (
	"strings"
	"testing"
)

func TestCapitalise_ChangesOnlyFirstLetter(t *testing.T) {
	for s, want := range map[string]string{"": "", "đơn vị": "Đơn vị", "an AGM": "An AGM", "3 seats": "3 seats"} {
		if got := Capitalise(s); got != want {
			t.Errorf("Capitalise(%q) = %q, want %q", s, got, want)
		}
	}
}

func TestAreCapitalised_NeedsCapitalInEveryWord(t *testing.T) {
	for s, want := range map[string]bool{"": true, "Đỗ Thị Ánh": true, "Ann de Wit": false, "Flat 3": false} {
		if got := AreCapitalised(strings.Fields(s)); got != want {
			t.Errorf("AreCapitalised(%q) = %v, want %v", s, got, want)
		}
	}
}

func TestIsUpper_AgreesWithToUpper(t *testing.T) {
	for _, s := range []string{"", "2027", "UBND TỈNH", "UBND tỉnh", "Đ/C", "đ", "STRAßE"} {
		if got, want := IsUpper(s), s == strings.ToUpper(s); got != want {
			t.Errorf("IsUpper(%q) = %v, want %v", s, got, want)
		}
	}
}
