package export

import (
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
)

// demoDocuments returns the documents of the finished demo meeting.
var demoDocuments = sync.OnceValue(func() []paper.Document {
	m := finishedMeeting()
	documents := []paper.Document{paper.Minutes(m)}
	for _, build := range []func(*meeting.Meeting) []paper.Document{
		paper.Logs, paper.Counts, paper.Ballots, paper.Proposal, paper.AwardList, paper.Pledge, paper.SignIn,
		paper.Scores, paper.Programme,
		paper.RunSheet, paper.TallySheets, paper.BlankCounts,
	} {
		documents = append(documents, build(m)...)
	}
	return slices.Clip(documents)
})

var renderPDF = cacheRendering(func(d paper.Document) ([]byte, error) {
	var b bytes.Buffer
	err := PDF(&b, d)
	return b.Bytes(), err
})

// pdfFile writes d as a PDF and returns its path. It skips the test if
// pdftotext is missing.
func pdfFile(t *testing.T, d paper.Document) string {
	t.Helper()
	if _, err := exec.LookPath("pdftotext"); err != nil {
		t.Skip("not tried: pdftotext is not on the PATH (Debian: poppler-utils)")
	}
	path := filepath.Join(t.TempDir(), "paper.pdf")
	if err := os.WriteFile(path, renderPDF(t, d), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// pdfPageTexts returns the text of each page of d. With -long, it extracts the
// text from a real PDF.
func pdfPageTexts(t *testing.T, d paper.Document) []string {
	t.Helper()
	if *fixture.Long {
		return strings.Split(strings.TrimRight(pdftotext(t, "-raw", pdfFile(t, d)), "\f"), "\f")
	}
	return pageTexts(d)
}

func TestPDF_MatchesText(t *testing.T) {
	t.Parallel()
	documents := slices.Concat(allSamples(), demoDocuments())
	if *fixture.Long {
		documents = append(documents, englishDocuments()...)
	}
	for _, d := range documents {
		t.Run(d.File, func(t *testing.T) {
			want := withoutSpaces(Text(d))
			got := ""
			for _, p := range pageBodies(t, d, pdfFile(t, d)) {
				// Ignore a table header that the page repeats.
				if len(got)+len(p) > len(want) || want[len(got):len(got)+len(p)] != p {
					p = withoutTableHeader(p, d)
				}
				got += p
			}
			if at := firstDifference(got, want); at >= 0 {
				t.Errorf("at byte %d got\n%.100q\nwant\n%.100q", at, got[at:], want[at:])
			}
		})
	}
}

// firstDifference returns the offset of the first byte at which a and b differ,
// or -1 if they are equal.
func firstDifference(a, b string) int {
	at := 0
	for at < min(len(a), len(b)) && a[at] == b[at] {
		at++
	}
	if at == len(a) && at == len(b) {
		return -1
	}
	return at
}

func TestPDF_ExtractedWordsAreSeparate(t *testing.T) {
	t.Parallel()
	want := strings.Fields(Text(sampleProposal()))
	got := strings.Fields(pdftotext(t, "-raw", pdfFile(t, sampleProposal())))
	if !slices.Equal(got, want) {
		t.Errorf("the words are\n%q\nnot\n%q", got, want)
	}
}

func TestPDF_PagesFollowDecree30(t *testing.T) {
	t.Parallel()
	for _, d := range slices.DeleteFunc(append(decreeSamples(), demoDocuments()...), isBallotSheetOrNamePlate) {
		var book struct {
			Pages []bboxPage `xml:"body>doc>page"`
		}
		if err := xml.Unmarshal([]byte(pdftotext(t, "-bbox-layout", pdfFile(t, d))), &book); err != nil {
			t.Fatal(err)
		}
		width, height := 210.0, 297.0
		if d.Landscape {
			width, height = height, width
		}
		for i, s := range book.Pages {
			checkRange(t, "page width, mm", s.Width/pointsPerInch*millimetresPerInch, width-.1, width+.1)
			checkRange(t, "page height, mm", s.Height/pointsPerInch*millimetresPerInch, height-.1, height+.1)
			if d.Unpaged {
				checkMargins(t, 1, s)
			} else {
				checkMargins(t, i+1, s)
			}
			top := s.Height
			for _, w := range s.Words {
				if i == 0 || d.Unpaged || w.YMin > mmToPoints(marginTop)-5 { // skip the page number
					top = min(top, w.YMin)
				}
			}
			checkRange(t, "top margin, mm", top/pointsPerInch*millimetresPerInch, 20, 300)
		}
	}
}

func TestPDF_IsReproducible(t *testing.T) {
	t.Parallel()
	for _, d := range allSamples() {
		var again bytes.Buffer
		if err := PDF(&again, d); err != nil {
			t.Fatal(err)
		}
		if !bytes.Equal(again.Bytes(), renderPDF(t, d)) {
			t.Errorf("%s: two renderings differ", d.File)
		}
	}
}

func TestPDF_HasMetadataAndEmbeddedSubsets(t *testing.T) {
	t.Parallel()
	if _, err := exec.LookPath("pdfinfo"); err != nil {
		t.Skip("not tried: pdfinfo is not on the PATH (Debian: poppler-utils)")
	}
	path := pdfFile(t, sampleMinutes())
	info, err := exec.CommandContext(t.Context(), "pdfinfo", path).Output()
	if err != nil || !strings.Contains(string(info), documentTitle(sampleMinutes())) {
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
	long, short := uncompressedPDF(t, longMinutes(12)), uncompressedPDF(t, sampleMinutes())
	if !bytes.Contains(long, []byte("/Type /Outlines")) || bytes.Contains(short, []byte("/Type /Outlines")) {
		t.Error("want bookmarks in the long document only")
	}
	// Each copy of the body has five headings, and each heading gets a
	// bookmark.
	if got := bytes.Count(long, []byte("/Dest [")); got != 12*5 {
		t.Errorf("%d bookmarks", got)
	}
}

// longMinutes returns the sample minutes with their body repeated the given
// number of times.
func longMinutes(times int) paper.Document {
	d := sampleMinutes()
	body := d.Body
	for range times - 1 {
		d.Body = append(d.Body, body...)
	}
	return d
}

func TestPDF_RejectsMalformedDocument(t *testing.T) {
	t.Parallel()
	for want, b := range map[error]paper.Block{
		ErrBlock:   nil,
		ErrColumns: paper.Table{},
		ErrCells:   paper.Table{Columns: make([]paper.Column, 2), Rows: [][]string{{""}}},
	} {
		var w bytes.Buffer
		if err := PDF(&w, paper.Document{Body: []paper.Block{b}}); !errors.Is(err, want) || w.Len() > 0 {
			t.Errorf("%v after %d bytes, want %v", err, w.Len(), want)
		}
	}
}

func TestPDF_ReportsErrorIfNotWritten(t *testing.T) {
	t.Parallel()
	for _, capacity := range []int{0, 1, 1000, 20_000} {
		if err := PDF(&limitedWriter{capacity: capacity}, sampleMinutes()); !errors.Is(err, errFull) {
			t.Errorf("%d bytes: %v", capacity, err)
		}
	}
}

func BenchmarkPDF300Pages(b *testing.B) {
	d := longDocument()
	b.ReportAllocs()
	for b.Loop() {
		if err := PDF(io.Discard, d); err != nil {
			b.Fatal(err)
		}
	}
}

// BenchmarkPDF300PagesPeak reports the peak heap growth during rendering,
// excluding the Document itself.
func BenchmarkPDF300PagesPeak(b *testing.B) {
	d := longDocument()
	if err := PDF(io.Discard, d); err != nil { // loads the fonts
		b.Fatal(err)
	}
	var rise float64
	for b.Loop() {
		rise = max(rise, peakHeapGrowthMB(func() {
			if err := PDF(io.Discard, d); err != nil {
				b.Fatal(err)
			}
		}))
	}
	b.ReportMetric(rise, "peak-MB")
}
