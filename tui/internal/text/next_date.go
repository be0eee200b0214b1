package text

import (
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
)

// Texts about the date of the next meeting.
var (
	NextDateName  = lang.Text{"ngày họp lần sau", "date to meet again"}
	NextDateLabel = lang.Text{"Ngày, giờ", "Date and time"}
	NextDateHint  = lang.Text{
		"Như %s; có thể thêm giờ, hoặc ghi bằng lời.", "Such as %s, with a time if you like, or in words.",
	}
	NextDateWords   = lang.Text{"Không phải một ngày; in đúng như đã gõ.", "Not a date, so it is printed as typed."}
	NextDateInWords = lang.Text{"Lần họp sau: %s.", "Next meeting: %s."}
	NextDateAsk     = lang.Text{
		"Lần sau họp ngày nào? Nếu đã định, gõ ngày ấy, như %s.",
		"When will you meet again? If agreed, type the date, such as %s.",
	}
	NextDateIs = lang.Text{"Lần họp sau: %s.", "You meet again on %s."}
)

// ParseNextDate parses s as the date of the next meeting, with an optional time
// of day. The date must be on a later day than start, when the current meeting
// starts. A date without a year means its next occurrence.
//
// Words such as "in 2 months" are kept as typed. Empty input gives the zero
// NextDate.
func ParseNextDate(locale meeting.Locale, s string, start time.Time) (meeting.NextDate, error) {
	near := start.AddDate(0, 0, recentDays) // ParseDate looks back by this many days
	day, err := ParseDate(locale, s, near)
	next := meeting.NextDate{Date: day}
	if _, isTimeAlone := parseTimeOfDay(s); err != nil && !isTimeAlone {
		if t, timeErr := ParseDateTimeNear(locale, s, near); timeErr == nil {
			next, err = meeting.NextDate{Date: t.Format(time.DateOnly), Time: t.Format(meeting.NextDateTimeLayout)}, nil
		}
	}
	switch {
	case err != nil && twoLettersPattern().MatchString(s):
		return meeting.NextDate{Words: s}, nil
	case err != nil:
		return meeting.NextDate{}, err
	case s != "" && next.Date <= start.In(locale.Zone()).Format(time.DateOnly):
		return meeting.NextDate{}, &meeting.Refusal{Why: ErrNextDateTooEarly, Details: []any{s}}
	}
	return next, nil
}

// twoLettersPattern matches a word, but not the "h" of a time such as "8h30".
var twoLettersPattern = lazy.Regexp(`\pL{2}`)
