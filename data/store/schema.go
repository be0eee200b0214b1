package store

import (
	"encoding/binary"
	"errors"
	"fmt"

	"go.etcd.io/bbolt"

	"thuky/data/fault"
)

// The buckets of schema 1. Each meeting also has a log bucket and a draft
// bucket.
var (
	programBucket  = []byte("thuky")    // schemaKey, identityKey
	indexBucket    = []byte("index")    // meeting ID → indexEntry
	settingsBucket = []byte("settings") // key → value with checksum
)

const (
	logPrefix   = "log/"   // + meeting ID: 8-byte big-endian Seq → encoded event
	draftPrefix = "draft/" // + meeting ID: key → value with checksum
)

// schemaKey is the key of the schema version, an 8-byte big-endian number.
var schemaKey = []byte("schema")

// schemaVersion is the schema that this program writes, and the only one so
// far. A later schema may change how records are stored, but never an event.
const schemaVersion uint64 = 1

// errUpToDate aborts a write transaction that has nothing to do. updateLocked
// treats it as success.
var errUpToDate = errors.New("up to date")

// ensureSchema creates the schema if the database is new.
func (s *Store) ensureSchema() error {
	return s.updateLocked(func(tx *bbolt.Tx) error {
		version, err := readSchemaVersion(tx)
		switch {
		case err != nil:
			return err
		case version == schemaVersion:
			return errUpToDate
		case version > schemaVersion:
			// Another process upgraded the file after it was examined.
			return &fault.Error{Kind: fault.ErrNewerSchema, Path: s.path}
		}
		return createSchema(tx)
	})
}

// createSchema creates any missing parts of the current schema.
func createSchema(tx *bbolt.Tx) error {
	for _, name := range [][]byte{programBucket, indexBucket, settingsBucket} {
		if _, err := tx.CreateBucketIfNotExists(name); err != nil {
			return err
		}
	}
	if readIdentity(tx) == "" {
		if err := writeIdentity(tx, NewIdentity()); err != nil {
			return err
		}
	}
	return tx.Bucket(programBucket).Put(schemaKey, binary.BigEndian.AppendUint64(nil, schemaVersion))
}

// readSchemaVersion returns the schema version, or 0 if the database is new.
func readSchemaVersion(tx *bbolt.Tx) (uint64, error) {
	b := tx.Bucket(programBucket)
	if b == nil {
		return 0, nil
	}
	return parseSchemaVersion(b.Get(schemaKey))
}

func parseSchemaVersion(value []byte) (uint64, error) {
	if len(value) != 8 {
		return 0, fmt.Errorf("%w: the schema's number is unreadable", fault.ErrDamaged)
	}
	return binary.BigEndian.Uint64(value), nil
}
