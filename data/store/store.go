// Package store keeps what must not be lost: the record of each meeting, event by event, in one file. It does not ask whether an
// event may be, which is for package meeting, and does not know where backups lie: see Newest.
//
// The file is a bbolt database. Every change is one transaction, on disk before the call returns. Beside the
// record it keeps drafts and settings, which may be lost without harm to it. Everything read is checked: the
// form of the pages at opening, the chain of events at reading, a checksum on all the rest.
package store

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/bbolt"

	"thuky/data/archive"
	"thuky/data/disk"
	"thuky/data/fault"
	"thuky/meeting"
)

// lockTimeout is how long Open waits for another process to let go: a command that only looks is done sooner.
const lockTimeout = time.Second

// Store is an open database. Its methods may be called from several goroutines; writers wait for one another.
type Store struct {
	path     string
	readOnly bool
	newest   Newest
	fault    func(committed bool) error // see Options

	mu       sync.RWMutex // held for reading by every use of db, for writing by Close and Reopen
	db       *bbolt.DB    // nil once closed
	file     *os.File     // what db reads and writes, to let go of when db itself is stuck
	turn     sync.Mutex   // held by who changes a record, until that is kept: see keep
	saving   sync.Mutex   // held by every write from looking at the file to leaving it
	left     left         // the file
	least    atomic.Int64 // the size of the file, which bbolt never makes less
	stuck    bool         // bbolt panicked in a write: its locks cannot be trusted
	warnings []error
	identity string // see identityOf

	stateMu sync.Mutex
	failed  error             // of the last save; nothing is read or written before Reopen
	changed chan struct{}     // closed and replaced after each save
	saved   []archive.Archive // what was saved since the store was opened: see keep
}

// Source is what can be read of a database. It is safe for several goroutines.
type Source interface {
	Path() string                                 // of the database
	IDs() ([]string, error)                       // in order of creation
	Events(id string) ([]meeting.Event, error)    // the whole record, verified
	Backup(w io.Writer) error                     // the whole file
	Setting(key string) (value []byte, err error) // nil where there is none
}

var _ Source = (*Store)(nil)

// ErrBlank is the cause of an ErrNoDatabase about a file that is there, without a byte in it.
var ErrBlank = errors.New("the file is empty")

// Open opens the database at path for reading and writing, and makes it, with its folder, where there is none:
// the file for this user only (0600), the folder too (0700). It holds a lock until Close; a second Open
// anywhere fails with ErrInUse after about a second.
//
// The file is examined before anything is written to it. What is not a database of this program (ErrNotDatabase),
// or is of a newer one (ErrNewerSchema), stays as it is, byte for byte; so does one whose pages are rotten
// (ErrDamaged: see Newest and Salvage). ErrReadOnly, where OpenReadOnly would do, and ErrNoPermission tell what
// the system refuses. See Warnings for what was
// found and could be lived with.
func Open(path string) (*Store, error) {
	return OpenWith(path, Options{Create: true})
}

// OpenReadOnly opens the database at path for reading, beside other readers. It never creates or changes a file:
// ErrNoDatabase says that there is none, or only an empty file, ErrInUse that a writer holds it.
func OpenReadOnly(path string) (*Store, error) {
	return OpenWith(path, Options{ReadOnly: true})
}

// Options say how a database is opened.
type Options struct {
	Create   bool // it, where there is none
	ReadOnly bool
	Wait     time.Duration // for another process; a second if zero
	Newest   Newest        // nil where there are no backups to ask for
	CopyOf   string        // the path of the database that this is a copy of, if it is one: errors name that
	// Fault makes saves fail in tests: before the change is on disk, and when it is committed.
	Fault func(committed bool) error
}

// Newest finds the newest backup of the database at path that holds and fits. It is asked for where the file is missing, empty
// or written over.
type Newest func(path string, fits func(*Store) error) (backup string, err error)

// Any fits where nothing more is asked of a backup.
func Any(*Store) error { return nil }

// OpenWith is Open and OpenReadOnly with options.
func OpenWith(path string, o Options) (*Store, error) {
	abs, err := filepath.Abs(path)
	if err != nil {
		return nil, fault.Opening(path, err)
	}
	if o.Wait == 0 {
		o.Wait = lockTimeout
	}
	s := &Store{path: abs, readOnly: o.ReadOnly, newest: o.Newest, fault: o.Fault, changed: make(chan struct{})}
	if err := s.open(o.Create, o.Wait); err != nil {
		return nil, err
	}
	s.path = cmp.Or(o.CopyOf, s.path)
	return s, nil
}

