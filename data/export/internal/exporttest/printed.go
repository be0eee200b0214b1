package exporttest

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/word"
	"thuky/data/fixture"
	"thuky/data/internal/origin"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// PrintWithLibreOffice renders documents as DOCX, converts them to PDF with
// LibreOffice, and returns the folder with the PDFs.
func PrintWithLibreOffice(t *testing.T, documents []paper.Document) string {
	t.Helper()
	return SaveWithLibreOffice(t, documents, "pdf")
}

// SaveWithLibreOffice renders documents as DOCX, has LibreOffice save them in
// the given format, and returns the folder with the results. It marks the test
// as slow, and skips it if a program is missing.
func SaveWithLibreOffice(t *testing.T, documents []paper.Document, format string) string {
	t.Helper()
	fixture.Slow(t, "it starts LibreOffice")
	for _, program := range []string{"soffice", "pdftotext"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skipf("not tried: %s is not on the PATH (Debian: libreoffice-writer, poppler-utils, fonts-liberation2)",
				program)
		}
	}

	dir, results := t.TempDir(), t.TempDir()
	// Use a separate profile. Otherwise a running LibreOffice takes over the
	// request and produces nothing.
	args := []string{
		"-env:UserInstallation=file://" + filepath.ToSlash(filepath.Join(dir, "profile")),
		"--headless", "--convert-to", format, "--outdir", results,
	}

	for _, d := range documents {
		path := filepath.Join(dir, d.File+".docx")
		f, err := os.Create(path)
		if err != nil {
			t.Fatal(err)
		}
		if err := word.Write(f, d, origin.Origin{}); err != nil {
			t.Fatal(err)
		}
		if err := f.Close(); err != nil {
			t.Fatal(err)
		}
		args = append(args, path)
	}

	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	if out, err := exec.CommandContext(ctx, "soffice", args...).CombinedOutput(); err != nil {
		t.Fatalf("soffice: %v\n%s", err, out)
	}
	return results
}

// PDFToText runs Poppler's pdftotext and returns its output.
func PDFToText(t *testing.T, args ...string) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), "pdftotext", append(args, "-")...).Output()
	if err != nil {
		t.Fatalf("pdftotext %v: %v", args, err)
	}
	return string(out)
}

// PageBodies returns the text of each page of a PDF file without white space.
// It checks and removes each page's header or footer, which may come first or
// last.
func PageBodies(t *testing.T, d paper.Document, file string) []string {
	t.Helper()
	// -raw uses the order of the page's content, which is the reading order
	// even for side-by-side blocks.
	pages := strings.Split(strings.TrimSuffix(PDFToText(t, "-raw", file), "\f"), "\f")
	for i, page := range pages {
		number, draft := "", ""
		if i > 0 && layout.ShowsDraftMark(d) {
			draft = paper.DraftMark[d.Lang]
		}
		if i > 0 && !d.Unpaged {
			number = strconv.Itoa(i + 1)
		}
		wanted := []string{number + draft, draft + number}
		if d.Lang == lang.English && !d.Unpaged && !layout.IsBallotSheetOrNamePlate(d) {
			wanted = []string{
				fmt.Sprintf("%s%s%d of %d", layout.HeaderFooterOf(d, i == 0).Organisation, draft, i+1, len(pages)),
			}
		}

		pages[i] = strings.Replace(WithoutSpaces(page), WithoutSpaces(d.SignatureCaption), "", 1) // see CheckClosing
		if !slices.ContainsFunc(wanted, func(line string) (found bool) {
			pages[i], found = strings.CutSuffix(pages[i], WithoutSpaces(line))
			if !found {
				pages[i], found = strings.CutPrefix(pages[i], WithoutSpaces(line))
			}
			return found
		}) {
			t.Errorf("%s: page %d lacks the header or footer %q:\n%s", d.File, i+1, wanted[0], page)
		}
	}
	return pages
}

// WithoutTableHeader removes the header of any table of d from the top of page.
func WithoutTableHeader(page string, d paper.Document) string {
	for _, b := range d.Body {
		if t, ok := b.(document.Table); ok {
			if rest, found := strings.CutPrefix(page, WithoutSpaces(strings.Join(layout.ColumnTitles(t), ""))); found {
				return rest
			}
		}
	}
	return page
}

// A PrintedPage is a page as pdftotext -bbox-layout describes it. Lengths are in
// points, from the top left corner.
type PrintedPage struct {
	Width  float64       `xml:"width,attr"`
	Height float64       `xml:"height,attr"`
	Words  []PrintedWord `xml:"flow>block>line>word"`
}

// PrintedWord is a word and its position on a [PrintedPage].
type PrintedWord struct {
	XMin float64 `xml:"xMin,attr"`
	XMax float64 `xml:"xMax,attr"`
	YMin float64 `xml:"yMin,attr"`
	YMax float64 `xml:"yMax,attr"`
	Text string  `xml:",chardata"`
}

// CheckMargins checks the margins of page n, and the position of its page
// number.
func CheckMargins(t *testing.T, n int, s PrintedPage) {
	t.Helper()
	mm := 1 / layout.MMToPoints(1)
	left, right, bottom := s.Width, 0.0, 0.0
	for i, w := range s.Words {
		// The page number is in the top margin, centred over the text.
		if n > 1 && i == 0 {
			middle := (DecreePage.Left + s.Width*mm - DecreePage.Right) / 2
			CheckRange(t, "middle of the page number, mm", (w.XMin+w.XMax)/2*mm, middle-.5, middle+.5)
			CheckRange(t, "foot of the page number, mm", w.YMax*mm, 10, 20)
		}
		left, right, bottom = min(left, w.XMin), max(right, w.XMax), max(bottom, w.YMax)
	}
	most := 35.0
	if n > 1 {
		most = 45 // a page filled by a table starts with text centred in the first column
	}
	CheckRange(t, "left margin, mm", left*mm, 29.9, most)
	CheckRange(t, "right margin, mm", (s.Width-right)*mm, 14.9, 200)
	CheckRange(t, "bottom margin, mm", (s.Height-bottom)*mm, 19.9, 300)
}

// ConvertWithLibreOffice converts a file to another format and returns the
// result. It marks the test as slow, and skips it if LibreOffice is missing.
func ConvertWithLibreOffice(t *testing.T, name string, file []byte, to string) string {
	t.Helper()
	fixture.Slow(t, "it starts LibreOffice")
	if _, err := exec.LookPath("soffice"); err != nil {
		t.Skip("not tried: soffice is not on the PATH (Debian: libreoffice-calc, libreoffice-writer)")
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, name), file, 0o600); err != nil {
		t.Fatal(err)
	}
	filter := map[string]string{"csv": "csv:Text - txt - csv (StarCalc):44,34,76", "txt": "txt:Text (encoded):UTF8"}[to]
	out, err := exec.CommandContext(t.Context(), "soffice",
		"-env:UserInstallation=file://"+filepath.ToSlash(filepath.Join(dir, "profile")),
		"--headless", "--convert-to", filter, "--outdir", dir, filepath.Join(dir, name)).CombinedOutput()
	read, missing := os.ReadFile(filepath.Join(dir, strings.TrimSuffix(name, filepath.Ext(name))+"."+to))
	if missing != nil {
		if bytes.Contains(out, []byte("no export filter")) || bytes.Contains(out, []byte("could not be loaded")) {
			t.Skipf("not tried: this LibreOffice lacks the part for it (Debian: libreoffice-calc)\n%s", out)
		}
		t.Fatalf("soffice: %v\n%s", err, out)
	}
	return string(read)
}
