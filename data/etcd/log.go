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

// IDs returns the meeting IDs in order of creation.
func (s *clusterStore) IDs() ([]string, error) {
	found, err := s.get(keyPrefix+"meeting/", clientv3.WithPrefix(), clientv3.WithKeysOnly(), byCreation)
	if err != nil {
		return nil, err
	}
	ids := make([]string, len(found.Kvs))
	for i, kv := range found.Kvs {
		ids[i] = strings.TrimPrefix(string(kv.Key), keyPrefix+"meeting/")
	}
	return ids, nil
}

var byCreation = clientv3.WithSort(clientv3.SortByCreateRevision, clientv3.SortAscend)

// Summaries returns a summary of each meeting in order of creation, without
// reading the records.
func (s *clusterStore) Summaries() ([]meeting.Summary, error) {
	found, err := s.get(keyPrefix+"meeting/", clientv3.WithPrefix(), byCreation)
	if err != nil {
		return nil, err
	}
	summaries := make([]meeting.Summary, len(found.Kvs))
	for i, kv := range found.Kvs {
		id := strings.TrimPrefix(string(kv.Key), keyPrefix+"meeting/")
		h, err := s.parseHead(id, kv)
		if err != nil {
			return nil, err
		}
		summaries[i] = meeting.Summary{ID: id, Title: id, State: meeting.Unreadable}
		if h.Summary != nil {
			summaries[i] = h.Summary.toSummary()
		}
	}
	return summaries, nil
}

// Append saves one event at the end of a record, like store.Store.Append. It
// saves nothing and returns fault.ErrConflict if another machine has written
// first, or fault.ErrDraftTaken if another machine has taken over one of the
// drafts.
func (s *clusterStore) Append(id string, e meeting.Event, drafts ...string) error {
	if err := archive.CheckID(id); err != nil {
		return err
	}
	return s.appendMissing(id, []meeting.Event{e}, drafts)
}

// Import saves a whole record atomically, like store.Store.Import.
func (s *clusterStore) Import(id string, events []meeting.Event) error {
	if err := archive.CheckID(id); err != nil {
		return err
	}
	if len(events) == 0 || events[0].Seq != 1 {
		return s.conflictError(id, 1, errors.New("it does not begin with the first event"))
	}
	head, err := s.readHead(id)
	if err == nil && head.Seq > uint64(len(events)) {
		err = s.conflictError(id, 0, fmt.Errorf("%d events are recorded here, %d come", head.Seq, len(events)))
	}
	if err != nil {
		return err
	}
	return s.appendMissing(id, events, nil)
}

// conflictError returns the fault.ErrConflict for events that do not continue
// the stored record, perhaps because another machine was faster.
func (s *clusterStore) conflictError(id string, seq uint64, cause error) error {
	return &fault.Error{
		Kind: fault.ErrConflict, Path: s.url, Meeting: id, Seq: seq, Cause: errors.Join(meeting.ErrChain, cause),
	}
}

// appendMissing appends those events that are not yet stored, and checks that
// the others match. It is idempotent: if a write succeeded but its response was
// lost, the retry finds the same bytes and does not write them again.
func (s *clusterStore) appendMissing(id string, events []meeting.Event, drafts []string) error {
	lines := make([][]byte, len(events))
	for i, e := range events {
		lines[i] = e.Encode()
		if _, err := meeting.DecodeEvent(lines[i]); err != nil { // one unreadable event would damage the whole record
			return err
		}
	}

	head, err := s.expectedHead(id, events[0])
	for ; ; head, err = s.readHead(id) {
		if err != nil {
			return err
		}
		stored, err := s.countAlreadyStored(id, head, events, lines)
		if err != nil || stored == len(events) {
			return err
		}

		last, err := head.lastEvent()
		if err != nil {
			return err
		}
		for _, e := range events[stored:] {
			if err := e.Follows(last); err != nil {
				return s.conflictError(id, last.Seq+1, err)
			}
			last = e
		}

		written, err := s.tryAppend(id, head, events[stored:], lines[stored:], drafts)
		if err != nil || written {
			return err
		}
	}
}

// countAlreadyStored returns how many of the given events, counting from the
// first, are already stored on the cluster. It returns fault.ErrConflict if a
// stored event differs from the given one with the same sequence number.
func (s *clusterStore) countAlreadyStored(
	id string, head recordHead, events []meeting.Event, lines [][]byte,
) (count int, err error) {
	for count < len(events) && events[count].Seq <= head.Seq {
		count++
	}
	if count == 0 {
		return 0, nil
	}
	stored, err := s.readLines(id, events[0].Seq, events[count-1].Seq)
	if err != nil {
		return 0, err
	}
	for i, line := range lines[:count] {
		if i >= len(stored) || !bytes.Equal(line, stored[i]) {
			return 0, s.conflictError(id, events[i].Seq, errors.New("another event stands there"))
		}
	}
	return count, nil
}

