package label_test

import (
	"testing"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/parse/label"
)

func TestDue_DayThatHasJustPassedNeedsYearOrLabel(t *testing.T) {
	day := time.Date(2030, 12, 18, 14, 0, 0, 0, meeting.Zone)
	for words, want := range map[string]string{
		"Cleo to send next year's report by 15 November.":   "",
		"Cy to file the return that was due on 4 December.": "",
		"Gửi báo cáo trước ngày 17/12":                      "",
		"Cleo to report by 18 December":                     "2030-12-18",
		"Cleo to report by 15 October":                      "2031-10-15",
		"Cleo to report by 15 November 2030":                "2030-11-15",
		"Cleo to report (due: 15 November)":                 "2030-11-15",
		"Cleo to paint (due: 15 November if dry)":           "2030-11-15",
	} {
		if got := label.Due(meeting.Locale{}, words, day); got != want {
			t.Errorf("%q gives %q, want %q", words, got, want)
		}
	}
}
