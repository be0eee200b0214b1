package ballots_test

import (
	"bytes"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"runtime"
	"strconv"
	"testing"
	"time"

	"thuky/data/ballots"
	"thuky/meeting/tally"
)

// The size of the largest expected count.
const (
	benchPapers = 1_000_000
	benchNames  = 16
)

// BenchmarkCount counts a million ballot papers with sixteen names. It reports
// the time relative to just reading the same bytes with encoding/csv, which
// must stay below 1.4. It also reports peak memory, which grows with the length
// of the serial numbers because all are stored to detect duplicates.
func BenchmarkCount(b *testing.B) {
	for _, serial := range []struct {
		name   string
		format func(i int) string
	}{
		{"numbers", strconv.Itoa},
		{"shuffled", func(i int) string { return strconv.Itoa(i * 7919 % 1_000_003) }}, // a prime, so no duplicates
		{"long", func(i int) string { return fmt.Sprintf("CTĐ1-2020/%09d", i) }},
	} {
		data := generateBallotCSV(serial.format)
		b.Run(serial.name+"/time", func(b *testing.B) {
			var baseline, counted time.Duration
			for b.Loop() {
				start := time.Now()
				readWithEncodingCSV(b, data)
				read := time.Now()
				v, err := ballots.Count("a.csv", bytes.NewReader(data), "", tally.Default(tally.Valid), tally.Heads{})
				if err != nil || v.Returned != benchPapers || !v.Balanced {
					b.Fatal(v.Returned, v.Balanced, err)
				}
				baseline, counted = baseline+read.Sub(start), counted+time.Since(read)
			}
			b.ReportMetric(float64(counted)/float64(b.N), "ns/op")
			b.ReportMetric(float64(counted)/float64(baseline), "×csv")
		})
		b.Run(serial.name+"/memory", func(b *testing.B) {
			for b.Loop() {
				b.ReportMetric(peakHeapGrowth(b, data)/1e6, "MB")
			}
		})
	}
}

// generateBallotCSV returns benchPapers ballot papers with random marks.
func generateBallotCSV(serial func(i int) string) []byte {
	rng := rand.New(rand.NewPCG(1, 2))
	var out bytes.Buffer
	out.WriteString("paper,invalid")
	for i := range benchNames {
		fmt.Fprintf(&out, ",Đơn vị số %d", i+1)
	}
	out.WriteByte('\n')
	for i := range benchPapers {
		out.WriteString(serial(i + 1))
		out.WriteByte(',')
		if i%100 == 0 {
			out.WriteString("rách")
		}
		for range benchNames {
			out.WriteByte(',')
			if c := "1x0- "[rng.IntN(5)]; c != ' ' {
				out.WriteByte(c)
			}
		}
		out.WriteByte('\n')
	}
	return out.Bytes()
}

func readWithEncodingCSV(b *testing.B, data []byte) {
	rd := csv.NewReader(bytes.NewReader(data))
	rd.ReuseRecord = true
	for {
		if _, err := rd.Read(); errors.Is(err, io.EOF) {
			return
		} else if err != nil {
			b.Fatal(err)
		}
	}
}

// peakHeapGrowth returns the largest growth of the heap during a count, in
// bytes, including garbage.
func peakHeapGrowth(b *testing.B, data []byte) float64 {
	watch := &heapSamplingReader{rd: bytes.NewReader(data)}
	runtime.GC()
	var before runtime.MemStats
	runtime.ReadMemStats(&before)
	if _, err := ballots.Count("a.csv", watch, "", tally.Default(tally.Valid), tally.Heads{}); err != nil {
		b.Fatal(err)
	}
	watch.sampleHeap() // duplicates are checked after the last read
	return float64(watch.peak - before.HeapInuse)
}

// heapSamplingReader records the peak heap size while it is being read.
type heapSamplingReader struct {
	rd    io.Reader
	reads int
	peak  uint64
}

func (w *heapSamplingReader) Read(p []byte) (int, error) {
	w.reads++
	if w.reads%8 == 0 {
		w.sampleHeap()
	}
	return w.rd.Read(p)
}

func (w *heapSamplingReader) sampleHeap() {
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	w.peak = max(w.peak, m.HeapInuse)
}