// Events returns the whole record of a meeting, like store.Store.Events.
func (s *clusterStore) Events(id string) ([]meeting.Event, error) { return s.EventsAfter(id, 0) }

// EventsAfter returns the events of the meeting id whose sequence numbers are
// greater than the given one.
func (s *clusterStore) EventsAfter(id string, after uint64) ([]meeting.Event, error) {
	head, err := s.readHead(id)
	switch {
	case err != nil:
		return nil, err
	case head.revision == 0:
		return nil, &fault.Error{Kind: fault.ErrNoMeeting, Path: s.url, Cause: fmt.Errorf("%.80q", id)}
	case after >= head.Seq:
		return nil, nil
	}
	events, err := s.readEvents(id, after, head)
	if errors.Is(err, fault.ErrDamaged) {
		current, headErr := s.readHead(id)
		if headErr == nil && current.revision != head.revision { // the record was replaced during the read
			return s.EventsAfter(id, after)
		}
	}
	if err == nil {
		s.advanceCache(id, after, head, events)
	}
	return events, err
}

// readEvents reads and verifies the events of the meeting id with sequence
// numbers from after+1 to head.Seq.
func (s *clusterStore) readEvents(id string, after uint64, head recordHead) ([]meeting.Event, error) {
	lines, err := s.readLines(id, after+1, head.Seq)
	if err != nil {
		return nil, err
	}
	events, prev := make([]meeting.Event, len(lines)), meeting.Event{Seq: after}
	for i, line := range lines {
		e, err := meeting.DecodeEvent(line)
		if i == 0 && after > 0 {
			prev.Hash = e.Prev // the caller checks the link to the earlier events
		}
		if err == nil {
			err = e.Follows(prev)
		}
		if err != nil {
			return nil, fault.Broken(s.url, id, prev.Seq+1, err)
		}
		events[i], prev = e, e
	}
	if prev.Seq != head.Seq || prev.Hash.String() != head.Hash {
		return nil, fault.Broken(s.url, id, prev.Seq, fmt.Errorf("the record ends here, and had %d events", head.Seq))
	}
	return events, nil
}

// Head returns the last event of a record, or the zero Event if there is no
// such meeting.
func (s *clusterStore) Head(id string) (meeting.Event, error) {
	head, err := s.readHead(id)
	if err != nil || head.Seq == 0 {
		return meeting.Event{}, err
	}
	events, err := s.EventsAfter(id, head.Seq-1)
	shrank := err == nil && len(events) == 0
	if shrank || errors.Is(err, fault.ErrNoMeeting) { // the record was replaced during the read
		return s.Head(id)
	}
	if err != nil {
		return meeting.Event{}, err
	}
	return events[len(events)-1], nil
}

// Put imports a meeting record, like store.Store.Put. It overwrites an existing
// record only if the replace argument is true.
func (s *clusterStore) Put(id string, events []meeting.Event, replace bool) error {
	return store.Put(s, id, events, replace)
}

// Delete permanently deletes a meeting's record and drafts in one transaction.
// An unknown id gives fault.ErrNoMeeting.
func (s *clusterStore) Delete(id string) error {
	head, err := s.readHead(id)
	if err == nil && head.revision == 0 {
		err = &fault.Error{Kind: fault.ErrNoMeeting, Path: s.url, Cause: fmt.Errorf("%.80q", id)}
	}
	if err != nil {
		return err
	}
	return s.deleteIfUnchanged(id, head)
}

// deleteIfUnchanged deletes the record of the meeting id if it still ends at
// the given position. It returns fault.ErrConflict if the record has since
// grown or been replaced.
func (s *clusterStore) deleteIfUnchanged(id string, head recordHead) error {
	response, err := s.transact([]clientv3.Cmp{head.unchangedCondition(id)}, []clientv3.Op{
		clientv3.OpDelete(headKey(id)),
		clientv3.OpDelete(logKey(id, 0), clientv3.WithRange(logKey(id, maxSeq))),
		clientv3.OpDelete(keyPrefix+"draft/"+id+"/", clientv3.WithPrefix()),
	}, []clientv3.Op{clientv3.OpGet(headKey(id), clientv3.WithCountOnly())})
	// If the head is already gone, an earlier attempt succeeded and its response was lost.
	if err == nil && !response.Succeeded && response.Responses[0].GetResponseRange().Count > 0 {
		err = s.conflictError(id, head.Seq, errors.New("the record has gone on meanwhile"))
	}
	return err
}
