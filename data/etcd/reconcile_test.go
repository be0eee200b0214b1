package etcd

import (
	"context"
	"encoding/json"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"thuky/data/backup"
	"thuky/data/etcd/etcdtest"
	"thuky/data/fixture"
	"thuky/data/store"
	"thuky/meeting"
)

// openTestKeeper opens the cluster as a machine whose local copy is in home.
func openTestKeeper(t *testing.T, c *etcdtest.Cluster, home string) *Keeper {
	t.Helper()
	d, err := openKeeperAt(c.URL(), filepath.Join(home, "copy.db"))
	fixture.Must(t, err)
	t.Cleanup(func() { _ = d.Close() })
	return d
}

// rollBackCluster resets a meeting on the cluster to events, as restoring a
// snapshot would.
func rollBackCluster(t *testing.T, c *etcdtest.Cluster, id string, events []meeting.Event) {
	t.Helper()
	old := recordHead{Seq: uint64(len(events)), Hash: events[len(events)-1].Hash.String()}
	_, err := c.Client().Put(t.Context(), headKey(id), old.mustEncode(t))
	fixture.Must(t, err)
}

func TestKeeper_RestoresEventsThatClusterLost(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	c, home, events := etcdtest.Start(t, 1), t.TempDir(), fixture.Chain(meeting.Event{}, 20, "")
	d := openTestKeeper(t, c, home)
	fixture.Must(t, d.Import("m", events[:12]))
	for _, e := range events[12:15] {
		fixture.Must(t, d.Append("m", e))
	}
	rollBackCluster(t, c, "m", events[:9])
	// While the meeting runs, the next read detects the loss.
	got, err := d.Events("m")
	fixture.Must(t, err)
	if !fixture.Same(got, events[:15]) || len(d.Notices()) != 1 || len(d.Notices()) != 0 {
		t.Fatalf("%d events are left of 15", len(got))
	}
	fixture.Must(t, d.Close())

	// The meeting continues in the local copy while the cluster is unreachable.
	alone, err := store.Open(d.File().Path())
	fixture.Must(t, err)
	for _, e := range events[15:] {
		fixture.Must(t, alone.Append("m", e))
	}
	fixture.Must(t, alone.Close())
	d = openTestKeeper(t, c, home)
	if w := d.Warnings(); len(w) != 1 || !strings.Contains(w[0].Error(), "last 5 events") {
		t.Errorf("Warnings = %v", w)
	}
	checkRecord(t, d.clusterStore, "m", events)
}

// A logReadHook is an etcd key-value client that calls a function after each
// read of a record's events.
type logReadHook struct {
	clientv3.KV
	afterRead func()
}

func (h logReadHook) Get(ctx context.Context, key string, opts ...clientv3.OpOption) (*clientv3.GetResponse, error) {
	found, err := h.KV.Get(ctx, key, opts...)
	if strings.HasPrefix(key, keyPrefix+"log/") {
		h.afterRead()
	}
	return found, err
}

// Another teller records a ballot paper while this machine reloads the meeting,
// and Follow adds it to the local copy at once. The cluster has lost nothing,
// and a warning would stop this machine's count.
func TestKeeper_ReportsNoLossIfEventArrivesDuringRead(t *testing.T) {
	t.Parallel()
	c, events := etcdtest.Start(t, 1), fixture.Chain(meeting.Event{}, 6, "")
	here, there := openTestKeeper(t, c, t.TempDir()), openMachine(t, c.URL(), "there")
	fixture.Must(t, here.Import("m", events[:5]))
	here.client.KV = logReadHook{here.client.KV, sync.OnceFunc(func() {
		fixture.Must(t, there.Append("m", events[5]))
		fixture.Must(t, here.local.Append("m", events[5]))
	})}

	_, err := here.Events("m")
	fixture.Must(t, err)

	if notices := here.Notices(); len(notices) > 0 {
		t.Errorf("Notices = %v, want none", notices)
	}
	checkRecord(t, here.File(), "m", events)
	checkRecord(t, there, "m", events)
}

// Follow may add this machine's own event to the local copy before Append does.
// A draft that stayed there would offer the recorded text again when offline.
func TestKeeper_DeletesDraftIfCopyAlreadyHasEvent(t *testing.T) {
	t.Parallel()
	d, events := openTestKeeper(t, etcdtest.Start(t, 1), t.TempDir()), fixture.Chain(meeting.Event{}, 6, "")
	fixture.Must(t, d.Import("m", events[:5]))
	fixture.Must(t, d.SaveDraft("m", "line", []byte("The chair thanked the tellers.")))
	fixture.Must(t, d.local.Append("m", events[5]))

	fixture.Must(t, d.Append("m", events[5], "line"))

	if draft, err := d.local.Draft("m", "line"); err != nil || draft != nil {
		t.Errorf("the copy's draft is %q, %v; want none", draft, err)
	}
}

