package etcd

import (
	"errors"

	"thuky/data/fault"
	"thuky/data/store"
	"thuky/meeting"
)

// Away reports whether an error says that no majority of the servers answers.
func (*Desk) Away(err error) bool { return errors.Is(err, fault.ErrUnreachable) }

// CopyPath is where the copy lies.
func (d *Desk) CopyPath() string { return d.copy.Path() }

// GoAlone has all go on in the copy until Close, unless the cluster is back. The next desk gives it what was recorded there.
func (d *Desk) GoAlone() {
	if d.away.Load() {
		d.goAlone()
	}
}

// Alone reports whether all goes on in the copy.
func (d *Desk) Alone() bool { return d.alone.Err() != nil }

// shelf is what the cluster and the copy both do.
type shelf interface {
	IDs() ([]string, error)
	Summaries() ([]meeting.Summary, error)
	Put(id string, events []meeting.Event, replace bool) error
	Draft(id, key string) ([]byte, error)
}

// inUse is the one of the two in which the meetings go on.
func (d *Desk) inUse() shelf {
	if d.Alone() {
		return d.copy
	}
	return d.Store
}

// Source is the cluster, or the copy that stands in for it.
func (d *Desk) Source() store.Source {
	if d.Alone() {
		return d.File()
	}
	return d.Store
}

// IDs lists the meetings there.
func (d *Desk) IDs() ([]string, error) { return d.inUse().IDs() }

// Summaries lists what is to be said of them.
func (d *Desk) Summaries() ([]meeting.Summary, error) { return d.inUse().Summaries() }

// Put saves a record there.
func (d *Desk) Put(id string, events []meeting.Event, replace bool) error {
	return d.inUse().Put(id, events, replace)
}

// Draft gives back what was kept there.
func (d *Desk) Draft(id, key string) ([]byte, error) { return d.inUse().Draft(id, key) }
