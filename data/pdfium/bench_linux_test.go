package pdfium

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"thuky/data/fixture"
)

// processorTime returns the time that this process and its ended children have used.
func processorTime(b *testing.B) (total time.Duration) {
	for _, who := range []int{syscall.RUSAGE_SELF, syscall.RUSAGE_CHILDREN} {
		var usage syscall.Rusage
		fixture.Must(b, syscall.Getrusage(who, &usage))
		total += time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
	}
	return total
}

// measure runs a sub-benchmark, and also reports its processor time, including that of the programs it starts.
func measure(b *testing.B, name string, run func(b *testing.B)) {
	b.Run(name, func(b *testing.B) {
		start := processorTime(b)
		run(b)
		b.ReportMetric((processorTime(b)-start).Seconds()*1000/float64(b.N), "cpu-ms/op")
	})
}

// writerReport returns the PDF that LibreOffice Writer makes of a report with full pages of text.
func writerReport(b *testing.B, pages int) Source {
	paragraph := "<p>Các đơn vị đã bám sát nhiệm vụ, phát động nhiều phong trào thi đua thiết thực, và kịp thời " +
		"biểu dương những tập thể, cá nhân có thành tích xuất sắc trong năm.</p>"
	html := `<html><head><meta charset="utf-8"></head><body style="font-size:14pt">`
	for i := range pages {
		html += fmt.Sprintf(`<h2 style="page-break-before:always">Phần %d</h2>%s`, i+1, strings.Repeat(paragraph, 8))
	}

	source := save(b, "report.html", []byte(html))
	dir := filepath.Dir(source.Path)
	fixture.Output(b, "soffice", "--headless", "--convert-to", "pdf:writer_web_pdf_Export", "--outdir", dir,
		source.Path)
	return Source{Path: filepath.Join(dir, "report.pdf")}
}

// BenchmarkDraw draws pages that were not drawn in advance, at the size of a projector. It includes
// one start of the child.
func BenchmarkDraw(b *testing.B) {
	const pages = 10
	for _, c := range []struct {
		name   string
		source Source
	}{{"slide", impressSlides(b, pages)}, {"report", writerReport(b, pages)}} {
		p := newProcess(b)
		_, err := p.Inspect(b.Context(), c.source) // the first start compiles PDFium
		fixture.Must(b, err)
		p.Close()

		measure(b, c.name+"/thuky", func(b *testing.B) {
			defer p.Close()
			for page := 0; b.Loop(); page++ {
				_, err := p.Draw(b.Context(), c.source, page%pages)
				fixture.Must(b, err)
			}
		})
		measure(b, c.name+"/pdftoppm", func(b *testing.B) {
			for page := 0; b.Loop(); page++ {
				number := strconv.Itoa(page%pages + 1)
				fixture.Output(b, "pdftoppm", "-scale-to-x", "1920", "-scale-to-y", "-1", "-f", number, "-l", number,
					c.source.Path)
			}
		})
	}
}

// BenchmarkBind binds reports of 50 pages, including the start of the child. qpdf only joins them.
func BenchmarkBind(b *testing.B) {
	const pages = 50
	report := writerReport(b, pages)
	summary, err := newProcess(b).Inspect(b.Context(), report)
	fixture.Must(b, err)

	for _, reports := range []int{1, 10} {
		book, paths := Book{Pages: reports * summary.Pages}, []string(nil)
		for range reports {
			part := save(b, "report.pdf", fixture.Read(b, report.Path))
			book.Parts, paths = append(book.Parts, part), append(paths, part.Path)
		}
		measure(b, fmt.Sprint(book.Pages, "/thuky"), func(b *testing.B) {
			for b.Loop() {
				fixture.Must(b, new(Process).Bind(b.Context(), io.Discard, book, b.TempDir(), func(int) {}))
			}
		})
		measure(b, fmt.Sprint(book.Pages, "/qpdf"), func(b *testing.B) {
			for b.Loop() {
				fixture.Output(b, "qpdf", slices.Concat([]string{"--empty", "--pages"}, paths, []string{"--", "-"})...)
			}
		})
	}
}
