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

// Desk is a cluster as one machine works on it, with a copy of all that this one has seen: a database of its own, of which the backups
// are made, and with which a meeting goes on where the cluster cannot be reached.
type Desk struct {
	*Store
	copy  *backup.Keeper
	clock clock

	alone   context.Context // ends when all goes on in the copy
	goAlone context.CancelFunc

	mu      sync.Mutex // held while the copy and the cluster are compared
	notices []error    // that nobody has been told yet
}

// CopyPath is where the copy of a cluster lies, beside the user's own database.
func CopyPath(url string) (string, error) {
	database, err := place.DefaultPath()
	if err != nil {
		return "", err
	}
	servers, err := parse(url)
	if err != nil {
		return "", err
	}
	name := strings.NewReplacer(":", "-", "[", "", "]", "").Replace(slices.Min(servers)) // whichever is named first
	return filepath.Join(filepath.Dir(database), "etcd-"+name+".db"), nil
}

// OpenDesk opens the cluster at url for the screen. Where it cannot be reached, the error says where the copy is.
func OpenDesk(url string) (*Desk, error) {
	path, err := CopyPath(url)
	if err != nil {
		return nil, err
	}
	return openDesk(url, path)
}

// openDesk has its copy of the cluster at path.
func openDesk(url, path string) (*Desk, error) {
	file, err := store.OpenWith(path, store.Options{Create: true, Newest: backup.Newest})
	if err != nil {
		return nil, err
	}
	d := &Desk{copy: backup.Keep(file)}
	d.alone, d.goAlone = context.WithCancel(context.Background())
	if d.Store, err = Open(url, machineName(file.Identity())); err != nil {
		if ids, _ := file.IDs(); errors.Is(err, fault.ErrUnreachable) && len(ids) > 0 {
			err = lang.Errorf(err, lang.Text{
				"Cụm %s không có quá nửa số máy chủ trả lời: cần họp ngay thì thuky --db \"%s\" mở bản ở máy này; lần sau mở bằng địa chỉ cụm, cụm sẽ nhận những gì đã ghi.",
				"No majority of the servers of %s answers: meanwhile thuky --db \"%s\" opens this machine's copy, and the next start with the cluster's address brings it what was recorded.",
			}, fault.OneLine(url), fault.OneLine(path))
		}
		return nil, errors.Join(err, file.Close())
	}
	d.clock.set(d.measure) // while the meeting is being read
	if err := d.giveBack(); err != nil {
		return nil, errors.Join(err, d.Close())
	}
	if err := d.Enter(); err != nil { // who may only read, or finds the cluster full, can look all the same
		d.notices = append(d.notices, err)
	}
	return d, nil
}

var notInNames = lazy.Regexp(`[^a-z0-9]+`)

// machineName tells this machine from every other, and is one that people know.
func machineName(identity string) string {
	host, _ := os.Hostname() // without it the letters alone tell
	host = strings.Trim(notInNames().ReplaceAllString(strings.ToLower(host), "-"), "-")
	return cmp.Or(host, "thuky") + "-" + identity[:4]
}

// Machine is the name of this one.
func (d *Desk) Machine() string { return d.machine }

// Behind is how far this machine's clock is behind the cluster's; Now is what the cluster's says.
func (d *Desk) Behind() time.Duration { return d.clock.behind(d.measure) }

// Now is the time by the cluster's clock.
func (d *Desk) Now() time.Time { return time.Now().Add(d.Behind()) }

// File is the copy.
func (d *Desk) File() *store.Store { return d.copy.Store }

// Warnings are those about the copy, and what Notices says.
func (d *Desk) Warnings() []error { return append(d.copy.Warnings(), d.Notices()...) }

// Notices are what has happened to a record since they were asked for last, and somebody must know.
func (d *Desk) Notices() []error {
	d.mu.Lock()
	defer d.mu.Unlock()
	told := d.notices
	d.notices = nil
	return told
}

// Close lets go of both.
func (d *Desk) Close() error { return errors.Join(d.Store.Close(), d.copy.Close()) }

