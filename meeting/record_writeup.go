package meeting

import (
	"cmp"
	"slices"
	"time"

	"thuky/meeting/lang"
)

// A Moment says when something happened, as far as that is known. Its day is
// always known.
type Moment struct {
	Time      time.Time // in the meeting's time zone; the start of the day unless TimeKnown is set
	TimeKnown bool      // the time of day is known
}

// DayAndTimeToDisplay converts a stored time, such as [Round.Opened], to the
// day and time to display. Always use it before showing a time to anyone.
//
// If m was recorded live, or is nil, the stored time is the real one, unless the
// secretary gave another time on a page.
//
// If m was entered after it took place, stored times are artificial and only
// put the events in order. An event then has a time of day only if the
// secretary supplied one with [EventTimeEntered]. Other events get only a day:
// that of the last earlier event with a time, or else the day of the meeting.
func (m *Meeting) DayAndTimeToDisplay(storedTime time.Time) Moment {
	if m == nil {
		return Moment{storedTime, true}
	}
	if given, ok := m.givenTime(storedTime); ok {
		return Moment{given, true}
	}
	if m.isOnUntimedSchedule(storedTime) {
		return Moment{Time: m.Info.startOfMeetingDay()}
	}
	isTypedAhead := m.opening.isDated && storedTime.Equal(m.opening.at) && storedTime.Before(m.Info.startOfMeetingDay())
	if storedTime.IsZero() || (!m.IsEnteredAfterMeeting() && !isTypedAhead) {
		return Moment{storedTime.In(m.Info.Locale.Zone()), true}
	}
	day := m.Info.startOfMeetingDay()
	moment := Moment{Time: day}
	for _, given := range m.writeUp.given {
		follows := m.storedTimeOfEvent(given.Seq).Before(storedTime)
		if follows && !storedTime.After(m.storedTimeOfEvent(m.history.last.Seq)) {
			moment.Time = day.AddDate(0, 0, given.Day)
		}
	}
	return moment
}

// dayHeld returns a time on the day on which the meeting opened, or is planned to.
func (m *Meeting) dayHeld() time.Time {
	return m.DayAndTimeToDisplay(cmp.Or(m.Began(), m.Info.Start)).Time
}

// TimeOfCorrection returns when a formal correction was made. The result also
// says whether the time of day is known.
//
// A meeting may be typed in after it took place, and then corrected after its
// close. Such a correction gets the time at which it was typed, unless the
// secretary gave another time.
func (m *Meeting) TimeOfCorrection(correction FormalCorrection) Moment {
	moment := m.DayAndTimeToDisplay(correction.At)
	if moment.TimeKnown || correction.entered.IsZero() {
		return moment
	}
	return Moment{correction.entered.In(m.Info.Locale.Zone()), true}
}

// IsEnteredAfterMeeting reports whether the secretary is entering the meeting
// after it took place, instead of recording it live. See [EnteredAfterMeeting].
// So she is on a page that she has given an earlier date.
func (m *Meeting) IsEnteredAfterMeeting() bool { return m.writeUp.seq > 0 || m.isBackdated() }

// IsPast reports whether the day for which the meeting is planned has ended.
func (i Info) IsPast(now time.Time) bool { return !now.Before(i.startOfMeetingDay().AddDate(0, 0, 1)) }

// startOfMeetingDay returns the start of the day for which the meeting is
// planned, in its time zone.
func (i Info) startOfMeetingDay() time.Time {
	start := i.Start.In(i.Locale.Zone())
	return time.Date(start.Year(), start.Month(), start.Day(), 0, 0, 0, 0, start.Location())
}

// writeUp holds the times given for a meeting that is entered after it took
// place, or on a page. It is zero for any other meeting.
type writeUp struct {
	EnteredAfterMeeting
	seq   uint64             // the number of the EnteredAfterMeeting event
	given []EventTimeEntered // sorted by Seq
}

