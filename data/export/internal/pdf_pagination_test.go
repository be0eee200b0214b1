package internal_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/pdf"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/seeded"
	"thuky/meeting/slice"
)

func TestFitToPages_ShortDocuments(t *testing.T) {
	t.Parallel()
	m := exporttest.FinishedMeeting()
	short := slices.Concat(paper.KindNamed("invitation").Build(m), paper.KindNamed("follow-ups").Build(m),
		paper.KindNamed("list").Build(m), paper.KindNamed("signin").Build(m))
	for _, country := range []meeting.Language{meeting.Britain, meeting.America} {
		english := exporttest.EnglishMeeting(country)
		for _, d := range slices.Concat(paper.KindNamed("invitation").Build(english),
			paper.KindNamed("signin").Build(english)) {
			d.File += "-" + string(country)
			short = append(short, d)
		}
	}
	for _, d := range short {
		if n := len(export.Pages(d)); n != 1 {
			t.Errorf("%s has %d pages", d.File, n)
		}
	}
	for _, d := range []paper.Document{paper.Minutes(m), paper.Proposal(m)[0]} {
		if pdf.FitToPages(d).Compact {
			t.Errorf("%s is compact, although that saves no page", d.File)
		}
	}
	short = slice.Map(short, pdf.FitToPages)
	dir := exporttest.PrintWithLibreOffice(t, short)
	for _, d := range short {
		if n := len(exporttest.PageBodies(t, d, filepath.Join(dir, d.File+".pdf"))); n != 1 {
			t.Errorf("%s.docx has %d pages", d.File, n)
		}
	}
}

func TestPDF_StrandsNoSignatureOrHeading(t *testing.T) {
	t.Parallel()
	documents := []paper.Document{
		paper.Minutes(exporttest.FinishedMeeting()),
		paper.Minutes(exporttest.EnglishMeeting(meeting.Britain)),
	}
	if *fixture.Long {
		documents = nil
		for _, m := range []*meeting.Meeting{
			exporttest.FinishedMeeting(), exporttest.EnglishMeeting(meeting.Britain),
			exporttest.EnglishMeeting(meeting.America),
		} {
			for _, k := range paper.Kinds() {
				documents = append(documents, k.Build(m)...)
			}
		}
	}
	for _, d := range slice.Map(slices.DeleteFunc(documents, layout.IsBallotSheetOrNamePlate), pdf.FitToPages) {
		pages := exporttest.PageBodies(t, d, exporttest.PDFFile(t, d))
		printed, caption := slice.Map(export.Pages(d), exporttest.WithoutSpaces),
			exporttest.WithoutSpaces(d.SignatureCaption)
		withoutCaption := func(page string) string { return strings.Replace(page, caption, "", 1) }
		if words := slice.Map(printed, withoutCaption); !slices.Equal(words, pages) {
			t.Errorf("the pages of %s are\n%q\nnot\n%q", d.File, words, pages)
		}
		bare := d
		bare.Signatures, bare.Receivers = nil, nil
		closing := len(exporttest.WithoutSpaces(export.Text(d))) - len(exporttest.WithoutSpaces(export.Text(bare)))
		hasCaption := caption != "" && strings.Contains(printed[len(printed)-1], caption)
		if len(pages[len(pages)-1]) <= closing && !hasCaption {
			t.Errorf("%s ends in a page of only %s", d.File, pages[len(pages)-1])
		}
		for _, b := range d.Body {
			h, ok := b.(document.Heading)
			if !ok {
				continue
			}
			endsWithHeading := func(page string) bool {
				return strings.HasSuffix(page, exporttest.WithoutSpaces(h.Text))
			}
			if n := slices.IndexFunc(pages, endsWithHeading); n >= 0 {
				t.Errorf("page %d of %s ends in %q", n+1, d.File, h.Text)
			}
		}
	}
}

func TestFitToPages_IgnoresAnnexes(t *testing.T) {
	t.Parallel()
	compacted := 0
	for lines := 30; lines < 42; lines++ {
		d := exporttest.TypedDocument(strings.Repeat("Text\n", lines))
		want := pdf.FitToPages(d).Compact
		d.Annexes = exporttest.FoundationMinutes().Annexes
		if got := pdf.FitToPages(d); got.Compact != want || len(got.Annexes) != 2 {
			t.Errorf("%d lines: Compact is %t with %d annexes, and %t without", lines, got.Compact, len(got.Annexes),
				want)
		}
		if want {
			compacted++
		}
	}
	if compacted == 0 {
		t.Error("no document was made compact")
	}
}

