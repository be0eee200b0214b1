package meeting

import (
	"slices"
	"time"

	"thuky/meeting/lang"
)

// A ClockTime is a time of day in the meeting's time zone, such as "13:30". The empty
// value means that no time was given.
type ClockTime string

const (
	clockTimeLayout = "15:04"
	lastDay         = 365 // the highest Slot.Day
)

// ClockTimeAt returns the ClockTime for an hour, from 0 to 23, and a minute.
func ClockTimeAt(hour, minute int) ClockTime {
	return ClockTime(time.Date(0, 1, 1, hour, minute, 0, 0, time.UTC).Format(clockTimeLayout))
}

// On returns c on the day of the meeting, or the zero time if c is empty or malformed.
func (c ClockTime) On(info Info) time.Time {
	clock, err := time.Parse(clockTimeLayout, string(c))
	if err != nil {
		return time.Time{}
	}
	day := info.Start.In(info.Locale.Zone())
	return time.Date(day.Year(), day.Month(), day.Day(), clock.Hour(), clock.Minute(), 0, 0, day.Location())
}

func (c ClockTime) check() error {
	clock, err := time.Parse(clockTimeLayout, string(c))
	return refuseIf(c != "" && (err != nil || clock.Format(clockTimeLayout) != string(c)), ErrRange, c)
}

// A Slot holds what the printed programme says about an agenda item, besides its [NewItem].
type Slot struct {
	At    ClockTime `json:"at,omitempty"`
	Day   int       `json:"day,omitempty"`   // days after the start of the meeting
	Lines []string  `json:"lines,omitempty"` // plain text below the name, which the public minutes omit
	// ProgrammeOnly marks a welcome or a break. It never opens the meeting, and the minutes
	// omit it unless something is recorded under it.
	ProgrammeOnly bool `json:"programmeOnly,omitempty"`
	// OpenEnded marks an item for which the programme gives no duration, although it gives one
	// for other items. It has no effect while the item has a duration.
	OpenEnded bool `json:"openEnded,omitempty"`
	// WithParent marks a sub-item that a motion of an item above it decides, as in a consent
	// calendar. See [Meeting.SharesParentsVote].
	WithParent bool `json:"withParent,omitempty"`
}

// Equal reports whether s and other are the same in every field.
func (s Slot) Equal(other Slot) bool {
	isSameTime := s.At == other.At && s.Day == other.Day && s.OpenEnded == other.OpenEnded
	isSameRole := s.ProgrammeOnly == other.ProgrammeOnly && s.WithParent == other.WithParent
	return isSameTime && isSameRole && slices.Equal(s.Lines, other.Lines)
}

// Start returns the clock time of s on its day, or the zero time if s has no clock time.
func (s Slot) Start(info Info) time.Time {
	if s.At == "" {
		return time.Time{}
	}
	return s.At.On(info).AddDate(0, 0, s.Day)
}

func (s Slot) withoutLines() Slot {
	s.Lines = nil
	return s
}

// An ItemSlot is the new [Slot] of an agenda item.
type ItemSlot struct {
	Item ID `json:"item"`
	Slot
}

// ProgrammeSet replaces the [Slot] of each listed agenda item. Other items keep theirs.
type ProgrammeSet struct {
	Items []ItemSlot `json:"items"`
	With  bool       `json:"with,omitempty"` // undone together with the previous event
}

var _ = registerEvent[ProgrammeSet]()

// ErrProgrammeOnly refuses to open the meeting with a welcome or a break.
var ErrProgrammeOnly = newUserError("the item is in the programme only", lang.Text{
	"Mục này chỉ có trong chương trình. Hãy khai mạc bằng một mục khác.",
	"This item is in the programme only. Open the meeting with another item.",
})

// Kind returns the name and version of the event in the record.
func (b ProgrammeSet) Kind() string {
	hasDays := slices.ContainsFunc(b.Items, func(s ItemSlot) bool { return s.Day != 0 })
	hasConsent := slices.ContainsFunc(b.Items, func(s ItemSlot) bool { return s.WithParent })
	return eventKindWithFeatures("programme-set/1",
		daysFeature.asSliceIf(hasDays), consentFeature.asSliceIf(hasConsent))
}

