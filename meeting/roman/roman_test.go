package roman

import (
	"strings"
	"testing"
)

func TestFormat_SubtractsBeforeLargerDigit(t *testing.T) {
	for n, want := range map[int]string{0: "", 39: "xxxix", 40: "xl", 1994: "mcmxciv", 3999: "mmmcmxcix"} {
		if got := Format(n); got != want {
			t.Errorf("Format(%d) = %q, want %q", n, got, want)
		}
	}
}

func TestSeries_CountsFromOne(t *testing.T) {
	if got, want := strings.Join(Series(11), " "), "i ii iii iv v vi vii viii ix x xi"; got != want {
		t.Errorf("Series(11) = %q, want %q", got, want)
	}
}
