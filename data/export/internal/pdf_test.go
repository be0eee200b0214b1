package internal_test

import (
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/layout"
	"thuky/data/fixture"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/seeded"
)

func TestPDF_MatchesText(t *testing.T) {
	t.Parallel()
	documents := slices.Concat(exporttest.AllSamples(), seeded.Sample(exporttest.DemoDocuments()))
	if *fixture.Long {
		documents = append(documents, exporttest.EnglishDocuments()...)
	}
	for _, d := range documents {
		t.Run(d.File, func(t *testing.T) {
			want := exporttest.WithoutSpaces(export.Text(d))
			got := ""
			for _, p := range exporttest.PageBodies(t, d, exporttest.PDFFile(t, d)) {
				// Ignore a table header that the page repeats.
				if len(got)+len(p) > len(want) || want[len(got):len(got)+len(p)] != p {
					p = exporttest.WithoutTableHeader(p, d)
				}
				got += p
			}
			if at := exporttest.FirstDifference(got, want); at >= 0 {
				t.Errorf("at byte %d got\n%.100q\nwant\n%.100q", at, got[at:], want[at:])
			}
		})
	}
}

func TestPDF_ExtractedWordsAreSeparate(t *testing.T) {
	t.Parallel()
	want := strings.Fields(export.Text(exporttest.SampleProposal()))
	got := strings.Fields(exporttest.PDFToText(t, "-raw", exporttest.PDFFile(t, exporttest.SampleProposal())))
	if !slices.Equal(got, want) {
		t.Errorf("the words are\n%q\nnot\n%q", got, want)
	}
}

func TestPDF_PagesFollowDecree30(t *testing.T) {
	t.Parallel()
	for _, d := range slices.DeleteFunc(append(exporttest.DecreeSamples(),
		seeded.Sample(exporttest.DemoDocuments())...),
		layout.IsBallotSheetOrNamePlate) {
		var book struct {
			Pages []exporttest.PrintedPage `xml:"body>doc>page"`
		}
		if err := xml.Unmarshal([]byte(exporttest.PDFToText(t, "-bbox-layout", exporttest.PDFFile(t, d))),
			&book); err != nil {
			t.Fatal(err)
		}
		width, height := 210.0, 297.0
		if d.Landscape {
			width, height = height, width
		}
		for i, s := range book.Pages {
			exporttest.CheckRange(t, "page width, mm", s.Width/layout.MMToPoints(1), width-.1, width+.1)
			exporttest.CheckRange(t, "page height, mm", s.Height/layout.MMToPoints(1), height-.1, height+.1)
			if d.Unpaged {
				exporttest.CheckMargins(t, 1, s)
			} else {
				exporttest.CheckMargins(t, i+1, s)
			}
			top := s.Height
			for _, w := range s.Words {
				// Skip the page number.
				if i == 0 || d.Unpaged || w.YMin > layout.MMToPoints(exporttest.DecreePage.Top)-5 {
					top = min(top, w.YMin)
				}
			}
			exporttest.CheckRange(t, "top margin, mm", top/layout.MMToPoints(1), 20, 300)
		}
	}
}

func TestPDF_IsReproducible(t *testing.T) {
	t.Parallel()
	for _, d := range seeded.Sample(exporttest.AllSamples()) {
		var again bytes.Buffer
		if err := export.PDF(&again, d); err != nil {
			t.Fatal(err)
		}
		if !bytes.Equal(again.Bytes(), exporttest.RenderPDF(t, d)) {
			t.Errorf("%s: two renderings differ", d.File)
		}
	}
}

func TestPDF_HasMetadataAndEmbeddedSubsets(t *testing.T) {
	t.Parallel()
	if _, err := exec.LookPath("pdfinfo"); err != nil {
		t.Skip("not tried: pdfinfo is not on the PATH (Debian: poppler-utils)")
	}
	path := exporttest.PDFFile(t, exporttest.SampleMinutes())
	info, err := exec.CommandContext(t.Context(), "pdfinfo", path).Output()
	if err != nil || !strings.Contains(string(info), layout.DocumentTitle(exporttest.SampleMinutes())) {
		t.Errorf("%v: pdfinfo says\n%s", err, info)
	}
	file, err := os.ReadFile(path)
	if err != nil || !bytes.Contains(file, []byte("/Lang (vi-VN)")) {
		t.Errorf("%v: no language", err)
	}
	fonts, err := exec.CommandContext(t.Context(), "pdffonts", path).Output()
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range strings.Split(strings.TrimSpace(string(fonts)), "\n")[2:] {
		if f := strings.Fields(line); f[len(f)-5] != "yes" || f[len(f)-4] != "yes" || f[len(f)-3] != "yes" {
			t.Errorf("a font is not embedded, not named as a part of one, or not Unicode: %s", line)
		}
	}
	if len(file) > 100_000 {
		t.Errorf("%d bytes: the faces are embedded whole", len(file))
	}
}

