package backup

import (
	"errors"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"thuky/data/fault"
	"thuky/data/store"
	"thuky/meeting"
)

// A Keeper wraps a store for the interactive program. It makes backups, reopens
// the store after a failed save, and adds recovery advice to errors about
// damage.
type Keeper struct {
	*store.Store
	moved        atomic.Bool                 // the last save failed with fault.ErrMoved
	reopenFailed atomic.Bool                 // the store could not be reopened after a failed save
	copyDeferred atomic.Bool                 // Aside was called, so Backup leaves the copying to it
	uncopied     atomic.Pointer[localBackup] // the backup that the second location still needs, or nil

	mu      sync.Mutex
	rescues map[string]error // by meeting ID: the error already reported for its damage
}

// NewKeeper returns a Keeper for s.
func NewKeeper(s *store.Store) *Keeper { return &Keeper{Store: s, rescues: map[string]error{}} }

// Source returns the store, for reading.
func (k *Keeper) Source() store.Source { return k.Store }

// File returns the store, which is the database file on this machine.
func (k *Keeper) File() *store.Store { return k.Store }

// A localBackup is a backup next to the database. Its path is empty if it could
// not be made.
type localBackup struct{ path, reason string }

// Backup makes an automatic backup. The reason is a lower-case word such as
// "declared", and becomes part of the file name. A database without meetings is
// not backed up.
//
// Backup also copies the backup to the second backup location, such as a USB
// stick, unless [Keeper.Aside] has taken over that job. The reason [Placing]
// means that the location was just chosen. Backup then marks the folder as a
// backup location and always copies at once.
//
// If the database file was overwritten, a *RescueError lists the meetings whose
// saved events are not all in the backup.
func (k *Keeper) Backup(reason string) error {
	// An empty backup must not displace an older one.
	if ids, err := k.IDs(); err == nil && len(ids) == 0 && !k.Overwritten() {
		folder, err := k.secondBackupDir()
		if err != nil || folder == "" || reason != Placing {
			return err
		}
		if err := writeMarker(folder); err != nil {
			return err
		}
		return errors.Join(k.saveLocationID(folder), writeLocationNote(k.Store, folder), BringProgram(folder))
	}
	path, err := backUpLocally(k.Store, reason, time.Now(), backupsPerReason)
	if err == nil && k.Overwritten() {
		err = k.rescueUnbackedEvents(path)
	}
	made := &localBackup{path, reason}
	if reason == Placing || !k.copyDeferred.Load() {
		return errors.Join(err, k.copyToSecondLocation(made))
	}
	k.uncopied.Store(made)
	return err
}

// BackupDiffering makes a backup and returns its path. Call it on the local
// copy of a cluster database, before replacing a meeting record with the
// cluster's different version.
func (k *Keeper) BackupDiffering() (path string, err error) {
	if path, err = backUpLocally(k.Store, "differing", time.Now(), backupsPerReason); err == nil {
		k.uncopied.Store(&localBackup{path, "differing"})
	}
	return path, err
}

// Aside copies the latest backup to the second backup location, if one is set
// and lacks that backup. It may block on a slow USB stick. Once Aside has been
// called, Backup no longer makes this copy itself.
func (k *Keeper) Aside() error {
	k.copyDeferred.Store(true)
	last := k.uncopied.Load()
	if last == nil {
		return nil
	}
	err := k.copyToSecondLocation(last)
	if err == nil {
		k.uncopied.CompareAndSwap(last, nil)
	}
	return err
}

// copyToSecondLocation copies a local backup to the second backup location, if
// one is set. If that backup cannot be read, it backs up the open store
// instead.
func (k *Keeper) copyToSecondLocation(made *localBackup) (err error) {
	folder, err := k.secondBackupDir()
	if err != nil || folder == "" {
		return err
	}
	if err := k.Identify(); err != nil {
		return k.recoverFromSave(err)
	}
	if made.reason != Placing && IsPlace(folder) { // backUpToSecondLocation deals with an unmarked folder
		if err := checkLocation(k, folder); err != nil {
			return err
		}
	}
	from := store.Source(k.Store)
	if local, openErr := store.OpenReadOnly(made.path); openErr == nil {
		defer func() { err = errors.Join(err, local.Close()) }()
		from = local
	}
	if _, err := backUpToSecondLocation(k.Store, from, folder, made.reason, time.Now(), backupsPerReason); err != nil {
		return err
	}
	if made.reason == Placing {
		err = errors.Join(k.saveLocationID(folder), BringProgram(folder))
	}
	return errors.Join(err, writeLocationNote(k.Store, folder))
}

