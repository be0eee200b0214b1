package data

import (
	"io"

	"thuky/data/archive"
	"thuky/data/backup"
	"thuky/data/place"
	"thuky/data/store"
	"thuky/meeting"
)

// Open opens the database at path for reading and writing. Unlike store.Open,
// it consults the automatic backups if the file is missing, empty or
// overwritten.
func Open(path string) (*Store, error) {
	return store.OpenWith(path, store.Options{Create: true, Newest: backup.Newest})
}

// OpenReadOnly opens the database at path for reading. If the file is missing,
// the error names its newest backup.
func OpenReadOnly(path string) (*Store, error) {
	return store.OpenWith(path, store.Options{ReadOnly: true, Newest: backup.Newest})
}

// Store is an open database file.
type Store = store.Store

// A Source provides read access to a database.
type Source = store.Source

// BackupFile writes a backup of a database to path. It replaces only an older
// backup of the same records: see store.BackupFile.
func BackupFile(from Source, path string) error { return store.BackupFile(from, path) }

// Archive is the record of one meeting, as stored in an archive file.
//
// Deprecated: use archive.Archive.
type Archive = archive.Archive

// ReadArchive reads an archive.
//
// Deprecated: use archive.Read.
func ReadArchive(r io.Reader) (archive.Archive, error) { return archive.Read(r) }

// ReadArchiveFile reads the archive at path.
//
// Deprecated: use archive.ReadFile.
func ReadArchiveFile(path string) (archive.Archive, error) { return archive.ReadFile(path) }

// ArchiveFile writes a meeting's archive to path.
//
// Deprecated: use archive.WriteFile.
func ArchiveFile(path, id string, events []meeting.Event) error {
	return archive.WriteFile(path, id, events)
}

// DefaultPath returns the default path of the database.
//
// Deprecated: use place.DefaultPath.
func DefaultPath() (string, error) { return place.DefaultPath() }