// open does the work of Open and Reopen; the caller holds s.mu or is alone.
func (s *Store) open(mayCreate bool, wait time.Duration) error {
	found, err := examineFile(s.path, wait)
	missing := errors.Is(err, fs.ErrNotExist)
	if mayCreate && missing {
		if err := create(s.path); err != nil {
			return fault.Opening(s.path, err)
		}
		found, err = examineFile(s.path, wait)
	}
	switch {
	case err != nil:
		if gone := s.lost(false); s.readOnly && missing && gone != nil {
			return gone
		}
		return fault.Opening(s.path, err)
	case found.schema > schemaVersion:
		return &fault.Error{
			Kind: fault.ErrNewerSchema, Path: s.path,
			Cause: fmt.Errorf("schema %d, known here up to %d", found.schema, schemaVersion),
		}
	case found.schema == 0 && !found.empty:
		return &fault.Error{Kind: fault.ErrNotDatabase, Path: s.path}
	case found.blank && s.readOnly:
		if err := s.lost(false); err != nil {
			return err
		}
		return &fault.Error{Kind: fault.ErrNoDatabase, Path: s.path, Cause: ErrBlank}
	}
	s.warnings, s.stuck = nil, false
	if found.lostMeta {
		s.warnings = append(s.warnings, &fault.Error{Kind: fault.ErrMetaLost, Path: s.path})
	}
	if mayCreate && (missing || found.blank) {
		if err := s.lost(true); err != nil {
			s.warnings = append(s.warnings, err)
		}
	}
	if err := s.guard(func() error { return s.openBolt(wait) }); err != nil {
		s.letGo()
		return err
	}
	if err := s.settle(found); err != nil {
		return errors.Join(err, s.closeBolt())
	}
	return nil
}

func (s *Store) openBolt(wait time.Duration) (err error) {
	options := bbolt.Options{
		Timeout:  wait,
		ReadOnly: s.readOnly,
		OpenFile: func(name string, flag int, mode os.FileMode) (*os.File, error) {
			// Only create makes files: one that has vanished since it was examined must not come back empty.
			f, err := os.OpenFile(name, flag&^os.O_CREATE, mode)
			s.file = f
			return f, err
		},
		FreelistType: bbolt.FreelistMapType,
		NoStatistics: true,
	}
	if runtime.GOOS != "windows" {
		// Address space, not memory: below this size a slow reader never makes a key press wait for the file
		// to be mapped anew. On Windows the file itself would grow to this size.
		options.InitialMmapSize = 256 << 20
	}
	s.db, err = bbolt.Open(s.path, 0o600, &options)
	if err != nil {
		s.db, s.file = nil, nil
		if errors.Is(err, fs.ErrPermission) && readable(s.path) {
			return &fault.Error{Kind: fault.ErrReadOnly, Path: s.path, Cause: err}
		}
		return fault.Opening(s.path, err)
	}
	s.db.AllocSize = 1 << 20 // the file grows by this much at a time
	s.leave()
	return nil
}

// settle brings a database that bbolt has opened into the state that the methods rely on.
func (s *Store) settle(found finding) error {
	if !s.readOnly {
		disk.RemoveLeft(filepath.Dir(s.path), time.Hour)
		if err := s.ensureSchema(); err != nil {
			return err
		}
	}
	if err := s.recognize(); err != nil {
		return err
	}
	if err := s.checkIndex(); err != nil {
		return err
	}
	if found.lostMeta && !s.readOnly {
		return s.restoreLastSave()
	}
	return nil
}

// Path is the absolute path of the database.
func (s *Store) Path() string { return s.path }

// ReadOnly reports whether the database was opened for reading.
func (s *Store) ReadOnly() bool { return s.readOnly }

// Warnings lists what was found wrong at opening and could be lived with: errors that wrap ErrMetaLost,
// ErrEventRestored or ErrDraftLost. The secretary should be told.
func (s *Store) Warnings() []error {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return append([]error(nil), s.warnings...)
}

// Close lets go of the database after the calls under way have ended. Closing twice is no error.
func (s *Store) Close() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	err := s.closeBolt()
	s.fail(nil, false)
	return err
}

// Reopen closes and opens the database again. It is the only way on after a failed save: the disk may have kept
// a change and reported an error, so nothing that was in memory can be believed. Everything that is read back is
// written to the disk once more before Reopen returns, because a system that fails a sync may forget what it had
// still to write. Compare Head with the event that was being saved, or simply Append it again. A missing file is
// not created anew (ErrNoDatabase); after an error the store is closed and Reopen may be tried again.
func (s *Store) Reopen() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	// An error of closing adds nothing: the file is looked at afresh.
	closeErr := s.closeBolt()
	if err := s.open(false, lockTimeout); err != nil {
		return errors.Join(err, closeErr)
	}
	if s.hasFailed() {
		if err := resync(s.path); err != nil {
			return errors.Join(fault.Saving(s.path, err), s.closeBolt())
		}
		s.leave()
		s.fail(nil, false)
	}
	s.Announce()
	return nil
}

// closeBolt closes the file, even where bbolt cannot. The caller holds s.mu.
func (s *Store) closeBolt() error {
	if s.db == nil {
		return nil
	}
	if s.stuck {
		s.letGo()
		return nil
	}
	db := s.db
	s.db, s.file = nil, nil
	if err := s.guard(db.Close); err != nil {
		return fmt.Errorf("data: closing %q: %w", s.path, err)
	}
	return nil
}

// letGo gives up a database in which bbolt panicked. Its Close might wait for ever on a lock that the panic left
// behind, so only the file is let go of; the mapping ends with the process.
func (s *Store) letGo() {
	if s.file != nil {
		// Whatever these say, what was saved has been synced, and what was not has been reported.
		_ = unlock(s.file)
		_ = s.file.Close()
	}
	s.db, s.file, s.stuck = nil, nil, false
}

// readable reports whether the file can at least be read.
func readable(path string) bool {
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	return f.Close() == nil
}
