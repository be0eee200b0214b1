//go:build unix

package etcd

import (
	"errors"
	"flag"
	"fmt"
	"slices"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"thuky/data/demo"
	"thuky/data/etcd/etcdtest"
	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/meeting"
)

var outages = flag.Bool("outages", false, "run short versions of the tests that wait for failing servers")

// skipUnlessOutages skips a test that takes seconds, unless -outages or -long
// is set. .ci/cluster runs these tests against the oldest and newest etcd.
func skipUnlessOutages(t *testing.T) {
	t.Helper()
	if !*outages && !*fixture.Long {
		t.Skip("it waits for seconds: -outages or -long")
	}
}

// Older servers report their own deadline with the code Unknown.
func TestIsTransient_RecognisesServerDeadline(t *testing.T) {
	t.Parallel()
	if !isTransient(status.Error(codes.Unknown, "context deadline exceeded")) {
		t.Error("a server's deadline is not transient")
	}
	if isTransient(status.Error(codes.Unknown, "anything else")) {
		t.Error("another unknown error is transient")
	}
}

// After its token has expired, a machine still answers pings, records
// events and follows others.
func TestOutage_ExpiredToken(t *testing.T) {
	skipUnlessOutages(t)
	cluster := etcdtest.Start(t, 1, "--auth-token-ttl", "1", "--bcrypt-cost", "4")
	admin, ctx := cluster.Client(), t.Context()
	must := func(_ any, err error) { t.Helper(); fixture.Must(t, err) }
	for _, name := range []string{"root", "thuky"} {
		must(admin.RoleAdd(ctx, name))
		must(admin.UserAdd(ctx, name, "made-up"))
		must(admin.UserGrantRole(ctx, name, name))
	}
	must(admin.RoleGrantPermission(ctx, "thuky", "thuky/", "thuky0", clientv3.PermissionType(clientv3.PermReadWrite)))
	must(admin.AuthEnable(ctx))
	t.Setenv("ETCDCTL_USER", "thuky:wrong")
	_, err := openCluster(cluster.URL(), "stranger")
	fixture.Fails(t, err, fault.ErrCredentials)
	t.Setenv("ETCDCTL_USER", "thuky:made-up")
	writer, reader := openMachine(t, cluster.URL(), "writer"), openMachine(t, cluster.URL(), "reader")
	idle := openMachine(t, cluster.URL(), "idle")
	next := reader.Follow(ctx, demo.ID, uint64(len(importPlannedDemo(t, writer.clusterStore))))
	fixture.Must(t, errors.Join(idle.registerMachine(), idle.SaveDraft(demo.ID, ballotDraftKey, []byte("1 x"))))
	time.Sleep(2500 * time.Millisecond) // the server expires tokens once a second
	fixture.Must(t, writer.recordNote())
	if events, err := next(); err != nil || !fixture.Same(events, writer.saved) {
		t.Errorf("%d events are heard, %v", len(events), err)
	}
	writer.checkDraft(t, "")
}

// Each server in turn fails while a machine is using it. The machines see each
// other's events, and none counts as gone.
func TestOutage_OneServer(t *testing.T) {
	skipUnlessOutages(t)
	type cluster = *etcdtest.Cluster
	for name, fails := range map[string][2]func(cluster, int){
		"killed":  {cluster.Kill, cluster.Restart},
		"hung":    {cluster.Pause, cluster.Resume},
		"cut off": {cluster.Cut, cluster.Join},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := etcdtest.StartRelayed(t, 3)
			importPlannedDemo(t, openMachine(t, c.URL(), "first").clusterStore)
			for round := range fixture.Times(1, 6) {
				failing := (c.Leader() + round) % 3
				at := func(name string, server int) *testMachine {
					x := openMachine(t, c.URL(), fmt.Sprint(name, round))
					x.useServer(server)
					return x
				}
				working, other := at("working", failing), at("other", failing+1)
				fixture.Must(t, working.registerMachine())
				fixture.Must(t, working.SaveDraft(demo.ID, ballotDraftKey, []byte("1 x")))
				fixture.Must(t, working.catchUp())
				next, heard := working.Follow(t.Context(), demo.ID, working.m.Head().Seq), make(chan error)
				go func() { _, err := next(); heard <- err }()
				other.checkDraft(t, "")
				fails[0](c, failing)
				begun := time.Now()
				other.lastPing = time.Time{}
				other.checkDraft(t, "")
				fixture.Must(t, errors.Join(other.recordNote(), <-heard, working.recordNote(ballotDraftKey)))
				if took := time.Since(begun); took > fixture.Timeout {
					t.Errorf("they went on after %v", took)
				}
				fails[1](c, failing)
				if *fixture.Long {
					c.Await(failing)
				}
			}
		})
	}
}

