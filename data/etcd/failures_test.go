//go:build unix

package etcd

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"thuky/data/demo"
	"thuky/data/etcd/etcdtest"
	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/meeting"
)

// While several machines write one record, the leader is killed and restarted,
// or paused and resumed. All machines must continue. The record
// must have every acknowledged event once, and no others.
func TestAppend_ContinuesWhileServersFail(t *testing.T) {
	skipUnlessOutages(t)
	t.Parallel()
	cluster := etcdtest.Start(t, 3)
	var machines []*testMachine
	for i := range 4 {
		machines = append(machines, openMachine(t, cluster.URL(), fmt.Sprint("m", i)))
	}
	importPlannedDemo(t, machines[0].clusterStore)

	// write makes all machines record a note concurrently.
	write := func() {
		var writing sync.WaitGroup
		for _, x := range machines {
			writing.Go(func() {
				err := retryWhileUnreachable(func() error { return x.SaveDraft(demo.ID, ballotDraftKey, []byte("x")) })
				if err = errors.Join(err, x.recordNote(ballotDraftKey)); err != nil {
					t.Errorf("%s: %v", x.machine, err)
				}
			})
		}
		writing.Wait()
	}
	random := rand.New(rand.NewPCG(20201218, 5))
	// failLeader makes the leader fail while the machines write, and then
	// recovers it.
	failLeader := func(what string, fail, restore func(int)) {
		t.Helper()
		leader, begun, elected := cluster.Leader(), time.Now(), make(chan time.Time, 1)
		time.AfterFunc(time.Duration(random.IntN(50_000))*time.Microsecond, func() {
			fail(leader)
			for next := leader; next < 0 || next == leader; {
				next = cluster.Leader()
			}
			elected <- time.Now()
		})
		for len(elected) == 0 {
			write()
		}
		electedAt := <-elected
		write()
		t.Logf("the leader %s: another leads after %v, all go on after %v more", what, electedAt.Sub(begun),
			time.Since(electedAt))
		if time.Since(electedAt) > fixture.Timeout {
			t.Error("that took too long")
		}
		restore(leader)
		write()
		cluster.Await(leader)
	}
	for range fixture.Times(1, 7) {
		failLeader("is killed", cluster.Kill, cluster.Restart)
		failLeader("stops", cluster.Pause, cluster.Resume)
	}

	reader := openMachine(t, cluster.URL(), "reader")
	record, err := reader.Events(demo.ID)
	fixture.Must(t, err)
	m, err := meeting.Fold(record)
	fixture.Must(t, err)
	list, err := reader.Summaries()
	if err != nil || !reflect.DeepEqual(list, []meeting.Summary{meeting.Summarize(demo.ID, m)}) {
		t.Errorf("Summaries = %+v, %v", list, err)
	}
	acknowledged := 1 // the event that created the meeting
	for _, x := range machines {
		acknowledged += len(x.saved)
		for _, e := range x.saved {
			if e.Seq > uint64(len(record)) || record[e.Seq-1].Hash != e.Hash {
				t.Fatalf("event %d of %s was acknowledged, and is not there", e.Seq, x.machine)
			}
		}
	}
	if acknowledged != len(record) {
		t.Errorf("%d events are there, %d were acknowledged", len(record), acknowledged)
	}
	t.Logf("%d events of %d machines", len(record), len(machines))
}

// The writer is killed as soon as the first batch of its import is stored.
func TestImport_HidesUncommittedEvents(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	cluster := etcdtest.Start(t, 1)
	s := openMachine(t, cluster.URL(), "reader")
	before := fixture.Chain(meeting.Event{}, 20, "")
	fixture.Must(t, s.Import("m", before))
	behind := clientv3.WithRange(logKey("m", maxSeq))
	runAndKillChild(t, "import", cluster.URL(), func(kill func()) {
		parts := cluster.Client().Watch(t.Context(), logKey("m", 21), behind)
		go func() { <-parts; kill() }()
	})
	left := func() int64 {
		found, err := cluster.Client().Get(t.Context(), logKey("m", 22), behind, clientv3.WithCountOnly())
		fixture.Must(t, err)
		return found.Count
	}
	if n := left(); n == 0 || n >= importSize-21 {
		t.Fatalf("%d uncommitted events are stored", n)
	}
	checkRecord(t, s, "m", before)
	if head, err := s.Head("m"); err != nil || head.Seq != 20 {
		t.Errorf("the head is event %d, %v", head.Seq, err)
	}
	events := append(before, fixture.Chain(before[19], 1, "other")...)
	fixture.Must(t, s.Append("m", events[20]))
	checkRecord(t, s, "m", events)
	if n := left(); n > 0 {
		t.Errorf("%d uncommitted events remain", n)
	}
}

// Appending one event must not discard another machine's import of thousands
// that is in progress.
func TestAppend_WaitsForLargeImport(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	cluster := etcdtest.Start(t, 1)
	importer, appender := openMachine(t, cluster.URL(), "much"), openMachine(t, cluster.URL(), "little")
	record := fixture.Chain(meeting.Event{}, importSize, "")
	// Try several times: on a busy computer the importer may stall for so long
	// that its events count as abandoned.
	for _, id := range []string{"m", "n", "o", "p"} {
		fixture.Must(t, importer.Import(id, record[:20]))
		begun := cluster.Client().Watch(t.Context(), logKey(id, 21), clientv3.WithRange(logKey(id, maxSeq)),
			clientv3.WithRev(1))
		written := make(chan error)
		go func() { written <- importer.Import(id, record) }()
		<-begun
		appendErr := appender.Append(id, fixture.Chain(record[19], 1, "other")[0])
		err := <-written
		if appendErr != nil {
			fixture.Must(t, err)
			fixture.Fails(t, appendErr, fault.ErrConflict)
			checkRecord(t, appender, id, record)
			return
		}
	}
	t.Error("Append never waited for the import")
}
