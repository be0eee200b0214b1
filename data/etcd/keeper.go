package etcd

import (
	"cmp"
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"thuky/data"
	"thuky/data/backup"
	"thuky/data/fault"
	"thuky/data/place"
	"thuky/data/store"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/roster"
)

// A Keeper gives one machine's user interface access to a database on an etcd
// cluster. It implements data.Keeper. It maintains a local copy, an ordinary
// database file with everything that this machine has seen. Backups are made
// from the copy, and a meeting can continue in it if the cluster is
// unreachable.
type Keeper struct {
	*clusterStore
	local *backup.Keeper
	clock clusterClock

	online    context.Context // cancelled by GoOffline
	endOnline context.CancelFunc

	reconcileMu sync.Mutex // held while the copy and the cluster are reconciled

	noticesMu sync.Mutex // never held during a request to the cluster
	notices   []error    // not yet returned by Notices
}

// localCopyPath returns the path of the local copy of the cluster at url. It is
// next to the default database.
func localCopyPath(url string) (string, error) {
	database, err := place.DefaultPath()
	if err != nil {
		return "", err
	}
	servers, err := parseAddress(url)
	if err != nil {
		return "", err
	}
	name := strings.NewReplacer(":", "-", "[", "", "]", "").Replace(slices.Min(servers)) // independent of their order
	return filepath.Join(filepath.Dir(database), "etcd-"+name+".db"), nil
}

// OpenKeeper opens the cluster at url together with its local copy, and uploads
// any events that were recorded offline. If the cluster is unreachable, the
// error tells the user how to open the copy.
func OpenKeeper(url string) (*Keeper, error) {
	path, err := localCopyPath(url)
	if err != nil {
		return nil, err
	}
	return openKeeperAt(url, path)
}

// openKeeperAt implements OpenKeeper, with the local copy of the cluster stored
// in the file at path.
func openKeeperAt(url, path string) (*Keeper, error) {
	file, err := store.OpenWith(path, store.Options{Create: true, Newest: backup.Newest})
	if err != nil {
		return nil, err
	}
	k := &Keeper{local: backup.NewKeeper(file)}
	k.online, k.endOnline = context.WithCancel(context.Background())
	if k.clusterStore, err = openCluster(url, machineName(file.Identity())); err != nil {
		if ids, _ := file.IDs(); errors.Is(err, fault.ErrUnreachable) && len(ids) > 0 {
			err = lang.Errorf(err, lang.Text{
				"Không kết nối được với quá nửa số máy chủ của cụm %s. " +
					`Nếu cần họp ngay, hãy chạy thuky --db "%s" để dùng bản trên máy này. ` +
					"Nội dung ghi thêm sẽ được gửi lên cụm ở lần kết nối sau.",
				"Cannot reach a majority of the servers of %s. " +
					`To work on this computer's copy, run thuky --db "%s". ` +
					"Your changes are sent to the cluster the next time you connect to it.",
			}, fault.OneLine(url), fault.OneLine(path))
		}
		return nil, errors.Join(err, file.Close())
	}
	k.clock.startMeasuring(k.measureClockOffset) // in parallel with reading the meeting
	if err := k.uploadLocalChanges(); err != nil {
		return nil, errors.Join(err, k.Close())
	}
	if err := k.registerMachine(); err != nil { // a full or read-only cluster can still be viewed
		k.addNotice(err)
	}
	return k, nil
}

var invalidNameChars = lazy.Regexp(`[^a-z0-9]+`)

// machineName returns a name that is unique but recognisable: the host name,
// and part of the identity of the local copy.
func machineName(identity string) string {
	host, _ := os.Hostname() // the identity alone is still unique
	host = strings.Trim(invalidNameChars().ReplaceAllString(strings.ToLower(host), "-"), "-")
	return cmp.Or(host, "thuky") + "-" + identity[:4]
}

// Machine returns the name of this machine, which is stored in its events.
func (k *Keeper) Machine() string { return k.machine }

// Behind returns how far this machine's clock is behind the cluster's.
func (k *Keeper) Behind() time.Duration { return k.clock.currentOffset(k.measureClockOffset) }

// Now returns the current time by the cluster's clock.
func (k *Keeper) Now() time.Time { return time.Now().Add(k.Behind()) }

// File returns the database file that holds this machine's copy of the
// cluster's data.
func (k *Keeper) File() *store.Store { return k.local.Store }

// Warnings returns the warnings of the local copy, followed by the result of
// [Keeper.Notices].
func (k *Keeper) Warnings() []error { return append(k.local.Warnings(), k.Notices()...) }

// Notices returns the changes to records that the user must be told about, such
// as restored events. It returns each notice only once, and never waits for the
// cluster.
func (k *Keeper) Notices() []error {
	k.noticesMu.Lock()
	defer k.noticesMu.Unlock()
	notices := k.notices
	k.notices = nil
	return notices
}

// addNotice queues a notice for [Keeper.Notices].
func (k *Keeper) addNotice(notice error) {
	k.noticesMu.Lock()
	defer k.noticesMu.Unlock()
	k.notices = append(k.notices, notice)
}

// Close disconnects from the cluster and closes the local copy.
func (k *Keeper) Close() error { return errors.Join(k.clusterStore.Close(), k.local.Close()) }

