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

var outages = flag.Bool("outages", false, "run the tests that wait for servers that fail, in short")

// waits is how a test begins that takes seconds: .ci/cluster runs these against the oldest etcd and the newest.
func waits(t *testing.T) {
	t.Helper()
	if !*outages && !*fixture.Long {
		t.Skip("it waits for seconds: -outages or -long")
	}
}

// Older servers say so where their own time for a request is over.
func TestADeadlineOfTheServerPasses(t *testing.T) {
	t.Parallel()
	if !passing(status.Error(codes.Unknown, "context deadline exceeded")) || passing(status.Error(codes.Unknown, "anything else")) {
		t.Error("a deadline passes, and nothing else that is unknown")
	}
}

// A machine sleeps for longer than its token lasts. Then it answers who calls, records, and hears what others record.
func TestOutageOfAToken(t *testing.T) {
	waits(t)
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
	_, err := Open(cluster.URL(), "stranger")
	fixture.Fails(t, err, fault.ErrCredentials)
	t.Setenv("ETCDCTL_USER", "thuky:made-up")
	writer, reader, idle := enter(t, cluster.URL(), "writer"), enter(t, cluster.URL(), "reader"), enter(t,
		cluster.URL(), "idle")
	next := reader.Follow(ctx, demo.ID, uint64(len(planned(t, writer.Store))))
	fixture.Must(t, errors.Join(idle.Enter(), idle.SaveDraft(demo.ID, paper, []byte("1 x"))))
	time.Sleep(2500 * time.Millisecond) // the server looks for old tokens once a second
	fixture.Must(t, writer.note())
	if events, err := next(); err != nil || !fixture.Same(events, writer.saved) {
		t.Errorf("%d events are heard, %v", len(events), err)
	}
	writer.has(t, "")
}

// Each server in turn is the one that the machines speak to, and fails. They hear each other within seconds, and none is taken for gone.
func TestOutageOfOneServer(t *testing.T) {
	waits(t)
	type cluster = *etcdtest.Cluster
	for name, fails := range map[string][2]func(cluster, int){
		"killed":  {cluster.Kill, cluster.Restart},
		"hung":    {cluster.Pause, cluster.Resume},
		"cut off": {cluster.Cut, cluster.Join},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := etcdtest.StartRelayed(t, 3)
			planned(t, enter(t, c.URL(), "first").Store)
			for round := range fixture.Times(1, 6) {
				failing := (c.Leader() + round) % 3
				at := func(name string, server int) *machine {
					x := enter(t, c.URL(), fmt.Sprint(name, round))
					x.speakTo(server)
					return x
				}
				working, other := at("working", failing), at("other", failing+1)
				fixture.Must(t,
					errors.Join(working.Enter(), working.SaveDraft(demo.ID, paper, []byte("1 x")), working.read()))
				next, heard := working.Follow(t.Context(), demo.ID, working.m.Head().Seq), make(chan error)
				go func() { _, err := next(); heard <- err }()
				other.has(t, "")
				fails[0](c, failing)
				begun := time.Now()
				other.called = time.Time{}
				other.has(t, "")
				fixture.Must(t, errors.Join(other.note(), <-heard, working.note(paper)))
				if took := time.Since(begun); took > 15*time.Second {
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

// speakTo has a machine ask one server, until that fails.
func (x *machine) speakTo(server int) {
	for x.turn(x.server()); x.server()%len(x.servers) != server%len(x.servers); {
		x.turn(x.server())
	}
}

// Two of three servers are gone, and the one that a machine spoke to last stays away.
func TestOutageOfTheMajorityEnds(t *testing.T) {
	waits(t)
	t.Parallel()
	c := etcdtest.Start(t, 3)
	x := enter(t, c.URL(), "x")
	planned(t, x.Store)
	x.patient = time.Second
	c.Kill(0)
	c.Kill(1)
	_, err := x.IDs()
	fixture.Fails(t, err, fault.ErrUnreachable)
	x.speakTo(0)
	c.Restart(1)
	c.Await(1)
	for range x.servers {
		if _, err = x.IDs(); err == nil {
			return
		}
	}
	t.Errorf("two servers run, and still: %v", err)
}

// The majority is gone in the middle of a meeting, which goes on in the copy. The next start brings the cluster all that was done there.
func TestOutageOfTheMajorityIsBridgedByTheCopy(t *testing.T) {
	waits(t)
	t.Parallel()
	c, home, events := etcdtest.Start(t, 3), t.TempDir(), fixture.Chain(meeting.Event{}, 7, "")
	d := desk(t, c, home)
	fixture.Must(t, errors.Join(d.Import("m", events[:5]), d.SaveDraft("m", paper, []byte("1 x"))))
	if d.GoAlone(); d.Alone() {
		t.Fatal("it leaves a cluster that answers")
	}
	d.patient = time.Second
	next := d.Follow(t.Context(), "m", 5)
	leader := c.Leader() // it stays, and may take the event that nobody is told of
	c.Kill((leader + 1) % 3)
	c.Kill((leader + 2) % 3)
	if err := d.Append("m", events[5], paper); !d.Away(err) {
		t.Fatalf("without a majority: %v", err)
	}
	_, err := next()
	fixture.Fails(t, err, fault.ErrUnreachable)

	d.GoAlone()
	fixture.Must(t,
		errors.Join(d.Append("m", events[5], paper), d.Append("m", events[6]),
			d.SaveDraft("m", "note", []byte("half"))))
	fixture.Must(t, d.Import("new", events[:2]))
	if heard, err := next(); heard != nil || err != nil {
		t.Errorf("as it goes on alone: %d events, %v", len(heard), err)
	}
	if heard, err := next(); err != nil || !fixture.Same(heard, events[5:]) {
		t.Errorf("another seat hears %d events, %v", len(heard), err)
	}
	if ids, err := d.IDs(); err != nil || len(ids) != 2 {
		t.Errorf("the list has %q, %v", ids, err)
	}
	fixture.Must(t, d.Close())

	c.Restart((leader + 1) % 3)
	c.Await(leader)
	d = desk(t, c, home)
	holds(t, d.Store, "m", events)
	holds(t, d.Store, "new", events[:2])
	if drafts, err := d.Drafts("m"); err != nil || !slices.Equal(drafts, []string{"note"}) || len(d.Notices()) != 2 {
		t.Errorf("half done are %q, %v", drafts, err)
	}
}