// EnteredAfterMeeting is the event that marks a meeting as typed in after it
// took place. It must be recorded before the meeting is opened, unless that
// happened without an agenda.
//
// In such a meeting, Event.At is still the time at which the user typed an
// event in. Event.Occurred is a made-up time that only keeps the events in
// order. It starts at the From field and grows by one millisecond per event.
// Events recorded before EnteredAfterMeeting get made-up times too. See
// [Meeting.DayAndTimeToDisplay].
type EnteredAfterMeeting struct {
	From time.Time `json:"from"` // the start of the meeting's day, in UTC
}

// EventTimeEntered records when an earlier event really happened, in a meeting
// that is entered after it took place. The time is relative to the day of the
// meeting, so it stays right if the date or time zone is corrected. An empty
// Time makes the time unknown again.
type EventTimeEntered struct {
	Seq  uint64 `json:"seq"`
	Day  int    `json:"day,omitempty"`  // days after the day of the meeting
	Time string `json:"time,omitempty"` // HH:MM, in the meeting's time zone
}

var (
	_ = registerEvent[EnteredAfterMeeting]()
	_ = registerEvent[EventTimeEntered]()
)

// The refusals that concern writing up.
var (
	ErrNotWrittenUp = newUserError("the meeting is not written up", lang.Text{
		"Hội nghị này được ghi trực tiếp nên việc nào cũng đã có giờ.",
		"This meeting was recorded as it happened, so everything has a time already.",
	})
	ErrWrittenUp = newUserError("the meeting is written up", lang.Text{
		"Hội nghị này đang được ghi lại sau khi họp.", "This meeting is already being written up.",
	})
	ErrBegunLive = newUserError("the meeting has begun", lang.Text{
		"Hội nghị đã khai mạc theo giờ của máy. Muốn ghi lại sau khi họp, hãy hoàn tác đến trước lúc khai mạc.",
		"The meeting was opened live. To write it up instead, undo its opening.",
	})
	ErrNotYetHeld = newUserError("the meeting is still to come", lang.Text{
		"Chưa đến ngày họp. Nếu đã họp rồi, hãy sửa ngày họp trước.",
		"The meeting is still to come. If it has taken place, correct its date first.",
	})
)

// EventToMarkEnteredAfterMeeting returns the event payload that marks the
// meeting described by info as being entered after it took place.
func EventToMarkEnteredAfterMeeting(info Info) EnteredAfterMeeting {
	return EnteredAfterMeeting{info.startOfMeetingDay().UTC()}
}

// Kind returns the name and version of the event in the record.
func (EnteredAfterMeeting) Kind() string { return "written-up/1" }

func (b EnteredAfterMeeting) check(m *Meeting, eventTime time.Time) error {
	return firstError(
		refuseIf(m.IsEnteredAfterMeeting(), ErrWrittenUp),
		refuseIf(m.Phase() != Planned && !m.hasOpenAgenda, ErrBegunLive),
		refuseIf(m.Info.startOfMeetingDay().After(eventTime), ErrNotYetHeld),
		refuseIf(!b.From.Equal(m.Info.startOfMeetingDay()), ErrRange, b.From.Format(time.DateOnly)),
	)
}

func (b EnteredAfterMeeting) apply(m *Meeting, e Event) {
	m.writeUp = writeUp{EnteredAfterMeeting: b, seq: e.Seq, given: m.writeUp.given}
	m.endTimesOfItemsBy(b.orderingTimestampForEvent(e.Seq))
}

// orderingTimestampForEvent returns a made-up timestamp for event number seq, in a
// meeting that is typed in after it took place. The timestamp serves only to
// keep the events in order.
func (b EnteredAfterMeeting) orderingTimestampForEvent(seq uint64) time.Time {
	return b.From.UTC().Add(time.Duration(seq) * time.Millisecond)
}

// maxGivenDay is the latest EventTimeEntered.Day. It leaves room for a
// correction that is made long after the meeting.
const maxGivenDay = 9999

// givenTimeLayout is the layout of EventTimeEntered.Time.
const givenTimeLayout = "15:04"

