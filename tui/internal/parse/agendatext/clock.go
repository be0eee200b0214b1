package agendatext

import (
	"slices"
	"strings"

	"thuky/meeting"
)

// A halfOfDay says whether a time was written with "am" or "pm".
type halfOfDay int

const (
	unstated halfOfDay = iota
	morning
	afternoon
)

// halfOf returns the half of the day that a time such as "2.30 pm" states.
func halfOf(time string) halfOfDay {
	switch letters := strings.ReplaceAll(strings.ToLower(time), ".", ""); {
	case strings.Contains(letters, "am"):
		return morning
	case strings.Contains(letters, "pm"):
		return afternoon
	}
	return unstated
}

// halfOfPeriod returns the half of the day in which a period starts. "1-2 pm" starts in the
// afternoon, but "11:30-1 pm" does not.
func halfOfPeriod(from, to string) halfOfDay {
	crossesTwelve := minutesSinceMidnight(from)%halfDay > minutesSinceMidnight(to)%halfDay
	if halfOf(from) != unstated || crossesTwelve {
		return halfOf(from)
	}
	return halfOf(to)
}

// setClockTimes sets each item's start to the time written for it. A time without "am" or "pm" is
// in the afternoon if it would otherwise be at night, or if it then soon follows the time above on
// the same day. No such time moves if any is on the 24-hour clock. It reports whether all times
// may be twelve hours later.
func setClockTimes(items []Item, timings []timing) (mayBeEvening bool) {
	const earliestStart, day = 6 * hour, 24 * hour
	is24Hour := slices.ContainsFunc(timings, func(t timing) bool { return t.hasStart && t.is24Hour })
	previous, today, isSettled := 0, 0, is24Hour
	for i, t := range timings {
		start := t.start
		if !t.hasStart || start >= day {
			continue
		}
		if items[i].Slot.Day != today {
			previous, today = 0, items[i].Slot.Day
		}
		followsNoon := start < previous && start+halfDay >= previous && start+halfDay-previous <= longestGap
		opensAtNight := previous == 0 && start < earliestStart
		seemsLater := !is24Hour && (followsNoon || opensAtNight)
		switch {
		case t.half == morning:
			start %= halfDay
		case start < halfDay && (t.half == afternoon || seemsLater):
			start += halfDay
		}
		items[i].Slot.At, previous = meeting.ClockTimeAt(start/hour, start%hour), start
		isSettled = isSettled || t.half != unstated || start >= halfDay
	}
	return previous > 0 && !isSettled
}

// doubtDays marks each item whose time is earlier than the one above it on the same day. A
// duration cannot disagree with a later day's start, so it removes that doubt.
func doubtDays(lines []Line, items []Item) {
	var previous *Item
	for i, it := range items {
		if it.Slot.At == "" {
			continue
		}
		if previous != nil && !it.follows(previous) {
			if lines[previous.Line].Doubt == TimesDisagree {
				lines[previous.Line].Doubt = NoDoubt
			}
			if it.Slot.Day == previous.Slot.Day {
				lines[it.Line].Doubt = MayStartDay
			}
		}
		previous = &items[i]
	}
}

// follows reports whether the item starts on the same day as earlier, and not before it.
func (it *Item) follows(earlier *Item) bool {
	return it.Slot.Day == earlier.Slot.Day && it.Slot.At >= earlier.Slot.At
}
