package parse_test

import (
	"errors"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/parse/dates"
	"thuky/tui/internal/text"
)

// vietnam, the zero Locale, is that of a Vietnamese meeting.
var vietnam meeting.Locale

var today = time.Date(2020, 12, 18, 14, 7, 30, 0, meeting.Zone)

func TestParseDate_Formats(t *testing.T) {
	for in, want := range map[string]string{
		"":                     "",
		"31/3/2021":            "2021-03-31",
		"05/01/2021":           "2021-01-05",
		"5-1-2021":             "2021-01-05",
		"5.1.2021":             "2021-01-05",
		"2021-01-05":           "2021-01-05",
		"1/10/27":              "2027-10-01",
		"1.10.75":              "2075-10-01",
		"29/2/2024":            "2024-02-29",
		"31/12":                "2020-12-31",
		"18/12":                "2020-12-18", // today
		"17/12":                "2020-12-17", // overdue
		"7/11":                 "2020-11-07",
		"6/11":                 "2021-11-06",
		"15 tháng 12 năm 2021": "2021-12-15",
		"ngày 15 tháng 12":     "2020-12-15",
		"31/3":                 "2021-03-31",
	} {
		if got, err := dates.ParseDate(vietnam, in, today); err != nil || got != want {
			t.Errorf("%q is read as %q, %v; want %q", in, got, err, want)
		}
	}
	for _, in := range []string{"mai", "1/13/2021", "31", "31/3/21/1", "31/3/", " ", "٣١/٣"} {
		if got, err := dates.ParseDate(vietnam, in, today); !errors.Is(err, dates.ErrDay) {
			t.Errorf("%q is read as %q, %v", in, got, err)
		}
	}
}

// A date that does not exist is an error, while free text is a valid deadline.
func TestParseDueDate_RejectsImpossibleDates(t *testing.T) {
	british := meeting.Locale{Language: meeting.Britain}
	for _, c := range []struct {
		locale meeting.Locale
		input  string
	}{
		{vietnam, "30/2/2021"},
		{vietnam, "31/4"},
		{vietnam, "31 tháng 2 năm 2027"},
		{british, "31 February 2027"},
		{british, "31 Feb"},
		{british, "February 30, 2027"},
	} {
		if got, err := dates.ParseDueDate(c.locale, c.input, today); !errors.Is(err, dates.ErrNoDay) {
			t.Errorf("%q is read as %q, %v", c.input, got, err)
		}
	}
	if got, err := dates.DocumentDate(british, "31 Feb 2027", today); !errors.Is(err, dates.ErrNoDay) {
		t.Errorf("31 February is written as %q, %v", got, err)
	}
	for _, input := range []string{"Quý I năm 2021", "tháng 12 năm 2026", "trước ngày 15 tháng 1", ""} {
		if got, err := dates.ParseDueDate(vietnam, input, today); err != nil || got != input {
			t.Errorf("%q is read as %q, %v", input, got, err)
		}
	}
	got := text.DescribeDueDate(lang.Vietnamese, vietnam, "15/12", today)
	if got != "Thứ Ba, ngày 15 tháng 12 năm 2020 (đã qua)" {
		t.Error(got)
	}
	got = text.DescribeDueDate(lang.English, british, "31 March", today) +
		text.DescribeDueDate(lang.English, british, "soon", today)
	if got != "Wednesday, 31 March 2021" {
		t.Error(got)
	}
}

// If the current year has no 29 February, the next leap year is meant.
func TestParseDate_LeapDay(t *testing.T) {
	got, err := dates.ParseDate(vietnam, "29/2", time.Date(2022, 1, 10, 8, 0, 0, 0, meeting.Zone))
	if err != nil || got != "2024-02-29" {
		t.Errorf("29/2 is read as %s, %v", got, err)
	}
	got, err = dates.ParseDate(vietnam, "29/2", time.Date(2024, 1, 10, 8, 0, 0, 0, meeting.Zone))
	if err != nil || got != "2024-02-29" {
		t.Errorf("29/2 is read as %s, %v", got, err)
	}
}

