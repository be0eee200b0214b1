package exporttest

import (
	"archive/zip"
	"bytes"
	"compress/zlib"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"
	"unicode"
	"unicode/utf16"

	"github.com/xuri/excelize/v2"

	"thuky/data/export/internal/htmldoc"
	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/pdf"
	"thuky/data/export/internal/sheet"
	"thuky/data/export/internal/typeface"
	"thuky/data/export/internal/word"
	"thuky/data/internal/origin"
	"thuky/meeting/paper"
	_ "thuky/meeting/seeded" // makes garbage collection less frequent
)

// Must returns v, and panics if err is not nil.
func Must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// An ArchivePart is one file in a ZIP archive.
type ArchivePart struct {
	Name string
	Data []byte
}

// cacheRendering wraps render so that each Document is rendered once for all
// tests.
func cacheRendering[T any](render func(paper.Document) (T, error)) func(testing.TB, paper.Document) T {
	type rendered struct {
		made T
		err  error
	}
	var cache sync.Map
	return func(t testing.TB, d paper.Document) T {
		t.Helper()
		do := sync.OnceValue(func() rendered {
			made, err := render(d)
			return rendered{made, err}
		})
		if !strings.HasPrefix(t.Name(), "Fuzz") { // fuzzing makes too many documents to cache
			first, _ := cache.LoadOrStore(fmt.Sprintf("%#v", d), do)
			do = first.(func() rendered) //nolint:forcetypeassert // only this type is stored
		}
		r := do()
		if r.err != nil {
			t.Fatal(r.err)
		}
		return r.made
	}
}

// DOCXParts renders a Document as DOCX, and returns the files of the archive in
// order.
var DOCXParts = cacheRendering(func(d paper.Document) ([]ArchivePart, error) {
	var b bytes.Buffer
	if err := word.Write(&b, d, origin.Origin{}); err != nil {
		return nil, err
	}
	return Unzip(b.Bytes())
})

// Unzip returns the files of a ZIP archive in order.
func Unzip(archive []byte) (parts []ArchivePart, err error) {
	z, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		return nil, err
	}
	for _, f := range z.File {
		r, err := f.Open()
		if err != nil {
			return nil, err
		}
		data, err := io.ReadAll(r)
		if err != nil {
			return nil, err
		}
		parts = append(parts, ArchivePart{f.Name, data})
	}
	return parts, nil
}

// DOCXPartData returns the named file from the DOCX archive of d.
func DOCXPartData(t testing.TB, d paper.Document, name string) []byte {
	t.Helper()
	for _, p := range DOCXParts(t, d) {
		if p.Name == name {
			return p.Data
		}
	}
	t.Fatalf("no part %s", name)
	return nil
}

// RenderPDF returns the PDF of a document.
var RenderPDF = cacheRendering(func(d paper.Document) ([]byte, error) {
	var b bytes.Buffer
	err := pdf.Write(&b, d, typeface.NewFontSet())
	return b.Bytes(), err
})

