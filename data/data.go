package data

import (
	"thuky/data/backup"
	"thuky/data/store"
)

// Open opens the database at path for reading and writing. Unlike store.Open,
// it consults the automatic backups if the file is missing, empty or
// overwritten.
func Open(path string) (*store.Store, error) {
	return store.OpenWith(path, store.Options{Create: true, Newest: backup.Newest})
}
