package internal_test

import (
	"io"
	"runtime"
	"testing"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
)

func BenchmarkDOCX300Pages(b *testing.B) {
	d := exporttest.LongDocument()
	b.ReportAllocs()
	for b.Loop() {
		if err := export.DOCX(io.Discard, d); err != nil {
			b.Fatal(err)
		}
	}
}

// BenchmarkDOCX300PagesPeak reports the peak heap growth during rendering,
// excluding the Document itself.
func BenchmarkDOCX300PagesPeak(b *testing.B) {
	d := exporttest.LongDocument()
	peak := &heapSampler{}
	for b.Loop() {
		runtime.GC()
		peak.start()
		if err := export.DOCX(peak, d); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric(float64(peak.rise)/(1<<20), "peak-MB")
}

// A heapSampler is a writer that samples the heap size at every write.
type heapSampler struct{ base, rise uint64 }

func (p *heapSampler) start() { p.base = exporttest.HeapInUse() }

func (p *heapSampler) Write(b []byte) (int, error) {
	if now := exporttest.HeapInUse(); now > p.base {
		p.rise = max(p.rise, now-p.base)
	}
	return len(b), nil
}
