package text

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/paper"
)

// Times and dates are shown and typed in the meeting's time zone and in its
// country's format. The form 2021-03-31 is accepted in every locale.

// FormatTime formats the time of day of t: "14:05", or "2:05 pm" in an American
// meeting.
func FormatTime(locale meeting.Locale, t time.Time) string {
	if locale.American() {
		return t.In(locale.Zone()).Format("3:04 pm")
	}
	return t.In(locale.Zone()).Format("15:04")
}

// TimeWidth returns the maximum width in cells of a result of FormatTime.
func TimeWidth(locale meeting.Locale) int {
	if locale.American() {
		return len("12:00 pm")
	}
	return len("12:00")
}

// FormatDate formats the date of t in a form that ParseDate accepts:
// "31/03/2021" in a Vietnamese meeting, "31 Mar 2021" in a British one and "Mar
// 31, 2021" in an American one.
func FormatDate(locale meeting.Locale, t time.Time) string {
	return t.In(locale.Zone()).Format(dateLayout(locale))
}

// dateLayout returns the layout of a short date in the locale.
func dateLayout(locale meeting.Locale) string {
	switch {
	case locale.American():
		return "Jan 2, 2006"
	case locale.Lang() == lang.English:
		return "2 Jan 2006"
	}
	return "02/01/2006"
}

// DateWidth returns the maximum width in cells of a result of FormatDate.
func DateWidth(locale meeting.Locale) int {
	return len(time.Date(2020, time.December, 18, 0, 0, 0, 0, time.UTC).Format(dateLayout(locale)))
}

// FormatISODate formats a YYYY-MM-DD date for the locale. It returns s
// unchanged if s does not parse.
func FormatISODate(locale meeting.Locale, s string) string {
	t, err := time.Parse(time.DateOnly, s)
	if err != nil {
		return s
	}
	return t.Format(dateLayout(locale))
}

// FormatDateTime formats the date and time of t in a form that ParseDateTime
// accepts: "19:30 ngày 12/03/2026" or "12 Mar 2026, 19:30".
func FormatDateTime(locale meeting.Locale, t time.Time) string {
	if locale.Lang() == lang.Vietnamese {
		return FormatTime(locale, t) + " ngày " + FormatDate(locale, t)
	}
	return FormatDate(locale, t) + ", " + FormatTime(locale, t)
}

// FormatSchedule formats the day on which a meeting starts and its hours, in the
// language l: "Thu 12 Mar 2026, 19:30–20:30" or "Thứ Năm, 12/03/2026,
// 19:30–20:30".
func FormatSchedule(l lang.Lang, locale meeting.Locale, start, end time.Time) string {
	start = start.In(locale.Zone())
	day := start.Format("Mon 2 Jan 2006")
	if l == lang.Vietnamese {
		day = weekdays[start.Weekday()].In(l) + ", " + start.Format("02/01/2006")
	} else if locale.American() {
		day = start.Format("Mon, Jan 2, 2006")
	}
	return day + ", " + FormatTime(locale, start) + "–" + FormatTime(locale, end)
}

// FormatLongDate formats t with the month in words, as documents do: "ngày 18
// tháng 12 năm 2020", "18 December 2020" or "December 18, 2020".
func FormatLongDate(l lang.Lang, locale meeting.Locale, t time.Time) string {
	if l != locale.Lang() { // the display language differs from the meeting's
		other := map[lang.Lang]meeting.Language{lang.Vietnamese: meeting.Vietnam, lang.English: meeting.Britain}[l]
		locale = meeting.LocaleAt(other, t.In(locale.Zone()))
	}
	return paper.Day(locale, t)
}

// weekdays is indexed by time.Weekday.
var weekdays = [7]lang.Text{
	{"Chủ nhật", "Sunday"},
	{"Thứ Hai", "Monday"},
	{"Thứ Ba", "Tuesday"},
	{"Thứ Tư", "Wednesday"},
	{"Thứ Năm", "Thursday"},
	{"Thứ Sáu", "Friday"},
	{"Thứ Bảy", "Saturday"},
}

// FormatDateWithWeekday is like FormatLongDate, with the weekday first:
// "Friday, 18 December 2020".
func FormatDateWithWeekday(l lang.Lang, locale meeting.Locale, t time.Time) string {
	return weekdays[t.In(locale.Zone()).Weekday()].In(l) + ", " + FormatLongDate(l, locale, t)
}

