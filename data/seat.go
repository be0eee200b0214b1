package data

import (
	"context"
	"time"

	"thuky/data/store"
	"thuky/meeting"
)

// A Seat represents one of several devices that write to a local database
// through this process. Each device can receive the events that the others
// record.
type Seat struct {
	Store *store.Store
	Name  string
}

// Machine returns the name of the device, which is stored in each of its
// events.
func (s Seat) Machine() string { return s.Name }

// Behind returns 0, because all devices share this process's clock.
func (Seat) Behind() time.Duration { return 0 }

// Notices returns nil, because a local database never loses or replaces a saved
// event.
func (Seat) Notices() []error { return nil }

// Follow returns a function that returns the new events of the meeting id,
// starting with sequence number after+1. Each call blocks until there are new
// events or ctx ends.
func (s Seat) Follow(ctx context.Context, id string, after uint64) (next func() ([]meeting.Event, error)) {
	return func() ([]meeting.Event, error) {
		for {
			changed := s.Store.Changes() // subscribe before reading, so that no change is missed
			events, err := s.Store.EventsAfter(id, after)
			if err == nil && len(events) > 0 {
				after = events[len(events)-1].Seq
				return events, nil
			}
			select {
			case <-changed: // also fires when the store is reopened after a failed save
			case <-ctx.Done():
				return nil, ctx.Err()
			}
		}
	}
}
