package store

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"slices"
	"strings"

	"go.etcd.io/bbolt"

	"thuky/data/fault"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// An indexEntry identifies the last event of a meeting. It is written in the
// same transaction as each event. The loss of the latest events is therefore
// detected, and an append need not read the previous event.
type indexEntry struct {
	id     string
	number uint64       // order of creation, from 1
	seq    uint64       // Seq of the last event
	hash   meeting.Hash // Hash of the last event
}

const indexEntrySize = 8 + 8 + len(meeting.Hash{})

// lastEvent returns a stub of the last event, with only the fields that
// Event.Follows needs.
func (e indexEntry) lastEvent() meeting.Event { return meeting.Event{Seq: e.seq, Hash: e.hash} }

// put writes e to the index.
func (e indexEntry) put(tx *bbolt.Tx) error {
	value := make([]byte, 0, indexEntrySize)
	value = binary.BigEndian.AppendUint64(value, e.number)
	value = binary.BigEndian.AppendUint64(value, e.seq)
	value = append(value, e.hash[:]...)
	key := []byte(e.id)
	return tx.Bucket(indexBucket).Put(key, addChecksum(indexBucket, key, value))
}

// parseIndexEntry decodes an index entry and verifies its checksum.
func parseIndexEntry(key, packed []byte) (indexEntry, error) {
	value, ok := stripChecksum(indexBucket, key, packed)
	if !ok || len(value) != indexEntrySize {
		return indexEntry{}, &fault.Error{
			Kind: fault.ErrDamaged, Cause: errors.New("a line of the index of meetings is unreadable"),
		}
	}
	e := indexEntry{
		id:     string(key),
		number: binary.BigEndian.Uint64(value),
		seq:    binary.BigEndian.Uint64(value[8:]),
	}
	copy(e.hash[:], value[16:])
	return e, nil
}

// lookupMeeting returns the bucket that holds the events of the meeting id, and
// the meeting's index entry. The bucket is nil if there is no such meeting.
func lookupMeeting(tx *bbolt.Tx, id string) (*bbolt.Bucket, indexEntry, error) {
	index := tx.Bucket(indexBucket)
	if index == nil {
		return nil, indexEntry{}, nil
	}
	log, packed := tx.Bucket([]byte(logPrefix+id)), index.Get([]byte(id))
	switch {
	case log == nil && packed == nil:
		return nil, indexEntry{}, nil
	case log == nil || packed == nil:
		cause := errors.New("the log and the index of meetings do not match")
		return nil, indexEntry{}, &fault.Error{Kind: fault.ErrDamaged, Meeting: id, Cause: cause}
	}
	e, err := parseIndexEntry([]byte(id), packed)
	return log, e, err
}

// readIndex returns all index entries in order of creation.
func readIndex(tx *bbolt.Tx) ([]indexEntry, error) {
	index := tx.Bucket(indexBucket)
	if index == nil {
		return nil, nil
	}
	var list []indexEntry
	err := index.ForEach(func(key, packed []byte) error {
		e, err := parseIndexEntry(key, packed)
		list = append(list, e)
		return err
	})
	slices.SortFunc(list, func(a, b indexEntry) int { return cmp.Compare(a.number, b.number) })
	return list, err
}

// checkIndex compares the index of meetings with the existing buckets, and
// verifies every draft and setting. It returns an error if a meeting's events
// are missing. A corrupt draft or setting only adds a warning.
func (s *Store) checkIndex() error {
	return s.addPathToError(s.catchPanics(func() error { return s.db.View(s.checkBuckets) }))
}

// checkBuckets implements checkIndex within tx.
func (s *Store) checkBuckets(tx *bbolt.Tx) error {
	entries, err := readIndex(tx)
	if err != nil {
		return err
	}
	for _, e := range entries {
		if _, _, err := lookupMeeting(tx, e.id); err != nil {
			return err
		}
	}

	logs := 0
	err = tx.ForEach(func(name []byte, b *bbolt.Bucket) error {
		switch {
		case b == nil:
			return fault.Damaged(s.path, "a value stands among the buckets")
		case strings.HasPrefix(string(name), logPrefix):
			logs++
		case strings.HasPrefix(string(name), draftPrefix), string(name) == string(settingsBucket):
			return b.ForEach(func(key, packed []byte) error {
				if _, ok := stripChecksum(name, key, packed); !ok {
					s.warnings = append(s.warnings, draftLostError(s.path, name, key))
				}
				return nil
			})
		case string(name) != string(programBucket) && string(name) != string(indexBucket):
			return fault.Damaged(s.path, "a bucket has an unknown name")
		}
		return nil
	})
	if err == nil && logs != len(entries) {
		return fault.Damaged(s.path, "%d logs, %d in the index of meetings", logs, len(entries))
	}
	return err
}

// Vietnamese reports whether any meeting was created in Vietnamese. It reads
// only the first event of each record, and ignores damage.
func (s *Store) Vietnamese() (found bool) {
	_ = s.view(func(tx *bbolt.Tx) error {
		entries, err := readIndex(tx)
		found = slices.ContainsFunc(entries, func(e indexEntry) bool {
			line := tx.Bucket([]byte(logPrefix + e.id)).Get(seqKey(1))
			// Quotes in text are escaped, so this only matches the locale itself.
			if bytes.Contains(line, []byte(`"locale":{"language":"en-`)) {
				return false
			}
			first, _ := meeting.DecodeEvent(line)
			body, _ := meeting.DecodeBody(first)
			created, ok := body.(meeting.Created)
			return ok && created.Info.Locale.Lang() == lang.Vietnamese
		})
		return err
	})
	return found
}