func TestParseTime_Formats(t *testing.T) {
	for in, want := range map[string]string{
		"14:00":          "14:00:00",
		"14:5":           "14:05:00",
		"8:05":           "08:05:00",
		"14h05":          "14:05:00",
		"14h":            "14:00:00",
		"14H30":          "14:30:00",
		"14 giờ 5":       "14:05:00",
		"14 giờ":         "14:00:00",
		"14 giờ 30 phút": "14:30:00",
		"14g30":          "14:30:00",
		"14.30":          "14:30:00",
		"14:05:09":       "14:05:09",
		"14":             "14:00:00",
		"0:00":           "00:00:00",
		" 9 : 15 ":       "09:15:00",
	} {
		got, err := dates.ParseTime(vietnam, in, today)
		if err != nil || got.In(meeting.Zone).Format(time.DateTime) != "2020-12-18 "+want {
			t.Errorf("%q is read as %v, %v; want %s", in, got, err, want)
		}
	}
	for _, in := range []string{"", "24:00", "25:00", "14:60", "hai giờ", "14:00:60", "-1:00", "14:00 chiều"} {
		if got, err := dates.ParseTime(vietnam, in, today); !errors.Is(err, dates.ErrHour) {
			t.Errorf("%q is read as %v, %v", in, got, err)
		}
	}
}

// The date is taken in the meeting's time zone, whatever the zone of near is.
func TestParseTime_UsesMeetingTimeZone(t *testing.T) {
	near := time.Date(2020, 12, 17, 23, 30, 0, 0, time.UTC) // 06:30 on the 18th in Vietnam
	got, err := dates.ParseTime(vietnam, "6:00", near)
	if err != nil || !got.Equal(time.Date(2020, 12, 17, 23, 0, 0, 0, time.UTC)) {
		t.Errorf("%v, %v", got, err)
	}
}

// A parsed date, once formatted, parses to the same date.
func FuzzParseDate(f *testing.F) {
	for _, s := range []string{"31/3", "31/3/2021", "29/2", "0001-01-01", "1.1.1", ""} {
		f.Add(s, int64(0))
	}
	f.Fuzz(func(t *testing.T, s string, after int64) {
		now := today.Add(time.Duration(after) % (50 * 365 * 24 * time.Hour))
		day, err := dates.ParseDate(vietnam, s, now)
		if err != nil {
			return
		}
		if again, err := dates.ParseDate(vietnam, text.FormatISODate(vietnam, day), now); err != nil || again != day {
			t.Errorf("%q is %q, and %q is %q, %v", s, day, text.FormatISODate(vietnam, day), again, err)
		}
	})
}

func FuzzParseTime(f *testing.F) {
	for _, s := range []string{"14:00", "14h05", "14 giờ 5", "7", "", "23:59:59"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		at, err := dates.ParseTime(vietnam, s, today)
		if err != nil {
			return
		}
		if y, m, d := at.In(meeting.Zone).Date(); y != 2020 || m != 12 || d != 18 {
			t.Errorf("%q is on another day: %v", s, at)
		}
		again, err := dates.ParseTime(vietnam, at.In(meeting.Zone).Format("15:04:05"), today)
		if err != nil || !again.Equal(at) {
			t.Errorf("%q is %v and then %v, %v", s, at, again, err)
		}
	})
}

// A time and a date parse in either order, with the usual separators, in the
// format of the meeting's country. A date with the year first parses in every
// locale.
func TestParseDateTime_EachLocale(t *testing.T) {
	london := meeting.Locale{Language: meeting.Britain}
	boston := meeting.Locale{Language: meeting.America, Offset: -5 * 60}
	want := time.Date(2026, 4, 3, 19, 30, 0, 0, time.UTC)
	for _, c := range []struct {
		locale meeting.Locale
		inputs []string
	}{
		{
			vietnam,
			[]string{
				"2:30 4/4/2026", "02:30 04/04/2026", "2h30 4-4-2026", "4/4/2026 2 giờ 30",
				"2 giờ 30 phút, ngày 4.4.2026", "2026-04-04 02:30",
			},
		},
		{london, []string{"19:30 3/4/2026", "7.30 pm 3 April 2026", "3 Apr 2026, 7:30pm", "2026-04-03 19:30"}},
		{
			boston,
			[]string{
				"2:30 pm 4/3/2026", "14:30 04/03/2026", "April 3, 2026, 2:30 p.m.", "2:30 PM Apr 3 2026",
				"2026-04-03 14:30",
			},
		},
	} {
		for _, s := range append(c.inputs, text.FormatDateTime(c.locale, want)) {
			if got, err := dates.ParseDateTimeNear(c.locale, s, time.Time{}); err != nil || !got.Equal(want) {
				t.Errorf("%s: %q is read as %v, %v", c.locale.Language, s, got, err)
			}
		}
	}
	for _, s := range []string{"", "Tuesday 6", "noon 3/4/2026", "13 pm 3/4/2026"} {
		if got, err := dates.ParseDateTimeNear(london, s, time.Time{}); !errors.Is(err, dates.ErrStart) {
			t.Errorf("%q is read as %v, %v", s, got, err)
		}
	}
	if got, err := dates.ParseDateTimeNear(london, "31/4/2026 19:30", time.Time{}); !errors.Is(err, dates.ErrNoDay) {
		t.Errorf("it is read as %v, %v", got, err)
	}
	for s, moment := range map[string]string{
		"8 am": "08:00 2026-04-03", "4/5/2026": "14:30 2026-04-05", "9:15 am 4/5/2026": "09:15 2026-04-05",
		"8h 12/23": "08:00 2026-12-23", "2h chieu 12/26": "14:00 2026-12-26", "7h30 tối": "19:30 2026-04-03",
		"1/9, 7 pm": "19:00 2027-01-09", "4/5": "14:30 2026-04-05",
	} { // missing parts come from want
		got, err := dates.ParseDateTimeNear(boston, s, want)
		if err != nil || got.Format("15:04 2006-01-02") != moment {
			t.Errorf("%q is read as %v, %v", s, got, err)
		}
	}
	day, err := dates.ParseDate(boston, "4/3", want)
	if err != nil || day != "2026-04-03" || text.FormatISODate(boston, day) != "Apr 3, 2026" {
		t.Errorf("4/3 is %s, %v", day, err)
	}
	got := text.FormatLongDate(lang.English, london, want) +
		text.FormatLongDate(lang.English, boston, want) +
		text.FormatLongDate(lang.Vietnamese, vietnam, want)
	if got != "3 April 2026April 3, 2026ngày 04 tháng 4 năm 2026" {
		t.Error(got)
	}
}

