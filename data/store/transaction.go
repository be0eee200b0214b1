package store

import (
	"errors"
	"fmt"
	"runtime/debug"

	"go.etcd.io/bbolt"

	"thuky/data/fault"
)

// catchPanics calls fn. If fn panics on a corrupt page, or faults on a mapped
// part of the file that no longer exists, it returns fault.ErrDamaged.
func (s *Store) catchPanics(fn func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if r := recover(); r != nil {
			err = fault.Damaged(s.path, "%v", r)
		}
	}()
	return fn()
}

// view runs fn in a read transaction.
func (s *Store) view(fn func(*bbolt.Tx) error) error {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if err := s.checkUsable(); err != nil {
		return err
	}
	if s.detectOverwriteNoWait() {
		return &fault.Error{Kind: fault.ErrMoved, Path: s.path}
	}
	begun := false
	err := s.catchPanics(func() error {
		return s.db.View(func(tx *bbolt.Tx) error {
			begun = true
			return fn(tx)
		})
	})
	if !begun { // bbolt panicked while holding a lock that it will never release
		s.setFailed(err, true)
	}
	return s.addPathToError(err)
}

// update runs fn in a write transaction. If fn returns an error, nothing
// changes and the store stays usable. If the commit fails, Reopen is required.
func (s *Store) update(fn func(*bbolt.Tx) error) error {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if err := s.checkUsable(); err != nil {
		return err
	}
	return s.updateLocked(fn)
}

// updateLocked runs fn in a write transaction. If fn returns errUpToDate, it
// rolls back and returns nil. The caller must hold s.mu.
func (s *Store) updateLocked(fn func(*bbolt.Tx) error) error {
	if s.readOnly {
		return &fault.Error{Kind: fault.ErrReadOnly, Path: s.path}
	}

	s.writeMu.Lock()
	defer s.writeMu.Unlock()
	if err := s.checkInPlace(); err != nil {
		return err
	}

	var fnErr error
	finished := false
	err := s.catchPanics(func() error {
		err := s.db.Update(func(tx *bbolt.Tx) error {
			fnErr = fn(tx)
			if fnErr != nil {
				return fnErr
			}
			return s.injectedFault(false)
		})
		finished = true
		return err
	})
	if finished && errors.Is(fnErr, errUpToDate) {
		return nil
	}
	if fnErr != nil && finished {
		return s.addPathToError(fnErr)
	}

	if err == nil {
		s.recordFileState()
		err = s.injectedFault(true)
	}
	if err == nil {
		s.Announce()
		return nil
	}

	if finished {
		err = fault.Saving(s.path, err)
	}
	s.setFailed(err, !finished)
	return err
}

// addPathToError fills in the database path if err wraps a *fault.Error without one,
// as errors from functions that see only a transaction do.
func (s *Store) addPathToError(err error) error {
	if faultErr, ok := errors.AsType[*fault.Error](err); ok && faultErr.Path == "" {
		faultErr.Path = s.path
	}
	return err
}

// injectedFault returns the error, if any, that a test injects through
// Options.Fault.
func (s *Store) injectedFault(committed bool) error {
	if s.faultHook == nil {
		return nil
	}
	return s.faultHook(committed)
}

// checkUsable returns an error if the last save failed or the store is closed.
// The failed save takes priority, because after a failed Reopen another attempt
// may succeed. The caller must hold s.mu.
func (s *Store) checkUsable() error {
	s.stateMu.Lock()
	defer s.stateMu.Unlock()
	if s.saveErr != nil {
		return &fault.Error{Kind: fault.ErrNotSaved, Path: s.path, Cause: fmt.Errorf("reopen after: %w", s.saveErr)}
	}
	if s.db == nil {
		return &fault.Error{Kind: fault.ErrClosed, Path: s.path}
	}
	return nil
}

// setFailed makes the store unusable until it is reopened. A nil err makes it
// usable again. The boolean records whether bbolt panicked.
func (s *Store) setFailed(err error, stuck bool) {
	s.stateMu.Lock()
	defer s.stateMu.Unlock()
	s.saveErr, s.stuck = err, s.stuck || stuck
}

func (s *Store) hasFailed() bool {
	s.stateMu.Lock()
	defer s.stateMu.Unlock()
	return s.saveErr != nil
}

// Announce wakes every goroutine that is waiting on Changes.
func (s *Store) Announce() {
	s.stateMu.Lock()
	defer s.stateMu.Unlock()
	close(s.changed)
	s.changed = make(chan struct{})
}

// Changes returns a channel that is closed at the next save, Reopen or
// Announce.
func (s *Store) Changes() <-chan struct{} {
	s.stateMu.Lock()
	defer s.stateMu.Unlock()
	return s.changed
}