// Append is that of the Store. What is on the cluster is saved, whether or not it can be copied: the next backup says what hinders it.
func (d *Desk) Append(id string, e meeting.Event, drafts ...string) error {
	if d.Alone() {
		return d.copy.Append(id, e, drafts...)
	}
	err := d.Store.Append(id, e, drafts...)
	if err == nil && d.copy.Append(id, e, drafts...) != nil { // an earlier one may be missing there
		_, _ = d.Events(id)
	}
	return err
}

// SaveDraft keeps something beside the record, and in the copy: a meeting that goes on there goes on at the same half-marked paper.
func (d *Desk) SaveDraft(id, key string, value []byte) error {
	if err := d.copy.SaveDraft(id, key, value); d.Alone() {
		return err
	}
	return d.Store.SaveDraft(id, key, value)
}

// Import is that of the Store.
func (d *Desk) Import(id string, events []meeting.Event) error {
	if d.Alone() {
		return d.copy.Import(id, events)
	}
	err := d.Store.Import(id, events)
	if err == nil {
		_, _ = d.Events(id) // which copies it
	}
	return err
}

// Follow is that of the Store, and that of the copy once all goes on there: other seats of this machine write it too.
func (d *Desk) Follow(ctx context.Context, id string, after uint64) (next func() ([]meeting.Event, error)) {
	together, end := context.WithCancel(ctx)
	context.AfterFunc(d.alone, end)
	tell := (&follower{ctx: together, store: d.Store, id: id, after: after, lost: func() { _, _ = d.Events(id) }}).next
	var here func() ([]meeting.Event, error)
	return func() (events []meeting.Event, err error) {
		if here != nil {
			return here()
		}
		if !d.Alone() {
			events, err = tell()
		}
		if d.Alone() {
			here = data.Seat{Store: d.File()}.Follow(ctx, id, after)
			return nil, nil
		}
		after += uint64(len(events))
		for _, e := range events {
			if d.copy.Append(id, e) != nil {
				_, _ = d.Events(id)
				break
			}
		}
		return events, err
	}
}

// Backup makes an automatic backup of the copy.
func (d *Desk) Backup(reason string) error { return d.copy.Backup(reason) }

// Aside brings it to the second place.
func (d *Desk) Aside() error { return d.copy.Aside() }

// Delete backs the meeting up on this machine, and deletes it for good everywhere.
func (d *Desk) Delete(id string) (backup string, err error) {
	events, err := d.Events(id)
	if err != nil {
		return "", err
	}
	at, err := d.head(id)
	if err == nil && at.Seq != uint64(len(events)) {
		err = d.conflict(id, at.Seq, errors.New("the record has gone on meanwhile"))
	}
	if err != nil {
		return "", err
	}
	backup, err = d.copy.Delete(id)
	if err != nil {
		return "", err
	}
	if err := d.deleteAt(id, at); err != nil {
		_ = d.copy.Import(id, events) // it is still there
		return "", err
	}
	return backup, nil
}

// shared are the settings that the office has, whichever machine is used; the others are this machine's.
var shared = []string{meeting.ProfilesKey, roster.SettingKey}

// Setting reads what is kept for every meeting.
func (d *Desk) Setting(key string) ([]byte, error) {
	if !slices.Contains(shared, key) || d.Alone() {
		return d.copy.Setting(key)
	}
	value, err := d.Store.Setting(key)
	if here, _ := d.copy.Setting(key); err == nil && !slices.Equal(here, value) {
		_ = d.copy.SaveSetting(key, value) // the office's rules hold in the copy too
	}
	return value, err
}

// SaveSetting keeps something for every meeting.
func (d *Desk) SaveSetting(key string, value []byte) error {
	if slices.Contains(shared, key) {
		if err := d.Store.SaveSetting(key, value); err != nil {
			return err
		}
	}
	return d.copy.SaveSetting(key, value)
}

// Vietnamese reports whether a meeting here was set up in Vietnamese.
func (d *Desk) Vietnamese() bool {
	all, _ := d.Summaries() // what is damaged is told where it is read
	return slices.ContainsFunc(all, func(s meeting.Summary) bool { return s.Locale.Lang() == lang.Vietnamese })
}