// localDateLayout swaps the day and month of a day-first layout if the locale
// is American.
func localDateLayout(locale meeting.Locale, layout string) string {
	if !locale.American() {
		return layout
	}
	parts := strings.SplitN(layout, "/", 3)
	parts[0], parts[1] = parts[1], parts[0]
	return strings.Join(parts, "/")
}

// dateNormaliser converts the various separators in a typed date to one form.
var dateNormaliser = strings.NewReplacer("-", "/", ".", "/", ",", " ", "ngày ", "", " tháng ", "/", " năm ", "/")

// parseCalendarDate parses a date in numbers or words. A two-digit year is in
// this century. If yearOptional is true, a date without a year gets the year 0.
// The error is ErrNoDay for a date that does not exist, and ErrDay for text
// that is not a date.
func parseCalendarDate(locale meeting.Locale, s string, yearOptional bool) (time.Time, error) {
	short, layouts := []string{localDateLayout(locale, "2/1")}, []string{"2006/01/02"}
	if locale.Lang() == lang.English {
		short = append(short, "2 January", "January 2", "2 Jan", "Jan 2")
	}
	for _, l := range short {
		layouts = append(layouts, l+map[bool]string{true: "/2006", false: " 2006"}[strings.Contains(l, "/")])
	}
	layouts = append(layouts, short[0]+"/06")
	if yearOptional {
		layouts = append(layouts, short...)
	}
	normalised := strings.Join(strings.Fields(dateNormaliser.Replace(s)), " ")
	failure := parseErrorWithExample(locale, ErrDay, s)
	for _, l := range layouts {
		t, err := time.ParseInLocation(l, normalised, locale.Zone())
		if err == nil {
			if strings.HasSuffix(l, "/06") && t.Year() < 2000 {
				t = t.AddDate(100, 0, 0)
			}
			return t, nil
		}
		if parseErr, ok := errors.AsType[*time.ParseError](err); ok && parseErr.Message == ": day out of range" {
			failure = &meeting.Refusal{Why: ErrNoDay, Details: []any{s}}
		}
	}
	return time.Time{}, failure
}

// DocumentDate rewrites a typed date as documents write it: "5/12/2020" becomes
// "05 tháng 12 năm 2020". Other words are returned unchanged. It returns an
// error for numbers that are not a date, and for a date that does not exist.
//
// A document usually precedes the meeting that cites it, so a date without a
// year is the latest such date up to six weeks after meetingDay.
func DocumentDate(locale meeting.Locale, s string, meetingDay time.Time) (string, error) {
	isoDate, err := ParseDate(locale, s, meetingDay.AddDate(-1, 0, 2*recentDays))
	if isoDate == "" {
		return acceptFreeText(s, err)
	}
	t, err := time.ParseInLocation(time.DateOnly, isoDate, locale.Zone())
	return strings.TrimPrefix(FormatLongDate(locale.Lang(), locale, t), "ngày "), err
}

// acceptFreeText decides whether text that failed to parse as a date can be
// kept as free text. It returns s, unless s has only digits and separators or
// names a date that does not exist; then it returns an error. parseErr is the
// error from parsing s.
func acceptFreeText(s string, parseErr error) (string, error) {
	if s != "" && (errors.Is(parseErr, ErrNoDay) || strings.Trim(s, "0123456789/-. ") == "") {
		return "", parseErr
	}
	return s, nil
}

// recentDays is how many days in the past a date without a year may be.
const recentDays = 6 * 7

// ParseDate parses a date such as "31/3/2021" or "31/3" and returns it as
// YYYY-MM-DD. Without a year, it picks the next such date, or the previous one
// if that was within the last six weeks. It returns "" for empty input.
func ParseDate(locale meeting.Locale, s string, now time.Time) (string, error) {
	if s == "" {
		return "", nil
	}
	t, err := parseCalendarDate(locale, s, true)
	switch {
	case err != nil:
		return "", err
	case t.Year() != 0:
		return t.Format(time.DateOnly), nil
	}
	from := now.In(locale.Zone()).AddDate(0, 0, -recentDays)
	for year := from.Year(); ; year++ { // 29 February occurs within eight years
		day := time.Date(year, t.Month(), t.Day(), 0, 0, 0, 0, locale.Zone())
		if day.Day() == t.Day() && day.After(from) {
			return day.Format(time.DateOnly), nil
		}
	}
}

