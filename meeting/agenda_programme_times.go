package meeting

import (
	"slices"
	"time"
)

// HasClockTimes reports whether the programme gives any agenda item a time of day.
func (m *Meeting) HasClockTimes() bool {
	return slices.ContainsFunc(m.Items, func(it *Item) bool { return it.Slot.At != "" })
}

// Timetable returns the planned time of each of m.Items, and the planned end. Every time that
// does not follow from the secretary's own is zero, and so is that of a skipped item.
//
// If the programme has clock times, only they count. Otherwise the durations are added to the
// start of the meeting, as far as the first item whose length is unknown. To equals From for an
// item without a duration. The durations of a sample agenda give no times.
func (m *Meeting) Timetable() (planned []Span, end time.Time) {
	planned, byClock := make([]Span, len(m.Items)), m.HasClockTimes()
	zeroTakesNoTime := !byClock && m.isTimedByDurations()
	if !m.IsEnteredAfterMeeting() && slices.ContainsFunc(m.Items, hasDuration) && !m.hasSampleDurations() {
		end = m.Info.Start
	}
	for i, it := range m.Items {
		if it.Skipped || (!byClock && m.precedesOpening(it)) {
			continue
		}
		from := end
		if byClock || it.Slot.Day > 0 { // durations say nothing about the start of a later day
			from = it.Slot.Start(m.Info)
		}
		if !from.IsZero() && (byClock || !m.wasAddedWithoutDuration(it)) {
			planned[i] = Span{from, from.Add(it.allottedTime())}
		}
		switch {
		case hasDuration(it):
			end = planned[i].To
		case m.sharesDuration(it):
		case it.Slot.OpenEnded || !zeroTakesNoTime:
			end = time.Time{}
		}
	}
	return planned, end
}

func hasDuration(it *Item) bool { return it.Minutes > 0 }

// wasAddedWithoutDuration reports whether the secretary put it into a timed agenda and gave it no
// time. An item that came with that agenda is open-ended, or is as its meeting type has it.
func (m *Meeting) wasAddedWithoutDuration(it *Item) bool {
	isUntimed := !hasDuration(it) && !it.Slot.OpenEnded && !m.sharesDuration(it)
	return isUntimed && (!m.isItemAsCreated(it.ID) || m.HasOwnAgenda())
}

// isTimedByDurations reports whether most agenda items have a duration. An item of 0 minutes then
// takes no time, unless it is open-ended. Records without slots rely on that for their times.
func (m *Meeting) isTimedByDurations() bool {
	lacksDuration := func(it *Item) bool { return !hasDuration(it) && !m.sharesDuration(it) }
	return countFunc(m.Items, hasDuration) > countFunc(m.Items, lacksDuration)
}

// sharesDuration reports whether the time for it is that of its sub-items, or is part of a parent's.
func (m *Meeting) sharesDuration(it *Item) bool {
	for parent := m.Parent(it); parent != nil; parent = m.Parent(parent) {
		if parent.Minutes > 0 {
			return true
		}
	}
	return len(m.ItemWithSubItems(it)) > 1
}

// FirstItemOutOfTime returns the first agenda item whose clock time is earlier than that of
// an item above it, or nil if there is none. Only a welcome may precede the meeting's start.
func (m *Meeting) FirstItemOutOfTime() *Item {
	var latest time.Time
	for _, it := range m.Items {
		at := it.Slot.Start(m.Info)
		if at.IsZero() {
			continue
		}
		if at.Before(latest) || (isMinutedItem(it) && at.Before(m.Info.Start)) {
			return it
		}
		latest = at
	}
	return nil
}