// NewEventTimePayload returns the event payload that records that the event
// numbered seq happened at the time t, to the minute. It is for a meeting that
// is entered after it took place.
func NewEventTimePayload(info Info, seq uint64, t time.Time) EventTimeEntered {
	day := Info{Start: t, Locale: info.Locale}.startOfMeetingDay()
	return EventTimeEntered{
		seq, int(day.Sub(info.startOfMeetingDay()) / (24 * time.Hour)), t.In(day.Location()).Format(givenTimeLayout),
	}
}

// Kind returns the type name and version under which this event is stored.
func (EventTimeEntered) Kind() string { return "time-given/1" }

// check returns an error if b cannot set the time of an earlier event. Times
// can be set only on a page, or in a meeting that is typed in afterwards. The event
// and the time must be valid, and b must change something. The times of all
// events must stay in order.
func (b EventTimeEntered) check(m *Meeting, _ time.Time) error {
	clock, err := time.Parse(givenTimeLayout, b.Time)
	clears := b == EventTimeEntered{Seq: b.Seq}
	valid := clears || (err == nil && clock.Format(givenTimeLayout) == b.Time)
	given, day := m.writeUp.enteredTimesAfterApplying(b), m.Info.startOfMeetingDay()
	inOrder := slices.IsSortedFunc(given, func(x, y EventTimeEntered) int {
		return x.absoluteTime(day).Compare(y.absoluteTime(day))
	})
	return firstError(
		refuseIf(!m.IsEnteredAfterMeeting() && !m.takesGivenTimes(), ErrNotWrittenUp),
		refuseIf(!m.mayHaveGivenTime(b.Seq) || b.Seq > m.history.last.Seq, ErrUnknown, b.Seq),
		refuseIf(!valid || b.Day > maxGivenDay, ErrRange, b.Time),
		refuseIf(b.Day < 0 || !inOrder, ErrTimeOrder),
		refuseIf(slices.Equal(given, m.writeUp.given), ErrNoChange),
	)
}

// mayHaveGivenTime reports whether the event numbered seq follows
// [EnteredAfterMeeting], or is the opening. A meeting without an agenda can open first.
func (m *Meeting) mayHaveGivenTime(seq uint64) bool {
	if m.takesGivenTimes() {
		return m.opening.seq > 0 && seq >= m.opening.seq
	}
	if seq > m.writeUp.seq {
		return true
	}
	opening := m.openingIndex()
	return opening >= 0 && m.history.done[opening].Event.Seq == seq
}

func (b EventTimeEntered) apply(m *Meeting, _ Event) {
	m.writeUp.given = m.writeUp.enteredTimesAfterApplying(b)
	if m.takesGivenTimes() && b.Seq == m.opening.seq && b.Day == 0 && b.Time != "" {
		m.Info.Start = b.absoluteTime(m.Info.startOfMeetingDay()).UTC()
	}
}

// absoluteTime converts the day offset and time of day in b to a full date and
// time. meetingDay is the start of the day on which the meeting was held.
func (b EventTimeEntered) absoluteTime(meetingDay time.Time) time.Time {
	clock, _ := time.Parse(givenTimeLayout, b.Time) // check has validated it
	return time.Date(meetingDay.Year(), meetingDay.Month(), meetingDay.Day()+b.Day, clock.Hour(), clock.Minute(), 0, 0,
		meetingDay.Location())
}

// enteredTimesAfterApplying returns the event times that the secretary
// typed, updated with b and sorted by event number. b sets the time of one
// event, or removes that time if b.Time is empty. w is not changed.
func (w writeUp) enteredTimesAfterApplying(b EventTimeEntered) []EventTimeEntered {
	given := filter(w.given, func(other EventTimeEntered) bool { return other.Seq != b.Seq })
	if b.Time != "" {
		given = append(given, b)
	}
	slices.SortFunc(given, func(x, y EventTimeEntered) int { return cmp.Compare(x.Seq, y.Seq) })
	return given
}

// EventsWithEditableTime returns the events for which the secretary can say
// when they happened, in a meeting that is entered afterwards. These are the
// opening and the events since [EnteredAfterMeeting], oldest first, except those
// that were undone or that only give a time.
func (m *Meeting) EventsWithEditableTime() []Step {
	return filter(m.history.done, func(s Step) bool {
		_, givesTime := s.Body.(EventTimeEntered)
		return (m.IsEnteredAfterMeeting() || m.takesGivenTimes()) && m.mayHaveGivenTime(s.Event.Seq) && !givesTime
	})
}

