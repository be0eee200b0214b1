// Package store saves meeting records, event by event, in one bbolt file.
//
// [Open] returns a [Store]. Every change is one transaction, which is on disk
// before the call returns. The file also holds drafts and settings, whose loss
// does not harm the records. Everything read is verified: the page structure on
// opening, the hash chain of the events, and a checksum on all other values.
// [Salvage] recovers events from a damaged file.
//
// The package does not check procedure, which is the job of package meeting. It
// does not know where backups are either: callers supply a [Newest] function.
// It may import packages under meeting, and archive, disk, fault, pages and
// regular under data.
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

// lockTimeout is how long Open waits for another process to release the
// database. A read-only command usually finishes sooner.
const lockTimeout = time.Second

// A Store is an open database. It is safe for concurrent use, and writes are
// serialised.
type Store struct {
	path       string
	readOnly   bool
	findBackup Newest
	faultHook  func(committed bool) error // see Options.Fault

	mu          sync.RWMutex // read-locked by every use of db; write-locked by Close and Reopen
	db          *bbolt.DB    // nil once closed
	file        *os.File     // the file under db, so that it can be closed if db is stuck
	recordMu    sync.Mutex   // held from changing a record until savedEvents is updated
	writeMu     sync.Mutex   // held by a write from checkInPlace until recordFileState
	snapshot    fileSnapshot // the state of the file after this store last wrote it
	minFileSize atomic.Int64 // the last known file size; bbolt never shrinks the file
	stuck       bool         // bbolt panicked, and may still hold its locks
	warnings    []error
	identity    string // see readIdentity

	stateMu     sync.Mutex        // guards the fields below
	saveErr     error             // why the last save failed; blocks all use until Reopen
	changed     chan struct{}     // closed and replaced after each save
	savedEvents []archive.Archive // events saved since opening; see rememberSavedEvents
}

// A Source gives read access to a database. Implementations are safe for
// concurrent use.
type Source interface {
	// Path returns the location of the database.
	Path() string
	// IDs returns the meeting IDs in order of creation.
	IDs() ([]string, error)
	// Events returns the whole record of a meeting, after verifying it.
	Events(id string) ([]meeting.Event, error)
	// Backup writes a complete database file to w.
	Backup(w io.Writer) error
	// Setting returns the value of a setting, or nil if it is not set.
	Setting(key string) (value []byte, err error)
}

var _ Source = (*Store)(nil)

// ErrBlank is the cause of a fault.ErrNoDatabase if the file exists but is
// empty.
var ErrBlank = errors.New("the file is empty")

// Open opens the database at path for reading and writing. If there is none,
// Open creates the file (mode 0600) and its folder (0700). The database is
// locked until Close, and another Open fails with fault.ErrInUse after about a
// second.
//
// Open examines the file before writing to it. It leaves the file unchanged if
// it is not a database of this program (fault.ErrNotDatabase), comes from a
// newer version (fault.ErrNewerSchema) or is corrupt (fault.ErrDamaged; see
// [Newest] and [Salvage]). If access is denied, the error is fault.ErrReadOnly
// if OpenReadOnly would work, and otherwise fault.ErrNoPermission.
// [Store.Warnings] reports problems that did not prevent opening.
func Open(path string) (*Store, error) {
	return OpenWith(path, Options{Create: true})
}

// OpenReadOnly opens the database at path for reading, which several processes
// may do at once. It never creates or changes a file. It returns
// fault.ErrNoDatabase if the file is missing or empty, and fault.ErrInUse if a
// writer has it open.
func OpenReadOnly(path string) (*Store, error) {
	return OpenWith(path, Options{ReadOnly: true})
}

// Options configure OpenWith.
type Options struct {
	Create   bool // create the database if it does not exist
	ReadOnly bool
	Wait     time.Duration // how long to wait for another process's lock; 0 means 1 s
	Newest   Newest        // finds backups; nil if there are none
	// CopyOf is the path of the original if the file is a copy. Path and
	// errors then report the original.
	CopyOf string
	// Fault lets tests make saves fail. It is called before each commit with
	// false, and after it with true.
	Fault func(committed bool) error
}

