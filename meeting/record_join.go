package meeting

import "time"

// EventsJoined makes the events before and after it one user action, so that one undo
// reverses both. It changes nothing else. See [AsOneAction].
type EventsJoined struct{}

var _ = registerEvent[EventsJoined]()

// Kind returns the name and version of the event in the record.
func (EventsJoined) Kind() string { return "events-joined/1" }

func (EventsJoined) check(*Meeting, time.Time) error { return nil }

func (EventsJoined) apply(*Meeting, Event) {}

func (EventsJoined) isUndoneWithPreviousEvent() bool { return true }

// joins reports whether s is an [EventsJoined] that was recorded directly before next. A
// correction may have struck the event that it first joined.
func (s Step) joins(next Step) bool {
	_, isJoin := s.Body.(EventsJoined)
	return isJoin && next.Event.Seq == s.Event.Seq+1
}

// AsOneAction returns bodies with an [EventsJoined] wherever one is needed to undo them
// together. Save the result in one write.
func AsOneAction(bodies ...Body) (joined []Body) {
	for i, b := range bodies {
		if i > 0 && !IsJoined(b) {
			joined = append(joined, EventsJoined{})
		}
		joined = append(joined, b)
	}
	return joined
}
