package text

import (
	"cmp"
	"errors"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// Hours and days are shown and typed in a meeting's own time, as its country writes them. A day typed as 2021-03-31 is
// read everywhere.

// Hour shows a time of day: "14:05", in an American meeting "2:05 pm".
func Hour(in meeting.Locale, t time.Time) string {
	if in.American() {
		return t.In(in.Zone()).Format("3:04 pm")
	}
	return t.In(in.Zone()).Format("15:04")
}

// HourWidth is how many cells an hour may take.
func HourWidth(in meeting.Locale) int {
	if in.American() {
		return len("12:00 pm")
	}
	return len("12:00")
}

// Day shows a date in figures: "31/03/2021", in an American meeting "03/31/2021".
func Day(in meeting.Locale, t time.Time) string {
	return t.In(in.Zone()).Format(figures(in, "02/01/2006"))
}

// DayKept shows a date that is kept as 2006-01-02; what is none stays as it is.
func DayKept(in meeting.Locale, s string) string {
	t, err := time.Parse(time.DateOnly, s)
	if err != nil {
		return s
	}
	return t.Format(figures(in, "02/01/2006"))
}

// Moment shows an hour with its date, in a form that ReadMoment reads.
func Moment(in meeting.Locale, t time.Time) string { return Hour(in, t) + " " + Day(in, t) }

// Date writes a day in words, as papers do: "ngày 18 tháng 12 năm 2020", "18 December 2020", "December 18, 2020".
func Date(l lang.Lang, in meeting.Locale, t time.Time) string {
	if l != in.Lang() { // a window that was told to speak another language than its meeting
		other := map[lang.Lang]meeting.Language{lang.Vietnamese: meeting.Vietnam, lang.English: meeting.Britain}[l]
		in = meeting.LocaleAt(other, t.In(in.Zone()))
	}
	return paper.Day(in, t)
}

// weekdays are in the order of time.Weekday.
var weekdays = [7]lang.Text{
	{"Chủ nhật", "Sunday"},
	{"Thứ Hai", "Monday"},
	{"Thứ Ba", "Tuesday"},
	{"Thứ Tư", "Wednesday"},
	{"Thứ Năm", "Thursday"},
	{"Thứ Sáu", "Friday"},
	{"Thứ Bảy", "Saturday"},
}

// Weekday writes a day in words after its weekday: "Thứ Sáu, ngày 18 tháng 12 năm 2020".
func Weekday(l lang.Lang, in meeting.Locale, t time.Time) string {
	return weekdays[t.In(in.Zone()).Weekday()].In(l) + ", " + Date(l, in, t)
}

// figures puts the month of a layout that begins with the day first, where that is the custom.
func figures(in meeting.Locale, layout string) string {
	if !in.American() {
		return layout
	}
	parts := strings.SplitN(layout, "/", 3)
	parts[0], parts[1] = parts[1], parts[0]
	return strings.Join(parts, "/")
}

// dayMarks make one form of what parts the figures of a date, or its words.
var dayMarks = strings.NewReplacer("-", "/", ".", "/", ",", " ", "ngày ", "", " tháng ", "/", " năm ", "/")

// readDay reads a date in figures or words; a year of two figures is this century's. Where the year need not be said, it is 0 without one. ErrNoDay is for a day that no
// calendar has, ErrDay for what is no date at all.
func readDay(in meeting.Locale, s string, yearless bool) (time.Time, error) {
	short, layouts := []string{figures(in, "2/1")}, []string{"2006/01/02"}
	if in.Lang() == lang.English {
		short = append(short, "2 January", "January 2", "2 Jan", "Jan 2")
	}
	for _, l := range short {
		layouts = append(layouts, l+map[bool]string{true: "/2006", false: " 2006"}[strings.Contains(l, "/")])
	}
	if layouts = append(layouts, short[0]+"/06"); yearless {
		layouts = append(layouts, short...)
	}
	said, why := strings.Join(strings.Fields(dayMarks.Replace(s)), " "), unread(in, ErrDay, s)
	for _, l := range layouts {
		t, err := time.ParseInLocation(l, said, in.Zone())
		if err == nil {
			if strings.HasSuffix(l, "/06") && t.Year() < 2000 {
				t = t.AddDate(100, 0, 0)
			}
			return t, nil
		}
		if wrong, ok := errors.AsType[*time.ParseError](err); ok && wrong.Message == ": day out of range" {
			why = &meeting.Refusal{Why: ErrNoDay, Details: []any{s}}
		}
	}
	return time.Time{}, why
}

// PaperDay writes a date that was typed the way papers do: "5/12/2020" is "05 tháng 12 năm 2020". Anything else stays as it
// was typed. The error is for figures that are no day, and for a day that there is not.
func PaperDay(in meeting.Locale, s string) (string, error) {
	t, err := readDay(in, s, false)
	if err == nil {
		return strings.TrimPrefix(Date(in.Lang(), in, t), "ngày "), nil
	}
	return inWords(s, err)
}

// inWords is what was typed where a day is asked for, and is none: words are taken as they stand, but for those of a day that there
// is not.
func inWords(s string, why error) (string, error) {
	if s != "" && (errors.Is(why, ErrNoDay) || strings.Trim(s, "0123456789/-. ") == "") {
		return "", why
	}
	return s, nil
}

// ReadDay reads "31/3/2021" or "31/3" into 2006-01-02. Without a year it is the next such day, or the last one where that was a few
// weeks ago. Empty stays empty.
func ReadDay(in meeting.Locale, s string, now time.Time) (string, error) {
	const recent = 6 * 7 // days
	if s == "" {
		return "", nil
	}
	t, err := readDay(in, s, true)
	switch {
	case err != nil:
		return "", err
	case t.Year() != 0:
		return t.Format(time.DateOnly), nil
	}
	from := now.In(in.Zone()).AddDate(0, 0, -recent)
	for year := from.Year(); ; year++ { // 29/2 comes within eight years
		day := time.Date(year, t.Month(), t.Day(), 0, 0, 0, 0, in.Zone())
		if day.Day() == t.Day() && day.After(from) {
			return day.Format(time.DateOnly), nil
		}
	}
}

// ReadDue reads until when something is to be done: a day, or words such as "Quý I năm 2021".
func ReadDue(in meeting.Locale, s string, now time.Time) (string, error) {
	day, err := ReadDay(in, s, now)
	if err != nil {
		return inWords(s, err)
	}
	return day, nil
}

// Due says which day was understood, with its weekday, and that it has passed; empty where that is none.
func Due(l lang.Lang, in meeting.Locale, s string, now time.Time) string {
	day, err := ReadDay(in, s, now)
	t, notDay := time.ParseInLocation(time.DateOnly, day, in.Zone())
	if err != nil || notDay != nil {
		return ""
	}
	said := Weekday(l, in, t)
	if day < now.In(in.Zone()).Format(time.DateOnly) {
		said += lang.Text{" (đã qua)", " (has passed)"}.In(l)
	}
	return said
}

// hourMarks make one form of the ways in which people write an hour.
var hourMarks = strings.NewReplacer("a.m.", "am", "p.m.", "pm", "sáng", "am", "sang", "am", "chiều", "pm", "chieu",
	"pm", "tối", "pm", "toi", "pm", "giờ", ":", "h", ":", "g", ":", ".", ":", " ", "", "phút", "")

// readClock reads a time of day: "14:00", "14h05", "14 giờ 5", "2.05 pm".
func readClock(s string) (time.Time, bool) {
	s = strings.NewReplacer(":a", "a", ":p", "p").
		Replace(strings.TrimSuffix(hourMarks.Replace(strings.ToLower(s)), ":"))
	for _, layout := range []string{"15:4", "15:4:5", "15", "3:4pm", "3pm"} {
		if t, err := time.Parse(layout, s); err == nil {
			return t, true
		}
	}
	return time.Time{}, false
}

// ReadHour reads a time of day as one on the day of near.
func ReadHour(in meeting.Locale, s string, near time.Time) (time.Time, error) {
	t, ok := readClock(s)
	if !ok {
		return time.Time{}, unread(in, ErrHour, s)
	}
	near = near.In(in.Zone())
	return time.Date(near.Year(), near.Month(), near.Day(), t.Hour(), t.Minute(), t.Second(), 0, in.Zone()), nil
}

// ReadCorrection parses the corrected time of something recorded at was. A time
// without a date is on the day of was, unless it is within six hours of was on
// the other side of midnight. Dates are read as by [MomentNear].
func ReadCorrection(in meeting.Locale, s string, was time.Time) (time.Time, error) {
	const window = 6 * time.Hour
	t, hourErr := ReadHour(in, s, was)
	if hourErr == nil {
		for _, days := range []int{-1, 1} {
			if other := t.AddDate(0, 0, days); other.Sub(was).Abs() <= window {
				return other, nil
			}
		}
		return t, nil
	}
	t, err := MomentNear(in, s, was)
	if err != nil && !strings.ContainsAny(s, "/-") && !errors.Is(err, ErrNoDay) {
		return t, hourErr // no date was typed
	}
	return t, err
}

// ReadMoment reads an hour and a date, in either order: "14:00 18/12/2020", "8h30 18-12-2020", "18/12/2020 8 giờ 30".
func ReadMoment(in meeting.Locale, s string) (time.Time, error) {
	words, why := strings.Fields(strings.ReplaceAll(s, ",", " ")), unread(in, ErrStart, s)
	for i := range words {
		first, last := strings.Join(words[:i], " "), strings.Join(words[i:], " ")
		for _, said := range [][2]string{{first, last}, {last, first}} {
			hour, isHour := readClock(said[0])
			day, notDay := readDay(in, said[1], false)
			if isHour && errors.Is(notDay, ErrNoDay) {
				why = notDay
			}
			if isHour && notDay == nil {
				return day.Add(time.Duration(hour.Hour())*time.Hour + time.Duration(hour.Minute())*time.Minute), nil
			}
		}
	}
	return time.Time{}, why
}

// MomentNear is ReadMoment where a moment is proposed already: an hour alone is one of that day, a day alone keeps the hour, and a day
// without its year is the next such one.
func MomentNear(in meeting.Locale, s string, near time.Time) (time.Time, error) {
	t, err := ReadMoment(in, s)
	if err == nil {
		return t, nil
	}
	if hour, notHour := ReadHour(in, s, near); notHour == nil {
		return hour, nil
	}
	words := strings.Fields(strings.ReplaceAll(s, ",", " "))
	for i := range words {
		first, last := strings.Join(words[:i], " "), strings.Join(words[i:], " ")
		for _, said := range [][2]string{{first, last}, {last, first}} {
			figures, _ := ReadDay(in, said[1], near) // empty where that is none
			day, notDay := time.ParseInLocation(time.DateOnly, figures, in.Zone())
			if hour, notHour := ReadHour(in, cmp.Or(said[0], near.In(in.Zone()).Format("15:04")), day); notDay == nil && notHour == nil {
				return hour, nil
			}
		}
	}
	return t, err
}

// unread refuses what was typed, and shows how it is typed in this meeting.
func unread(in meeting.Locale, why error, s string) error {
	_, day, _ := strings.Cut(DayExample(in), ", ")
	hour := Hour(in, time.Date(2020, time.December, 18, 14, 0, 0, 0, in.Zone()))
	such := map[error]string{ErrDay: day, ErrHour: hour, ErrStart: MomentExample(in)}
	return &meeting.Refusal{Why: why, Details: []any{s, such[why]}}
}

// MomentExample and DayExample show how a moment and a day are typed.
func MomentExample(in meeting.Locale) string {
	return Moment(in, time.Date(2020, time.December, 18, 14, 0, 0, 0, in.Zone()))
}

// DayExample shows a day without its year, and with it.
func DayExample(in meeting.Locale) string {
	day := time.Date(2021, time.March, 31, 0, 0, 0, 0, in.Zone())
	return day.Format(figures(in, "2/1")) + ", " + day.Format(figures(in, "2/1/2006"))
}

// Offset says how far the clock that t is told by is from UTC: "+07:00".
func Offset(t time.Time) string { return t.Format("-07:00") }

// ReadOffset reads what Offset says, in minutes: "+07:00", "-5", "UTC+5:30".
func ReadOffset(s string) (int, error) {
	said := strings.TrimLeft(strings.ToUpper(strings.ReplaceAll(s, " ", "")), "UTCGM")
	hours, minutes, _ := strings.Cut(strings.TrimLeft(said, "+-−"), ":")
	if len(hours) == 4 && minutes == "" {
		hours, minutes = hours[:2], hours[2:]
	}
	h, err := strconv.Atoi(hours)
	m, minutesErr := strconv.Atoi("0" + minutes)
	const most = 14 // hours: no clock on earth is further from UTC
	if err != nil || minutesErr != nil || h < 0 || h > most || m > 59 {
		return 0,
			lang.Errorf(nil,
				lang.Text{
					"“%s” không phải là múi giờ như Việt Nam, +07:00.",
					"“%s” is not a time zone such as New York or +01:00.",
				},
				s)
	}
	if strings.HasPrefix(said, "-") || strings.HasPrefix(said, "−") {
		return -60*h - m, nil
	}
	return 60*h + m, nil
}
