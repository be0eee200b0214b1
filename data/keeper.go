package data

import (
	"io"

	"thuky/data/backup"
	"thuky/data/live"
	"thuky/data/store"
	"thuky/meeting"
)

// A Keeper is an open database, with the methods that the user interface needs.
// It is either a local file (backup.Keeper) or a remote database, such as an
// etcd cluster, with a local copy. The methods behave like those of
// backup.Keeper.
type Keeper interface {
	Path() string // in the form that --db accepts
	IDs() ([]string, error)
	Summaries() ([]meeting.Summary, error)
	Events(id string) ([]meeting.Event, error)
	Append(id string, e meeting.Event, drafts ...string) error
	Import(id string, events []meeting.Event) error
	Put(id string, events []meeting.Event, replace bool) error
	Delete(id string) (backup string, err error)
	SaveDraft(id, key string, value []byte) error
	Draft(id, key string) ([]byte, error)
	SaveSetting(key string, value []byte) error
	Setting(key string) ([]byte, error)
	Backup(reason string) error
	// Aside copies the latest backup to the second backup location. After the
	// first call, Backup leaves that copying to Aside.
	Aside() error
	// Vietnamese reports whether any meeting was created in Vietnamese.
	Vietnamese() bool
	Warnings() []error
	Close() error

	// Source returns the database for reading.
	Source() store.Source
	// File returns the file on this machine: the database or its local copy.
	File() *store.Store
}

// OpenKeeper opens a database for the user interface. The path names either a
// file, which it opens as [Open] does, or a remote database such as an etcd
// cluster; see [Place].
func OpenKeeper(path string) (Keeper, error) {
	switch storage, err := placeForAddress(path); {
	case err != nil:
		return nil, err
	case storage != nil:
		return storage.Keep(path)
	}
	s, err := Open(path)
	if err != nil {
		return nil, err
	}
	return fileKeeper{backup.NewKeeper(s)}, nil
}

// OpenSource opens a database for reading. The path names either a file or a
// remote database; see [Place]. If a running program has the file open,
// OpenSource gets a snapshot from that program, as live.OpenSource does.
func OpenSource(path string) (store.Source, io.Closer, error) {
	switch storage, err := placeForAddress(path); {
	case err != nil:
		return nil, nil, err
	case storage != nil:
		s, err := storage.Open(path)
		return s, s, err
	}
	return live.OpenSource(path)
}

// openForImport opens the database file or address at path for importing a
// record.
func openForImport(path string) (Shelf, error) {
	switch storage, err := placeForAddress(path); {
	case err != nil:
		return nil, err
	case storage != nil:
		return storage.Open(path)
	}
	return Open(path)
}

// A summariser is a Source that can list its meetings without reading their
// records.
type summariser interface {
	Summaries() ([]meeting.Summary, error)
}

// A fileKeeper is the Keeper of a database file. It stays usable after an import has failed.
type fileKeeper struct{ *backup.Keeper }

// Import implements [Keeper].
func (k fileKeeper) Import(id string, events []meeting.Event) error {
	return k.Save(func() error { return k.Store.Import(id, events) })
}

// Put implements [Keeper].
func (k fileKeeper) Put(id string, events []meeting.Event, replace bool) error {
	return k.Save(func() error { return k.Store.Put(id, events, replace) })
}
