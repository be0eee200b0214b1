package etcd

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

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
	fixture.Must(t, d.SaveSetting(meeting.ProfilesKey, []byte("rules")))
	d.endOnline()
	if got, err := d.Setting(meeting.ProfilesKey); err != nil || string(got) != "rules" {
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