// ItemFirstStartTime returns the earliest start time of an agenda item and
// its sub-items, or the zero time if none has started. Use it to sort items in
// the order in which they were discussed.
//
// If a meeting is typed in after it took place, the secretary may step through
// the last items just to close it. Such items are ignored, because their real
// order is unknown. So is an item whose heading the secretary wrote in the minutes,
// because it stays where she wrote it.
func (m *Meeting) ItemFirstStartTime(it *Item) (first time.Time) {
	for _, part := range m.ItemWithSubItems(it) {
		isOrdered := len(part.Spans) > 0 && !part.unordered && !part.Written
		if isOrdered && (first.IsZero() || part.Spans[0].From.Before(first)) {
			first = part.Spans[0].From
		}
	}
	return first
}

// markLeftoverItemsOrderUnknown flags agenda items whose real order is unknown. It
// is for a meeting that is typed in after it took place. The secretary may then
// step through the remaining items just to close the meeting, entering nothing
// under them. Those items are the ones flagged.
func (m *Meeting) markLeftoverItemsOrderUnknown(closeEvent Event) {
	for seq := closeEvent.Seq - 1; seq > 0; seq-- {
		it := findFunc(m.Items, func(it *Item) bool { return it.begunBy == seq })
		if it == nil {
			return
		}
		it.unordered = true
	}
}

// agendaItemToReportElectionUnder returns the agenda's voting item if the
// election or award r was probably entered under the wrong item. Otherwise it
// returns nil.
//
// The mistake happens only when a past meeting is entered afterwards: the user
// enters r under an opening item, such as the roll call, and never begins the
// voting item until the meeting closes.
func (m *Meeting) agendaItemToReportElectionUnder(r *Round) *Item {
	if r.IsMotion() || !m.IsEnteredAfterMeeting() || m.OutermostConfidentialItem(r.Item) != nil {
		return nil
	}
	entered, voting := m.Item(r.Item), m.Item(m.begunItemFor(voteOn(r.Election)))
	if entered == nil || !entered.Type.info().preliminary || voting == nil || !voting.unordered {
		return nil
	}
	return voting
}

// A page opens when the secretary starts to type, which need not be when the meeting
// did. She can give it another day and a time until the minutes are signed. The stored
// times stay as they are, and [Meeting.DayAndTimeToDisplay] converts them.

// A StartGiven says how much of Info.Start the secretary gave for a page that has opened.
type StartGiven string

// The parts of a start that can be given.
const (
	DayGiven  StartGiven = "day"
	TimeGiven StartGiven = "time" // the day and the time
)

// pageOpening describes the event that opened a page.
type pageOpening struct {
	seq     uint64    // 0 until the page opens
	at      time.Time // the stored time of that event
	isDated bool      // the secretary gave the day, so Info.Start overrides at

	isUntimed bool // see AgendaLeftOpen.Untimed
}

// notePageOpening remembers the event e, which begins an item, if it opens a page.
func (m *Meeting) notePageOpening(e Event) {
	if !m.hasOpenAgenda || m.opening.seq > 0 {
		return
	}
	typedAhead := m.openingTime()
	m.giveOpeningTime("")
	m.opening.seq, m.opening.at = e.Seq, e.Occurred
	m.giveOpeningTime(typedAhead)
}

// isBackdated reports whether a page was given an earlier day than that of its typing.
func (m *Meeting) isBackdated() bool { return m.opening.isDated && m.Info.IsPast(m.opening.at) }

// takesGivenTimes reports whether m is a page on which any event can be given a time.
func (m *Meeting) takesGivenTimes() bool { return m.printsAsTyped || m.opening.isDated }

// openingTime returns the time that was given for the opening of a page, as HH:MM, or "".
func (m *Meeting) openingTime() string {
	return findFunc(m.writeUp.given, func(g EventTimeEntered) bool { return g.Seq == m.opening.seq }).Time
}

