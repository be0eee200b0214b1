package store

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"go.etcd.io/bbolt"

	"thuky/data/archive"
	"thuky/data/disk"
	"thuky/data/fault"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// The store remembers every event saved since it was opened, because there is
// no other copy if the file is overwritten. This costs little: the interface
// has the same events in memory.

// rememberSavedEvents keeps in memory the events that were saved, or may have been,
// so that the database can be rebuilt if its file is overwritten. After a
// failed save, a different event with the same Seq replaces the earlier one.
func (s *Store) rememberSavedEvents(id string, events ...meeting.Event) {
	s.stateMu.Lock()
	defer s.stateMu.Unlock()
	i := slices.IndexFunc(s.savedEvents, func(a archive.Archive) bool { return a.ID == id })
	if i < 0 {
		i, s.savedEvents = len(s.savedEvents), append(s.savedEvents, archive.Archive{ID: id})
	}
	tail := s.savedEvents[i].Events
	for _, e := range events {
		if len(tail) > 0 && e.Seq <= tail[len(tail)-1].Seq {
			if e.Seq < tail[0].Seq || tail[e.Seq-tail[0].Seq].Hash == e.Hash {
				continue
			}
			tail = slices.Clip(tail[:e.Seq-tail[0].Seq])
		}
		tail = append(tail, e)
	}
	s.savedEvents[i].Events = tail
}

// forgetSavedEvents drops the remembered events of a deleted meeting, whose ID may be
// reused.
func (s *Store) forgetSavedEvents(id string) {
	s.stateMu.Lock()
	defer s.stateMu.Unlock()
	s.savedEvents = slices.DeleteFunc(s.savedEvents, func(a archive.Archive) bool { return a.ID == id })
}

// Saved returns, for each meeting, the events saved since the store was opened.
// They are the tail of the record, so they need not start at Seq 1.
func (s *Store) Saved() []archive.Archive {
	s.stateMu.Lock()
	defer s.stateMu.Unlock()
	return slices.Clone(s.savedEvents)
}

// Lacks finds which of a meeting's latest events are missing from the database.
// The parameter "tail" holds those latest events. Lacks returns the meeting's
// stored events, and the given events that come after them. It returns
// fault.ErrConflict if the two do not form one hash chain.
func (s *Store) Lacks(tail archive.Archive) (recorded, rest []meeting.Event, err error) {
	recorded, err = s.Events(tail.ID)
	if err != nil && !errors.Is(err, fault.ErrNoMeeting) {
		return nil, nil, err
	}
	whole := slices.Concat(recorded[:min(int(tail.Events[0].Seq)-1, len(recorded))], tail.Events)
	common := min(len(recorded), len(whole))
	seq, err := verifyChain(meeting.Event{}, whole)
	if err == nil && common > 0 && recorded[common-1].Hash != whole[common-1].Hash {
		seq, err = uint64(common), errors.New("another event stands there")
	}
	if err != nil {
		return nil, nil, &fault.Error{Kind: fault.ErrConflict, Path: s.path, Meeting: tail.ID, Seq: seq, Cause: err}
	}
	return recorded, whole[common:], nil
}

// newestBackup returns the path of the newest backup for which accept returns
// nil. It returns fs.ErrNotExist if Options.Newest was not set.
func (s *Store) newestBackup(accept func(*Store) error) (string, error) {
	if s.findBackup == nil {
		return "", fs.ErrNotExist
	}
	return s.findBackup(s.path, accept)
}

// writeRebuiltDatabase reconstructs the database as it was before its file was
// overwritten, and writes it to w. It starts from the newest backup that fits
// the events saved since the store was opened, and adds those events from
// memory. Drafts newer than the backup are lost. Events that do not fit are
// left out, and package backup writes them to separate files.
func (s *Store) writeRebuiltDatabase(w io.Writer) (err error) {
	dir, err := os.MkdirTemp(filepath.Dir(s.path), disk.Beside) // 0700
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, disk.RemoveAll(dir)) }()
	path := filepath.Join(dir, filepath.Base(s.path))

	tails := s.Saved()
	base, err := s.newestBackup(func(b *Store) (err error) {
		for _, tail := range tails {
			_, _, conflict := b.Lacks(tail)
			err = errors.Join(err, conflict)
		}
		return err
	})
	if err != nil { // settle for any backup, to preserve the other meetings
		base, err = s.newestBackup(Any)
	}
	if err == nil {
		content, err := os.ReadFile(base)
		if err := errors.Join(err, os.WriteFile(path, content, 0o600)); err != nil {
			return err
		}
	}

	rebuilt, err := Open(path)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, rebuilt.Close()) }()

	for _, tail := range tails {
		recorded, rest, err := rebuilt.Lacks(tail)
		if err == nil && len(rest) > 0 {
			err = rebuilt.Import(tail.ID, append(recorded, rest...))
		}
		if err != nil && !errors.Is(err, fault.ErrConflict) {
			return fmt.Errorf("data: rebuilding %q: %w", s.path, err)
		}
	}

	if err := rebuilt.update(func(tx *bbolt.Tx) error { return writeIdentity(tx, s.Identity()) }); err != nil {
		return err
	}
	return rebuilt.Backup(w)
}

// Backup writes a consistent copy of the database to w, including drafts and
// settings. Saves continue meanwhile, though on Windows they may wait for a
// slow w. After an error, the output is not a valid database.
//
// If the file was overwritten, Backup reconstructs its former contents from the
// newest backup and the events saved since the store was opened.
func (s *Store) Backup(w io.Writer) error {
	if s.Overwritten() {
		return s.writeRebuiltDatabase(w)
	}
	return s.view(func(tx *bbolt.Tx) error {
		_, err := tx.WriteTo(w)
		return err
	})
}

// lostDatabaseError returns a fault.ErrNoDatabase for a missing or empty
// database file. Its message names the newest backup that has meetings. If
// there is no such backup, the result is nil. The recreated flag says whether a
// new, empty database was created in place of the lost one.
func (s *Store) lostDatabaseError(recreated bool) error {
	backup, err := s.newestBackup(func(b *Store) error {
		if ids, err := b.IDs(); err != nil || len(ids) == 0 {
			return errors.Join(err, fault.ErrNoMeeting)
		}
		return nil
	})
	if err != nil {
		return nil
	}
	message := lang.Text{
		"Tệp %s bị mất hoặc rỗng. Để khôi phục, hãy đóng phần mềm rồi chép bản sao lưu %s vào thay.",
		"The database %s is missing or empty. To restore it, close thuky and copy the backup %s to its place.",
	}
	if recreated {
		message = lang.Text{
			"Tệp %s bị mất hoặc rỗng nên phần mềm đã tạo tệp mới, chưa có hội nghị nào. " +
				"Để khôi phục, hãy đóng phần mềm rồi chép bản sao lưu %s vào thay.",
			"The database %s was missing or empty, so a new one was created. " +
				"To restore your meetings, close thuky and copy the backup %s to its place.",
		}
	}
	return lang.Errorf(fault.ErrNoDatabase, message, fault.OneLine(s.path), fault.OneLine(backup))
}
