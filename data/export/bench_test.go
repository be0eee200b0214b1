package export

import (
	"fmt"
	"io"
	"math/rand/v2"
	"runtime"
	"strings"
	"testing"

	"thuky/meeting/paper"
)

// longDocument returns a document of prose, lists, headings and tables that
// LibreOffice prints on 300 pages.
func longDocument() paper.Document {
	d := sampleMinutes()
	table := d.Body[5]
	d.Body = nil
	// Shuffle the words so that they do not compress unrealistically well.
	words := strings.Fields(Text(sampleMinutes()))
	random := rand.New(rand.NewPCG(1, 2))
	prose := func(n int) string {
		text := make([]string, n)
		for i := range text {
			text[i] = words[random.IntN(len(words))]
		}
		return strings.Join(text, " ")
	}
	for i := range 138 {
		d.Body = append(d.Body, paper.Heading{Level: 1, Text: fmt.Sprintf("%d. Phát biểu của đại biểu", i+1)})
		for range 6 {
			d.Body = append(d.Body,
				paper.Paragraph{Runs: []paper.Run{{Text: "Ý kiến: ", Bold: true}, {Text: prose(100)}}},
				paper.Dash(prose(46)))
		}
		d.Body = append(d.Body, table)
	}
	return d
}

func BenchmarkDOCX300Pages(b *testing.B) {
	d := longDocument()
	b.ReportAllocs()
	for b.Loop() {
		if err := DOCX(io.Discard, d); err != nil {
			b.Fatal(err)
		}
	}
}

// BenchmarkDOCX300PagesPeak reports the peak heap growth during rendering,
// excluding the Document itself.
func BenchmarkDOCX300PagesPeak(b *testing.B) {
	d := longDocument()
	peak := &heapSampler{}
	for b.Loop() {
		runtime.GC()
		peak.start()
		if err := DOCX(peak, d); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric(float64(peak.rise)/(1<<20), "peak-MB")
}

// A heapSampler is a writer that samples the heap size at every write.
type heapSampler struct{ base, rise uint64 }

func (p *heapSampler) start() { p.base = heapInUse() }

func (p *heapSampler) Write(b []byte) (int, error) {
	if now := heapInUse(); now > p.base {
		p.rise = max(p.rise, now-p.base)
	}
	return len(b), nil
}

func heapInUse() uint64 {
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.HeapAlloc
}