// useServer makes the machine send its requests to one server, until that
// fails.
func (x *testMachine) useServer(server int) {
	for {
		x.switchServer(x.currentServer())
		if x.currentServer()%len(x.servers) == server%len(x.servers) {
			return
		}
	}
}

// Two of three servers fail. One returns, but not the one that the machine used
// last.
func TestOutage_MajorityRecovers(t *testing.T) {
	skipUnlessOutages(t)
	t.Parallel()
	c := etcdtest.Start(t, 3)
	x := openMachine(t, c.URL(), "x")
	importPlannedDemo(t, x.clusterStore)
	x.timeout = time.Second
	c.Kill(0)
	c.Kill(1)
	_, err := x.IDs()
	fixture.Fails(t, err, fault.ErrUnreachable)
	x.useServer(0)
	c.Restart(1)
	c.Await(1)
	for range x.servers {
		if _, err = x.IDs(); err == nil {
			return
		}
	}
	t.Errorf("two servers run, and still: %v", err)
}

// The majority fails during a meeting, which continues in the local copy. The
// next start uploads everything that was done offline.
func TestOutage_ContinuesInLocalCopy(t *testing.T) {
	skipUnlessOutages(t)
	t.Parallel()
	c, home, events := etcdtest.Start(t, 3), t.TempDir(), fixture.Chain(meeting.Event{}, 7, "")
	d := openTestKeeper(t, c, home)
	fixture.Must(t, errors.Join(d.Import("m", events[:5]), d.SaveDraft("m", ballotDraftKey, []byte("1 x"))))
	d.GoOffline()
	if d.Offline() {
		t.Fatal("went offline although the cluster answers")
	}
	d.timeout = time.Second
	next := d.Follow(t.Context(), "m", 5)
	leader := c.Leader() // it survives, and may store the unacknowledged event
	c.Kill((leader + 1) % 3)
	c.Kill((leader + 2) % 3)
	if err := d.Append("m", events[5], ballotDraftKey); !d.IsUnreachable(err) {
		t.Fatalf("without a majority: %v", err)
	}
	_, err := next()
	fixture.Fails(t, err, fault.ErrUnreachable)

	d.GoOffline()
	fixture.Must(t, d.Append("m", events[5], ballotDraftKey))
	fixture.Must(t, d.Append("m", events[6]))
	fixture.Must(t, d.SaveDraft("m", "note", []byte("half")))
	fixture.Must(t, d.Import("new", events[:2]))
	if heard, err := next(); heard != nil || err != nil {
		t.Errorf("on going offline: %d events, %v", len(heard), err)
	}
	if heard, err := next(); err != nil || !fixture.Same(heard, events[5:]) {
		t.Errorf("another device got %d events, %v", len(heard), err)
	}
	if ids, err := d.IDs(); err != nil || len(ids) != 2 {
		t.Errorf("the list has %q, %v", ids, err)
	}
	fixture.Must(t, d.Close())

	c.Restart((leader + 1) % 3)
	c.Await(leader)
	d = openTestKeeper(t, c, home)
	checkRecord(t, d.clusterStore, "m", events)
	checkRecord(t, d.clusterStore, "new", events[:2])
	if drafts, err := d.Drafts("m"); err != nil || !slices.Equal(drafts, []string{"note"}) || len(d.Notices()) != 2 {
		t.Errorf("the drafts are %q, %v", drafts, err)
	}
}