// giveOpeningTime sets the time of the opening of a page. An empty clock makes it unknown.
func (m *Meeting) giveOpeningTime(clock string) {
	EventTimeEntered{Seq: m.opening.seq, Time: clock}.apply(m, Event{})
}

// giveDay moves a page to the day YYYY-MM-DD, at the same time of day.
func (m *Meeting) giveDay(date string) {
	start, _ := NextDate{Date: date}.Start(m.Info.Start.In(m.Info.Locale.Zone())) // the line has been checked
	m.Info.Start, m.opening.isDated = start.UTC(), true
	if m.Info.Settings.Every != Yearly {
		m.Info.Year = start.Year()
	}
}

// startClock returns the time of day of i.Start, as HH:MM.
func (i Info) startClock() string { return i.Start.In(i.Locale.Zone()).Format(givenTimeLayout) }

// startGivenBy returns how much of the start the secretary gives by changing the details
// to i. It returns "" unless m is a page that has opened.
func (m *Meeting) startGivenBy(i Info) StartGiven {
	switch {
	case m.opening.seq == 0:
	case i.startClock() != m.Info.startClock():
		return TimeGiven
	case !i.startOfMeetingDay().Equal(m.Info.startOfMeetingDay()), i.Locale != m.Info.Locale && m.Finishing():
		return DayGiven
	}
	return ""
}

// checkGivenStart returns an error unless b.Given is empty, or fits a page that has opened.
func (b InfoChanged) checkGivenStart(m *Meeting) error {
	if b.Given == "" {
		return nil
	}
	opensLater := slices.ContainsFunc(m.writeUp.given, func(g EventTimeEntered) bool {
		return g.Seq > m.opening.seq && g.Day == 0 && g.Time < b.Info.startClock()
	})
	return firstError(
		checkOneOf(b.Given, DayGiven, TimeGiven),
		refuseIf(m.opening.seq == 0, ErrNotRunning),
		refuseIf(b.Given == TimeGiven && opensLater, ErrTimeOrder),
	)
}

// IsTimeGiven reports whether the secretary typed the time of day of a stored time, as
// opposed to the clock supplying it.
func (m *Meeting) IsTimeGiven(storedTime time.Time) bool {
	_, given := m.givenTime(storedTime)
	return given
}

// givenTime returns the time that the secretary gave for the event with a stored time.
func (m *Meeting) givenTime(storedTime time.Time) (_ time.Time, given bool) {
	if storedTime.IsZero() {
		return storedTime, false
	}
	for _, g := range m.writeUp.given {
		isStart := m.takesGivenTimes() && g.Seq == m.opening.seq && storedTime.Equal(m.Info.Start)
		if isStart || m.storedTimeOfEvent(g.Seq).Equal(storedTime) {
			return g.absoluteTime(m.Info.startOfMeetingDay()), true
		}
	}
	wasCorrected := m.takesGivenTimes() && slices.ContainsFunc(m.history.done, func(s Step) bool {
		b, ok := s.Body.(Retimed)
		return ok && b.Occurred.Equal(storedTime)
	})
	if !wasCorrected || !m.opening.isDated {
		return storedTime.In(m.Info.Locale.Zone()), wasCorrected
	}
	typedOn := Info{Start: m.opening.at, Locale: m.Info.Locale}
	return NewEventTimePayload(typedOn, 0, storedTime).absoluteTime(m.Info.startOfMeetingDay()), true
}

// storedTimeOfEvent returns the time that the event numbered seq has in the state of m.
// It returns the zero time if there is no such event.
func (m *Meeting) storedTimeOfEvent(seq uint64) time.Time {
	switch {
	case m.writeUp.seq > 0:
		return m.writeUp.orderingTimestampForEvent(seq)
	case seq == m.opening.seq:
		return m.opening.at
	case seq > uint64(len(m.history.trail)):
		return time.Time{}
	}
	return collectCorrectedTimes(m.history.done).applyTo(m.history.trail[seq-1].Event).Occurred
}
