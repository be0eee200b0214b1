package markup

import (
	"strings"
	"testing"
)

func TestRomanNumeral_SubtractsBeforeLargerDigit(t *testing.T) {
	for n, want := range map[int]string{0: "", 39: "xxxix", 40: "xl", 1994: "mcmxciv", 3999: "mmmcmxcix"} {
		if got := RomanNumeral(n); got != want {
			t.Errorf("RomanNumeral(%d) = %q, want %q", n, got, want)
		}
	}
}

func TestRomanNumerals_CountsFromOne(t *testing.T) {
	if got, want := strings.Join(RomanNumerals(11), " "), "i ii iii iv v vi vii viii ix x xi"; got != want {
		t.Errorf("RomanNumerals(11) = %q, want %q", got, want)
	}
}