// Append saves an event on the cluster and in the local copy, or only in the
// copy when offline. It returns fault.ErrConflict if another machine has
// written first. A failure to update the copy is not an error here, and the
// next backup reports it.
func (k *Keeper) Append(id string, e meeting.Event, drafts ...string) error {
	if k.Offline() {
		return k.local.Append(id, e, drafts...)
	}
	if err := k.clusterStore.Append(id, e, drafts...); err != nil {
		return err
	}

	if k.local.Append(id, e, drafts...) != nil { // the copy may lack earlier events
		_, _ = k.Events(id)
	}
	k.deleteLocalDrafts(id, drafts)
	return nil
}

// deleteLocalDrafts deletes any of the given drafts that the local copy still
// has. They remain if their event reached the copy through [Keeper.Follow] or
// [Keeper.Events], and would then offer the recorded input again.
func (k *Keeper) deleteLocalDrafts(id string, keys []string) {
	for _, key := range keys {
		if value, _ := k.local.Draft(id, key); value != nil {
			_ = k.local.SaveDraft(id, key, nil) // the next backup reports any problem
		}
	}
}

// SaveDraft saves a draft on the cluster and in the local copy, so that the
// meeting can continue offline at the same half-marked ballot paper.
func (k *Keeper) SaveDraft(id, key string, value []byte) error {
	copyErr := k.local.SaveDraft(id, key, value)
	if k.Offline() {
		return copyErr
	}
	return k.clusterStore.SaveDraft(id, key, value)
}

// Import saves a whole record atomically on the cluster and in the local copy,
// or only in the copy when offline.
func (k *Keeper) Import(id string, events []meeting.Event) error {
	if k.Offline() {
		return k.local.Import(id, events)
	}
	err := k.clusterStore.Import(id, events)
	if err == nil {
		_, _ = k.Events(id) // this updates the copy
	}
	return err
}

// Follow returns a function that waits for new events of the meeting id, and
// returns them. It starts with sequence number after+1.
//
// The function returns an error once when the cluster becomes unreachable. It
// returns neither events nor an error when the cluster recovers or the Keeper
// goes offline. It stops when ctx ends.
//
// Offline, it watches the local copy of the database, to which this machine's
// other devices write too.
func (k *Keeper) Follow(ctx context.Context, id string, after uint64) (next func() ([]meeting.Event, error)) {
	onlineCtx, cancel := context.WithCancel(ctx)
	context.AfterFunc(k.online, cancel)
	reconcile := func() { _, _ = k.Events(id) }
	f := &follower{ctx: onlineCtx, store: k.clusterStore, id: id, after: after, onTruncated: reconcile}
	var nextLocal func() ([]meeting.Event, error)
	return func() (events []meeting.Event, err error) {
		if nextLocal != nil {
			return nextLocal()
		}
		if !k.Offline() {
			events, err = f.next()
		}
		if k.Offline() {
			nextLocal = data.Seat{Store: k.File()}.Follow(ctx, id, after)
			return nil, nil
		}
		after += uint64(len(events))
		for _, e := range events {
			if k.local.Append(id, e) != nil {
				_, _ = k.Events(id)
				break
			}
		}
		return events, err
	}
}

// Backup makes an automatic backup of the local copy.
func (k *Keeper) Backup(reason string) error { return k.local.Backup(reason) }

// Aside copies the latest backup to the second backup location.
func (k *Keeper) Aside() error { return k.local.Aside() }

// Delete backs up the meeting on this machine, and then permanently deletes it
// from the copy and the cluster. It returns the path of the backup.
func (k *Keeper) Delete(id string) (backup string, err error) {
	events, err := k.Events(id)
	if err != nil {
		return "", err
	}
	head, err := k.readHead(id)
	if err == nil && head.Seq != uint64(len(events)) {
		err = k.conflictError(id, head.Seq, errors.New("the record has gone on meanwhile"))
	}
	if err != nil {
		return "", err
	}
	backup, err = k.local.Delete(id)
	if err != nil {
		return "", err
	}
	if err := k.deleteIfUnchanged(id, head); err != nil {
		_ = k.local.Import(id, events) // it is still on the cluster
		return "", err
	}
	return backup, nil
}

// sharedSettings are the settings that all machines share through the cluster.
// All others belong to one machine.
var sharedSettings = []string{meeting.NamedRulesKey, roster.SettingKey}

// Setting returns the value of a setting, or nil if it is not set. Saved voting
// rules and column headings come from the cluster, and all others from the
// local copy.
func (k *Keeper) Setting(key string) ([]byte, error) {
	if !slices.Contains(sharedSettings, key) || k.Offline() {
		return k.local.Setting(key)
	}
	value, err := k.clusterStore.Setting(key)
	if local, _ := k.local.Setting(key); err == nil && !slices.Equal(local, value) {
		_ = k.local.SaveSetting(key, value) // so that it is available offline
	}
	return value, err
}

// SaveSetting saves a setting in the local copy, and also on the cluster if it
// is shared.
func (k *Keeper) SaveSetting(key string, value []byte) error {
	if slices.Contains(sharedSettings, key) {
		if err := k.clusterStore.SaveSetting(key, value); err != nil {
			return err
		}
	}
	return k.local.SaveSetting(key, value)
}

// Vietnamese reports whether any meeting was created in Vietnamese.
func (k *Keeper) Vietnamese() bool {
	summaries, _ := k.Summaries() // errors are reported when a record is read
	return slices.ContainsFunc(summaries, func(s meeting.Summary) bool { return s.Locale.Lang() == lang.Vietnamese })
}