func (b ProgrammeSet) isUndoneWithPreviousEvent() bool { return b.With }

func (b ProgrammeSet) check(m *Meeting, _ time.Time) error {
	listed, changes := map[ID]bool{}, false
	for _, s := range b.Items {
		it, err := requireByID(m.Items, s.Item)
		err = firstError(err, refuseIf(listed[s.Item], ErrTaken, s.Item), s.At.check(),
			refuseIf(s.Day < 0 || s.Day > lastDay, ErrRange, s.Day),
			refuseIf(slices.ContainsFunc(s.Lines, hasLineBreak), ErrText))
		if err != nil {
			return err
		}
		listed[s.Item], changes = true, changes || !it.Slot.Equal(s.Slot)
	}
	return refuseIf(!changes, ErrNoChange)
}

func (b ProgrammeSet) apply(m *Meeting, _ Event) {
	for _, s := range b.Items {
		m.Item(s.Item).Slot = s.Slot
	}
	m.numberItems()

	for _, r := range m.Rounds { // the secretary may have put the motion before she ticked anything
		m.noteCoveredItems(r)
	}
}

// precedesOpening reports whether it is in the programme only, like every item before it.
func (m *Meeting) precedesOpening(it *Item) bool {
	return it.Slot.ProgrammeOnly && !slices.ContainsFunc(m.Items[:m.indexOfItem(it)], isMinutedItem)
}

func isMinutedItem(it *Item) bool { return !it.Slot.ProgrammeOnly }

// isPassedBreak reports whether it is in the programme only, and its turn has passed.
func (m *Meeting) isPassedBreak(it *Item) bool {
	if !it.Slot.ProgrammeOnly {
		return false
	}
	return m.precedesOpening(it) || !earliestStartTime(m.Items[m.indexOfItem(it)+1:]).IsZero()
}

// isBreakAhead reports whether the running meeting will pause for it, an item in the
// programme only, and then go on to other business.
func (m *Meeting) isBreakAhead(it *Item) bool {
	isBusiness := func(later *Item) bool { return isMinutedItem(later) && m.IsWaiting(later) }
	return m.Phase() == Running && !m.isPassedBreak(it) && slices.ContainsFunc(m.Items[m.indexOfItem(it):], isBusiness)
}

// eventsToCopyProgramme returns the event payload, if any is needed, that gives each
// recurring item of the next meeting its slot.
func (b nextMeetingBuilder) eventsToCopyProgramme(newIDByOldID map[ID]ID) []Body {
	copied := ProgrammeSet{With: true}
	for _, it := range b.prepared.Items {
		if newIDByOldID[it.ID] == "" || it.Slot.Equal(Slot{}) {
			continue
		}
		slot := it.Slot.withoutLines()
		for _, line := range it.Slot.Lines {
			slot.Lines = append(slot.Lines, b.advanceDatesUnder(it, line))
		}
		copied.Items = append(copied.Items, ItemSlot{newIDByOldID[it.ID], slot})
	}
	if copied.Items == nil {
		return nil
	}
	return []Body{copied}
}

// PlannedMotions returns the words of all motions that are planned under an item.
func (m *Meeting) PlannedMotions(it *Item) (motions []string) {
	for _, row := range m.storedMotions(it) {
		if words := row.MotionWords(); words != "" {
			motions = append(motions, words)
		}
	}
	return motions
}

// ChosenMotions returns the words of the motions that the secretary has planned under an item.
// It omits those that are only guessed from the item's name.
func (m *Meeting) ChosenMotions(it *Item) (motions []string) {
	stored := m.storedMotions(it)
	if len(stored) == 0 { // guessing is slow
		return nil
	}

	business := rowsUnder(m.plan(), it)
	guessed := append(m.proposeMotions(it, business), m.guessMotions(it, business)...)
	for _, row := range stored {
		if words := row.MotionWords(); words != "" && !slices.Contains(guessed, row) {
			motions = append(motions, words)
		}
	}
	return motions
}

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
