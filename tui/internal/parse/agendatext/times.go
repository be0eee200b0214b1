package agendatext

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting/lazy"
)

// The patterns of times, for use without regard to case. They are stricter than package dates, which
// reads a field that must hold a time. In an agenda, "7" or "7.10" alone may be an item's number.
const (
	meridiem   = `\s*[ap]\.?m\b\.?`
	clock      = `\d{1,2}(?:(?::\d\d){1,2}|\s?(?:h|g|giờ)\s?[0-5]\d['’′]?|h|\s?giờ)`
	timeOfDay  = `(?:\d{1,2}(?:[:.]\d\d)?` + meridiem + `|` + clock + `)`
	dash       = `\s*(?:[-–—~]|to|đến)\s*`
	fullPeriod = `(?:` + timeOfDay + `|\d{1,2}\.\d\d)` + dash + `(?:` + timeOfDay + `|\d{1,2}\.\d\d)`
	// A short period has its unit only at the end. "7 - 14h30" may be item 7, and "1-2h" a duration.
	shortPeriod = `(?:0?[6-9]|[12]\d)(?:[-–—]` + timeOfDay + `|` + dash + `\d\d?(?:h|\s?giờ|` + meridiem + `))|` +
		`[1-5][-–—]\d(?:[:.]\d\d)?` + meridiem
	period      = `(?:từ\s+)?(?:` + fullPeriod + `|` + shortPeriod + `)`
	minutesUnit = `\s*(?:minutes?|mins?\.?|phút|ph|m|p|['’′])`
	length      = `(?:\d{1,2}(?:[.,]\d\d?)?\s*(?:hours?|hrs?|tiếng)|\d[.,]\d\d?\s*h|\d{1,4}` + minutesUnit +
		`|\d\s*(?:hours?|hrs?|h|giờ)\s*\d\d?\s*(?:minutes?|mins?|m))`
	anyTime = `(?:` + period + `|` + length + `|` + timeOfDay + `)`
)

var (
	wholeTime     = lazy.Regexp(`(?i)^[(\[]?(?:approx\S* |about |khoảng )?(` + anyTime + `)[)\]]?:?$`)
	anyTimeOfDay  = lazy.Regexp(`(?i)\b` + timeOfDay + `(?:$|\PL)`)
	wholePeriod   = lazy.Regexp(`(?i)^` + period + `$`)
	wholeLength   = lazy.Regexp(`(?i)^` + length + `$`)
	minuteRange   = lazy.Regexp(`(?i)^(\d{1,3})` + dash + `(\d{1,3})` + minutesUnit + `$`)
	periodDash    = lazy.Regexp(`(?i)` + dash)
	pence         = lazy.Regexp(`(?i)^\d+\s*p$`)
	dottedTime    = lazy.Regexp(`(?i)^([\s#|*•-]*)([01]?\d|2[0-3])\.([0-5]\d)([\s*|–-]|[ap]m|$)`)
	leadingNumber = lazy.Regexp(`^[\s#|*•-]*(\d+)(?:[.)]?\s|\.\d\.?\s)`)
	digits        = lazy.Regexp(`\d+`)
	hoursPart     = lazy.Regexp(`(?i)^(\d+(?:[.,]\d+)?)\s*[htg]\D*(\d*)`)
	leadingTime   = lazy.Regexp(`(?i)^[(\[]?(` + anyTime + `)[)\]]?(?:\s*[-–—:,]\s+|\s+)`)
	trailingTime  = lazy.Regexp(`(?i)(?:\s*[(\[]~?(` + anyTime + `)[)\]]|\s*[-–—:,]\s+(` + length + `))[.:;]?$`)
)

const hour, halfDay = 60, 12 * 60 // in minutes

// A timing is the start time and duration written in one row of a pasted
// agenda. Both are in minutes; the start time counts from midnight.
type timing struct {
	rangeStart          int // the 10 of "10-30 min"; minutes then holds the 30
	start, minutes      int
	hasStart, hasLength bool
	mayBeLength         bool      // start was written like "1:30", which may be a duration
	isInTable           bool      // the row has columns
	half                halfOfDay // of start
	is24Hour            bool      // start, or the end of its period, is 13:00 or later
}