// A Newest is a function that finds the newest valid backup of the database at
// path, and returns the backup's path. It skips backups for which the accept
// function returns an error. The store calls it if its file is missing, empty
// or overwritten.
type Newest func(path string, accept func(*Store) error) (backup string, err error)

// Any accepts every backup. Pass it to a [Newest] function to find the newest
// valid backup without further conditions.
func Any(*Store) error { return nil }

// OpenWith opens the database at path with the given options. See [Open] and
// [OpenReadOnly] for its errors.
func OpenWith(path string, o Options) (*Store, error) {
	abs, err := filepath.Abs(path)
	if err != nil {
		return nil, fault.Opening(path, err)
	}
	o.Wait = cmp.Or(o.Wait, lockTimeout)
	s := &Store{path: abs, readOnly: o.ReadOnly, findBackup: o.Newest, faultHook: o.Fault, changed: make(chan struct{})}
	if err := s.open(o.Create, o.Wait); err != nil {
		return nil, err
	}
	s.path = cmp.Or(o.CopyOf, s.path)
	return s, nil
}

// open implements Open and Reopen. The caller must hold s.mu or have exclusive
// access to s.
func (s *Store) open(mayCreate bool, wait time.Duration) error {
	status, err := examineFile(s.path, wait)
	missing := errors.Is(err, fs.ErrNotExist)
	if mayCreate && missing {
		if err := create(s.path); err != nil {
			return fault.Opening(s.path, err)
		}
		status, err = examineFile(s.path, wait)
	}

	switch {
	case err != nil:
		if lostErr := s.lostDatabaseError(false); s.readOnly && missing && lostErr != nil {
			return lostErr
		}
		return fault.Opening(s.path, err)
	case status.schema > schemaVersion:
		return &fault.Error{
			Kind: fault.ErrNewerSchema, Path: s.path,
			Cause: fmt.Errorf("schema %d, known here up to %d", status.schema, schemaVersion),
		}
	case status.schema == 0 && !status.empty:
		return &fault.Error{Kind: fault.ErrNotDatabase, Path: s.path}
	case status.blank && s.readOnly:
		if err := s.lostDatabaseError(false); err != nil {
			return err
		}
		return &fault.Error{Kind: fault.ErrNoDatabase, Path: s.path, Cause: ErrBlank}
	}

	s.warnings, s.stuck = nil, false
	if status.lostMeta {
		s.warnings = append(s.warnings, &fault.Error{Kind: fault.ErrMetaLost, Path: s.path})
	}
	if mayCreate && (missing || status.blank) {
		if err := s.lostDatabaseError(true); err != nil {
			s.warnings = append(s.warnings, err)
		}
	}

	if err := s.catchPanics(func() error { return s.openBolt(wait) }); err != nil {
		s.abandonBolt()
		return err
	}
	if err := s.finishOpen(status); err != nil {
		return errors.Join(err, s.closeBolt())
	}
	return nil
}

// openBolt opens the file with bbolt, and sets s.db and s.file.
func (s *Store) openBolt(wait time.Duration) (err error) {
	options := bbolt.Options{
		Timeout:  wait,
		ReadOnly: s.readOnly,
		OpenFile: func(name string, flag int, mode os.FileMode) (*os.File, error) {
			// Only create makes files. If the file has vanished since it was
			// examined, it must not come back empty.
			f, err := os.OpenFile(name, flag&^os.O_CREATE, mode)
			s.file = f
			return f, err
		},
		FreelistType: bbolt.FreelistMapType,
		NoStatistics: true,
	}
	if runtime.GOOS != "windows" {
		// This reserves address space, not memory. Below this size a save never
		// has to remap the file, and so never waits for a slow reader. On
		// Windows the file itself would grow to this size.
		options.InitialMmapSize = 256 << 20
	}

	s.db, err = bbolt.Open(s.path, 0o600, &options)
	if err != nil {
		s.db, s.file = nil, nil
		if errors.Is(err, fs.ErrPermission) && isReadable(s.path) {
			return &fault.Error{Kind: fault.ErrReadOnly, Path: s.path, Cause: err}
		}
		return fault.Opening(s.path, err)
	}

	s.db.AllocSize = 1 << 20 // the file grows by this much at a time
	s.recordFileState()
	return nil
}

