package store

import (
	"path/filepath"
	"slices"
	"testing"
	"time"

	"go.etcd.io/bbolt"

	"thuky/meeting"
)

// An appendComparison saves each event in a Store, and then the same key and
// bytes in a plain bbolt database with default options. The plain database is
// the baseline for the delay after a key press. Alternating gives both the same
// disk conditions.
type appendComparison struct {
	store                 *Store
	bare                  *bbolt.DB
	last                  meeting.Event
	storeTimes, bareTimes []time.Duration // the duration of each save
}

var baselineBucket = []byte("m")

// newAppendComparison returns a comparison whose databases start with the given
// number of events.
func newAppendComparison(t testing.TB, initialEvents int) *appendComparison {
	t.Helper()
	r := &appendComparison{store: newStore(t)}
	bare, err := bbolt.Open(filepath.Join(t.TempDir(), "bare.db"), 0o600, nil)
	must(t, err)
	t.Cleanup(func() { must(t, bare.Close()) })
	r.bare = bare
	past := makeChain(meeting.Event{}, initialEvents, "")
	if initialEvents > 0 {
		r.last = past[initialEvents-1]
		must(t, r.store.Import("m", past))
	}
	must(t, bare.Update(func(tx *bbolt.Tx) error {
		log, err := tx.CreateBucket(baselineBucket)
		for i := 0; err == nil && i < initialEvents; i++ {
			err = log.Put(seqKey(past[i].Seq), past[i].Encode())
		}
		return err
	}))
	return r
}

// appendToBoth saves one event in each database and times it.
func (r *appendComparison) appendToBoth(t testing.TB) {
	t.Helper()
	e := makeChain(r.last, 1, "")[0]
	key, value := seqKey(e.Seq), e.Encode()
	begin := time.Now()
	must(t, r.store.Append("m", e))
	half := time.Now()
	must(t, r.bare.Update(func(tx *bbolt.Tx) error { return tx.Bucket(baselineBucket).Put(key, value) }))
	r.bareTimes = append(r.bareTimes, time.Since(half))
	r.storeTimes, r.last = append(r.storeTimes, half.Sub(begin)), e
}

// medianRatio returns the median save times of the Store and the plain
// database, and their ratio. Medians discount occasional disk pauses, which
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

var benchmarkSizes = []struct {
	name  string
	begun int
}{{"new", 0}, {"10000events", 10_000}}

// BenchmarkAppend compares the delay after a key press with plain bbolt. The
// ratio should be at most 1.3.
func BenchmarkAppend(b *testing.B) {
	for _, record := range benchmarkSizes {
		b.Run(record.name, func(b *testing.B) {
			r := newAppendComparison(b, record.begun)
			for b.Loop() {
				r.appendToBoth(b)
			}
			ratio, thuky, bare := r.medianRatio()
			b.ReportMetric(0, "ns/op") // the sum of both is meaningless
			b.ReportMetric(float64(thuky.Microseconds()), "thuky-µs")
			b.ReportMetric(float64(bare.Microseconds()), "bbolt-µs")
			b.ReportMetric(ratio, "ratio")
		})
	}
}

// BenchmarkOpenAndRead measures start-up with many years of events.
func BenchmarkOpenAndRead(b *testing.B) {
	s := newStore(b)
	must(b, s.Import("m", makeChain(meeting.Event{}, 100_000, "")))
	must(b, s.Close())
	b.Run("open", func(b *testing.B) {
		for b.Loop() {
			s, err := Open(s.Path())
			must(b, err)
			must(b, s.Close())
		}
	})
	b.Run("events", func(b *testing.B) {
		s, err := Open(s.Path())
		must(b, err)
		defer func() { must(b, s.Close()) }()
		for b.Loop() {
			_, err := s.Events("m")
			must(b, err)
		}
	})
}
