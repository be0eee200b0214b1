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

// desk is a machine of its own at a cluster, with its copy in that folder.
func desk(t *testing.T, c *etcdtest.Cluster, home string) *Desk {
	t.Helper()
	d, err := openDesk(c.URL(), filepath.Join(home, "copy.db"))
	fixture.Must(t, err)
	t.Cleanup(func() { _ = d.Close() })
	return d
}

// forget puts a meeting on the cluster back to what it was after so many events, as a snapshot does.
func forget(t *testing.T, c *etcdtest.Cluster, id string, events []meeting.Event) {
	t.Helper()
	was := head{Seq: uint64(len(events)), Hash: events[len(events)-1].Hash.String()}
	_, err := c.Client().Put(t.Context(), headKey(id), was.encode(t))
	fixture.Must(t, err)
}

func TestAMachineGivesBackWhatTheClusterHasLost(t *testing.T) {
	t.Parallel()
	c, home, events := etcdtest.Start(t, 1), t.TempDir(), fixture.Chain(meeting.Event{}, 20, "")
	d := desk(t, c, home)
	fixture.Must(t, d.Import("m", events[:12]))
	for _, e := range events[12:15] {
		fixture.Must(t, d.Append("m", e))
	}
	forget(t, c, "m", events[:9])
	// While the meeting runs, the next decision finds it out.
	got, err := d.Events("m")
	fixture.Must(t, err)
	if !fixture.Same(got, events[:15]) || len(d.Notices()) != 1 || len(d.Notices()) != 0 {
		t.Fatalf("%d events are left of 15", len(got))
	}
	fixture.Must(t, d.Close())

	// The meeting goes on in the copy while nobody reaches the cluster.
	alone, err := store.Open(d.File().Path())
	fixture.Must(t, err)
	for _, e := range events[15:] {
		fixture.Must(t, alone.Append("m", e))
	}
	fixture.Must(t, alone.Close())
	d = desk(t, c, home)
	if w := d.Warnings(); len(w) != 1 || !strings.Contains(w[0].Error(), "last 5 events") {
		t.Errorf("the secretary is told %v", w)
	}
	holds(t, d.Store, "m", events)
}

func TestAMeetingThatWentOnInTwoPlacesIsKeptInBoth(t *testing.T) {
	t.Parallel()
	c, home, events := etcdtest.Start(t, 1), t.TempDir(), fixture.Chain(meeting.Event{}, 12, "")
	d := desk(t, c, home)
	fixture.Must(t, d.Import("m", events))
	forget(t, c, "m", events[:9])
	other := fixture.Chain(events[8], 2, "elsewhere")
	fixture.Must(t, d.Store.Append("m", other[0]))
	fixture.Must(t, d.Backup("closing")) // which holds the very same
	got, err := d.Events("m")
	fixture.Must(t, err)
	told := d.Notices()
	if !fixture.Same(got, append(events[:9:9], other[0])) || len(told) != 1 {
		t.Fatalf("%d events", len(got))
	}
	kept, err := filepath.Glob(filepath.Join(backup.Folder(d.File().Path()), "*differing.db"))
	if err != nil || len(kept) != 1 || !strings.Contains(told[0].Error(), kept[0]) {
		t.Fatalf("kept are %q, %v; told is %v", kept, err, told)
	}
	s, err := store.OpenReadOnly(kept[0])
	fixture.Must(t, err)
	holds(t, s, "m", events)
	fixture.Must(t, s.Close())
}

// A demo that is begun again, or a meeting that was deleted and restored, is nobody's loss.
func TestAMeetingThatWasMadeAgainStaysSo(t *testing.T) {
	t.Parallel()
	c, events := etcdtest.Start(t, 1), fixture.Chain(meeting.Event{}, 12, "")
	here := desk(t, c, t.TempDir())
	fixture.Must(t, here.Import("m", events))
	there := desk(t, c, t.TempDir())
	fixture.Must(t, there.Put("m", events[:2], true))
	got, err := here.Events("m")
	fixture.Must(t, err)
	if !fixture.Same(got, events[:2]) || len(here.Notices()) != 0 {
		t.Errorf("%d events came back", len(got))
	}
}

func (h head) encode(t *testing.T) string {
	t.Helper()
	value, err := json.Marshal(h)
	fixture.Must(t, err)
	return string(value)
}

// One meeting was made again before the cluster went away. Another is taken over into the copy, and by another machine into the cluster.
func TestWhatGoesOnInTheCopyIsGivenBackHoweverItCame(t *testing.T) {
	t.Parallel()
	c, home, events := etcdtest.Start(t, 1), t.TempDir(), fixture.Chain(meeting.Event{}, 5, "again")
	d := desk(t, c, home)
	fixture.Must(t, d.Import("m", fixture.Chain(meeting.Event{}, 3, "")))
	fixture.Must(t, d.Put("m", events[:4], true))
	_, err := d.Events("m")
	fixture.Must(t, err)
	fixture.Must(t, d.SaveSetting(meeting.ProfilesKey, []byte("rules")))
	d.goAlone()
	if got, err := d.Setting(meeting.ProfilesKey); err != nil || string(got) != "rules" {
		t.Errorf("the office's rules in the copy are %q, %v", got, err)
	}
	fixture.Must(t, d.Append("m", events[4]))
	fixture.Must(t, d.Import("taken", events))
	fixture.Must(t, d.Store.Import("taken", events[:2]))
	fixture.Must(t, d.Close())
	d = desk(t, c, home)
	holds(t, d.Store, "m", events)
	holds(t, d.Store, "taken", events)
}
