package store

import (
	"errors"
	"io/fs"
	"os"
	"time"

	"thuky/data/fault"
	"thuky/data/pages"
)

// InPlace returns fault.ErrMoved if the open file was removed, renamed,
// replaced or overwritten by another program. Saving must then stop: writes to
// a removed file vanish when the program exits, and writes into another
// database's pages corrupt both.
func (s *Store) InPlace() error {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if err := s.checkUsable(); err != nil {
		return err
	}
	s.writeMu.Lock()
	defer s.writeMu.Unlock()
	return s.checkInPlace()
}

// checkInPlace returns fault.ErrMoved if another program has removed, renamed,
// replaced or overwritten the open file. The caller must hold s.mu and
// s.writeMu.
func (s *Store) checkInPlace() error {
	atPath, err := os.Stat(s.path)
	if err != nil {
		if !errors.Is(err, fs.ErrNotExist) {
			return nil // unknown; the write itself will report any problem
		}
		return &fault.Error{Kind: fault.ErrMoved, Path: s.path, Cause: err}
	}
	open, err := s.file.Stat()
	replaced := err == nil && !os.SameFile(atPath, open)
	if replaced || s.detectOverwrite(open) {
		return &fault.Error{Kind: fault.ErrMoved, Path: s.path}
	}
	return nil
}

// A fileSnapshot holds enough of a file's state to detect writes by another
// program.
type fileSnapshot struct {
	modified  time.Time
	size      int64
	metaPages [2][pages.HeadSize]byte
}

// recordFileState records the current state of the file in s.snapshot. The caller
// must hold s.writeMu or have exclusive access to s.
func (s *Store) recordFileState() {
	s.snapshot = fileSnapshot{}
	if info, err := s.file.Stat(); err == nil {
		s.snapshot.modified, s.snapshot.size = info.ModTime(), info.Size()
		s.minFileSize.Store(info.Size())
	}
	s.snapshot.metaPages = s.readMetaPages()
}

// readMetaPages returns the used bytes of both meta pages.
func (s *Store) readMetaPages() (metas [2][pages.HeadSize]byte) {
	for i := range metas {
		if _, err := s.file.ReadAt(metas[i][:], int64(i*s.db.Info().PageSize)); err != nil {
			clear(metas[i][:]) // so that it differs from any valid page
		}
	}
	return metas
}

// detectOverwrite reports whether another program has written to the file since
// the last snapshot, for example by copying another database over it. A new
// modification time or size shows that something happened. The meta pages,
// which differ after every save or copy, show whether the contents changed. The
// caller must hold s.writeMu.
func (s *Store) detectOverwrite(info fs.FileInfo) bool {
	if info == nil || s.readOnly {
		return false
	}
	if info.ModTime().Equal(s.snapshot.modified) && info.Size() == s.snapshot.size {
		return false
	}
	if info.Size() < s.snapshot.size || s.readMetaPages() != s.snapshot.metaPages {
		return true
	}
	s.snapshot.modified, s.snapshot.size = info.ModTime(), info.Size() // the file was only touched
	return false
}

// detectOverwriteNoWait reports whether another program has written to the
// file, without waiting for a save in progress. It is for readers. During a
// save it checks only that the file has not shrunk, because reading mapped
// memory past its end would fault. The caller must hold s.mu.
func (s *Store) detectOverwriteNoWait() bool {
	info, err := s.file.Stat()
	if err != nil {
		return false
	}
	if !s.writeMu.TryLock() {
		return info.Size() < s.minFileSize.Load()
	}
	defer s.writeMu.Unlock()
	if info, err = s.file.Stat(); err != nil {
		return false
	}
	return s.detectOverwrite(info)
}

// Overwritten reports whether another program has overwritten the open file. It
// returns false if the store is closed or its last save failed.
func (s *Store) Overwritten() bool {
	s.mu.RLock()
	defer s.mu.RUnlock()
	s.writeMu.Lock()
	defer s.writeMu.Unlock()
	if s.checkUsable() != nil {
		return false
	}
	info, err := s.file.Stat()
	return err == nil && s.detectOverwrite(info)
}
