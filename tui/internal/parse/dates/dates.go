// Package dates reads every date and time of day that the secretary types, in a
// form or in a line of the minutes.
//
// Dates are in the meeting's time zone, and figures are in its country's order. The
// form 2021-03-31 is accepted in every locale. A date may have a weekday, an ordinal
// and a short month, as in "Tue 6th Sept". If its weekday and its day disagree, the
// day counts.
package dates

import (
	"errors"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// The errors of this package. Each is wrapped in a [meeting.Refusal].
var (
	ErrNextDateTooEarly = errors.New("next meeting is not after this one")
	ErrDay              = errors.New("not a date")
	ErrNoDay            = errors.New("no day of the calendar")
	ErrHour             = errors.New("not a time of day")
	ErrOtherZone        = errors.New("not the meeting's time zone")
	ErrStart            = errors.New("not an hour and a date")
)

// TimeLayout returns the layout of a time of day in the locale.
func TimeLayout(locale meeting.Locale) string {
	if locale.American() {
		return "3:04 pm"
	}
	return "15:04"
}

// DateLayout returns the layout of a short date in the locale.
func DateLayout(locale meeting.Locale) string {
	switch {
	case locale.American():
		return "Jan 2, 2006"
	case locale.Lang() == lang.English:
		return "2 Jan 2006"
	}
	return "02/01/2006"
}

// DateTimeLayout returns the layout of a short date with a time in the locale.
func DateTimeLayout(locale meeting.Locale) string {
	if locale.Lang() == lang.Vietnamese {
		return TimeLayout(locale) + " ngày " + DateLayout(locale)
	}
	return DateLayout(locale) + ", " + TimeLayout(locale)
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

// DateExample returns a sample date in the locale's format, without and with
// the given year.
func DateExample(locale meeting.Locale, year int) string {
	day := time.Date(year, time.March, 31, 0, 0, 0, 0, locale.Zone())
	return day.Format(localDateLayout(locale, "2/1")) + ", " + day.Format(localDateLayout(locale, "2/1/2006"))
}

// FullDateExample is like [DateExample], but returns only the date with its year.
func FullDateExample(locale meeting.Locale, year int) string {
	_, day, _ := strings.Cut(DateExample(locale, year), ", ")
	return day
}

var exampleTime = time.Date(2020, time.December, 18, 14, 0, 0, 0, time.UTC)

// DateTimeExample returns a sample time and date in the locale's format.
func DateTimeExample(locale meeting.Locale) string { return exampleTime.Format(DateTimeLayout(locale)) }

// parseErrorWithExample returns an error for the input s that includes an
// example of the locale's format.
func parseErrorWithExample(locale meeting.Locale, cause error, s string) error {
	var example string
	switch {
	case errors.Is(cause, ErrDay):
		example = FullDateExample(locale, 2021)
	case errors.Is(cause, ErrHour):
		example = exampleTime.Format(TimeLayout(locale))
	case errors.Is(cause, ErrStart):
		example = DateTimeExample(locale)
	}
	return &meeting.Refusal{Why: cause, Details: []any{s, example}}
}
