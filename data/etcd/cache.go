package etcd

import (
	"errors"

	"thuky/data/fault"
	"thuky/meeting"
)

// A cachedRecord is the in-memory state of the meeting to which this machine
// last wrote. With it, the next write needs to read only the events that other
// machines have added since.
type cachedRecord struct {
	id   string
	head recordHead
	m    *meeting.Meeting // nil if the events cannot be replayed
}

// swapCache replaces the cached record and returns the previous one.
func (s *clusterStore) swapCache(next cachedRecord) (previous cachedRecord) {
	s.mu.Lock()
	defer s.mu.Unlock()
	previous, s.cache = s.cache, next
	return previous
}

// advanceCache applies newly read events to the cached meeting, so that the
// next write need not read them again. Their sequence numbers must run from
// after+1 to head.Seq.
func (s *clusterStore) advanceCache(id string, after uint64, head recordHead, events []meeting.Event) {
	s.mu.Lock()
	defer s.mu.Unlock()
	last := s.cache.head.Seq
	if s.cache.id != id || s.cache.m == nil || last < after || last >= head.Seq {
		return
	}
	if applyEvents(s.cache.m, events[last-after:]) == nil {
		s.cache.head = head
	} else {
		s.cache = cachedRecord{}
	}
}

// expectedHead returns the position at which to append e to the meeting id. If
// e follows the cached end of the record, it returns that, although another
// machine may have written since. Otherwise it asks the cluster where the
// record ends.
func (s *clusterStore) expectedHead(id string, e meeting.Event) (recordHead, error) {
	s.mu.Lock()
	last := s.cache
	s.mu.Unlock()
	if last.id == id && last.head.Seq > 0 && last.head.Hash == e.Prev.String() {
		return last.head, nil
	}
	return s.readHead(id)
}

// meetingAfterAppend returns the state that the meeting id will have once events are
// appended to the record that ends at head. It returns nil if the events cannot
// be replayed.
func (s *clusterStore) meetingAfterAppend(
	id string, head recordHead, events []meeting.Event,
) (*meeting.Meeting, error) {
	last := s.swapCache(cachedRecord{}) // empty until the outcome of the write is known
	m := last.m
	if last.id != id || last.head.Hash != head.Hash {
		var err error
		if m, err = s.replayToHead(id, head, m); err != nil {
			return nil, err
		}
	}
	if m == nil || applyEvents(m, events) != nil {
		return nil, nil
	}
	return m, nil
}

// replayToHead returns the state of the meeting id after the events up to
// head.Seq, or nil if they cannot be replayed. If m is an earlier state of that
// meeting, it continues from m.
func (s *clusterStore) replayToHead(id string, head recordHead, m *meeting.Meeting) (*meeting.Meeting, error) {
	if head.Seq == 0 {
		return &meeting.Meeting{}, nil
	}
	for _, m := range []*meeting.Meeting{m, {}} {
		if m == nil || m.Head().Seq >= head.Seq {
			continue
		}
		events, err := s.readEvents(id, m.Head().Seq, head)
		if err != nil && !errors.Is(err, fault.ErrDamaged) {
			return nil, err
		}
		if err == nil && applyEvents(m, events) == nil {
			return m, nil
		}
	}
	return nil, nil
}

func applyEvents(m *meeting.Meeting, events []meeting.Event) error {
	for _, e := range events {
		if err := m.Apply(e); err != nil {
			return err
		}
	}
	return nil
}

// replayFirstEvents returns m as it was after the given number of events.
func replayFirstEvents(m *meeting.Meeting, events uint64) *meeting.Meeting {
	earlier := &meeting.Meeting{}
	for _, step := range m.Trail()[:events] {
		_ = earlier.ApplyValidated(step) // these steps were valid before
	}
	return earlier
}
