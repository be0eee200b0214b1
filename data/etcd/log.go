package etcd

import (
	"bytes"
	"errors"
	"fmt"
	"strings"

	clientv3 "go.etcd.io/etcd/client/v3"

	"thuky/data/archive"
	"thuky/data/fault"
	"thuky/data/store"
	"thuky/meeting"
)

// IDs lists the meetings in order of creation.
func (s *Store) IDs() ([]string, error) {
	found, err := s.get(root+"meeting/", clientv3.WithPrefix(), clientv3.WithKeysOnly(), inOrder)
	if err != nil {
		return nil, err
	}
	ids := make([]string, len(found.Kvs))
	for i, kv := range found.Kvs {
		ids[i] = strings.TrimPrefix(string(kv.Key), root+"meeting/")
	}
	return ids, nil
}

var inOrder = clientv3.WithSort(clientv3.SortByCreateRevision, clientv3.SortAscend)

// Summaries lists what is to be said of each meeting, in order of creation, without reading their records.
func (s *Store) Summaries() ([]meeting.Summary, error) {
	found, err := s.get(root+"meeting/", clientv3.WithPrefix(), inOrder)
	if err != nil {
		return nil, err
	}
	all := make([]meeting.Summary, len(found.Kvs))
	for i, kv := range found.Kvs {
		id := strings.TrimPrefix(string(kv.Key), root+"meeting/")
		h, err := s.parseHead(id, kv)
		if err != nil {
			return nil, err
		}
		if all[i] = (meeting.Summary{ID: id, Title: id, State: meeting.Unreadable}); h.Summary != nil {
			all[i] = h.Summary.whole()
		}
	}
	return all, nil
}

// Append saves one event at the end of a meeting's record: see store.Store.Append. Where another machine has written since,
// ErrConflict says so, and nothing is saved. ErrTaken says that another machine has gone on with one of the drafts.
func (s *Store) Append(id string, e meeting.Event, drafts ...string) error {
	if err := archive.CheckID(id); err != nil {
		return err
	}
	return s.extend(id, []meeting.Event{e}, drafts)
}

// Import saves the record of a meeting from elsewhere, the whole of it or nothing: see store.Store.Import.
func (s *Store) Import(id string, events []meeting.Event) error {
	if err := archive.CheckID(id); err != nil {
		return err
	}
	if len(events) == 0 || events[0].Seq != 1 {
		return s.conflict(id, 1, errors.New("it does not begin with the first event"))
	}
	at, err := s.head(id)
	if err == nil && at.Seq > uint64(len(events)) {
		err = s.conflict(id, 0, fmt.Errorf("%d events are recorded here, %d come", at.Seq, len(events)))
	}
	if err != nil {
		return err
	}
	return s.extend(id, events, nil)
}

// conflict says that events do not follow what is recorded, perhaps since another machine was faster.
func (s *Store) conflict(id string, seq uint64, cause error) error {
	return &fault.Error{
		Kind: fault.ErrConflict, Path: s.url, Meeting: id, Seq: seq, Cause: errors.Join(meeting.ErrChain, cause),
	}
}

// extend adds those events that are not there yet, and compares the others. It is done again where an answer was lost: what has
// landed meanwhile is there then, byte for byte, and not written twice.
func (s *Store) extend(id string, events []meeting.Event, drafts []string) error {
	lines := make([][]byte, len(events))
	for i, e := range events {
		lines[i] = e.Encode()
		if _, err := meeting.DecodeEvent(lines[i]); err != nil { // a record with an unreadable event is a damaged one
			return err
		}
	}
	at, err := s.before(id, events[0])
	for ; ; at, err = s.head(id) {
		if err != nil {
			return err
		}
		there, err := s.compare(id, at, events, lines)
		if err != nil || there == len(events) {
			return err
		}
		last, err := at.event()
		if err != nil {
			return err
		}
		for _, e := range events[there:] {
			if err := e.Follows(last); err != nil {
				return s.conflict(id, last.Seq+1, err)
			}
			last = e
		}
		written, err := s.write(id, at, events[there:], lines[there:], drafts)
		if err != nil || written {
			return err
		}
	}
}

