package dates

import (
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// zoneHours maps the common abbreviations of time zones to their offsets from
// UTC.
var zoneHours = map[string]int{
	"UTC": 0, "GMT": 0, "BST": 1, "CET": 1, "CEST": 2, "EET": 2, "EEST": 3, "ICT": 7, "SGT": 8, "JST": 9,
	"AWST": 8, "AEST": 10, "AEDT": 11, "NZST": 12, "NZDT": 13,
	"EDT": -4, "EST": -5, "CDT": -5, "CST": -6, "MDT": -6, "MST": -7, "PDT": -7, "PST": -8,
	"AKDT": -8, "AKST": -9, "HST": -10,
}

// trimTimeZoneSuffix removes a trailing time zone from the typed time s, so
// that "9:30 EST" becomes "9:30". It returns ErrOtherZone if the typed zone
// differs from the meeting's. Converting such a time, or ignoring its zone,
// would silently change what the user typed.
func trimTimeZoneSuffix(locale meeting.Locale, s string) (string, error) {
	words := strings.Fields(s)
	if len(words) < 2 {
		return s, nil
	}
	zone := strings.ToUpper(strings.Trim(words[len(words)-1], "()"))
	hours, isZone := zoneHours[zone]
	if !isZone {
		return s, nil
	}
	inMeetingZone := time.Time{}.In(locale.Zone())
	if _, seconds := inMeetingZone.Zone(); time.Duration(seconds)*time.Second != time.Duration(hours)*time.Hour {
		return "", &meeting.Refusal{Why: ErrOtherZone, Details: []any{zone, inMeetingZone.Format("-07:00")}}
	}
	return strings.Join(words[:len(words)-1], " "), nil
}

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
