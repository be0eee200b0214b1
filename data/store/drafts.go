package store

import (
	"bytes"
	"fmt"

	"go.etcd.io/bbolt"

	"thuky/data/archive"
	"thuky/data/fault"
)

// Limits in bytes on the value and the key of a draft or setting.
const (
	MaxDraftSize = 4 << 20
	MaxKeySize   = 512
)

// SaveDraft saves unfinished input for the meeting id, such as the marks on a
// ballot paper, a half-written note or the screen position. The value replaces
// any other under key, and is on disk when SaveDraft returns. A nil value
// deletes the draft.
//
// Drafts are not part of the record or its archives. The meeting need not have
// any events yet.
func (s *Store) SaveDraft(id, key string, value []byte) error {
	if err := archive.CheckID(id); err != nil {
		return err
	}
	return s.saveValue(draftPrefix+id, key, value)
}

// Draft returns the value that SaveDraft saved, or nil if there is none. If the
// value is corrupt, the error wraps fault.ErrDraftLost. That does not affect
// the record, and the draft can be saved again.
func (s *Store) Draft(id, key string) ([]byte, error) { return s.loadValue(draftPrefix+id, key) }

// Drafts returns the keys of a meeting's drafts in byte order.
func (s *Store) Drafts(id string) ([]string, error) {
	keys := []string{}
	err := s.view(func(tx *bbolt.Tx) error {
		b := tx.Bucket([]byte(draftPrefix + id))
		if b == nil {
			return nil
		}
		return b.ForEach(func(key, _ []byte) error {
			keys = append(keys, string(key))
			return nil
		})
	})
	if err != nil {
		return nil, err
	}
	return keys, nil
}

// deleteDrafts deletes the given drafts of the meeting id. It ignores missing
// keys.
func deleteDrafts(tx *bbolt.Tx, id string, keys []string) error {
	b := tx.Bucket([]byte(draftPrefix + id))
	if b == nil {
		return nil
	}
	for _, key := range keys {
		if err := b.Delete([]byte(key)); err != nil {
			return err
		}
	}
	return nil
}

// SaveSetting saves a value for the whole database, such as its language. A nil
// value deletes the setting.
func (s *Store) SaveSetting(key string, value []byte) error {
	return s.saveValue(string(settingsBucket), key, value)
}

// Setting returns the value that SaveSetting saved, or nil if there is none. If
// the value is corrupt, the error wraps fault.ErrDraftLost.
func (s *Store) Setting(key string) ([]byte, error) { return s.loadValue(string(settingsBucket), key) }

// saveValue saves a draft or setting with a checksum. A nil value deletes it.
func (s *Store) saveValue(bucket, key string, value []byte) error {
	switch {
	case len(key) == 0 || len(key) > MaxKeySize:
		return &fault.Error{
			Kind:  fault.ErrTooLarge,
			Path:  s.path,
			Cause: fmt.Errorf("a key of %d bytes, 1 to %d are allowed", len(key), MaxKeySize),
		}
	case len(value) > MaxDraftSize:
		return &fault.Error{
			Kind:  fault.ErrTooLarge,
			Path:  s.path,
			Cause: fmt.Errorf("%q has %d bytes, %d are allowed", key, len(value), MaxDraftSize),
		}
	}
	name, k := []byte(bucket), []byte(key)
	return s.update(func(tx *bbolt.Tx) error {
		b, err := tx.CreateBucketIfNotExists(name)
		switch {
		case err != nil:
			return err
		case value == nil:
			return b.Delete(k)
		}
		return b.Put(k, addChecksum(name, k, value))
	})
}

// loadValue returns a copy of a draft or setting, or nil if there is none.
func (s *Store) loadValue(bucket, key string) (value []byte, err error) {
	name, k := []byte(bucket), []byte(key)
	err = s.view(func(tx *bbolt.Tx) error {
		b := tx.Bucket(name)
		if b == nil {
			return nil
		}
		packed := b.Get(k)
		if packed == nil {
			return nil
		}
		found, ok := stripChecksum(name, k, packed)
		if !ok {
			return draftLostError(s.path, name, k)
		}
		value = append([]byte{}, found...)
		return nil
	})
	return value, err
}

// draftLostError returns the error for a corrupt draft or setting.
func draftLostError(path string, bucket, key []byte) error {
	id, _ := bytes.CutPrefix(bucket, []byte(draftPrefix))
	return &fault.Error{Kind: fault.ErrDraftLost, Path: path, Cause: fmt.Errorf("%.80q of %.80q", key, id)}
}
