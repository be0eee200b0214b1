package minutes

import (
	"strings"
	"testing"
)

func TestCollapseRanges(t *testing.T) {
	if got := strings.Join(collapseRanges(strings.Fields("1 2 3 4 4a 5 6 8 9 10")), " "); got != "1–4 4a 5 6 8–10" {
		t.Error(got)
	}
}
