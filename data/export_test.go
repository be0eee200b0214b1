package data

import (
	"thuky/data/backup"
	"thuky/data/store"
)

// openReadOnly opens the database at path for reading. If the file is missing,
// the error names its newest backup.
func openReadOnly(path string) (*store.Store, error) {
	return store.OpenWith(path, store.Options{ReadOnly: true, Newest: backup.Newest})
}
