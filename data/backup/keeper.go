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

// Keeper looks after a store while the screen uses it: it backs it up, opens it anew after a failed save, and says of a damaged
// one what there is to go on from.
type Keeper struct {
	*store.Store
	moved atomic.Bool            // the file was not in its place at the last save
	left  atomic.Bool            // the second place is left to whoever calls Aside
	last  atomic.Pointer[copied] // the backup that the second place has yet to get; nil where it has all

	mu      sync.Mutex
	rescues map[string]error // by meeting: what has been said of its damage
}

// Keep gives a store its keeper.
func Keep(s *store.Store) *Keeper { return &Keeper{Store: s, rescues: map[string]error{}} }

// Source is what is read of the database, and File where it lies on this machine: both the store itself.
func (k *Keeper) Source() store.Source { return k.Store }

// File is the store.
func (k *Keeper) File() *store.Store { return k.Store }

// copied is a backup that was made; its path is empty where it could not be.
type copied struct{ path, reason string }

// Backup makes an automatic backup for a reason: a plain word, such as "declared". The second place gets it at once or, from the
// first call of Aside on, by that; for the reason "place" it is marked, and has it at once. Of a database without meetings no
// backup is made. Where the file was written over, a *RescueError names the meetings of which the backup does not hold all that was saved.
func (k *Keeper) Backup(reason string) error {
	if ids, err := k.IDs(); err == nil && len(ids) == 0 && !k.Overwritten() { // nothing is worth the place of an older one
		folder, err := k.secondPlace()
		if err != nil || folder == "" || reason != Placing {
			return err
		}
		if err := mark(folder); err != nil {
			return err
		}
		return errors.Join(k.remember(folder), notePlace(k.Store, folder), BringProgram(folder))
	}
	path, err := makeBeside(k.Store, reason, time.Now(), kept)
	if err == nil && k.Overwritten() {
		err = k.rescueUnjoined(path)
	}
	made := &copied{path, reason}
	if reason == Placing || !k.left.Load() {
		return errors.Join(err, k.copy(made))
	}
	k.last.Store(made)
	return err
}

// BackupDiffering backs up a copy before one of its records is replaced by another, and says where.
func (k *Keeper) BackupDiffering() (path string, err error) {
	if path, err = makeBeside(k.Store, "differing", time.Now(), kept); err == nil {
		k.last.Store(&copied{path, "differing"})
	}
	return path, err
}

// Aside brings the last backup to the second place, if that is set and does not have it. It takes as long as a stick does.
func (k *Keeper) Aside() error {
	k.left.Store(true)
	last := k.last.Load()
	if last == nil {
		return nil
	}
	err := k.copy(last)
	if err == nil {
		k.last.CompareAndSwap(last, nil)
	}
	return err
}

func (k *Keeper) copy(made *copied) (err error) {
	folder, err := k.secondPlace()
	if err != nil || folder == "" {
		return err
	}
	if err := k.Identify(); err != nil {
		return k.reopened(err)
	}
	if made.reason != Placing && IsPlace(folder) { // makeInto deals with a folder that has no marker
		if err := checkLocation(k, folder); err != nil {
			return err
		}
	}
	from := store.Source(k.Store)
	if beside, unread := store.OpenReadOnly(made.path); unread == nil { // else there is none
		defer func() { err = errors.Join(err, beside.Close()) }()
		from = beside
	}
	if _, err := makeInto(k.Store, from, folder, made.reason, time.Now(), kept); err != nil {
		return err
	}
	if made.reason == Placing {
		err = errors.Join(k.remember(folder), BringProgram(folder))
	}
	return errors.Join(err, notePlace(k.Store, folder))
}

// remember saves the ID of folder, which the SecondPlace setting already names.
func (k *Keeper) remember(folder string) error {
	setting, err := k.Setting(SecondPlace) // which may be a relative path
	if err != nil {
		return err
	}
	id, err := identify(folder)
	if err != nil {
		return err
	}
	return replaceLocation(k, string(setting), folder, id)
}

// secondPlace is the folder that is set; where none is it is empty, and no other is noted any more.
func (k *Keeper) secondPlace() (string, error) {
	if k.Overwritten() {
		return notedPlace(k.Path()).folder, nil
	}
	folder, err := k.Setting(SecondPlace)
	if err != nil {
		return "", err
	}
	if len(folder) == 0 {
		return "", forgetPlace(k.Path())
	}
	return filepath.Abs(string(folder))
}

// Events is Store.Events; of a damaged record the error tells what there is to go on from (RescueError).
func (k *Keeper) Events(id string) ([]meeting.Event, error) {
	events, err := k.Store.Events(id)
	if err != nil {
		return nil, k.rescue(err)
	}
	return events, nil
}

// Summaries lists what is to be said of each meeting, oldest first.
func (k *Keeper) Summaries() ([]meeting.Summary, error) {
	overviews, err := k.Overviews()
	all := make([]meeting.Summary, len(overviews))
	for i, o := range overviews {
		all[i] = o.Summary
		if o.State == meeting.Unreadable {
			_, _ = k.Events(o.ID) // This salvages a damaged record. Opening the meeting reports the error.
		}
	}
	return all, err
}

// Append is Store.Append. A store that failed to save refuses everything until it is opened anew: that is done here,
// so that Events then tells whether the event landed all the same.
func (k *Keeper) Append(id string, e meeting.Event, drafts ...string) error {
	return k.reopened(k.Store.Append(id, e, drafts...))
}

// SaveDraft keeps something beside the record; after a failure as after that of Append.
func (k *Keeper) SaveDraft(id, key string, value []byte) error {
	return k.reopened(k.Store.SaveDraft(id, key, value))
}

// SaveSetting keeps something for every meeting; after a failure as after that of Append.
func (k *Keeper) SaveSetting(key string, value []byte) error {
	err := k.reopened(k.Store.SaveSetting(key, value))
	if err == nil && key == SecondPlace && len(value) == 0 { // at once: the file may be written over before the next backup
		err = forgetPlace(k.Path())
	}
	return err
}

func (k *Keeper) reopened(err error) error {
	if moved := errors.Is(err, fault.ErrMoved); k.moved.Swap(moved) != moved && moved {
		backup := k.Backup("moved") // at once: what was saved may stand nowhere any more
		if errors.As(backup, new(*RescueError)) {
			return backup // it says that too, and more
		}
		return errors.Join(err, backup)
	}
	if !errors.Is(err, fault.ErrFull) && !errors.Is(err, fault.ErrNotSaved) {
		return err
	}
	return errors.Join(err, k.Reopen())
}