// The user interface asks for notices after every key, so it would freeze if it
// had to wait for a slow cluster.
func TestKeeper_ReturnsNoticesDuringRead(t *testing.T) {
	t.Parallel()
	d := openTestKeeper(t, etcdtest.Start(t, 1), t.TempDir())
	fixture.Must(t, d.Import("m", fixture.Chain(meeting.Event{}, 5, "")))
	returned := false
	d.client.KV = logReadHook{d.client.KV, sync.OnceFunc(func() {
		notices := make(chan []error, 1)
		go func() { notices <- d.Notices() }()
		select {
		case <-notices:
			returned = true
		case <-time.After(fixture.Timeout):
		}
	})}

	_, err := d.Events("m")
	fixture.Must(t, err)

	if !returned {
		t.Error("Notices waited for the cluster")
	}
}

func TestKeeper_BacksUpDivergedRecord(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	c, home, events := etcdtest.Start(t, 1), t.TempDir(), fixture.Chain(meeting.Event{}, 12, "")
	d := openTestKeeper(t, c, home)
	fixture.Must(t, d.Import("m", events))
	rollBackCluster(t, c, "m", events[:9])
	other := fixture.Chain(events[8], 2, "elsewhere")
	fixture.Must(t, d.clusterStore.Append("m", other[0]))
	fixture.Must(t, d.Backup("closing")) // an identical backup must not suppress the next one
	got, err := d.Events("m")
	fixture.Must(t, err)
	notices := d.Notices()
	if !fixture.Same(got, append(events[:9:9], other[0])) || len(notices) != 1 {
		t.Fatalf("%d events", len(got))
	}
	backups, err := filepath.Glob(filepath.Join(backup.Folder(d.File().Path()), "*differing.db"))
	if err != nil || len(backups) != 1 || !strings.Contains(notices[0].Error(), backups[0]) {
		t.Fatalf("backups %q, %v; notices %v", backups, err, notices)
	}
	s, err := store.OpenReadOnly(backups[0])
	fixture.Must(t, err)
	checkRecord(t, s, "m", events)
	fixture.Must(t, s.Close())
}

// A restarted demo, or a meeting that was deleted and restored, must not be
// treated as lost events.
func TestKeeper_AcceptsRecreatedMeeting(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	c, events := etcdtest.Start(t, 1), fixture.Chain(meeting.Event{}, 12, "")
	here := openTestKeeper(t, c, t.TempDir())
	fixture.Must(t, here.Import("m", events))
	there := openTestKeeper(t, c, t.TempDir())
	fixture.Must(t, there.Put("m", events[:2], true))
	got, err := here.Events("m")
	fixture.Must(t, err)
	if !fixture.Same(got, events[:2]) || len(here.Notices()) != 0 {
		t.Errorf("%d events came back", len(got))
	}
}

func (h recordHead) mustEncode(t *testing.T) string {
	t.Helper()
	value, err := json.Marshal(h)
	fixture.Must(t, err)
	return string(value)
}

// Offline events are uploaded for a meeting that was recreated earlier, and for
// one that was imported both offline and by another machine.
func TestKeeper_UploadsOfflineEvents(t *testing.T) {
	t.Parallel()
	c, home, events := etcdtest.Start(t, 1), t.TempDir(), fixture.Chain(meeting.Event{}, 5, "again")
	d := openTestKeeper(t, c, home)
	fixture.Must(t, d.Import("m", fixture.Chain(meeting.Event{}, 3, "")))
	fixture.Must(t, d.Put("m", events[:4], true))
	_, err := d.Events("m")
	fixture.Must(t, err)
	fixture.Must(t, d.SaveSetting(meeting.NamedRulesKey, []byte("rules")))
	d.endOnline()
	if got, err := d.Setting(meeting.NamedRulesKey); err != nil || string(got) != "rules" {
		t.Errorf("the shared rules in the copy are %q, %v", got, err)
	}
	fixture.Must(t, d.Append("m", events[4]))
	fixture.Must(t, d.Import("taken", events))
	fixture.Must(t, d.clusterStore.Import("taken", events[:2]))
	fixture.Must(t, d.Close())
	d = openTestKeeper(t, c, home)
	checkRecord(t, d.clusterStore, "m", events)
	checkRecord(t, d.clusterStore, "taken", events)
}
