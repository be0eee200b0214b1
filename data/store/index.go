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

// indexEntry is what the index says of a meeting. It is written in the transaction of each event, so that a log that
// has lost its end does not pass for a whole one, and that the next event need not read the last.
type indexEntry struct {
	id     string
	number uint64 // order of creation, from 1
	seq    uint64 // of the last event
	hash   meeting.Hash
}

const entrySize = 8 + 8 + len(meeting.Hash{})

// head is as much of the last event as Follows looks at.
func (e indexEntry) head() meeting.Event { return meeting.Event{Seq: e.seq, Hash: e.hash} }

// put writes the entry of a meeting.
func (e indexEntry) put(tx *bbolt.Tx) error {
	value := make([]byte, 0, entrySize)
	value = binary.BigEndian.AppendUint64(value, e.number)
	value = binary.BigEndian.AppendUint64(value, e.seq)
	value = append(value, e.hash[:]...)
	key := []byte(e.id)
	return tx.Bucket(indexBucket).Put(key, pack(indexBucket, key, value))
}

// parseEntry reads one line of the index.
func parseEntry(key, packed []byte) (indexEntry, error) {
	value, ok := unpack(indexBucket, key, packed)
	if !ok || len(value) != entrySize {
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

// lookup finds the log and the entry of a meeting; a nil bucket means that there is none.
func lookup(tx *bbolt.Tx, id string) (*bbolt.Bucket, indexEntry, error) {
	index := tx.Bucket(indexBucket)
	if index == nil {
		return nil, indexEntry{}, nil
	}
	log, packed := tx.Bucket([]byte(logPrefix+id)), index.Get([]byte(id))
	switch {
	case log == nil && packed == nil:
		return nil, indexEntry{}, nil
	case log == nil || packed == nil:
		why := errors.New("the log and the index of meetings do not match")
		return nil, indexEntry{}, &fault.Error{Kind: fault.ErrDamaged, Meeting: id, Cause: why}
	}
	e, err := parseEntry([]byte(id), packed)
	return log, e, err
}

// entries reads the whole index in order of creation.
func entries(tx *bbolt.Tx) ([]indexEntry, error) {
	index := tx.Bucket(indexBucket)
	if index == nil {
		return nil, nil
	}
	var all []indexEntry
	err := index.ForEach(func(key, packed []byte) error {
		e, err := parseEntry(key, packed)
		all = append(all, e)
		return err
	})
	slices.SortFunc(all, func(a, b indexEntry) int { return cmp.Compare(a.number, b.number) })
	return all, err
}

// checkIndex compares the index with the buckets that are there, and reads every draft and setting once. A
// missing log is damage; a damaged draft is a warning.
func (s *Store) checkIndex() error {
	return s.locate(s.guard(func() error { return s.db.View(s.checkBuckets) }))
}

func (s *Store) checkBuckets(tx *bbolt.Tx) error {
	all, err := entries(tx)
	if err != nil {
		return err
	}
	for _, e := range all {
		if _, _, err := lookup(tx, e.id); err != nil {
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
				if _, ok := unpack(name, key, packed); !ok {
					s.warnings = append(s.warnings, draftLost(s.path, name, key))
				}
				return nil
			})
		case string(name) != string(programBucket) && string(name) != string(indexBucket):
			return fault.Damaged(s.path, "a bucket has an unknown name")
		}
		return nil
	})
	if err == nil && logs != len(all) {
		return fault.Damaged(s.path, "%d logs, %d in the index of meetings", logs, len(all))
	}
	return err
}

// Vietnamese reports whether a meeting here was set up in Vietnamese. It reads no more of each than the first event, and
// leaves it to others to say what is damaged.
func (s *Store) Vietnamese() (found bool) {
	_ = s.view(func(tx *bbolt.Tx) error {
		all, err := entries(tx)
		found = slices.ContainsFunc(all, func(e indexEntry) bool {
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
