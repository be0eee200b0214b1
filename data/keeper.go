package data

import (
	"io"

	"thuky/data/backup"
	"thuky/data/etcd"
	"thuky/data/live"
	"thuky/meeting"
)

// Keeper is an open database as the screen needs it: a file (backup.Keeper), or a cluster with a copy on this machine (etcd.Desk).
type Keeper interface {
	Path() string // as --db takes it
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
	Aside() error // brings the last backup to the second place; once it has been called, Backup leaves that to it
	Vietnamese() bool
	Warnings() []error
	Close() error

	Source() Source // what is read
	File() *Store   // on this machine: the database itself, or the copy
}

// OpenKeeper opens the database at path, a file or the address of a cluster, as Open does.
func OpenKeeper(path string) (Keeper, error) {
	if etcd.Is(path) {
		return opened(etcd.OpenDesk(path))
	}
	s, err := Open(path)
	return opened(backup.Keep(s), err)
}

// opened has no database where there is an error.
func opened(k Keeper, err error) (Keeper, error) {
	if err != nil {
		return nil, err
	}
	return k, nil
}

// OpenSource opens the database at path for reading: a cluster, or as live.OpenSource does the file, or what the program that holds it sends
// of it.
func OpenSource(path string) (Source, io.Closer, error) {
	if !etcd.Is(path) {
		return live.OpenSource(path)
	}
	s, err := etcd.Open(path, reader)
	if err != nil {
		return nil, nil, err
	}
	return s, s, nil
}

// reader is the machine that no drafts are kept for.
const reader = "command"

// summarized is a Source that knows its meetings without reading their records.
type summarized interface {
	Summaries() ([]meeting.Summary, error)
}

// openImporter opens the database at path for taking a record in.
func openImporter(path string) (interface {
	importer
	io.Closer
}, error,
) {
	if etcd.Is(path) {
		return etcd.Open(path, reader)
	}
	return Open(path)
}