// parseTime sets the start, the duration or both from s, such as "9:00", "15
// min" or "9:00-9:15". s must match the anyTime pattern.
func (t *timing) parseTime(s string) {
	const earliestStart = 6 * hour
	switch {
	case wholePeriod().MatchString(s):
		ends := periodDash().Split(strings.ToLower(s), 2)
		t.start, t.hasStart, t.half = minutesSinceMidnight(ends[0]), true, halfOfPeriod(ends[0], ends[1])
		t.setDuration(minutesBetweenTimeStrings(ends[0], ends[1]))
		t.is24Hour = max(t.start, minutesSinceMidnight(ends[1])) >= halfDay+hour
	case wholeLength().MatchString(s):
		t.setDuration(parseDurationMinutes(s))
	case minutesSinceMidnight(s) >= earliestStart || strings.ContainsAny(s, "mM"):
		t.start, t.hasStart, t.half = minutesSinceMidnight(s), true, halfOf(s)
		t.is24Hour = t.start >= halfDay+hour
	case strings.Contains(s, ":") && !t.hasStart:
		t.start, t.hasStart, t.mayBeLength = minutesSinceMidnight(s), true, true
	default:
		t.setDuration(minutesSinceMidnight(s))
	}
}

func (t *timing) setDuration(minutes int) { t.minutes, t.hasLength = minutes, true }

func (t *timing) hasStartOrDuration() bool { return t.hasStart || t.hasLength }

// toInt parses s as a decimal integer. It returns 0 if s is not an integer.
func toInt(s string) int {
	n, _ := strconv.Atoi(s)
	return n
}

// minutesSinceMidnight converts a time of day such as "13h30" to minutes since
// midnight. It ignores "pm".
func minutesSinceMidnight(s string) int {
	numbers := append(digits().FindAllString(s, 2), "")
	return toInt(numbers[0])*hour + toInt(numbers[1])
}

// parseDurationMinutes returns the minutes in a duration such as "5 min" or "1.5 hours".
func parseDurationMinutes(s string) int {
	match := hoursPart().FindStringSubmatch(s)
	if match == nil {
		return toInt(digits().FindString(s))
	}
	hours, _ := strconv.ParseFloat(strings.Replace(match[1], ",", ".", 1), 64) // the pattern matched a number
	return int(math.Round(hours*hour)) + toInt(match[2])
}

// minutesBetweenOn12HourClock returns the number of minutes between two times
// of day, ignoring am and pm. For example, from 12:30 to 1:00 is 30 minutes.
// Both arguments are in minutes since midnight.
func minutesBetweenOn12HourClock(from, to int) int { return ((to-from)%halfDay + halfDay) % halfDay }

// minutesBetweenTimeStrings returns the number of minutes between two times of
// day, such as "8:00" and "20:00", or "9 am" and "10 pm". Both must be in lower
// case. The result is not limited to twelve hours.
func minutesBetweenTimeStrings(from, to string) int {
	start, end := minutesSinceMidnight(from), minutesSinceMidnight(to)
	switch {
	case strings.Contains(from, "a") && strings.Contains(to, "p"):
		return halfDay + end%halfDay - start%halfDay
	case end > start && !strings.Contains(from, "m"):
		return end - start
	}
	return minutesBetweenOn12HourClock(start, end)
}

// longestGap is the longest plausible time between the starts of two
// consecutive agenda items.
const longestGap = 5 * hour

// resolveAmbiguousTimes decides whether a value such as "1:30" in timings means
// half past one or 90 minutes.
//
// The value stays a time of day if its row already has a duration, or if it is
// at most five hours after the previous start time. The very first value stays
// a time of day if the first three values are in increasing order. Otherwise
// the value becomes a duration.
func resolveAmbiguousTimes(timings []timing) {
	var starts []*timing
	for i := range timings {
		if timings[i].hasStart {
			starts = append(starts, &timings[i])
		}
	}
	for i, t := range starts {
		follows := i > 0 && starts[i-1].hasStart &&
			minutesBetweenOn12HourClock(starts[i-1].start, t.start) <= longestGap
		rises := i == 0 && len(starts) > 2 && t.start < starts[1].start && starts[1].start < starts[2].start
		if t.mayBeLength && !t.hasLength && !follows && !rises {
			t.hasStart = false
			t.setDuration(t.start)
		}
	}
}

