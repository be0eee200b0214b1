// Package data keeps what must not be lost, and all else that lies outside the process. It joins what has a package of its own;
// each of these imports only those after it:
//
//	live       other programs read what the running one holds
//	standby    the running meeting in a second place too
//	backup     copies that are made by themselves, and what there is to go on from when the database is damaged
//	store      the database: events, drafts and settings in one file
//	archive    a meeting's record in a file of its own, and whether it holds
//	pages      the pages of the database, read without believing them
//	place      where things lie on this computer
//	disk       files that are whole at every moment
//	fault      every error, with its sentence
//
// ballots, table and templates read people's files, export writes papers. Nothing here knows the screen or the command line.
package data

import (
	"io"

	"thuky/data/archive"
	"thuky/data/backup"
	"thuky/data/place"
	"thuky/data/store"
	"thuky/meeting"
)

// Open opens the database at path as store.Open does. Where it is missing, empty or written over its backups are asked.
func Open(path string) (*Store, error) {
	return store.OpenWith(path, store.Options{Create: true, Newest: backup.Newest})
}

// OpenReadOnly opens the database at path as store.OpenReadOnly does. Where it is missing its newest backup is named.
func OpenReadOnly(path string) (*Store, error) {
	return store.OpenWith(path, store.Options{ReadOnly: true, Newest: backup.Newest})
}

// Store is an open database.
type Store = store.Store

// Source is what can be read of a database.
type Source = store.Source

// BackupFile writes a backup of a database to path, where it replaces nothing but an older one: see store.BackupFile.
func BackupFile(from Source, path string) error { return store.BackupFile(from, path) }

// Archive is what an archive holds of one meeting.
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

// DefaultPath is where the database is kept unless another place is named.
//
// Deprecated: use place.DefaultPath.
func DefaultPath() (string, error) { return place.DefaultPath() }
