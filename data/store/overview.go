package store

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"

	"go.etcd.io/bbolt"

	"thuky/meeting"
	"thuky/meeting/name"
)

// An Overview is a meeting's summary together with its members' names. It lets
// callers list or search meetings without reading their events.
type Overview struct {
	meeting.Summary
	// MemberNames holds the names of the members, as name.Fold returns them.
	// It is nil once the meeting has begun.
	MemberNames []string
}

// NewOverview returns the Overview of the meeting m, which is stored under id.
func NewOverview(id string, m *meeting.Meeting) Overview {
	o := Overview{Summary: meeting.Summarize(id, m)}
	if o.State == meeting.Planned {
		for _, u := range m.Units {
			o.MemberNames = append(o.MemberNames, name.Fold(u.Name))
		}
	}
	return o
}

// Overviews returns an Overview of each meeting, oldest first. A meeting whose
// record cannot be replayed has the state meeting.Unreadable.
//
// Overviews replays only the records that are not in the summary cache, and
// then updates the cache. The cache is a file in the user's cache folder, so
// the database may be read-only. The result never depends on the cache.
func (s *Store) Overviews() ([]Overview, error) {
	ids, err := s.IDs()
	if err != nil {
		return nil, err
	}
	cache := s.loadCache()
	overviews := make([]Overview, len(ids))
	total := 0
	for i, id := range ids {
		// One transaction makes sure that the key and the replay see the same record.
		err := s.view(func(tx *bbolt.Tx) error {
			key, size, err := recordKey(tx, id)
			if err != nil {
				return err
			}
			total += size
			overviews[i], err = s.loadOverview(tx, id, key, cache)
			return err
		})
		if err != nil {
			overviews[i] = Overview{ID: id, Title: id, State: meeting.Unreadable}
		}
	}
	if total >= minCachedBytes || len(cache.loaded) > 0 {
		_ = cache.save() // The next call replays the records again.
	}
	return overviews, nil
}

// loadOverview returns the cached Overview of a meeting. If there is none, it
// replays the record and adds the result to cache.
func (s *Store) loadOverview(tx *bbolt.Tx, id string, key cacheKey, cache *summaryCache) (Overview, error) {
	if o, ok := cache.get(id, key); ok {
		return o, nil
	}
	events, err := s.readLog(tx, id, 0)
	if err != nil {
		return Overview{}, err
	}
	m, err := meeting.Fold(events)
	if err != nil {
		return Overview{}, err
	}
	o := NewOverview(id, m)
	cache.put(id, key, o)
	return o, nil
}

// CheckRecords returns the errors that Events would return, joined, or nil if
// every record can be read. It skips a record if the summary cache shows that
// the same bytes were read before.
func (s *Store) CheckRecords() error {
	ids, err := s.IDs()
	cache := s.loadCache()
	for _, id := range ids {
		err = errors.Join(err, s.view(func(tx *bbolt.Tx) error {
			key, _, err := recordKey(tx, id)
			if err != nil {
				return err
			}
			if _, ok := cache.get(id, key); !ok {
				_, err = s.readLog(tx, id, 0)
			}
			return err
		}))
	}
	return err
}

// recordKey returns the key under which a meeting's summary is cached, and the
// size of its record in bytes.
//
// The key is a hash that covers three things. The hash of the last event
// changes whenever any program adds an event. The stored bytes reveal damage to
// an earlier event. The program's build ID matters because another build may
// accept events that this one refuses.
func recordKey(tx *bbolt.Tx, id string) (key cacheKey, size int, err error) {
	log, head, err := lookupMeeting(tx, id)
	if err != nil || log == nil {
		return key, 0, err
	}
	hash := sha256.New()
	_, _ = fmt.Fprintf(hash, "%q %q %d %s", buildID(), id, head.seq, head.hash) // A hash never fails.
	var lengths [8]byte
	err = log.ForEach(func(seq, line []byte) error {
		binary.BigEndian.PutUint32(lengths[:4], uint32(len(seq)))
		binary.BigEndian.PutUint32(lengths[4:], uint32(len(line)))
		hash.Write(lengths[:])
		hash.Write(seq)
		hash.Write(line)
		size += len(line)
		return nil
	})
	return cacheKey(hash.Sum(nil)), size, err
}
