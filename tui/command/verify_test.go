package command

import (
	"strings"
	"testing"
)

func TestVerify_FindsFingerprintInBook(t *testing.T) {
	const book = "../../data/handover/testdata/book.thuky"
	for _, c := range []struct {
		printed, want string
		matches       bool
	}{
		{"5 9926 71ed 2e73 8d44", "second\t", true},
		{"5 9926 71ed 2e73 8d45", "matches no meeting", false},
	} {
		var out strings.Builder
		status := Run([]string{"verify", "--lang", "en", book, "--fingerprint", c.printed}, &out, &out)
		if (status == exitOK) != c.matches || !strings.Contains(out.String(), c.want) {
			t.Errorf("%s: status %d, output %q", c.printed, status, &out)
		}
	}
}
