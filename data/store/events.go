package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"

	"go.etcd.io/bbolt"

	"thuky/data/archive"
	"thuky/data/fault"
	"thuky/meeting"
)

// logFillPercent makes bbolt pack the pages of a meeting's events almost full,
// because keys are only ever appended.
const logFillPercent = 0.95

// IDs returns the meeting IDs in order of creation.
func (s *Store) IDs() ([]string, error) {
	ids := []string{}
	err := s.view(func(tx *bbolt.Tx) error {
		entries, err := readIndex(tx)
		for _, e := range entries {
			ids = append(ids, e.id)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	return ids, nil
}

// Append saves e at the end of the record of the meeting id. An event with Seq
// 1 starts a new record. The same transaction deletes the drafts with the given
// keys, from which the event was made. If Append returns nil, the event is on
// disk.
//
// Appending an event that is already in the record succeeds and does nothing,
// so a caller may retry if the outcome is unknown. Append changes nothing if e
// does not follow the last event (fault.ErrConflict) or could not be decoded
// again (meeting.ErrEventForm). After fault.ErrFull, ErrNotSaved or ErrDamaged,
// the event may or may not be saved: call Reopen, then check Head or Append
// again.
func (s *Store) Append(id string, e meeting.Event, drafts ...string) error {
	line := e.Encode()
	_, err := meeting.DecodeEvent(line) // one unreadable event would damage the whole record
	if err := errors.Join(archive.CheckID(id), err); err != nil {
		return err
	}
	s.recordMu.Lock()
	defer s.recordMu.Unlock()
	err = s.update(func(tx *bbolt.Tx) error {
		log, entry, err := lookupMeeting(tx, id)
		if err != nil {
			return err
		}
		if e.Seq >= 1 && e.Seq <= entry.seq {
			return s.compareStored(log, id, e.Seq, line)
		}
		if err := s.appendToLog(tx, log, entry, id, []meeting.Event{e}, [][]byte{line}); err != nil {
			return err
		}
		return deleteDrafts(tx, id, drafts)
	})
	if err == nil || s.hasFailed() {
		s.rememberSavedEvents(id, e)
	}
	return err
}

// compareStored compares an encoded event with the stored event that has the
// sequence number seq. It returns errUpToDate if they are equal, and
// fault.ErrConflict otherwise.
func (s *Store) compareStored(log *bbolt.Bucket, id string, seq uint64, line []byte) error {
	if bytes.Equal(log.Get(seqKey(seq)), line) {
		return errUpToDate
	}
	return &fault.Error{
		Kind:    fault.ErrConflict,
		Path:    s.path,
		Meeting: id,
		Seq:     seq,
		Cause:   fmt.Errorf("%w: another event stands there", meeting.ErrChain),
	}
}

// appendToLog adds events to the end of the meeting id and updates the index.
// It returns fault.ErrConflict if they do not continue the hash chain.
//
// The bucket holds the meeting's events; if it is nil, a new one is created.
// The index entry identifies the last stored event. lines[i] is the encoding of
// events[i].
func (s *Store) appendToLog(
	tx *bbolt.Tx, log *bbolt.Bucket, entry indexEntry, id string, events []meeting.Event, lines [][]byte,
) (err error) {
	if seq, err := verifyChain(entry.lastEvent(), events); err != nil {
		return &fault.Error{Kind: fault.ErrConflict, Path: s.path, Meeting: id, Seq: seq, Cause: err}
	}
	if log == nil {
		entry.id = id
		if entry.number, err = tx.Bucket(indexBucket).NextSequence(); err != nil {
			return err
		}
		if log, err = tx.CreateBucket([]byte(logPrefix + id)); err != nil {
			return err
		}
	}
	log.FillPercent = logFillPercent
	for i, e := range events {
		if err := log.Put(seqKey(e.Seq), lines[i]); err != nil {
			return err
		}
		entry.seq, entry.hash = e.Seq, e.Hash
	}
	return entry.put(tx)
}

// Events returns the whole record of the meeting id. It decodes each event
// strictly, verifies the hash chain, and checks the last event against the
// index. If a check fails, the error wraps fault.ErrDamaged and names the first
// invalid event. An unknown id gives fault.ErrNoMeeting.
func (s *Store) Events(id string) ([]meeting.Event, error) { return s.EventsAfter(id, 0) }

// EventsAfter returns the events of the meeting id whose sequence numbers are
// greater than the given one, checked as in [Store.Events]. It does not read
// the earlier events, so the caller must check that the first result follows
// them.
func (s *Store) EventsAfter(id string, after uint64) ([]meeting.Event, error) {
	var events []meeting.Event
	err := s.view(func(tx *bbolt.Tx) (err error) {
		events, err = s.readLog(tx, id, after)
		return err
	})
	if err != nil {
		return nil, err
	}
	return events, nil
}

// readLog reads and verifies the events of the meeting id within tx, starting
// with sequence number after+1. See EventsAfter.
func (s *Store) readLog(tx *bbolt.Tx, id string, after uint64) ([]meeting.Event, error) {
	log, entry, err := lookupMeeting(tx, id)
	switch {
	case err != nil:
		return nil, err
	case log == nil:
		return nil, &fault.Error{Kind: fault.ErrNoMeeting, Path: s.path, Cause: fmt.Errorf("%.80q", id)}
	case after >= entry.seq:
		return nil, nil
	}

	var events []meeting.Event
	prev := meeting.Event{Seq: after}
	cursor := log.Cursor()
	for key, line := cursor.Seek(seqKey(after + 1)); key != nil; key, line = cursor.Next() {
		e, err := s.decodeAt(id, prev.Seq+1, key, line)
		if err != nil {
			return nil, err
		}
		if len(events) == 0 && after > 0 {
			prev.Hash = e.Prev
		}
		if err := e.Follows(prev); err != nil {
			return nil, fault.Broken(s.path, id, prev.Seq+1, err)
		}
		events, prev = append(events, e), e
	}

	if prev.Seq != entry.seq || prev.Hash != entry.hash {
		return nil, fault.Broken(s.path, id, prev.Seq, fmt.Errorf("the record ends here, and had %d events", entry.seq))
	}
	return events, nil
}

// decodeAt decodes a stored event, and checks that its key matches the sequence
// number seq.
func (s *Store) decodeAt(id string, seq uint64, key, line []byte) (meeting.Event, error) {
	e, err := meeting.DecodeEvent(line)
	if err == nil && !bytes.Equal(key, seqKey(seq)) {
		err = fmt.Errorf("it stands at key %x", key)
	}
	if err != nil {
		return meeting.Event{}, fault.Broken(s.path, id, seq, err)
	}
	return e, nil
}

// Head returns the last event of the meeting id, or the zero Event if there is
// no such meeting.
func (s *Store) Head(id string) (head meeting.Event, err error) {
	err = s.view(func(tx *bbolt.Tx) error {
		log, entry, err := lookupMeeting(tx, id)
		if err != nil || log == nil {
			return err
		}
		key, line := log.Cursor().Last()
		if head, err = s.decodeAt(id, entry.seq, key, line); err != nil {
			return err
		}
		err = head.Follows(meeting.Event{Seq: entry.seq - 1, Hash: head.Prev})
		if err != nil || head.Hash != entry.hash {
			return fault.Broken(s.path, id, entry.seq, err)
		}
		return nil
	})
	if err != nil {
		return meeting.Event{}, err
	}
	return head, nil
}

// Import saves a whole meeting record in one transaction. If the meeting id
// exists, the given events must begin with all of its stored events, and Import
// appends any that follow. Anything else, including an older copy, gives
// fault.ErrConflict. Failed saves are handled as for [Store.Append].
func (s *Store) Import(id string, events []meeting.Event) error {
	lines, err := encodeRecord(id, events)
	if err != nil {
		return s.addPathToError(err)
	}

	s.recordMu.Lock()
	defer s.recordMu.Unlock()

	err = s.update(func(tx *bbolt.Tx) error {
		log, entry, err := lookupMeeting(tx, id)
		if err != nil {
			return err
		}
		if entry.seq > uint64(len(events)) {
			return &fault.Error{
				Kind: fault.ErrConflict, Path: s.path, Meeting: id,
				Cause: fmt.Errorf("%d events are recorded here, %d come", entry.seq, len(events)),
			}
		}
		for seq := uint64(1); seq <= entry.seq; seq++ {
			if err := s.compareStored(log, id, seq, lines[seq-1]); !errors.Is(err, errUpToDate) {
				return err
			}
		}

		if int(entry.seq) == len(events) {
			return errUpToDate
		}
		return s.appendToLog(tx, log, entry, id, events[entry.seq:], lines[entry.seq:])
	})

	if err == nil || s.hasFailed() {
		s.rememberSavedEvents(id, events...)
	}
	return err
}

// encodeRecord returns the encoding of each event of the meeting id. It returns an
// error if id is invalid, there are no events, or an event could not be decoded again.
func encodeRecord(id string, events []meeting.Event) ([][]byte, error) {
	if err := archive.CheckID(id); err != nil {
		return nil, err
	}
	if len(events) == 0 {
		return nil, &fault.Error{Kind: fault.ErrConflict, Meeting: id, Cause: errors.New("there are no events")}
	}
	lines := make([][]byte, len(events))
	for i, e := range events {
		lines[i] = e.Encode()
		if _, err := meeting.DecodeEvent(lines[i]); err != nil {
			return nil, fmt.Errorf("event %d: %w", i+1, err)
		}
	}
	return lines, nil
}

// Put imports a meeting record under id. If that meeting exists, Put overwrites
// it if the replace argument is true, and otherwise does nothing. It overwrites in
// one transaction, so a refused record leaves the old meeting and its drafts.
func (s *Store) Put(id string, events []meeting.Event, replace bool) error {
	if !replace {
		return Put(s, id, events, false)
	}
	lines, err := encodeRecord(id, events)
	if err != nil {
		return s.addPathToError(err)
	}
	s.recordMu.Lock()
	defer s.recordMu.Unlock()
	err = s.update(func(tx *bbolt.Tx) error {
		if err := deleteMeeting(tx, id); err != nil && !errors.Is(err, fault.ErrNoMeeting) {
			return err
		}
		return s.appendToLog(tx, nil, indexEntry{}, id, events, lines)
	})
	if err == nil {
		s.forgetSavedEvents(id)
		s.rememberSavedEvents(id, events...)
	}
	return err
}

// Put implements [Store.Put] for any store with Head, Delete and Import
// methods. It checks the record before it deletes the old meeting, but it needs
// two writes, so a failure of the second leaves neither.
func Put(s interface {
	Head(id string) (meeting.Event, error)
	Delete(id string) error
	Import(id string, events []meeting.Event) error
}, id string, events []meeting.Event, replace bool,
) error {
	head, err := s.Head(id)
	switch {
	case err != nil:
		return err
	case head.Seq == 0:
	case !replace:
		return nil
	default:
		if _, err := encodeRecord(id, events); err != nil {
			return err
		}
		if seq, err := verifyChain(meeting.Event{}, events); err != nil {
			return &fault.Error{Kind: fault.ErrConflict, Meeting: id, Seq: seq, Cause: err}
		}
		if err := s.Delete(id); err != nil {
			return err
		}
	}
	return s.Import(id, events)
}

// Delete permanently deletes a meeting's record and drafts in one transaction.
// It makes no backup; backup.Keeper does that first. An unknown id gives
// fault.ErrNoMeeting.
func (s *Store) Delete(id string) error {
	s.recordMu.Lock()
	defer s.recordMu.Unlock()
	err := s.update(func(tx *bbolt.Tx) error { return deleteMeeting(tx, id) })
	if err == nil {
		s.forgetSavedEvents(id)
	}
	return err
}

// deleteMeeting deletes the record and drafts of the meeting id within tx. An unknown
// id gives fault.ErrNoMeeting.
func deleteMeeting(tx *bbolt.Tx, id string) error {
	log, _, err := lookupMeeting(tx, id)
	if err != nil {
		return err
	}
	if log == nil {
		return &fault.Error{Kind: fault.ErrNoMeeting, Cause: fmt.Errorf("%.80q", id)}
	}
	if err := tx.DeleteBucket([]byte(logPrefix + id)); err != nil {
		return err
	}
	if draft := []byte(draftPrefix + id); tx.Bucket(draft) != nil {
		if err := tx.DeleteBucket(draft); err != nil {
			return err
		}
	}
	return tx.Bucket(indexBucket).Delete([]byte(id))
}

// seqKey returns the bbolt key of the event with the sequence number seq.
func seqKey(seq uint64) []byte { return binary.BigEndian.AppendUint64(nil, seq) }

// verifyChain checks that events form a hash chain after prev. On error, seq is
// the position of the first event that breaks it.
func verifyChain(prev meeting.Event, events []meeting.Event) (seq uint64, err error) {
	for _, e := range events {
		if err := e.Follows(prev); err != nil {
			return prev.Seq + 1, err
		}
		prev = e
	}
	return 0, nil
}
