package export_test

import (
	"encoding/xml"
	"errors"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/slice"
)

// withPageText returns d with a header and a footer that both wrap. Each of their
// words starts with "Zh" or "Zf".
func withPageText(d paper.Document) paper.Document {
	d.PageHeader = []string{"Zh<&>", exporttest.NumberedWords("Zh", 50, " ")}
	d.PageFooter = []string{exporttest.NumberedWords("Zf", 50, " "), "Zf{nb}%s"}
	return d
}

func pageTextSamples() []paper.Document {
	return slice.Map([]paper.Document{
		exporttest.LongMinutes(3),
		paper.Minutes(exporttest.EnglishMeeting(meeting.Britain)),
	},
		func(d paper.Document) paper.Document {
			d.File = "page-text-" + d.Lang.String()
			return withPageText(d)
		})
}

// checkPageTextPrinted checks that every page of a PDF of d has the whole header
// above its body and the whole footer below it, and that it keeps its number.
func checkPageTextPrinted(t *testing.T, d paper.Document, file string) {
	t.Helper()
	var book struct {
		Pages []exporttest.PrintedPage `xml:"body>doc>page"`
	}
	if err := xml.Unmarshal([]byte(exporttest.PDFToText(t, "-bbox-layout", file)), &book); err != nil ||
		len(book.Pages) < 2 {
		t.Fatalf("%s has %d pages: %v", d.File, len(book.Pages), err)
	}
	for i, page := range book.Pages {
		var header, footer, outside []string
		top, bottom := page.Height, 0.0 // of the header and footer together
		bodyTop, bodyBottom := 0.0, page.Height
		for _, w := range page.Words {
			switch {
			case strings.HasPrefix(w.Text, "Zh"):
				header, top, bodyTop = append(header, w.Text), min(top, w.YMin), max(bodyTop, w.YMax)
			case strings.HasPrefix(w.Text, "Zf"):
				footer, bottom, bodyBottom = append(footer, w.Text), max(bottom, w.YMax), min(bodyBottom, w.YMin)
			}
		}
		for _, w := range page.Words {
			switch middle := (w.YMin + w.YMax) / 2; {
			case middle < top || middle > bottom:
				outside = append(outside, w.Text)
			case !strings.HasPrefix(w.Text, "Z") && (w.YMin < bodyTop || w.YMax > bodyBottom):
				t.Errorf("%s, page %d: %q overlaps the header or footer", d.File, i+1, w.Text)
			}
		}
		want := strings.Join(slices.Concat(d.PageHeader, d.PageFooter), " ")
		if got := slices.Concat(header, footer); !slices.Equal(got, strings.Fields(want)) {
			t.Errorf("%s, page %d has the header and footer %q", d.File, i+1, got)
		}
		if numbered := i > 0 || d.Lang == lang.English; slices.Contains(outside, strconv.Itoa(i+1)) != numbered {
			t.Errorf("%s, page %d has %q in its margins", d.File, i+1, outside)
		}
	}
}

func TestPDF_PrintsPageTextOnEveryPage(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	for _, d := range pageTextSamples() {
		checkPageTextPrinted(t, d, exporttest.PDFFile(t, d))
	}
}

func TestDOCX_PrintsPageTextOnEveryPage(t *testing.T) {
	t.Parallel()
	for _, d := range pageTextSamples() {
		exporttest.CheckDOCXStrictly(t, d.File, exporttest.DOCXParts(t, d))
	}
	dir := exporttest.PrintWithLibreOffice(t, pageTextSamples())
	for _, d := range pageTextSamples() {
		checkPageTextPrinted(t, d, filepath.Join(dir, d.File+".pdf"))
	}
}

func TestHTML_HasPageText(t *testing.T) {
	t.Parallel()
	page := exporttest.RenderHTML(t, withPageText(exporttest.SampleMinutes()))
	for _, want := range []string{
		"<article>\n" + `<header class="page-text"><p>Zh&lt;&amp;&gt;<br>Zh`, "<br>Zf{nb}%s</p>\n</footer>\n</article>",
		"table-footer-group",
	} {
		if !strings.Contains(page, want) {
			t.Errorf("the page lacks %q", want)
		}
	}
}

func TestPageText_LeavesBallotPapersAndNamePlatesUnchanged(t *testing.T) {
	t.Parallel()
	m := exporttest.FinishedMeeting()
	for _, d := range slices.Concat(paper.Ballots(m)[:1], paper.KindNamed("name-plates").Build(m),
		[]paper.Document{exporttest.NoteDocument("A")}) {
		headed := withPageText(d)
		sameParts := slices.EqualFunc(exporttest.DOCXParts(t, d), exporttest.DOCXParts(t, headed),
			func(a, b exporttest.ArchivePart) bool {
				return slices.Equal(a.Data, b.Data)
			})
		samePDF := slices.Equal(exporttest.RenderPDF(t, d), exporttest.RenderPDF(t, headed))
		if !sameParts || !samePDF || exporttest.RenderHTML(t, d) != exporttest.RenderHTML(t, headed) {
			t.Errorf("%s changes", d.File)
		}
	}
}

func TestPageText_IsRefusedOnlyIfItFillsThePage(t *testing.T) {
	t.Parallel()
	// The longest text that a meeting allows, in words that waste half of each line.
	word := strings.Repeat("王", 32)
	d := paper.Document{Landscape: true, PageHeader: []string{"a", "b", "c", strings.Repeat(word+" ", 9)}}
	d.PageFooter = d.PageHeader
	if err := export.PDF(io.Discard, d); err != nil {
		t.Error(err)
	}
	warning, ok := errors.AsType[*export.GlyphError](export.CheckGlyphs(d))
	if !ok || !strings.Contains(warning.Error(), "in the page header or footer") {
		t.Errorf("the warning about placeholders is %v", warning)
	}
	d.PageFooter = slices.Repeat([]string{"a"}, 60)
	if err := export.PDF(io.Discard, d); !errors.Is(err, export.ErrBlock) {
		t.Errorf("a footer of 60 lines gives %v", err)
	}
}
