package minutes

import (
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/paper/internal/attendance"
)

func TestDescribeAuthorisation(t *testing.T) {
	const paper = "Giấy ủy quyền số "
	for in, want := range map[string]string{
		"12/GUQ ngày 20/11/2026":               paper + "12/GUQ ngày 20 tháng 11 năm 2026",
		"số 12/GUQ, ngày 5/1/2026.":            paper + "12/GUQ ngày 05 tháng 01 năm 2026",
		"Số: 12":                               paper + "12",
		"12/GUQ-STP ngày 20 tháng 11 năm 2026": paper + "12/GUQ-STP ngày 20 tháng 11 năm 2026",
		"Giấy ủy quyền số 12 ngày 20/11/2026":  "Giấy ủy quyền số 12 ngày 20/11/2026",
		"Công văn 15/CV ngày 20/11/2026":       "Công văn 15/CV ngày 20/11/2026",
		"văn bản số 3":                         "văn bản số 3",
		"20 đồng chí":                          "20 đồng chí",
		"số hiệu khác":                         "số hiệu khác",
		"lời của Giám đốc":                     "lời của Giám đốc",
		"12/GUQ ngày 31/02/2026":               paper + "12/GUQ ngày 31/02/2026",
		"SỐ 12/GUQ":                            paper + "12/GUQ",
	} {
		for _, l := range []meeting.Locale{{}, {Language: meeting.Vietnam, Offset: -8 * 60}} {
			w := newWriter(&meeting.Meeting{Info: meeting.Info{Locale: l}})
			if got := w.describeAuthorisation(in); got != want {
				t.Errorf("%q is %q", in, got)
			}
		}
	}
}

// TestArrivalsAndDepartures_IgnoresBriefAbsence checks that a departure that is undone
// at once stays in the record but not in the minutes.
func TestArrivalsAndDepartures_IgnoresBriefAbsence(t *testing.T) {
	at := time.Date(2026, 12, 22, 9, 0, 0, 0, time.UTC)
	for away, want := range map[time.Duration]int{20 * time.Second: 1, 5 * time.Minute: 3} {
		u := &meeting.Unit{Moves: []meeting.Move{
			{Status: meeting.Present, At: at},
			{Status: meeting.Left, At: at.Add(time.Hour)},
			{Status: meeting.Present, At: at.Add(time.Hour + away)},
		}}
		if got := attendance.ArrivalsAndDepartures(&meeting.Meeting{}, u); len(got) != want {
			t.Errorf("away for %v: %+v", away, got)
		}
	}
}
