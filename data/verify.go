package data

import (
	"errors"

	"thuky/data/archive"
	"thuky/data/fault"
	"thuky/data/store"
)

// VerifyIn verifies the meeting that [Find] returns for query, or every meeting
// if query is empty, and passes each result to the report function. It stops at
// the first invalid record. If there are no meetings, it returns
// fault.ErrNoMeeting.
//
// If one of bbolt's meta pages is unreadable, the database may have lost its
// last event. VerifyIn then reports the valid records and returns
// fault.ErrDamaged.
func VerifyIn(from store.Source, query string, report func(archive.Verified) error) error {
	err := verifyMatching(from, query, report)
	foundNone := query == "" && errors.Is(err, fault.ErrNoMeeting)
	if s, ok := from.(*store.Store); ok && (err == nil || foundNone) {
		for _, w := range s.Warnings() {
			if errors.Is(w, fault.ErrMetaLost) {
				return fault.Damaged(s.Path(), "%w", w)
			}
		}
	}
	return err
}

// verifyMatching verifies the meetings that query selects, as VerifyIn does,
// but does not check for an unreadable bbolt meta page.
func verifyMatching(from store.Source, query string, report func(archive.Verified) error) error {
	ids, err := from.IDs()
	if err != nil {
		return err
	}
	if query != "" || len(ids) == 0 {
		id, err := Find(from, query)
		if err != nil {
			return err
		}
		ids = []string{id}
	}
	for _, id := range ids {
		events, err := from.Events(id)
		if err != nil {
			return err
		}
		v, err := archive.Verify(id, events)
		if verifyErr, ok := errors.AsType[*fault.VerifyError](err); ok {
			verifyErr.Path = from.Path()
		}
		if err != nil {
			return err
		}
		if err := report(v); err != nil {
			return err
		}
	}
	return nil
}
