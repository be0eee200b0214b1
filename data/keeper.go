package data

import (
	"io"

	"thuky/data/backup"
	"thuky/data/live"
	"thuky/meeting"
)

// Keeper is an open database as the screen needs it: a file (backup.Keeper), or one at a Place, with a copy on this machine.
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

// OpenKeeper opens the database at path, a file as Open does, or an address.
func OpenKeeper(path string) (Keeper, error) {
	switch at, err := placeOf(path); {
	case err != nil:
		return nil, err
	case at != nil:
		return at.Keep(path)
	}
	s, err := Open(path)
	if err != nil {
		return nil, err
	}
	return backup.Keep(s), nil
}

// OpenSource opens the database at path for reading: an address, or as live.OpenSource does the file, or what the program that holds it
// sends of it.
func OpenSource(path string) (Source, io.Closer, error) {
	switch at, err := placeOf(path); {
	case err != nil:
		return nil, nil, err
	case at != nil:
		s, err := at.Open(path)
		return s, s, err
	}
	return live.OpenSource(path)
}

// openShelf opens the database at path for taking a record in.
func openShelf(path string) (Shelf, error) {
	switch at, err := placeOf(path); {
	case err != nil:
		return nil, err
	case at != nil:
		return at.Open(path)
	}
	return Open(path)
}

// summarized is a Source that knows its meetings without reading their records.
type summarized interface {
	Summaries() ([]meeting.Summary, error)
}