// compare says how many of the events are recorded already. Others in their place are a conflict.
func (s *Store) compare(id string, at head, events []meeting.Event, lines [][]byte) (there int, err error) {
	for there < len(events) && events[there].Seq <= at.Seq {
		there++
	}
	if there == 0 {
		return 0, nil
	}
	held, err := s.lines(id, events[0].Seq, events[there-1].Seq)
	if err != nil {
		return 0, err
	}
	for i, line := range lines[:there] {
		if i >= len(held) || !bytes.Equal(line, held[i]) {
			return 0, s.conflict(id, events[i].Seq, errors.New("another event stands there"))
		}
	}
	return there, nil
}

// Events reads a meeting's whole record: see store.Store.Events.
func (s *Store) Events(id string) ([]meeting.Event, error) { return s.EventsAfter(id, 0) }

// EventsAfter is Events without the first after events.
func (s *Store) EventsAfter(id string, after uint64) ([]meeting.Event, error) {
	at, err := s.head(id)
	switch {
	case err != nil:
		return nil, err
	case at.revision == 0:
		return nil, &fault.Error{Kind: fault.ErrNoMeeting, Path: s.url, Cause: fmt.Errorf("%.80q", id)}
	case after >= at.Seq:
		return nil, nil
	}
	events, err := s.read(id, after, at)
	if errors.Is(err, fault.ErrDamaged) {
		if now, unread := s.head(id); unread == nil && now.revision != at.revision { // it was replaced meanwhile
			return s.EventsAfter(id, after)
		}
	}
	if err == nil {
		s.learn(id, after, at, events)
	}
	return events, err
}

// read reads the events after one of them up to a head.
func (s *Store) read(id string, after uint64, at head) ([]meeting.Event, error) {
	lines, err := s.lines(id, after+1, at.Seq)
	if err != nil {
		return nil, err
	}
	events, prev := make([]meeting.Event, len(lines)), meeting.Event{Seq: after}
	for i, line := range lines {
		e, err := meeting.DecodeEvent(line)
		if i == 0 && after > 0 {
			prev.Hash = e.Prev // that it follows from the last one read is for the caller to check
		}
		if err == nil {
			err = e.Follows(prev)
		}
		if err != nil {
			return nil, fault.Broken(s.url, id, prev.Seq+1, err)
		}
		events[i], prev = e, e
	}
	if prev.Seq != at.Seq || prev.Hash.String() != at.Hash {
		return nil, fault.Broken(s.url, id, prev.Seq, fmt.Errorf("the record ends here, and had %d events", at.Seq))
	}
	return events, nil
}

// Head is the last event of a meeting's record, or the zero Event where there is none.
func (s *Store) Head(id string) (meeting.Event, error) {
	at, err := s.head(id)
	if err != nil || at.Seq == 0 {
		return meeting.Event{}, err
	}
	events, err := s.EventsAfter(id, at.Seq-1)
	if errors.Is(err, fault.ErrNoMeeting) || err == nil && len(events) == 0 { // it was replaced meanwhile
		return s.Head(id)
	}
	if err != nil {
		return meeting.Event{}, err
	}
	return events[len(events)-1], nil
}

// Put saves a record where there may be another of that id: see store.Store.Put.
func (s *Store) Put(id string, events []meeting.Event, replace bool) error {
	return store.Put(s, id, events, replace)
}

// Delete deletes a meeting's record and its drafts for good, in one transaction. ErrNoMeeting means that the id is unknown.
func (s *Store) Delete(id string) error {
	at, err := s.head(id)
	if err == nil && at.revision == 0 {
		err = &fault.Error{Kind: fault.ErrNoMeeting, Path: s.url, Cause: fmt.Errorf("%.80q", id)}
	}
	if err != nil {
		return err
	}
	return s.deleteAt(id, at)
}

// deleteAt deletes a record that still ends there: one that has gone on, or was put back, is another one.
func (s *Store) deleteAt(id string, at head) error {
	done, err := s.change([]clientv3.Cmp{at.same(id)}, []clientv3.Op{
		clientv3.OpDelete(headKey(id)),
		clientv3.OpDelete(logKey(id, 0), clientv3.WithRange(logKey(id, lastSeq))),
		clientv3.OpDelete(root+"draft/"+id+"/", clientv3.WithPrefix()),
	}, []clientv3.Op{clientv3.OpGet(headKey(id), clientv3.WithCountOnly())})
	if err == nil && !done.Succeeded && done.Responses[0].GetResponseRange().Count > 0 { // else the first answer was lost
		err = s.conflict(id, at.Seq, errors.New("the record has gone on meanwhile"))
	}
	return err
}