func TestPDF_KeepsClosingWithEndOfBody(t *testing.T) {
	t.Parallel()
	documents, together := exporttest.ClosingCases()
	for _, d := range documents {
		exporttest.CheckClosing(t, d, pdfPageTexts(t, d), together[d.File])
	}
}

// pdfPageTexts returns the text of each page of d. With -long, it extracts the
// text from a real PDF.
func pdfPageTexts(t *testing.T, d paper.Document) []string {
	t.Helper()
	if *fixture.Long {
		return strings.Split(strings.TrimRight(exporttest.PDFToText(t, "-raw", exporttest.PDFFile(t, d)), "\f"), "\f")
	}
	return pdf.PageTexts(d)
}

func TestPDF_LastPageIsNotEmpty(t *testing.T) {
	t.Parallel()
	documents := exporttest.EnglishDocuments()
	for _, p := range paper.Kinds() {
		documents = append(documents, p.Build(exporttest.FinishedMeeting())...)
	}
	for _, d := range seeded.Sample(documents) {
		var pages []string
		for part := range strings.SplitSeq(string(exporttest.UncompressedPDF(t, d)), "endstream") {
			if text := strings.TrimSpace(exporttest.ExtractPDFText([]byte(part))); text != "" {
				pages = append(pages, text)
			}
		}
		if last := pages[len(pages)-1]; len([]rune(last)) < 12 {
			t.Errorf("%s: the last of %d pages says %q", d.File, len(pages), last)
		}
	}
}

func TestPDF_KeepsRelatedBlocksTogether(t *testing.T) {
	t.Parallel()
	d, together := exporttest.PaginationCases()
	var pages []string
	for p := range strings.SplitSeq(string(exporttest.UncompressedPDF(t, d)), "endstream") {
		pages = append(pages, exporttest.ExtractPDFText([]byte(p)))
	}
	exporttest.CheckOnSamePage(t, pages, together)
	// A table repeats its header on each page that it continues on.
	for _, p := range pages {
		for n := 22; n <= 36; n++ {
			if strings.Contains(p, fmt.Sprintf("[%dl9]", n)) && !strings.Contains(p, fmt.Sprintf("[%dk]", n)) {
				t.Errorf("after %d lines, a table continues without its header", n)
			}
		}
	}
}

// In vote-count minutes that are filled in by hand, the whole conclusion is on
// the page with the signatures.
func TestPDF_BlankCountKeepsConclusionWithSignatures(t *testing.T) {
	t.Parallel()
	seen := 0
	for _, d := range exporttest.DemoDocuments() {
		if !strings.HasPrefix(d.File, "bien-ban-kiem-phieu-de-trong") {
			continue
		}
		seen++
		pages := pdfPageTexts(t, d)
		for _, what := range []string{"Kết luận", "Bằng phiếu", "Việc kiểm phiếu kết thúc", "TỔ TRƯỞNG"} {
			if !strings.Contains(pages[len(pages)-1], what) {
				t.Errorf("%s: not on the last page of %d: %s", d.File, len(pages), what)
			}
		}
	}
	if seen == 0 {
		t.Error("the demo has no blank vote-count minutes")
	}
}

func TestAnnexes_LeaveNoPageEmpty(t *testing.T) {
	t.Parallel()
	for lines := range 12 {
		for rows := 28; rows < 42; rows++ {
			body := exporttest.TypedBlocks(2, strings.Repeat("Text\n", lines)+strings.Repeat("| Row |\n", rows))
			d := paper.Document{
				Lang: lang.English, Body: body, Annexes: []document.Annex{{Title: "A", Body: body}, {Title: "B"}},
			}
			if slices.Contains(pdf.PageTexts(d), "") {
				t.Errorf("%d lines and %d rows leave a page empty", lines, rows)
			}
		}
	}
}

func TestPDF_PrintsAwkwardTablesInFull(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	for _, d := range exporttest.AwkwardTables() {
		exporttest.CheckAllWordsPrinted(t, d, exporttest.PDFFile(t, d))
	}
}

func TestPDF_StartsTallRowBelowItsHeader(t *testing.T) {
	t.Parallel()
	d := exporttest.TypedDocument("Before\n| Header |\n|---|\n| " + exporttest.NumberedWords("a", 1500, " "))
	if first := pdf.PageTexts(d)[0]; !strings.HasPrefix(first, "Before Header a0x") {
		t.Errorf("the first page is %.80q", first)
	}
}
