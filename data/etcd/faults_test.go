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

// TestSeveralWriteOnWhileServersFail: the server that decides is killed and started again, or stops in the middle of what it does and
// goes on later, while machines write one record. All go on within seconds; what was acknowledged is there once, and nothing else.
func TestSeveralWriteOnWhileServersFail(t *testing.T) {
	waits(t)
	t.Parallel()
	const patient = 10 * time.Second
	cluster := etcdtest.Start(t, 3)
	var machines []*machine
	for i := range 4 {
		machines = append(machines, enter(t, cluster.URL(), fmt.Sprint("m", i)))
	}
	planned(t, machines[0].Store)

	// write has every machine record a note, all at the same time.
	write := func() {
		var writing sync.WaitGroup
		for _, x := range machines {
			writing.Go(func() {
				err := answered(func() error { return x.SaveDraft(demo.ID, paper, []byte("x")) })
				if err = errors.Join(err, x.note(paper)); err != nil {
					t.Errorf("%s: %v", x.machine, err)
				}
			})
		}
		writing.Wait()
	}
	random := rand.New(rand.NewPCG(20201218, 5))
	// during has something happen to the leader while they write.
	during := func(what string, happen, back func(int)) {
		t.Helper()
		leader, begun, led := cluster.Leader(), time.Now(), make(chan time.Time, 1)
		time.AfterFunc(time.Duration(random.IntN(50_000))*time.Microsecond, func() {
			happen(leader)
			for next := leader; next < 0 || next == leader; {
				next = cluster.Leader()
			}
			led <- time.Now()
		})
		for len(led) == 0 {
			write()
		}
		again := <-led
		write()
		t.Logf("the leader %s: another leads after %v, all go on after %v more", what, again.Sub(begun),
			time.Since(again))
		if time.Since(again) > patient {
			t.Error("that took too long")
		}
		back(leader)
		write()
		cluster.Await(leader)
	}
	for range fixture.Times(1, 7) {
		during("is killed", cluster.Kill, cluster.Restart)
		during("stops", cluster.Pause, cluster.Resume)
	}

	reader := enter(t, cluster.URL(), "reader")
	record, err := reader.Events(demo.ID)
	fixture.Must(t, err)
	m, err := meeting.Fold(record)
	fixture.Must(t, err)
	if list, err := reader.Summaries(); err != nil || !reflect.DeepEqual(list, []meeting.Summary{meeting.Summarize(demo.ID, m)}) {
		t.Errorf("the list says %+v, %v", list, err)
	}
	acknowledged := 1 // that which made the meeting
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

// TestNothingOfAHalfWrittenImportIsSeen: its writer is killed when the first of it lies there.
func TestNothingOfAHalfWrittenImportIsSeen(t *testing.T) {
	t.Parallel()
	cluster := etcdtest.Start(t, 1)
	s := enter(t, cluster.URL(), "reader")
	before := fixture.Chain(meeting.Event{}, 20, "")
	fixture.Must(t, s.Import("m", before))
	behind := clientv3.WithRange(logKey("m", lastSeq))
	killed(t, "import", cluster.URL(), func(kill func()) {
		parts := cluster.Client().Watch(t.Context(), logKey("m", 21), behind)
		go func() { <-parts; kill() }()
	})
	left := func() int64 {
		found, err := cluster.Client().Get(t.Context(), logKey("m", 22), behind, clientv3.WithCountOnly())
		fixture.Must(t, err)
		return found.Count
	}
	if n := left(); n == 0 || n >= imported-21 {
		t.Fatalf("%d events lie behind the record", n)
	}
	holds(t, s, "m", before)
	if head, err := s.Head("m"); err != nil || head.Seq != 20 {
		t.Errorf("the head is event %d, %v", head.Seq, err)
	}
	events := append(before, fixture.Chain(before[19], 1, "other")...)
	fixture.Must(t, s.Append("m", events[20]))
	holds(t, s, "m", events)
	if n := left(); n > 0 {
		t.Errorf("%d events still lie behind the record", n)
	}
}

// TestWhoWritesMuchIsWaitedFor: a machine that adds one event to a record while another is writing thousands does not undo these.
func TestWhoWritesMuchIsWaitedFor(t *testing.T) {
	t.Parallel()
	cluster := etcdtest.Start(t, 1)
	much, little := enter(t, cluster.URL(), "much"), enter(t, cluster.URL(), "little")
	record := fixture.Chain(meeting.Event{}, imported, "")
	for _, id := range []string{"m", "n", "o", "p"} { // on a busy computer the writer may stand still for so long that it is taken for gone
		fixture.Must(t, much.Import(id, record[:20]))
		begun := cluster.Client().Watch(t.Context(), logKey(id, 21), clientv3.WithRange(logKey(id, lastSeq)),
			clientv3.WithRev(1))
		written := make(chan error)
		go func() { written <- much.Import(id, record) }()
		<-begun
		refused := little.Append(id, fixture.Chain(record[19], 1, "other")[0])
		if err := <-written; refused != nil {
			fixture.Must(t, err)
			fixture.Fails(t, refused, fault.ErrConflict)
			holds(t, little, id, record)
			return
		}
	}
	t.Error("it is never waited for")
}