// ParseDueDate parses a deadline: either a date, as ParseDate does, or free
// text such as "first quarter of 2021".
func ParseDueDate(locale meeting.Locale, s string, now time.Time) (string, error) {
	day, err := ParseDate(locale, s, now)
	if err != nil {
		return acceptFreeText(s, err)
	}
	return day, nil
}

// DescribeDueDate shows how the deadline s is understood: its date and weekday,
// and whether it has passed. It returns "" if s is not a date.
func DescribeDueDate(l lang.Lang, locale meeting.Locale, s string, now time.Time) string {
	day, err := ParseDate(locale, s, now)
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

// timeNormaliser converts the various ways of typing a time of day to one form.
var timeNormaliser = strings.NewReplacer(
	"a.m.", "am", "p.m.", "pm",
	"sáng", "am", "sang", "am", "chiều", "pm", "chieu", "pm", "tối", "pm", "toi", "pm",
	"giờ", ":", "h", ":", "g", ":", ".", ":", " ", "", "phút", "",
)

// unseparatedTime matches a time such as "730pm". Without "am" or "pm", such
// digits could be a year.
var unseparatedTime = lazy.Regexp(`^\s*(\d\d?)(\d\d)(\s*[ap]\.?m)`)

// parseTimeOfDay parses a time such as "14:00", "14h05", "14 giờ 5" or "2.05
// pm".
func parseTimeOfDay(s string) (time.Time, bool) {
	s = unseparatedTime().ReplaceAllString(strings.ToLower(s), "$1:$2$3")
	s = strings.TrimSuffix(timeNormaliser.Replace(s), ":")
	s = strings.NewReplacer(":a", "a", ":p", "p").Replace(s)
	for _, layout := range []string{"15:4", "15:4:5", "15", "3:4pm", "3pm"} {
		if t, err := time.Parse(layout, s); err == nil {
			return t, true
		}
	}
	return time.Time{}, false
}

// ParseTime parses a time of day. It takes the date from the reference time,
// near.
func ParseTime(locale meeting.Locale, s string, near time.Time) (time.Time, error) {
	s, err := trimTimeZoneSuffix(locale, s)
	if err != nil {
		return time.Time{}, err
	}
	t, ok := parseTimeOfDay(s)
	if !ok {
		return time.Time{}, parseErrorWithExample(locale, ErrHour, s)
	}
	near = near.In(locale.Zone())
	return time.Date(near.Year(), near.Month(), near.Day(), t.Hour(), t.Minute(), t.Second(), 0, locale.Zone()), nil
}

// ParseCorrectedTime parses the user's correction of a recorded time. A time
// without a date keeps the original date, unless it is within six hours of the
// original time on the other side of midnight. Dates are read as by
// [ParseDateTimeNear].
func ParseCorrectedTime(locale meeting.Locale, s string, original time.Time) (time.Time, error) {
	const window = 6 * time.Hour
	t, hourErr := ParseTime(locale, s, original)
	if hourErr == nil {
		for _, days := range []int{-1, 1} {
			if other := t.AddDate(0, 0, days); other.Sub(original).Abs() <= window {
				return other, nil
			}
		}
		return t, nil
	}
	t, err := ParseDateTimeNear(locale, s, original)
	if err != nil && !strings.ContainsAny(s, "/-") && !errors.Is(err, ErrNoDay) {
		return t, hourErr // no date was typed
	}
	return t, err
}

// ParseDateTime parses a time and a date in either order, such as "14:00
// 18/12/2020", "8h30 18-12-2020" or "18/12/2020 8 giờ 30".
func ParseDateTime(locale meeting.Locale, s string) (time.Time, error) {
	s, err := trimTimeZoneSuffix(locale, s)
	if err != nil {
		return time.Time{}, err
	}
	words, failure := dateTimeWords(s), parseErrorWithExample(locale, ErrStart, s)
	for i := range words {
		first, last := strings.Join(words[:i], " "), strings.Join(words[i:], " ")
		for _, parts := range [][2]string{{first, last}, {last, first}} {
			hour, isHour := parseTimeOfDay(parts[0])
			day, dayErr := parseCalendarDate(locale, parts[1], false)
			if isHour && errors.Is(dayErr, ErrNoDay) {
				failure = dayErr
			}
			if isHour && dayErr == nil {
				return day.Add(time.Duration(hour.Hour())*time.Hour + time.Duration(hour.Minute())*time.Minute), nil
			}
		}
	}
	return time.Time{}, failure
}

// dateTimeWords splits a typed date and time into words. It drops commas and
// the words that join the two, such as "at".
func dateTimeWords(s string) []string {
	return slices.DeleteFunc(strings.Fields(strings.ReplaceAll(s, ",", " ")), func(word string) bool {
		return slices.Contains([]string{"at", "on", "lúc", "luc"}, strings.ToLower(word))
	})
}

// ParseDateTimeNear is like ParseDateTime, but accepts a time alone or a date
// alone. It takes the missing part from the reference time, near. A date
// without a year is completed as by ParseDate.
func ParseDateTimeNear(locale meeting.Locale, s string, near time.Time) (time.Time, error) {
	s, err := trimTimeZoneSuffix(locale, s)
	if err != nil {
		return time.Time{}, err
	}
	t, err := ParseDateTime(locale, s)
	if err == nil {
		return t, nil
	}
	if hour, hourErr := ParseTime(locale, s, near); hourErr == nil {
		return hour, nil
	}
	words := dateTimeWords(s)
	for i := range words {
		first, last := strings.Join(words[:i], " "), strings.Join(words[i:], " ")
		for _, parts := range [][2]string{{first, last}, {last, first}} {
			isoDate, _ := ParseDate(locale, parts[1], near) // empty if this is not a date
			day, dayErr := time.ParseInLocation(time.DateOnly, isoDate, locale.Zone())
			typedTime := cmp.Or(parts[0], near.In(locale.Zone()).Format("15:04"))
			if hour, hourErr := ParseTime(locale, typedTime, day); dayErr == nil && hourErr == nil {
				return hour, nil
			}
		}
	}
	return t, err
}

// parseErrorWithExample returns an error for the input s that includes an
// example of the locale's format.
func parseErrorWithExample(locale meeting.Locale, cause error, s string) error {
	_, day, _ := strings.Cut(DateExample(locale, 2021), ", ")
	hour := FormatTime(locale, time.Date(2020, time.December, 18, 14, 0, 0, 0, locale.Zone()))
	examples := map[error]string{ErrDay: day, ErrHour: hour, ErrStart: DateTimeExample(locale)}
	return &meeting.Refusal{Why: cause, Details: []any{s, examples[cause]}}
}

// DateTimeExample returns a sample time and date in the locale's format.
func DateTimeExample(locale meeting.Locale) string {
	return FormatDateTime(locale, time.Date(2020, time.December, 18, 14, 0, 0, 0, locale.Zone()))
}

// DateExample returns a sample date in the locale's format, without and with
// the given year.
func DateExample(locale meeting.Locale, year int) string {
	day := time.Date(year, time.March, 31, 0, 0, 0, 0, locale.Zone())
	return day.Format(localDateLayout(locale, "2/1")) + ", " + day.Format(localDateLayout(locale, "2/1/2006"))
}

// FormatUTCOffset returns the offset of t's time zone from UTC, such as
// "+07:00".
func FormatUTCOffset(t time.Time) string { return t.Format("-07:00") }

// ParseUTCOffset parses an offset such as "+07:00", "-5" or "UTC+5:30" and
// returns it in minutes.
func ParseUTCOffset(s string) (int, error) {
	offset := strings.TrimLeft(strings.ToUpper(strings.ReplaceAll(s, " ", "")), "UTCGM")
	hours, minutes, _ := strings.Cut(strings.TrimLeft(offset, "+-−"), ":")
	if len(hours) == 4 && minutes == "" {
		hours, minutes = hours[:2], hours[2:]
	}
	h, err := strconv.Atoi(hours)
	m, minutesErr := strconv.Atoi("0" + minutes)
	const maxHours = 14 // no time zone is further from UTC
	outOfRange := h < 0 || h > maxHours || m > 59
	if err != nil || minutesErr != nil || outOfRange {
		return 0, lang.Errorf(nil, lang.Text{
			"“%s” không phải là múi giờ. Hãy nhập như Việt Nam hoặc +07:00.",
			"“%s” is not a time zone. Enter one such as New York or +01:00.",
		}, s)
	}
	if strings.HasPrefix(offset, "-") || strings.HasPrefix(offset, "−") {
		return -60*h - m, nil
	}
	return 60*h + m, nil
}
