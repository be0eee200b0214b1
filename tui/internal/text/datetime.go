package text

import (
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
	"thuky/tui/internal/parse/dates"
)

// Times and dates are shown in the meeting's time zone and in its country's
// format. Package dates reads them.

// FormatTime formats the time of day of t: "14:05", or "2:05 pm" in an American
// meeting.
func FormatTime(locale meeting.Locale, t time.Time) string {
	return t.In(locale.Zone()).Format(dates.TimeLayout(locale))
}

// TimeWidth returns the maximum width in cells of a result of FormatTime.
func TimeWidth(locale meeting.Locale) int {
	if locale.American() {
		return len("12:00 pm")
	}
	return len("12:00")
}

// FormatDate formats the date of t in a form that package dates reads:
// "31/03/2021" in a Vietnamese meeting, "31 Mar 2021" in a British one and "Mar
// 31, 2021" in an American one.
func FormatDate(locale meeting.Locale, t time.Time) string {
	return t.In(locale.Zone()).Format(dates.DateLayout(locale))
}

// DateWidth returns the maximum width in cells of a result of FormatDate.
func DateWidth(locale meeting.Locale) int {
	return len(time.Date(2020, time.December, 18, 0, 0, 0, 0, time.UTC).Format(dates.DateLayout(locale)))
}

// FormatISODate formats a YYYY-MM-DD date for the locale. It returns s
// unchanged if s does not parse.
func FormatISODate(locale meeting.Locale, s string) string {
	t, err := time.Parse(time.DateOnly, s)
	if err != nil {
		return s
	}
	return t.Format(dates.DateLayout(locale))
}

// FormatDateTime formats the date and time of t in a form that package dates
// reads: "19:30 ngày 12/03/2026" or "12 Mar 2026, 19:30".
func FormatDateTime(locale meeting.Locale, t time.Time) string {
	return t.In(locale.Zone()).Format(dates.DateTimeLayout(locale))
}

// FormatSchedule formats the day on which a meeting starts and its hours, in the
// language l: "Thu 12 Mar 2026, 19:30–20:30" or "Thứ Năm, 12/03/2026,
// 19:30–20:30". It omits an end that is not after the start, and one that a
// time alone cannot give, because the meeting goes on the next day.
func FormatSchedule(l lang.Lang, locale meeting.Locale, start, end time.Time) string {
	start = start.In(locale.Zone())
	day := start.Format("Mon 2 Jan 2006")
	if l == lang.Vietnamese {
		day = dates.Weekdays[start.Weekday()].In(l) + ", " + start.Format("02/01/2006")
	} else if locale.American() {
		day = start.Format("Mon, Jan 2, 2006")
	}
	day += ", " + FormatTime(locale, start)
	const longestNight = 12 * time.Hour
	spansDays := FormatDate(locale, end) != FormatDate(locale, start) && end.Sub(start) > longestNight
	if !end.After(start) || spansDays {
		return day
	}
	return day + "–" + FormatTime(locale, end)
}

// FormatLongDate formats t with the month in words, as documents do: "ngày 18
// tháng 12 năm 2020", "18 December 2020" or "December 18, 2020".
func FormatLongDate(l lang.Lang, locale meeting.Locale, t time.Time) string {
	if l != locale.Lang() { // the display language differs from the meeting's
		other := map[lang.Lang]meeting.Language{lang.Vietnamese: meeting.Vietnam, lang.English: meeting.Britain}[l]
		locale = meeting.LocaleAt(other, t.In(locale.Zone()))
	}
	return prose.Day(locale, t)
}

// FormatDateWithWeekday is like FormatLongDate, with the weekday first:
// "Friday, 18 December 2020".
func FormatDateWithWeekday(l lang.Lang, locale meeting.Locale, t time.Time) string {
	return dates.Weekdays[t.In(locale.Zone()).Weekday()].In(l) + ", " + FormatLongDate(l, locale, t)
}

// DescribeDueDate shows how the deadline s is understood: its date and weekday,
// and whether it has passed. It returns "" if s is not a date.
func DescribeDueDate(l lang.Lang, locale meeting.Locale, s string, now time.Time) string {
	day, err := dates.ParseDate(locale, s, now)
	t, dayErr := time.ParseInLocation(time.DateOnly, day, locale.Zone())
	if err != nil || dayErr != nil {
		return ""
	}
	description := FormatDateWithWeekday(l, locale, t)
	if day < now.In(locale.Zone()).Format(time.DateOnly) {
		description += lang.Text{" (đã qua)", " (in the past)"}.In(l)
	}
	return description
}

// FormatUTCOffset returns the offset of t's time zone from UTC, such as
// "+07:00".
func FormatUTCOffset(t time.Time) string { return t.Format("-07:00") }

// A period of which only one end is known.
var (
	FromTime  = lang.Text{"Từ %s", "From %s"}
	UntilTime = lang.Text{"Đến %s", "Until %s"}
)
