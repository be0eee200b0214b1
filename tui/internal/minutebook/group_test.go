package minutebook

import "testing"

func TestSeriesKey_IgnoresDatesButNotNames(t *testing.T) {
	for titles, want := range map[[2]string]bool{
		{"Committee, 12th May 2026", "Committee"}: true,
		{"Board Q3", "Board Q4"}:                  true,
		{"U14 committee", "U16 committee"}:        false,
	} {
		if got := seriesKey(titles[0]) == seriesKey(titles[1]); got != want {
			t.Errorf("%q are one series: %v", titles, got)
		}
	}
}
