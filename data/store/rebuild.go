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

// What was saved since the store was opened is kept in memory, where the screen has it anyway: should the file be written
// over, it stands nowhere else.

// noteSaved keeps events that were saved, or may have been: after a failed save the next one tells, and takes its place.
func (s *Store) noteSaved(id string, events ...meeting.Event) {
	s.stateMu.Lock()
	defer s.stateMu.Unlock()
	i := slices.IndexFunc(s.saved, func(a archive.Archive) bool { return a.ID == id })
	if i < 0 {
		i, s.saved = len(s.saved), append(s.saved, archive.Archive{ID: id})
	}
	all := s.saved[i].Events
	for _, e := range events {
		if len(all) > 0 && e.Seq <= all[len(all)-1].Seq {
			if e.Seq < all[0].Seq || all[e.Seq-all[0].Seq].Hash == e.Hash {
				continue
			}
			all = slices.Clip(all[:e.Seq-all[0].Seq])
		}
		all = append(all, e)
	}
	s.saved[i].Events = all
}

// forget forgets what was saved of a meeting that is deleted: another may take its id.
func (s *Store) forget(id string) {
	s.stateMu.Lock()
	defer s.stateMu.Unlock()
	s.saved = slices.DeleteFunc(s.saved, func(a archive.Archive) bool { return a.ID == id })
}

// Saved is what was saved since the store was opened, as it is now: the end of each record.
func (s *Store) Saved() []archive.Archive {
	s.stateMu.Lock()
	defer s.stateMu.Unlock()
	return slices.Clone(s.saved)
}

// Lacks are the events of the end of a record that a database has not, after those it has: ErrConflict where they do not
// join.
func (s *Store) Lacks(end archive.Archive) (recorded, rest []meeting.Event, err error) {
	recorded, err = s.Events(end.ID)
	if err != nil && !errors.Is(err, fault.ErrNoMeeting) {
		return nil, nil, err
	}
	whole := slices.Concat(recorded[:min(int(end.Events[0].Seq)-1, len(recorded))], end.Events)
	both := min(len(recorded), len(whole))
	seq, err := verifyChain(meeting.Event{}, whole)
	if err == nil && both > 0 && recorded[both-1].Hash != whole[both-1].Hash {
		seq, err = uint64(both), errors.New("another event stands there")
	}
	if err != nil {
		return nil, nil, &fault.Error{Kind: fault.ErrConflict, Path: s.path, Meeting: end.ID, Seq: seq, Cause: err}
	}
	return recorded, whole[both:], nil
}

// newestBackup asks for the newest backup that fits.
func (s *Store) newestBackup(fits func(*Store) error) (string, error) {
	if s.newest == nil {
		return "", fs.ErrNotExist
	}
	return s.newest(s.path, fits)
}

// rebuilt writes the database as it was before its file was written over: the newest backup that what was saved since the
// store was opened continues, and all of that on it. Drafts of since then are lost, and meetings that do not join are left
// out: see rescueUnjoined.
func (s *Store) rebuilt(w io.Writer) (err error) {
	dir, err := os.MkdirTemp(filepath.Dir(s.path), disk.Beside) // 0700
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, disk.RemoveAll(dir)) }()
	path := filepath.Join(dir, filepath.Base(s.path))
	all := s.Saved()
	base, err := s.newestBackup(func(b *Store) (err error) {
		for _, end := range all {
			_, _, conflict := b.Lacks(end)
			err = errors.Join(err, conflict)
		}
		return err
	})
	if err != nil { // then the others that were there at least
		base, err = s.newestBackup(Any)
	}
	if err == nil {
		before, err := os.ReadFile(base)
		if err := errors.Join(err, os.WriteFile(path, before, 0o600)); err != nil {
			return err
		}
	}
	again, err := Open(path)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, again.Close()) }()
	for _, end := range all {
		recorded, rest, err := again.Lacks(end)
		if err == nil && len(rest) > 0 {
			err = again.Import(end.ID, append(recorded, rest...))
		}
		if err != nil && !errors.Is(err, fault.ErrConflict) {
			return fmt.Errorf("data: rebuilding %q: %w", s.path, err)
		}
	}
	if err := again.update(func(tx *bbolt.Tx) error { return identify(tx, s.Identity()) }); err != nil {
		return err
	}
	return again.Backup(w)
}

// Backup writes the whole database as it stands at one moment, drafts and settings with it. Saving goes on
// meanwhile; on Windows a save may have to wait for a slow w. What w has when an error is returned is no database. Where
// the file was written over, the backup is of what it held: see rebuilt.
func (s *Store) Backup(w io.Writer) error {
	if s.Overwritten() {
		return s.rebuilt(w)
	}
	return s.view(func(tx *bbolt.Tx) error {
		_, err := tx.WriteTo(w)
		return err
	})
}

// lost says that a database is missing, or without a byte, beside backups of it that hold meetings, and whether a new one
// has been made in its place: an ErrNoDatabase. It is nil where there are no such backups.
func (s *Store) lost(anew bool) error {
	backup, err := s.newestBackup(func(b *Store) error {
		if ids, err := b.IDs(); err != nil || len(ids) == 0 {
			return errors.Join(err, fault.ErrNoMeeting)
		}
		return nil
	})
	if err != nil {
		return nil
	}
	said := lang.Text{
		"Tệp %s không còn hoặc rỗng, nhưng có bản sao lưu %s: chép bản ấy vào chỗ tệp dữ liệu khi chương trình đã đóng.",
		"The file %s is missing or empty, but there is the backup %s: copy it to the place of the database while the program is closed.",
	}
	if anew {
		said = lang.Text{
			"Tệp %s không còn hoặc rỗng nên đã lập tệp mới, chưa có hội nghị nào. Có bản sao lưu %s: muốn lấy lại thì đóng chương trình rồi chép bản ấy vào chỗ tệp dữ liệu.",
			"The file %s was missing or empty, so that a new one was made, without meetings. There is the backup %s: to have it back close the program and copy it to the place of the database.",
		}
	}
	return lang.Errorf(fault.ErrNoDatabase, said, fault.OneLine(s.path), fault.OneLine(backup))
}
