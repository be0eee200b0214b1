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

// An appendComparison saves each event in a clusterStore, and then the same
// bytes under keys of the same length in a plain transaction. That is the
// baseline for the delay after a key press. Alternating gives both the same
// server and disk conditions.
type appendComparison struct {
	machines              []*testMachine
	bare                  *clientv3.Client
	storeTimes, bareTimes []time.Duration // the duration of each save
}

// newAppendComparison starts a cluster with a record of initialEvents events,
// to which writers machines then append in turn.
func newAppendComparison(t testing.TB, servers, initialEvents, writers int) *appendComparison {
	t.Helper()
	cluster := etcdtest.Start(t, servers)
	r := &appendComparison{bare: cluster.Client()}
	for i := range writers {
		r.machines = append(r.machines, openMachine(t, cluster.URL(), fmt.Sprint("m", i)))
	}
	x := r.machines[0]
	events := importPlannedDemo(t, x.clusterStore)
	fixture.Must(t, x.catchUp())
	for len(events) < initialEvents {
		e, err := x.nextNoteEvent()
		fixture.Must(t, err)
		fixture.Must(t, x.m.Apply(e))
		events = append(events, e)
	}
	fixture.Must(t, x.Import(demo.ID, events))
	return r
}

// appendToBoth saves one event in each way and times it.
func (r *appendComparison) appendToBoth(t testing.TB) {
	t.Helper()
	x := r.machines[len(r.storeTimes)%len(r.machines)]
	fixture.Must(t, x.catchUp())
	e, err := x.nextNoteEvent()
	fixture.Must(t, err)
	begin := time.Now()
	fixture.Must(t, x.Append(demo.ID, e))
	r.storeTimes = append(r.storeTimes, time.Since(begin))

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
	r.bareTimes = append(r.bareTimes, time.Since(begin))
}

// medianRatio returns the median save times of the store and the plain
// transaction, and their ratio. Medians discount occasional disk pauses, which
// affect both.
func (r *appendComparison) medianRatio() (ratio float64, thuky, bare time.Duration) {
	thuky, bare = median(r.storeTimes), median(r.bareTimes)
	return float64(thuky) / float64(bare), thuky, bare
}

func median(durations []time.Duration) time.Duration {
	durations = slices.Clone(durations)
	slices.Sort(durations)
	return durations[len(durations)/2]
}

var benchmarkCases = []struct {
	name                    string
	members, begun, writers int
}{
	{"new", 1, 1, 1},
	{"new/3servers", 3, 1, 1},
	{"10000events", 1, 10_000, 1},
	{"10000events/2machines", 1, 10_000, 2},
}

// BenchmarkAppend compares the delay after a key press with a plain etcd
// transaction. The ratio should be at most 1.3.
func BenchmarkAppend(b *testing.B) {
	for _, c := range benchmarkCases {
		b.Run(c.name, func(b *testing.B) {
			r := newAppendComparison(b, c.members, c.begun, c.writers)
			for b.Loop() {
				r.appendToBoth(b)
			}
			ratio, thuky, bare := r.medianRatio()
			b.ReportMetric(0, "ns/op") // the sum of both is meaningless
			b.ReportMetric(float64(thuky.Microseconds()), "thuky-µs")
			b.ReportMetric(float64(bare.Microseconds()), "etcd-µs")
			b.ReportMetric(ratio, "ratio")
		})
	}
}
