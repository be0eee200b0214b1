package rejection_test

import (
	"testing"

	"thuky/meeting/rejection"
)

func TestIs_TellsRejectionsFromNames(t *testing.T) {
	for line, want := range map[string]bool{
		"Re-open nominations": true, "R.O.N.": true, "RON (start again)": true, "NOTA / Không chọn ai": true,
		"None of the above": true, "Không bầu ai": true, "Đề cử lại": true,
		"Ron": false, "Nona Eves": false, "Khổng Ái": false, "Nobody else stood.": false, "": false,
	} {
		if got := rejection.Is(line); got != want {
			t.Errorf("Is(%q) = %v", line, got)
		}
	}
}