// finishOpen sets up a database that bbolt has just opened. It ensures the
// schema, loads the identity, checks the index and repairs a lost meta page.
func (s *Store) finishOpen(status fileStatus) error {
	if !s.readOnly {
		disk.RemoveLeft(filepath.Dir(s.path), time.Hour)
		if err := s.ensureSchema(); err != nil {
			return err
		}
	}
	if err := s.cacheIdentity(); err != nil {
		return err
	}
	if err := s.checkIndex(); err != nil {
		return err
	}
	if status.lostMeta && !s.readOnly {
		return s.restoreLastSave()
	}
	return nil
}

// Path returns the absolute path of the database.
func (s *Store) Path() string { return s.path }

// ReadOnly reports whether the database was opened read-only.
func (s *Store) ReadOnly() bool { return s.readOnly }

// Warnings returns the problems found on opening that did not prevent it. They
// wrap fault.ErrMetaLost, ErrEventRestored or ErrDraftLost, or ErrNoDatabase if
// a new file replaced a lost one. Callers should show them to the user.
func (s *Store) Warnings() []error {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return append([]error(nil), s.warnings...)
}

// Close waits for calls in progress and closes the database. It may be called
// more than once.
func (s *Store) Close() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	err := s.closeBolt()
	s.setFailed(nil, false)
	return err
}

// Reopen closes the database and opens it again. It is required after a failed
// save, because the disk may have stored the change despite the error, so the
// state in memory is unreliable. In that case Reopen also rewrites and syncs
// the whole file, since a system may drop pending writes after a failed sync.
// Afterwards, compare Head with the event that was being saved, or simply
// Append it again.
//
// Reopen does not create a missing file, but returns fault.ErrNoDatabase. After
// an error the store is closed, and Reopen may be called again.
func (s *Store) Reopen() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	// An error from closing is not fatal, because open examines the file again.
	closeErr := s.closeBolt()
	if err := s.open(false, lockTimeout); err != nil {
		return errors.Join(err, closeErr)
	}
	if s.hasFailed() {
		if err := rewriteAndSync(s.path); err != nil {
			return errors.Join(fault.Saving(s.path, err), s.closeBolt())
		}
		s.recordFileState()
		s.setFailed(nil, false)
	}
	s.Announce()
	return nil
}

// closeBolt closes the database, even if bbolt is stuck. The caller must hold
// s.mu.
func (s *Store) closeBolt() error {
	if s.db == nil {
		return nil
	}
	if s.stuck {
		s.abandonBolt()
		return nil
	}
	db := s.db
	s.db, s.file = nil, nil
	if err := s.catchPanics(db.Close); err != nil {
		return fmt.Errorf("data: closing %q: %w", s.path, err)
	}
	return nil
}

// abandonBolt closes the file under a database in which bbolt panicked. bbolt's
// own Close could wait for ever on a lock that the panic left held. The memory
// mapping remains until the process exits.
func (s *Store) abandonBolt() {
	if s.file != nil {
		// These errors do not matter. Successful saves are synced, and failed
		// ones have been reported.
		_ = unlock(s.file)
		_ = s.file.Close()
	}
	s.db, s.file, s.stuck = nil, nil, false
}

// isReadable reports whether the file at path can be opened for reading.
func isReadable(path string) bool {
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	return f.Close() == nil
}
