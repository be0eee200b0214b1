package etcd

import (
	"errors"

	"thuky/data/fault"
	"thuky/data/store"
	"thuky/meeting"
)

// IsUnreachable reports whether err means that no majority of the servers
// answers.
func (*Keeper) IsUnreachable(err error) bool { return errors.Is(err, fault.ErrUnreachable) }

// LocalCopyPath returns the path of the local copy.
func (k *Keeper) LocalCopyPath() string { return k.local.Path() }

// GoOffline switches to the local copy until Close. It does nothing if the
// cluster answered the last request. The next OpenKeeper uploads the events
// that were recorded offline.
func (k *Keeper) GoOffline() {
	if k.unreachable.Load() {
		k.endOnline()
	}
}

// Offline reports whether the Keeper has switched to the local copy.
func (k *Keeper) Offline() bool { return k.online.Err() != nil }

// A recordStore has the methods that the Keeper forwards unchanged to either
// the cluster or the local copy.
type recordStore interface {
	IDs() ([]string, error)
	Summaries() ([]meeting.Summary, error)
	Put(id string, events []meeting.Event, replace bool) error
	Draft(id, key string) ([]byte, error)
}

// activeStore returns the local copy when offline, and otherwise the cluster.
func (k *Keeper) activeStore() recordStore {
	if k.Offline() {
		return k.local
	}
	return k.clusterStore
}

// Source returns the cluster for reading, or the local copy when offline.
func (k *Keeper) Source() store.Source {
	if k.Offline() {
		return k.File()
	}
	return k.clusterStore
}

// IDs returns the meeting IDs in order of creation.
func (k *Keeper) IDs() ([]string, error) { return k.activeStore().IDs() }

// Summaries returns a summary of each meeting in order of creation.
func (k *Keeper) Summaries() ([]meeting.Summary, error) { return k.activeStore().Summaries() }

// Put imports a meeting record. It overwrites an existing record only if the
// replace argument is true.
func (k *Keeper) Put(id string, events []meeting.Event, replace bool) error {
	return k.activeStore().Put(id, events, replace)
}

// Draft returns the value that SaveDraft saved, or nil if there is none. A draft
// that is taken from a stopped machine also goes to the local copy. Otherwise it
// would count as deleted after any work offline.
func (k *Keeper) Draft(id, key string) ([]byte, error) {
	value, err := k.activeStore().Draft(id, key)
	if len(value) == 0 {
		return value, err
	}

	if local, _ := k.local.Draft(id, key); local == nil {
		_ = k.local.SaveDraft(id, key, value) // the next backup reports any problem
	}
	return value, err
}