// saveLocationID reads the random ID that identifies folder as the second
// backup location, and saves it in the database. The location can then be
// recognised at another path. The SecondLocation setting must already name folder.
func (k *Keeper) saveLocationID(folder string) error {
	setting, err := k.Setting(SecondLocation) // may be a relative path
	if err != nil {
		return err
	}
	id, err := ensureMarkerID(folder)
	if err != nil {
		return err
	}
	return replaceLocation(k, string(setting), folder, id)
}

// secondBackupDir returns the absolute path of the second backup location. If
// none is set, it returns "" and deletes any file next to the database that
// still names an old location.
func (k *Keeper) secondBackupDir() (string, error) {
	if k.Overwritten() {
		return readLocationNote(k.Path()).folder, nil
	}
	folder, err := k.Setting(SecondLocation)
	if err != nil {
		return "", err
	}
	if len(folder) == 0 {
		return "", removeLocationNote(k.Path())
	}
	return filepath.Abs(string(folder))
}

// Events returns the whole record of the meeting id. If the record is damaged,
// Events writes the database's readable events to archive files and returns a
// *RescueError that lists them.
func (k *Keeper) Events(id string) ([]meeting.Event, error) {
	k.retryReopening()
	events, err := k.Store.Events(id)
	if err != nil {
		return nil, k.salvageIfDamaged(err)
	}
	return events, nil
}

// Summaries returns a summary of each meeting, oldest first.
func (k *Keeper) Summaries() ([]meeting.Summary, error) {
	k.retryReopening()
	overviews, err := k.Overviews()
	summaries := make([]meeting.Summary, len(overviews))
	for i, o := range overviews {
		summaries[i] = o.Summary
		if o.State == meeting.Unreadable {
			_, _ = k.Events(o.ID) // This salvages a damaged record. Opening the meeting reports the error.
		}
	}
	return summaries, err
}

// Append saves e at the end of a record, as Store.Append does, and reopens the
// store if the save fails. Events then shows whether the event was saved
// despite the error.
func (k *Keeper) Append(id string, e meeting.Event, drafts ...string) error {
	return k.Save(func() error { return k.Store.Append(id, e, drafts...) })
}

// SaveDraft saves unfinished input, as Store.SaveDraft does, and reopens the
// store if the save fails.
func (k *Keeper) SaveDraft(id, key string, value []byte) error {
	return k.Save(func() error { return k.Store.SaveDraft(id, key, value) })
}

// SaveSetting saves a setting, as Store.SaveSetting does, and reopens the store
// if the save fails.
func (k *Keeper) SaveSetting(key string, value []byte) error {
	err := k.Save(func() error { return k.Store.SaveSetting(key, value) })
	// Remove the note now, since the file may be overwritten before the next backup.
	if err == nil && key == SecondLocation && len(value) == 0 {
		err = removeLocationNote(k.Path())
	}
	return err
}

// Save calls write, and leaves the store usable even if that fails. Use it for Import and Put.
func (k *Keeper) Save(write func() error) error {
	k.retryReopening()
	return k.recoverFromSave(write())
}

// retryReopening reopens the store if that failed after the last save, as it may
// while the disk is full.
func (k *Keeper) retryReopening() {
	if !k.reopenFailed.Load() {
		return
	}
	_, err := k.IDs() // a store that was closed since must stay closed
	k.reopenFailed.Store(errors.Is(err, fault.ErrNotSaved) && k.Reopen() != nil)
}

// recoverFromSave takes the error from a save, which may be nil, and returns
// the error to report. It makes a backup when it first finds that the database
// file has moved. It reopens the store after a failed save.
func (k *Keeper) recoverFromSave(err error) error {
	moved := errors.Is(err, fault.ErrMoved)
	wasMoved := k.moved.Swap(moved)
	if moved && !wasMoved {
		backupErr := k.Backup("moved") // the saved events may exist nowhere else
		if errors.As(backupErr, new(*RescueError)) {
			return backupErr // this also reports the move
		}
		return errors.Join(err, backupErr)
	}
	if !errors.Is(err, fault.ErrFull) && !errors.Is(err, fault.ErrNotSaved) {
		return err
	}
	reopenErr := k.Reopen()
	k.reopenFailed.Store(reopenErr != nil)
	return errors.Join(err, reopenErr)
}
