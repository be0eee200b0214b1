package backup

import (
	"errors"
	"time"

	"thuky/data/fault"
	"thuky/data/store"
)

// reasonDeleting is the reason for the backup made before a meeting is deleted.
const reasonDeleting = "deleting"

// Delete backs up the database, checks that the backup contains the meeting id,
// and then deletes the meeting permanently. It returns the path of the backup,
// or "" if nothing was deleted.
//
// An unknown id gives fault.ErrNoMeeting. An unreadable record gives
// fault.ErrDamaged and is not deleted, because its backup could not be
// verified.
func (k *Keeper) Delete(id string) (backup string, err error) {
	if _, err := k.Events(id); err != nil {
		return "", err
	}
	backup, err = backUpLocally(k.Store, reasonDeleting, time.Now(), backupsPerReason)
	if err == nil {
		err = k.checkBackupContains(backup, id)
	}
	if err != nil {
		return "", err
	}
	k.uncopied.Store(&localBackup{backup, reasonDeleting})
	if err := k.recoverFromSave(k.Store.Delete(id)); err != nil && !k.isDeleted(id) {
		return "", err
	}
	return backup, nil
}

// checkBackupContains returns an error unless the backup file has every event
// of the meeting id.
func (k *Keeper) checkBackupContains(backup, id string) (err error) {
	b, err := store.OpenReadOnly(backup)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	if err := store.Contains(b, k.Store, id); err != nil {
		return &fault.Error{Kind: fault.ErrNotSaved, Path: backup, Output: true, Cause: err}
	}
	return nil
}

// isDeleted reports whether the meeting id no longer exists. A deletion may
// take effect even though its commit reported an error.
func (k *Keeper) isDeleted(id string) bool {
	head, err := k.Head(id)
	return err == nil && head.Seq == 0
}
