package dates_test

import (
	"testing"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/parse/dates"
)

func TestReplaceNamedDay_GivesStart(t *testing.T) {
	locale, now := meeting.Locale{}, time.Date(2027, time.January, 31, 9, 0, 0, 0, meeting.Zone)
	for typed, want := range map[string]string{
		"today 15:00": "01-31 15:00", "Today at 7.30pm": "01-31 19:30", "tonight 7.30": "01-31 19:30",
		"7pm, tomorrow": "02-01 19:00", "tomorrow": "02-01 09:00", "14h hôm nay": "01-31 14:00",
		"8 giờ sáng ngày mai": "02-01 08:00", "ngay mai 14h30": "02-01 14:30", "7h tối nay": "01-31 19:00",
	} {
		start, err := dates.ParseDateTimeNear(locale, dates.ReplaceNamedDay(typed, now), now)
		if got := start.Format("01-02 15:04"); got != want || err != nil {
			t.Errorf("%q gives %s, %v; want %s", typed, got, err, want)
		}
	}
}

func TestReplaceNamedDay_LeavesOtherWords(t *testing.T) {
	for _, typed := range []string{"", "Friday 19:00", "a week today", "the day after tomorrow", "sau ngày mai"} {
		if got := dates.ReplaceNamedDay(typed, time.Now()); got != typed {
			t.Errorf("%q gives %q", typed, got)
		}
	}
}
