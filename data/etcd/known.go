package etcd

import (
	"errors"

	"thuky/data/fault"
	"thuky/meeting"
)

// known is the record that this machine wrote to last, as it stood then. Whoever writes to it again reads only what others have added.
type known struct {
	id string
	at head
	m  *meeting.Meeting // nil where the events tell of none
}

// know remembers, and gives what was remembered before.
func (s *Store) know(now known) (before known) {
	s.mu.Lock()
	defer s.mu.Unlock()
	before, s.known = s.known, now
	return before
}

// learn adds what others have written and this machine reads, so that it need not be read again for the next event.
func (s *Store) learn(id string, after uint64, at head, events []meeting.Event) {
	s.mu.Lock()
	defer s.mu.Unlock()
	last := s.known.at.Seq
	if s.known.id != id || s.known.m == nil || last < after || last >= at.Seq {
		return
	}
	if applied(s.known.m, events[last-after:]) == nil {
		s.known.at = at
	} else {
		s.known = known{}
	}
}

// before is the head that an event follows: as it is remembered, which another machine may have moved since, or as it is read.
func (s *Store) before(id string, e meeting.Event) (head, error) {
	s.mu.Lock()
	last := s.known
	s.mu.Unlock()
	if last.id == id && last.at.Seq > 0 && last.at.Hash == e.Prev.String() {
		return last.at, nil
	}
	return s.head(id)
}

// follow is the meeting as it stands after events behind a head; nil where they tell of none.
func (s *Store) follow(id string, at head, events []meeting.Event) (*meeting.Meeting, error) {
	last := s.know(known{}) // until it is known what was written
	m := last.m
	if last.id != id || last.at.Hash != at.Hash {
		var err error
		if m, err = s.fold(id, at, m); err != nil {
			return nil, err
		}
	}
	if m == nil || applied(m, events) != nil {
		return nil, nil
	}
	return m, nil
}

// fold is the meeting as it stands at a head, on from an earlier state of it where m is one; nil where its events tell of none.
func (s *Store) fold(id string, at head, m *meeting.Meeting) (*meeting.Meeting, error) {
	if at.Seq == 0 {
		return &meeting.Meeting{}, nil
	}
	for _, m := range []*meeting.Meeting{m, {}} {
		if m == nil || m.Head().Seq >= at.Seq {
			continue
		}
		events, err := s.read(id, m.Head().Seq, at)
		if err != nil && !errors.Is(err, fault.ErrDamaged) {
			return nil, err
		}
		if err == nil && applied(m, events) == nil {
			return m, nil
		}
	}
	return nil, nil
}

func applied(m *meeting.Meeting, events []meeting.Event) error {
	for _, e := range events {
		if err := m.Apply(e); err != nil {
			return err
		}
	}
	return nil
}

// until is a meeting as it stood after so many events.
func until(m *meeting.Meeting, events uint64) *meeting.Meeting {
	then := &meeting.Meeting{}
	for _, step := range m.Trail()[:events] {
		_ = then.Take(step) // as before
	}
	return then
}
