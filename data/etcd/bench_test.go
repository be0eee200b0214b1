package etcd

import (
	"fmt"
	"slices"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"thuky/data/demo"
	"thuky/data/etcd/etcdtest"
	"thuky/data/fixture"
)

// race saves events in a Store and, turn by turn, the same bytes under keys as long in a bare transaction: the least that a key press
// could wait for. Taking turns, both meet the same servers and disks.
type race struct {
	machines    []*machine
	bare        *clientv3.Client
	thuky, etcd []time.Duration // what each save took
}

// newRace begins with a record of some events, to which several machines add in turn.
func newRace(t testing.TB, members, begun, writers int) *race {
	t.Helper()
	cluster := etcdtest.Start(t, members)
	r := &race{bare: cluster.Client()}
	for i := range writers {
		r.machines = append(r.machines, enter(t, cluster.URL(), fmt.Sprint("m", i)))
	}
	x := r.machines[0]
	events := planned(t, x.Store)
	fixture.Must(t, x.read())
	for len(events) < begun {
		e, err := x.next()
		fixture.Must(t, err)
		fixture.Must(t, x.m.Apply(e))
		events = append(events, e)
	}
	fixture.Must(t, x.Import(demo.ID, events))
	return r
}

// turn saves one event in each.
func (r *race) turn(t testing.TB) {
	t.Helper()
	x := r.machines[len(r.thuky)%len(r.machines)]
	fixture.Must(t, x.read())
	e, err := x.next()
	fixture.Must(t, err)
	begin := time.Now()
	fixture.Must(t, x.Append(demo.ID, e))
	r.thuky = append(r.thuky, time.Since(begin))

	head, err := r.bare.Get(t.Context(), headKey(demo.ID))
	fixture.Must(t, err)
	const other = "DEMO-2020"
	puts := []clientv3.Op{
		clientv3.OpPut(logKey(other, e.Seq)+"0", string(e.Encode())),
		clientv3.OpPut(headKey(other), string(head.Kvs[0].Value)),
	}
	begin = time.Now()
	_, err = r.bare.Txn(t.Context()).Then(puts...).Commit()
	fixture.Must(t, err)
	r.etcd = append(r.etcd, time.Since(begin))
}

// ratio is how many times as long a save takes in the Store as in the bare transaction, by their medians: a disk that pauses now and
// then pauses for both.
func (r *race) ratio() (ratio float64, thuky, bare time.Duration) {
	thuky, bare = median(r.thuky), median(r.etcd)
	return float64(thuky) / float64(bare), thuky, bare
}

func median(all []time.Duration) time.Duration {
	all = slices.Clone(all)
	slices.Sort(all)
	return all[len(all)/2]
}

var races = []struct {
	name                    string
	members, begun, writers int
}{
	{"new", 1, 1, 1},
	{"new/3servers", 3, 1, 1},
	{"10000events", 1, 10_000, 1},
	{"10000events/2machines", 1, 10_000, 2},
}

// What a key press waits for, side by side with the least that etcd could do: it may cost 1.3 times that.
func BenchmarkAppend(b *testing.B) {
	for _, c := range races {
		b.Run(c.name, func(b *testing.B) {
			r := newRace(b, c.members, c.begun, c.writers)
			for b.Loop() {
				r.turn(b)
			}
			ratio, thuky, bare := r.ratio()
			b.ReportMetric(0, "ns/op") // of both together: it says nothing
			b.ReportMetric(float64(thuky.Microseconds()), "thuky-µs")
			b.ReportMetric(float64(bare.Microseconds()), "etcd-µs")
			b.ReportMetric(ratio, "ratio")
		})
	}
}