func TestParseUTCOffset_Formats(t *testing.T) {
	const invalid = -1
	for s, want := range map[string]int{
		"+07:00": 420, "7": 420, "+7": 420, "-5": -300, "−05:30": -330, "+0530": 330,
		"UTC+7": 420, "GMT -3": -180, "0": 0,
		"UTC": invalid, "": invalid, "+15": invalid, "+7:60": invalid, "+7:0:0": invalid, "Hanoi": invalid,
	} {
		got, err := dates.ParseUTCOffset(s)
		if err != nil {
			got = invalid
		}
		if got != want || (err == nil && want == invalid) {
			t.Errorf("%q is read as %d, %v", s, got, err)
		}
	}
}

func TestParseDateTime_AcceptsJoiningWords(t *testing.T) {
	locale := meeting.Locale{Language: meeting.Britain}
	for _, s := range []string{"23 February 2027 at 6.30pm", "6.30 pm on 23/2/2027", "23/2/2027 lúc 18h30"} {
		got, err := dates.ParseDateTimeNear(locale, s, time.Time{})
		if err != nil || got.Format("2006-01-02 15:04") != "2027-02-23 18:30" {
			t.Errorf("ParseDateTime(%q) = %v, %v", s, got, err)
		}
	}
}

func TestParseTime_WithoutSeparatorOrWithZone(t *testing.T) {
	eastern := meeting.Locale{Language: meeting.America, Offset: -5 * 60}
	for _, in := range []string{"730PM", "730 p.m.", "7:30 PM EST", "0730pm (est)", "12/18/2020 730pm EST"} {
		got, err := dates.ParseCorrectedTime(eastern, in, today)
		if err != nil || text.FormatTime(eastern, got) != "7:30 pm" {
			t.Errorf("%q is read as %v, %v", in, got, err)
		}
	}
	for in, want := range map[string]error{
		"7:30 PM PST": dates.ErrOtherZone, "12/18/2020 7pm EDT": dates.ErrOtherZone,
		"2020": dates.ErrHour, "790pm": dates.ErrHour, "EST": dates.ErrHour,
	} {
		if got, err := dates.ParseCorrectedTime(eastern, in, today); !errors.Is(err, want) {
			t.Errorf("%q is read as %v, %v; want %v", in, got, err, want)
		}
	}
}

func TestParse_EveryReaderAcceptsTheSameDates(t *testing.T) {
	locale := meeting.Locale{Language: meeting.Britain}
	for s, want := range map[string]string{
		"Tuesday 6th April": "2021-04-06", "Tues. the 6th of Apr. 2021": "2021-04-06", "Sept 1st, 2021": "2021-09-01",
		"6-Apr-21": "2021-04-06", "Thứ Ba, ngày 6/4": "2021-04-06", "thứ 3 (06/4/2021)": "2021-04-06",
		"Friday": "2020-12-25", "Chủ nhật": "2020-12-20",
	} {
		due, _ := dates.ParseDueDate(locale, s, today)
		next, _ := dates.ParseNextDate(locale, s, today)
		timed, _ := dates.ParseNextDate(locale, s+" at 7.30pm", today)
		start, _ := dates.ParseDateTimeNear(locale, s, today)
		for i, got := range []string{due, next.Date, timed.Date, start.Format(time.DateOnly)} {
			if got != want {
				t.Errorf("reader %d reads %q as %q, want %s", i, s, got, want)
			}
		}
	}
	if got, err := dates.ParsePastDate(locale, "Monday", today); err != nil || got.Day() != 14 {
		t.Errorf("the last Monday is %v, %v", got, err)
	}
}

