package export

import (
	"context"
	"encoding/xml"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// printWithLibreOffice renders documents as DOCX, converts them to PDF with
// LibreOffice, and returns the folder with the PDFs.
func printWithLibreOffice(t *testing.T, documents []paper.Document) string {
	t.Helper()
	return saveWithLibreOffice(t, documents, "pdf")
}

// saveWithLibreOffice renders documents as DOCX, has LibreOffice save them in
// the given format, and returns the folder with the results. It marks the test
// as slow, and skips it if a program is missing.
func saveWithLibreOffice(t *testing.T, documents []paper.Document, format string) string {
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
		if err := DOCX(f, d); err != nil {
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

func pdftotext(t *testing.T, args ...string) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), "pdftotext", append(args, "-")...).Output()
	if err != nil {
		t.Fatalf("pdftotext %v: %v", args, err)
	}
	return string(out)
}

// pageBodies returns the text of each page of a PDF file without white space.
// It checks and removes each page's header or footer, which may come first or
// last.
func pageBodies(t *testing.T, d paper.Document, file string) []string {
	t.Helper()
	// -raw uses the order of the page's content, which is the reading order
	// even for side-by-side blocks.
	pages := strings.Split(strings.TrimSuffix(pdftotext(t, "-raw", file), "\f"), "\f")
	for i, page := range pages {
		number, draft := "", ""
		if i > 0 && showsDraftMark(d) {
			draft = paper.DraftMark[d.Lang]
		}
		if i > 0 && !d.Unpaged {
			number = strconv.Itoa(i + 1)
		}
		wanted := []string{number + draft, draft + number}
		if d.Lang == lang.English && !d.Unpaged && !isBallotSheetOrNamePlate(d) {
			wanted = []string{
				fmt.Sprintf("%s%s%d of %d", headerFooterOf(d, i == 0).organisation, draft, i+1, len(pages)),
			}
		}
		pages[i] = withoutSpaces(page)
		if !slices.ContainsFunc(wanted, func(line string) (found bool) {
			pages[i], found = strings.CutSuffix(pages[i], withoutSpaces(line))
			if !found {
				pages[i], found = strings.CutPrefix(pages[i], withoutSpaces(line))
			}
			return found
		}) {
			t.Errorf("%s: page %d lacks the header or footer %q:\n%s", d.File, i+1, wanted[0], page)
		}
	}
	return pages
}

func TestDOCX_PrintedSamplesMatchText(t *testing.T) {
	t.Parallel()
	// Cover characters that XML escapes, line breaks, and more signatures than
	// fit in one row.
	signs := paper.Document{
		File: "ky-hieu", Heading: "A & B < C > \"D\"", Body: []paper.Block{paper.Text("dòng 1\ndòng 2 & 'e' %d ]]>")},
		Signatures: make([]paper.Signature, 7), Receivers: []string{"Lưu: VT"},
	}
	for i := range signs.Signatures {
		signs.Signatures[i] = paper.Signature{
			Office: fmt.Sprintf("ỦY VIÊN %d", i+1), Name: fmt.Sprintf("Nguyễn Văn %c", 'A'+i),
		}
	}
	checkPrintedText(t, append(allSamples(), signs))
}

func TestDOCX_PrintedDemoMatchesText(t *testing.T) { checkPrintedText(t, demoDocuments()) }

// checkPrintedText prints documents with LibreOffice and compares the result
// with Text.
func checkPrintedText(t *testing.T, documents []paper.Document) {
	t.Helper()
	dir := printWithLibreOffice(t, documents)
	for _, d := range documents {
		var text strings.Builder
		for _, p := range pageBodies(t, d, filepath.Join(dir, d.File+".pdf")) {
			text.WriteString(withoutRepeatedHeader(p, text.String(), d))
		}
		if got, want := text.String(), withoutSpaces(Text(d)); got != want {
			t.Errorf("%s is printed as\n%s\nwant\n%s", d.File, got, want)
		}
	}
}

// withoutRepeatedHeader is like withoutTableHeader for the page that follows
// the text before. It keeps the header of a table that starts on this page.
func withoutRepeatedHeader(page, before string, d paper.Document) string {
	if strings.HasPrefix(withoutSpaces(Text(d)), before+page) {
		return page
	}
	return withoutTableHeader(page, d)
}

// withoutTableHeader removes the header of any table of d from the top of page.
func withoutTableHeader(page string, d paper.Document) string {
	for _, b := range d.Body {
		if t, ok := b.(paper.Table); ok {
			if rest, found := strings.CutPrefix(page, withoutSpaces(strings.Join(columnTitles(t), ""))); found {
				return rest
			}
		}
	}
	return page
}

// A bboxPage is a page as pdftotext -bbox-layout describes it. Lengths are in
// points, from the top left corner.
type bboxPage struct {
	Width  float64    `xml:"width,attr"`
	Height float64    `xml:"height,attr"`
	Words  []bboxWord `xml:"flow>block>line>word"`
}

type bboxWord struct {
	XMin float64 `xml:"xMin,attr"`
	XMax float64 `xml:"xMax,attr"`
	YMin float64 `xml:"yMin,attr"`
	YMax float64 `xml:"yMax,attr"`
	Text string  `xml:",chardata"`
}

func TestDOCX_PrintedPageFollowsDecree30(t *testing.T) {
	t.Parallel()
	dir := printWithLibreOffice(t, decreeSamples())
	for _, d := range decreeSamples() {
		var book struct {
			Pages []bboxPage `xml:"body>doc>page"`
		}
		out := pdftotext(t, "-bbox-layout", filepath.Join(dir, d.File+".pdf"))
		if err := xml.Unmarshal([]byte(out), &book); err != nil {
			t.Fatal(err)
		}
		for i, s := range book.Pages {
			if d.Unpaged {
				i = 0
			}
			checkMargins(t, i+1, s)
		}
		first := book.Pages[0].Words
		for i, w := range first {
			if w.Text == "Độc" { // the motto ends seven words later
				printedWidth := first[i+7].XMax - w.XMin
				checkRange(t, "the motto's measured width against the printed one",
					timesBold.width(paper.StateMotto, sizeMotto)/printedWidth, .99, 1.01)
			}
			if w.Text == "CỘNG" && first[i+7].YMin != w.YMin {
				t.Error("the nation's name wraps")
			}
		}
	}
}

// checkMargins checks the margins of page n, and the position of its page
// number.
func checkMargins(t *testing.T, n int, s bboxPage) {
	t.Helper()
	const mm = millimetresPerInch / pointsPerInch
	left, right, bottom := s.Width, 0.0, 0.0
	for i, w := range s.Words {
		// The page number is in the top margin, centred over the text.
		if n > 1 && i == 0 {
			middle := (marginLeft + s.Width*mm - marginRight) / 2
			checkRange(t, "middle of the page number, mm", (w.XMin+w.XMax)/2*mm, middle-.5, middle+.5)
			checkRange(t, "foot of the page number, mm", w.YMax*mm, 10, 20)
		}
		left, right, bottom = min(left, w.XMin), max(right, w.XMax), max(bottom, w.YMax)
	}
	most := 35.0
	if n > 1 {
		most = 45 // a page filled by a table starts with text centred in the first column
	}
	checkRange(t, "left margin, mm", left*mm, 29.9, most)
	checkRange(t, "right margin, mm", (s.Width-right)*mm, 14.9, 200)
	checkRange(t, "bottom margin, mm", (s.Height-bottom)*mm, 19.9, 300)
}
