package internal_test

import (
	"math"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/data/archive"
	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/pdf"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
)

// storedDocument returns the first document of the given type for a meeting in testdata/pages.
// Models held those meetings, and their people and words are made up.
func storedDocument(t *testing.T, record, documentKind string) paper.Document {
	t.Helper()
	stored, err := archive.ReadFile(filepath.Join("..", "testdata", "pages", record+".jsonl"))
	fixture.Must(t, err)
	m, err := meeting.Fold(stored.Events)
	fixture.Must(t, err)

	kinds := paper.Kinds()
	return kinds[slices.IndexFunc(kinds, func(k paper.Kind) bool { return k.Name == documentKind })].Build(m)[0]
}

func TestDossier_HasUsualWording(t *testing.T) {
	t.Parallel()
	for documentKind, want := range map[string]string{
		"count": "Đồng ý\tKhông đồng ý", "proposal": "có mặt 13/13 đơn vị", "invitation": "Chủ trì: ",
	} {
		if got := export.Text(storedDocument(t, "conference", documentKind)); !strings.Contains(got, want) {
			t.Errorf("the %s lacks %q:\n%s", documentKind, want, got)
		}
	}
}

func TestDossier_SignatureOmitsPostInItsHeading(t *testing.T) {
	t.Parallel()
	signatures := storedDocument(t, "conference", "pledge").Signatures
	if head := signatures[len(signatures)-1]; head.Office != "TRƯỞNG CỤM" || head.Hint != "Chánh Văn phòng Bộ" {
		t.Errorf("the head signs as %+v", head)
	}
}

func TestDossier_ReferenceToAnnexStaysOnFirstPage(t *testing.T) {
	t.Parallel()
	first := export.Pages(storedDocument(t, "conference", "minutes"))[0]
	if !strings.Contains(exporttest.WithoutSpaces(first), exporttest.WithoutSpaces("Có phụ lục")) {
		t.Errorf("the first page ends early:\n%s", first)
	}
}

func TestDossier_NamesGetUnusedWidth(t *testing.T) {
	t.Parallel()
	file := exporttest.PDFFile(t, pdf.FitToPages(storedDocument(t, "conference", "delegates")))
	if got := exporttest.PDFToText(t, "-layout", file); !strings.Contains(got, "Cục Công nghệ thông tin") {
		t.Errorf("a name wraps:\n%s", got)
	}
}

func TestDossier_TitleBreaksAtPauseInEveryFormat(t *testing.T) {
	t.Parallel()
	d := storedDocument(t, "conference", "conclusions")
	number := func(pattern, text string) float64 {
		return exporttest.Must(strconv.ParseFloat(regexp.MustCompile(pattern).FindStringSubmatch(text)[1], 64))
	}

	indent := number(`<w:ind w:left="(\d+)".*Kết luận của`, string(exporttest.DOCXPartData(t, d, "word/document.xml")))
	inWord := layout.MMToPoints(layout.PageOf(d).TextWidth()) - 2*indent/layout.TwipsPerPoint
	inHTML := number(`max-width: (\d+)pt.*Kết luận của`, exporttest.RenderHTML(t, d))
	if math.Abs(inWord-inHTML) > 1 {
		t.Errorf("the title is %g points wide in Word, and %g in HTML", inWord, inHTML)
	}

	printed := exporttest.PDFToText(t, "-layout", exporttest.PDFFile(t, d))
	if !regexp.MustCompile(`Kết luận của.*(thi đua,|khen thưởng)\n`).MatchString(printed) {
		t.Errorf("the title does not break at a pause:\n%s", printed)
	}
}