// PDFFile writes d as a PDF and returns its path. It skips the test if
// pdftotext is missing.
func PDFFile(t *testing.T, d paper.Document) string {
	t.Helper()
	if _, err := exec.LookPath("pdftotext"); err != nil {
		t.Skip("not tried: pdftotext is not on the PATH (Debian: poppler-utils)")
	}
	path := filepath.Join(t.TempDir(), "paper.pdf")
	if err := os.WriteFile(path, RenderPDF(t, d), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// FirstDifference returns the offset of the first byte at which a and b differ,
// or -1 if they are equal.
func FirstDifference(a, b string) int {
	at := 0
	for at < min(len(a), len(b)) && a[at] == b[at] {
		at++
	}
	if at == len(a) && at == len(b) {
		return -1
	}
	return at
}

// UncompressedPDF returns the PDF of d with the content of its pages inflated.
func UncompressedPDF(t testing.TB, d paper.Document) []byte {
	t.Helper()
	const objectEnd = "0 R>>\nendobj\n"
	parts := bytes.SplitAfter(RenderPDF(t, d), []byte(objectEnd))
	for i := 1; i < len(parts); i++ {
		if !bytes.Contains(parts[i-1], []byte("<</Type /Page\n")) {
			continue
		}
		head, stream, _ := bytes.Cut(parts[i], []byte("stream\n"))
		rest := bytes.NewBuffer(stream)
		content := Must(io.ReadAll(Must(zlib.NewReader(rest))))
		parts[i] = slices.Concat(head, content, rest.Bytes())
	}
	return slices.Concat(parts...)
}

// TextOperation matches an operation that draws text, and captures its position
// and content.
var TextOperation = regexp.MustCompile(`(?s)BT ([0-9.-]+) ([0-9.-]+) Td \(((?:\\.|[^\\()])*)\) Tj ET`)

var escapeSequence = regexp.MustCompile(`(?s)\\(.)`)

// ExtractPDFText returns all text in an uncompressed PDF, in drawing order.
func ExtractPDFText(file []byte) string {
	var text strings.Builder
	for _, m := range TextOperation.FindAllSubmatch(file, -1) {
		raw := escapeSequence.ReplaceAllFunc(m[3], func(b []byte) []byte {
			if b[1] == 'r' {
				return []byte{'\r'}
			}
			return b[1:]
		})
		units := make([]uint16, len(raw)/2)
		for i := range units {
			units[i] = uint16(raw[2*i])<<8 | uint16(raw[2*i+1])
		}
		text.WriteString(string(utf16.Decode(units)))
	}
	return text.String()
}

// PeakHeapGrowthMB returns the largest growth of the heap, in megabytes, while
// do runs. It samples every few milliseconds.
func PeakHeapGrowthMB(do func()) float64 {
	runtime.GC()
	base, most := HeapInUse(), uint64(0)
	stop, stopped := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(stopped)
		for {
			select {
			case <-stop:
				return
			case <-time.After(2 * time.Millisecond):
				most = max(most, HeapInUse())
			}
		}
	}()
	do()
	close(stop)
	<-stopped
	return (float64(max(most, base)) - float64(base)) / (1 << 20)
}

// ErrFull is the error of a [LimitedWriter] that has reached its capacity.
var ErrFull = errors.New("full")

// A LimitedWriter returns ErrFull once a write exceeds its remaining capacity.
type LimitedWriter struct {
	Capacity int
	Full     bool
}

func (n *LimitedWriter) Write(p []byte) (int, error) {
	if len(p) > n.Capacity {
		n.Full = true
		return 0, ErrFull
	}
	n.Capacity -= len(p)
	return len(p), nil
}

// ParseDOCXPart parses a file in the DOCX of d. The properties of each list item
// become text: the first marker of its level, with any number in digits.
func ParseDOCXPart(t testing.TB, d paper.Document, part string) *XMLElement {
	t.Helper()
	root, err := ParseXML(DOCXPartData(t, d, part))
	if err != nil {
		t.Fatalf("%s: %v", part, err)
	}
	if items := root.FindAll("numPr"); items != nil {
		lists := ParseDOCXPart(t, d, "word/numbering.xml").FindAll("abstractNum")
		for _, item := range items {
			value := func(name string) int { return Must(strconv.Atoi(item.FindFirst(name).Attrs["val"])) }
			level := lists[value("numId")-1].FindAll("lvl")[value("ilvl")]
			pattern, start := level.FindFirst("lvlText").Attrs["val"], level.FindFirst("start").Attrs["val"]
			item.Name, item.Text = "t", strings.ReplaceAll(pattern, "%"+strconv.Itoa(value("ilvl")+1), start)+" "
		}
	}
	return root
}

// WithoutSpaces removes all white space from s, because it differs between
// formats.
func WithoutSpaces(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) {
			return -1
		}
		return r
	}, s)
}

// HeapInUse returns the size of the live heap in bytes.
func HeapInUse() uint64 {
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.HeapAlloc
}

// CheckRange checks that got is between low and high, inclusive. Most of the
// ranges come from Decree 30 (NĐ 30/2020/NĐ-CP, Phụ lục I).
func CheckRange(t *testing.T, what string, got, low, high float64) {
	t.Helper()
	if got < low || got > high {
		t.Errorf("%s is %.2f, not within %g to %g", what, got, low, high)
	}
}

// DecreePage is the layout of a Vietnamese document.
var DecreePage = layout.PageOf(paper.Document{})

// DecreeSize returns the font size of a style in a Vietnamese document.
func DecreeSize(id string) float64 { return float64(DecreePage.Typography.Style(id).Size) }

// RenderHTML renders d as HTML.
func RenderHTML(t testing.TB, d paper.Document) string {
	t.Helper()
	var b bytes.Buffer
	if err := htmldoc.Write(&b, d); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// OpenAsWorkbook writes the tables of d as a workbook and opens it.
func OpenAsWorkbook(t *testing.T, d paper.Document) *excelize.File {
	t.Helper()
	var b bytes.Buffer
	if err := sheet.WriteXLSX(&b, d); err != nil {
		t.Fatal(err)
	}
	f, err := excelize.OpenReader(&b)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = f.Close() })
	return f
}
