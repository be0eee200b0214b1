package prose

import (
	"testing"
	"time"

	"thuky/meeting"
)

func TestFormatDateTime_Vietnamese(t *testing.T) {
	for _, c := range []struct {
		at   time.Time
		want string
	}{
		{time.Date(2024, 1, 5, 7, 5, 0, 0, meeting.Zone), "07 giờ 05, ngày 05 tháng 01 năm 2024"},
		{time.Date(2024, 2, 29, 23, 59, 0, 0, meeting.Zone), "23 giờ 59, ngày 29 tháng 02 năm 2024"},
		{time.Date(2024, 3, 10, 14, 0, 0, 0, meeting.Zone), "14 giờ 00, ngày 10 tháng 3 năm 2024"},
		{time.Date(2020, 12, 18, 7, 0, 0, 0, time.UTC), "14 giờ 00, ngày 18 tháng 12 năm 2020"},
		{time.Date(2020, 12, 31, 17, 0, 0, 0, time.UTC), "00 giờ 00, ngày 01 tháng 01 năm 2021"},
	} {
		if got := (Formatter{}).FormatDateTime(c.at); got != c.want {
			t.Errorf("formatDateTime(%v) = %q, want %q", c.at, got, c.want)
		}
	}
}

func TestFormatClock_English(t *testing.T) {
	for hour, want := range map[int][2]string{
		0:  {"12.05 am", "12:05 a.m."},
		12: {"12.05 pm", "12:05 p.m."},
		19: {"7.05 pm", "7:05 p.m."},
	} {
		at := time.Date(2026, time.March, 3, hour, 5, 0, 0, time.UTC)
		for i, l := range []meeting.Language{meeting.Britain, meeting.America} {
			if got := (Formatter{Locale: meeting.LocaleAt(l, at)}).FormatClock(at); got != want[i] {
				t.Errorf("%s: %s, want %s", l, got, want[i])
			}
		}
	}
	noon := time.Date(2026, time.March, 3, 12, 0, 0, 0, time.UTC)
	british := Formatter{Locale: meeting.LocaleAt(meeting.Britain, noon)}
	if got := british.FormatClock(noon); got != "12 noon" {
		t.Errorf("noon is %s", got)
	}
}

func TestFormatter_FormatsCountsAndDurations(t *testing.T) {
	for n, want := range map[int]string{0: "0", 1: "01", 9: "09", 10: "10", 123: "123"} {
		if got := (Formatter{}).FormatCount(n); got != want {
			t.Errorf("formatCount(%d) = %q, want %q", n, got, want)
		}
	}
	for d, want := range map[time.Duration]string{
		time.Minute:              "01 phút",
		5 * time.Minute:          "05 phút",
		90 * time.Second:         "01 phút 30 giây",
		61400 * time.Millisecond: "01 phút 01 giây",
		75 * time.Minute:         "75 phút",
	} {
		if got := (Formatter{}).FormatDuration(d); got != want {
			t.Errorf("formatDuration(%v) = %q, want %q", d, got, want)
		}
	}
}
