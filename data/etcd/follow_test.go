package etcd

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"thuky/data/demo"
	"thuky/data/etcd/etcdtest"
	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/meeting"
)

// Followers start at different positions, while several machines write and the
// cluster keeps compacting its history.
func TestFollow_DeliversEveryEventOnceInOrder(t *testing.T) {
	t.Parallel()
	const writers = 3
	notes := fixture.Times(20, 250)
	cluster := etcdtest.Start(t, 1)
	reader := openMachine(t, cluster.URL(), "reader")
	importPlannedDemo(t, reader.clusterStore)

	var writing, following sync.WaitGroup
	heard := make([][]meeting.Event, 5)
	for start := range heard {
		after := uint64(start * notes / 4) // some of these events do not exist yet
		next := reader.Follow(t.Context(), demo.ID, after)
		following.Go(func() {
			for after+uint64(len(heard[start])) < uint64(1+writers*notes) {
				events, err := next()
				if err != nil || len(events) == 0 {
					t.Errorf("after %d: %d events, %v", after, len(events), err)
					return
				}
				heard[start] = append(heard[start], events...)
			}
		})
	}
	for i := range writers {
		x := openMachine(t, cluster.URL(), fmt.Sprint("m", i))
		writing.Go(func() {
			for range notes {
				if err := x.recordNote(); err != nil {
					t.Error(err)
				}
				compactHistory(t, cluster.Client())
			}
		})
	}
	writing.Wait()
	following.Wait()

	record, err := reader.Events(demo.ID)
	fixture.Must(t, err)
	for start, events := range heard {
		if after := start * notes / 4; !fixture.Same(events, record[after:]) {
			t.Errorf("after %d: %d events were heard, %d are there", after, len(events), len(record))
		}
	}
}

// compactHistory makes the cluster discard all old revisions.
func compactHistory(t testing.TB, client *clientv3.Client) {
	now, err := client.Put(t.Context(), "now", "")
	if err == nil {
		_, err = client.Compact(t.Context(), now.Header.Revision)
	}
	if err != nil && !errors.Is(err, rpctypes.ErrCompacted) { // another writer compacted first
		t.Error(err)
	}
}

// A follower reports an outage and the recovery, then delivers new events. It
// stops when its store is closed.
func TestFollow_ReportsUnreachableCluster(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	cluster := etcdtest.Start(t, 1)
	reader, writer := openMachine(t, cluster.URL(), "reader"), openMachine(t, cluster.URL(), "writer")
	importPlannedDemo(t, writer.clusterStore)
	reader.timeout = time.Second
	next := reader.Follow(context.Background(), demo.ID, 1)

	cluster.Kill(0)
	_, err := next()
	fixture.Fails(t, err, fault.ErrUnreachable)
	cluster.Restart(0)
	if events, err := next(); err != nil || events != nil {
		t.Errorf("when it is back: %d events, %v", len(events), err)
	}
	fixture.Must(t, writer.recordNote())
	if events, err := next(); err != nil || !fixture.Same(events, writer.saved) {
		t.Errorf("then: %d events, %v", len(events), err)
	}
	fixture.Must(t, reader.Close())
	_, err = next()
	fixture.Fails(t, err, fault.ErrClosed)
}

// A follower reports a damaged event, and continues once it is repaired.
func TestFollow_ReportsDamagedEvent(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	cluster := etcdtest.Start(t, 1)
	reader := openMachine(t, cluster.URL(), "reader")
	events := fixture.Chain(meeting.Event{}, 5, "")
	fixture.Must(t, reader.Import("m", events))
	next := reader.Follow(t.Context(), "m", 1)
	put := func(line string) {
		_, err := cluster.Client().Put(t.Context(), logKey("m", 3)+"0", line)
		fixture.Must(t, err)
	}
	put("rotten")
	_, err := next()
	fixture.Fails(t, err, fault.ErrDamaged)
	put(string(events[2].Encode()))
	if heard, err := next(); err != nil || heard != nil {
		t.Errorf("after the repair: %d events, %v", len(heard), err)
	}
	if heard, err := next(); err != nil || !fixture.Same(heard, events[1:]) {
		t.Errorf("then: %d events, %v", len(heard), err)
	}
}
