package etcd

import (
	"errors"

	"thuky/data/fault"
	"thuky/meeting"
)

// A cachedRecord is the state of the record that this machine last wrote to.
// The next write then needs to read only what other machines have added.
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

// advanceCache applies events that were just read, from Seq after+1 up to head,
// to the cached record. The next write then need not read them again.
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

// expectedHead returns the end of the record to which e should be appended. It
// uses the cached head if e follows it, although another machine may have
// written since. Otherwise it reads the head from the cluster.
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

// replayToHead returns the meeting as it is at head, or nil if its events
// cannot be replayed. If m is an earlier state of that meeting, it continues
// from m.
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
		_ = earlier.Take(step) // these steps were valid before
	}
	return earlier
}
