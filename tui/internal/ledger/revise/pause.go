package revise

import (
	"slices"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/parse/dates"
)

// PauseBefore finds a pause of over an hour that ended no more than an hour before the given time. It
// returns the last event before the pause, and the pause's length. The length is 0 if there is no such
// pause, if a vote or another item followed it, or if the meeting is not timed by the clock.
func (d *Draft) PauseBefore(at time.Time) (last meeting.Event, length time.Duration) {
	began := d.m.Began()
	if began.IsZero() || d.m.EventsWithEditableTime() != nil {
		return last, 0
	}

	resumed := at
	for _, s := range slices.Backward(d.stepsAndEditsByTime()) {
		switch t := s.Event.Occurred; {
		case t.After(at), t.Before(began):
			continue
		case d.beganItemBetween(t, at):
			return last, 0
		case resumed.Sub(t) > time.Hour:
			return s.Event, resumed.Sub(t)
		case at.Sub(t) > time.Hour, opensOrDecidesVote(s.Body):
			return last, 0
		default:
			resumed = t
		}
	}
	return last, 0
}

// opensOrDecidesVote reports whether b opens a vote, or gives one its result.
func opensOrDecidesVote(b meeting.Body) bool {
	switch b.(type) {
	case meeting.RoundDeclared, meeting.ResultStated:
		return true
	}
	return meeting.VotesOpenedBy(b) != nil
}

// stepsAndEditsByTime returns the entries in force and the edits of the minutes, the earliest first.
func (d *Draft) stepsAndEditsByTime() []meeting.Step {
	steps := d.m.TimedSteps()
	for _, s := range d.m.Trail() {
		if _, isText := s.Body.(meeting.MinutesEdited); isText {
			steps = append(steps, s)
		}
	}
	slices.SortStableFunc(steps, func(a, b meeting.Step) int { return a.Event.Occurred.Compare(b.Event.Occurred) })
	return steps
}

// beganItemBetween reports whether an item began after from, and no later than to. A typed heading
// begins one without an event of its own.
func (d *Draft) beganItemBetween(from, to time.Time) bool {
	for _, it := range d.m.Items {
		for _, span := range it.Spans {
			if span.From.After(from) && !span.From.After(to) {
				return true
			}
		}
	}
	return false
}

// ParseTime reads s as the true time of an entry that was recorded at the given time. If that entry
// follows a pause, a time without a date belongs to the nearer end of the pause.
func (d *Draft) ParseTime(s string, recorded time.Time) (time.Time, error) {
	at, err := dates.ParseCorrectedTime(d.m.Info.Locale, s, recorded)
	if last, pause := d.PauseBefore(recorded); err == nil && pause > 0 {
		earlier, err := dates.ParseCorrectedTime(d.m.Info.Locale, s, last.Occurred)
		if err == nil && earlier.Sub(last.Occurred).Abs() < at.Sub(recorded).Abs() {
			return earlier, nil
		}
	}
	return at, err
}