func TestParseCorrectedTime_TakesHalfOfDayFromMeeting(t *testing.T) {
	locale := meeting.Locale{Language: meeting.Britain}
	for _, c := range []struct{ near, typed, want string }{
		{"19:30", "7.35", "18 19:35"},
		{"19:30", "10", "18 22:00"},
		{"19:30", "18 Dec 7.35", "18 19:35"},
		{"19:30", "7.35 am", "18 07:35"},
		{"19:30", "07:35", "18 07:35"},
		{"07:30", "7.35", "18 07:35"},
		{"06:05", "5h55", "18 05:55"},
		{"07:30", "5.00", "18 17:00"},
		{"09:00", "4.30", "18 16:30"},
		{"14:00", "8:05", "18 08:05"},
		{"23:00", "12.15", "19 00:15"},
		{"23:00", "1:00", "19 01:00"},
	} {
		near, _ := dates.ParseTime(locale, c.near, today)
		if got, err := dates.ParseCorrectedTime(locale, c.typed, near); err != nil || got.Format("2 15:04") != c.want {
			t.Errorf("%q near %s is read as %v, %v; want %s", c.typed, c.near, got, err, c.want)
		}
	}
}

func TestFindStart_ReadsOnlyClearDatesAndTimes(t *testing.T) {
	now := time.Date(2026, time.December, 28, 10, 0, 0, 0, time.UTC)
	for line, want := range map[string]string{
		"held in Room 2 on Tuesday 10th November at 7.30pm": "2026-11-10 19:30",
		"8 giờ 30 phút, ngày 07 tháng 12 năm 2026.":         "2026-12-07 08:30",
		"từ 8h00-9h30, 07-12-2026":                          "2026-12-07 08:00",
		"November 10, 2026, 7:00 p.m.":                      "2026-11-10 19:00",
		"10 Nov 2026, 7.10 to 9 pm":                         "2026-11-10 19:10",
		"2 January, 7.30":                                   "2027-01-02 ",
		"19.30":                                             " 19:30",
		"tháng 12/2026, tầng 2":                             " ",
		"7h30":                                              " 07:30",
		"2h30":                                              " ",
		"last Tuesday":                                      " ",
		"02 ngày, 14 và 15/01/2027":                         "2027-01-14 ",
		"từ ngày 14 đến ngày 16 tháng 1 năm 2027": "2027-01-14 ",
		"14th and 15th January 2027":              "2027-01-14 ",
	} {
		if got := dates.FindStart(meeting.Locale{}, line, now); got.Date+" "+got.Time != want {
			t.Errorf("%q gives %+v, want %q", line, got, want)
		}
	}
}

func TestFindStart_InventsNoMorningMeeting(t *testing.T) {
	for line, want := range map[string]string{
		"at 7:30": "", "7:30 - 9:15": "", "from 7:30 until 9 pm": "", "at 10-12 Mill Lane": "",
		"at 8-10 Mill Lane, 7 pm": "19:00", "7:30 - 9 am": "07:30", "07:30": "07:30", "10:00": "10:00",
	} {
		if got := dates.FindStart(meeting.Locale{Language: meeting.Britain}, line, today); got.Time != want {
			t.Errorf("%q gives %+v, want %q", line, got, want)
		}
	}
}

func TestParseNextDate_KeepsDayAndBareHourApart(t *testing.T) {
	for _, s := range []string{"6 April at 10", "on 6 April, 10", "April 6 at 10", "10 on April 6", "6/4 at 10"} {
		got, err := dates.ParseNextDate(meeting.Locale{Language: meeting.Britain}, s, today)
		if err != nil || got != (meeting.NextDate{Date: "2021-04-06", Time: "10:00"}) {
			t.Errorf("%q is read as %+v, %v", s, got, err)
		}
	}
}

func TestParseNextDate_StartsAtNightOnlyIfTold(t *testing.T) {
	for typed, want := range map[string]string{"5:30": "17:30", "5:30 am": "05:30", "05:30": "05:30"} {
		got, err := dates.ParseNextDate(meeting.Locale{Language: meeting.Britain}, "November 16th at "+typed, today)
		if err != nil || got.Time != want {
			t.Errorf("%q is read as %+v, %v", typed, got, err)
		}
	}
}
