package etcd

import (
	"errors"
	"fmt"
	"testing"

	"thuky/data/demo"
	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/meeting"
)

// A testMachine is one of several machines that record notes in the same
// meeting.
type testMachine struct {
	*clusterStore
	m     *meeting.Meeting
	tried int
	saved []meeting.Event
}

// openMachine connects to the cluster under the given machine name.
func openMachine(t testing.TB, url, name string) *testMachine {
	t.Helper()
	s, err := openCluster(url, name)
	fixture.Must(t, err)
	t.Cleanup(func() { fixture.Must(t, s.Close()) })
	return &testMachine{clusterStore: s, m: &meeting.Meeting{}}
}

// importPlannedDemo imports the demo conference before it begins, and returns
// its events.
func importPlannedDemo(t testing.TB, s *clusterStore) []meeting.Event {
	t.Helper()
	events, err := demo.Planned()
	fixture.Must(t, err)
	fixture.Must(t, s.Import(demo.ID, events))
	return events
}

// nextNoteEvent returns a unique note that follows all events the machine has
// read.
func (x *testMachine) nextNoteEvent() (meeting.Event, error) {
	x.tried++
	at := x.m.Head().At
	return x.m.Decide(meeting.ItemNoted{Item: x.m.Items[0].ID, Note: fmt.Sprint(x.machine, " ", x.tried)}, at, at,
		meeting.SecretarySeat)
}

// recordNote records a note and deletes the given drafts. After a conflict it
// makes a new note, and after a lost response it repeats the same request.
func (x *testMachine) recordNote(drafts ...string) error {
	for {
		if err := x.catchUp(); err != nil {
			return err
		}
		e, err := x.nextNoteEvent()
		if err != nil {
			return err
		}
		err = retryWhileUnreachable(func() error { return x.Append(demo.ID, e, drafts...) })
		if err == nil {
			x.saved = append(x.saved, e)
		}
		if !errors.Is(err, fault.ErrConflict) {
			return err
		}
	}
}

// catchUp applies the events that were recorded since the last call.
func (x *testMachine) catchUp() error {
	return retryWhileUnreachable(func() error {
		events, err := x.EventsAfter(demo.ID, x.m.Head().Seq)
		for _, e := range events {
			err = errors.Join(err, x.m.Apply(e))
		}
		return err
	})
}

// retryWhileUnreachable calls request until it returns anything but
// fault.ErrUnreachable.
func retryWhileUnreachable(request func() error) error {
	for {
		if err := request(); !errors.Is(err, fault.ErrUnreachable) {
			return err
		}
	}
}