// convertMinuteRangesToDurations sets the duration of each row that gives a
// range, such as "10-30 min". If the previous range ended at 10, this one means
// "from minute 10 to minute 30", so the duration is 20 minutes. Otherwise it
// means "between 10 and 30 minutes long", and the duration stays at the upper
// limit, 30.
func convertMinuteRangesToDurations(timings []timing) {
	previous := 0
	for i, r := range timings {
		if r.rangeStart == previous && r.minutes >= previous {
			timings[i].minutes -= previous
			previous = r.minutes
		}
	}
}

// setItemDurations sets the duration of each agenda item. It prefers the
// duration written in the item's row. Failing that, it uses the gap until the
// next start time.
//
// To avoid counting time twice, it skips an item whose sub-items have times. The
// items must have their clock times.
func setItemDurations(items []Item, timings []timing) {
	convertMinuteRangesToDurations(timings)
	for i, r := range timings {
		end, next := i+1, i+1 // the ends of its sub-items and of the rows without a time
		for end < len(items) && items[end].Level > items[i].Level {
			end++
		}
		for next < len(timings) && !timings[next].hasStartOrDuration() {
			next++
		}
		hasNextStart := r.hasStart && next < len(timings) && timings[next].hasStart && items[next].follows(&items[i])
		switch {
		case r.hasStart && next < end: // its sub-items divide its time
		case r.hasLength:
			items[i].Minutes = r.minutes
		case hasNextStart && minutesBetweenOn12HourClock(r.start, timings[next].start) <= longestGap:
			items[i].Minutes = minutesBetweenOn12HourClock(r.start, timings[next].start)
		}
	}
}

// usesDotsInTimesOfDay reports whether numbers such as "7.15" at the start of lines
// are times of day rather than item numbers. They are item numbers if they are
// consecutive, like "2.01" and "2.02", or if there is a parent item such as
// "7.".
func usesDotsInTimesOfDay(lines []string) bool {
	var times, items []int
	hasOtherTimes := false
	for _, line := range lines {
		if match := dottedTime().FindStringSubmatch(line); match != nil {
			times = append(times, toInt(match[2])*hour+toInt(match[3]))
		} else if match := leadingNumber().FindStringSubmatch(line); match != nil {
			items = append(items, toInt(match[1]))
		} else if match := leadingTime().FindStringSubmatch(strings.TrimLeft(line, "#*•- \t")); match != nil {
			hasOtherTimes = hasOtherTimes || !wholeLength().MatchString(match[1])
		}
	}
	for i, t := range times {
		counts := t%hour == 1 || (i > 0 && t == times[i-1]+1)
		countsWholes := i == 1 && times[0] == hour && t == 2*hour // "1.00", "2.00"
		if counts || countsWholes || slices.Contains(items, t/hour) {
			return false
		}
	}
	return len(times) > 1 || hasOtherTimes
}

// rewriteDottedTimes rewrites a number such as "7.15" at the start of each row
// as "7:15", if such numbers are times of day.
func rewriteDottedTimes(rows []*row) {
	lines := make([]string, len(rows))
	for i, r := range rows {
		lines[i] = r.source
		if at := slices.Index(r.columns, timeColumn); at >= 0 && at < len(r.cells) {
			r.cells[at] = dottedTimeToColon(r.cells[at])
		}
	}
	if !usesDotsInTimesOfDay(lines) {
		return
	}
	for _, r := range rows {
		r.cells[0] = dottedTimeToColon(r.cells[0])
	}
}

// dottedTimeToColon rewrites a time such as "7.15" at the start of s as "7:15".
func dottedTimeToColon(s string) string { return dottedTime().ReplaceAllString(s, "$1$2:$3$4") }