func TestPDF_LongDocumentHasBookmarks(t *testing.T) {
	t.Parallel()
	long, short := exporttest.UncompressedPDF(t, exporttest.LongMinutes(12)),
		exporttest.UncompressedPDF(t, exporttest.SampleMinutes())
	if !bytes.Contains(long, []byte("/Type /Outlines")) || bytes.Contains(short, []byte("/Type /Outlines")) {
		t.Error("want bookmarks in the long document only")
	}
	// Each copy of the body has five headings, and each heading gets a
	// bookmark.
	if got := bytes.Count(long, []byte("/Dest [")); got != 12*5 {
		t.Errorf("%d bookmarks", got)
	}
}

func TestPDF_RejectsMalformedDocument(t *testing.T) {
	t.Parallel()
	for want, b := range map[error]document.Block{
		export.ErrBlock:   nil,
		export.ErrColumns: document.Table{},
		export.ErrCells:   document.Table{Columns: make([]document.Column, 2), Rows: [][]string{{""}}},
	} {
		var w bytes.Buffer
		if err := export.PDF(&w, paper.Document{Body: []document.Block{b}}); !errors.Is(err, want) || w.Len() > 0 {
			t.Errorf("%v after %d bytes, want %v", err, w.Len(), want)
		}
	}
}

func TestPDF_ReportsErrorIfNotWritten(t *testing.T) {
	t.Parallel()
	for _, capacity := range []int{0, 1, 1000, 20_000} {
		err := export.PDF(&exporttest.LimitedWriter{Capacity: capacity}, exporttest.SampleMinutes())
		if !errors.Is(err, exporttest.ErrFull) {
			t.Errorf("%d bytes: %v", capacity, err)
		}
	}
}

// BenchmarkPDF300Pages writes 300 pages of minutes. Most of its allocations come from
// fpdf, which creates a new compressor for every page.
func BenchmarkPDF300Pages(b *testing.B) {
	d := exporttest.LongDocument()
	b.ReportAllocs()
	for b.Loop() {
		if err := export.PDF(io.Discard, d); err != nil {
			b.Fatal(err)
		}
	}
}

// BenchmarkPDF300PagesPeak reports the peak heap growth during rendering,
// excluding the Document itself.
func BenchmarkPDF300PagesPeak(b *testing.B) {
	d := exporttest.LongDocument()
	if err := export.PDF(io.Discard, d); err != nil { // loads the fonts
		b.Fatal(err)
	}
	var rise float64
	for b.Loop() {
		rise = max(rise, exporttest.PeakHeapGrowthMB(func() {
			if err := export.PDF(io.Discard, d); err != nil {
				b.Fatal(err)
			}
		}))
	}
	b.ReportMetric(rise, "peak-MB")
}

// Each font subset has a unique name, and renaming leaves every object at the
// offset in the cross-reference table.
func TestPDF_NamesFontSubsets(t *testing.T) {
	t.Parallel()
	name := regexp.MustCompile(`/(BaseFont|FontName) /([A-Z]{6}\+LiberationSerif(-Bold)?(-?Italic)?)[\n ]`)
	tags := map[string]bool{}
	for _, d := range exporttest.AllSamples() {
		var b bytes.Buffer
		if err := export.PDF(&b, d); err != nil {
			t.Fatal(err)
		}
		if bytes.Contains(b.Bytes(), []byte("/utf8of-")) {
			t.Errorf("%s: a font has the name that fpdf gave it", d.File)
		}
		uses := map[string]int{}
		for _, m := range name.FindAllSubmatch(b.Bytes(), -1) {
			uses[string(m[2])]++
		}
		for n, times := range uses {
			if tags[n[:6]] || times != 3 { // the font, its descendant, and its descriptor
				t.Errorf("%s: %s is there %d times, or in another file", d.File, n, times)
			}
			tags[n[:6]] = true
		}
		entries := regexp.MustCompile(`(?m)^(\d{10}) 00000 n`).FindAllSubmatch(b.Bytes(), -1)
		if len(entries) < 5 {
			t.Fatalf("%s: %d objects", d.File, len(entries))
		}
		for i, e := range entries {
			at, err := strconv.Atoi(string(e[1]))
			if err != nil || !bytes.HasPrefix(b.Bytes()[at:], []byte(strconv.Itoa(i+1)+" 0 obj")) {
				t.Errorf("%s: object %d is not at %d: %v", d.File, i+1, at, err)
			}
		}
	}
}
