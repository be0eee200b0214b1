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

// machine is one of several that take notes of the same meeting.
type machine struct {
	*Store
	m     *meeting.Meeting
	tried int
	saved []meeting.Event
}

// enter opens the cluster on a machine of that name.
func enter(t testing.TB, url, name string) *machine {
	t.Helper()
	s, err := Open(url, name)
	fixture.Must(t, err)
	t.Cleanup(func() { fixture.Must(t, s.Close()) })
	return &machine{Store: s, m: &meeting.Meeting{}}
}

// planned records a conference that has not begun.
func planned(t testing.TB, s *Store) []meeting.Event {
	t.Helper()
	events, err := demo.Planned()
	fixture.Must(t, err)
	fixture.Must(t, s.Import(demo.ID, events))
	return events
}

// next is a note that nobody else takes, behind all that this machine has read.
func (x *machine) next() (meeting.Event, error) {
	x.tried++
	at := x.m.Head().At
	return x.m.Decide(meeting.ItemNoted{Item: x.m.Items[0].ID, Note: fmt.Sprint(x.machine, " ", x.tried)}, at, at,
		meeting.SecretarySeat)
}

// note records a note, which is made of drafts. Where others have recorded something before it, it is made anew; where no answer came,
// the same is asked again.
func (x *machine) note(drafts ...string) error {
	for {
		if err := x.read(); err != nil {
			return err
		}
		e, err := x.next()
		if err != nil {
			return err
		}
		err = answered(func() error { return x.Append(demo.ID, e, drafts...) })
		if err == nil {
			x.saved = append(x.saved, e)
		}
		if !errors.Is(err, fault.ErrConflict) {
			return err
		}
	}
}

// read takes in what has been recorded since.
func (x *machine) read() error {
	return answered(func() error {
		events, err := x.EventsAfter(demo.ID, x.m.Head().Seq)
		for _, e := range events {
			err = errors.Join(err, x.m.Apply(e))
		}
		return err
	})
}

func answered(ask func() error) error {
	for {
		if err := ask(); !errors.Is(err, fault.ErrUnreachable) {
			return err
		}
	}
}
