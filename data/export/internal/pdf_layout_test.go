package internal_test

import (
	"bytes"
	"encoding/xml"
	"errors"
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/seeded"
)

// firstMissingRune returns the first character that occurs more often in want
// than in got.
func firstMissingRune(got, want string) (rune, bool) {
	count := map[rune]int{}
	for _, r := range got {
		count[r]++
	}
	for _, r := range want {
		count[r]--
		if count[r] < 0 {
			return r, true
		}
	}
	return 0, false
}

func FuzzPDF(f *testing.F) {
	for _, s := range seeded.Sample([]string{
		"", "Hội nghị", "a & b < c > d \"e\" 'f' (g) \\h", "\x00\x01\xff\xfe", "dòng 1\ndòng 2\r\n\n\ttab\u2028",
		"  giữ   khoảng trắng  ",
		"\u202eđảo", "😀", "☐ đồng ý ☑ không☒", "Ho\u0301a", strings.Repeat("CỤM ", 300), strings.Repeat("Ư", 2000),
		strings.Repeat("dài ", 1000),
		strings.Repeat("\n", 200), "số\u00a01", "-", strings.Repeat("☐", 300),
	}) {
		f.Add(s, len(s)%9)
	}
	f.Fuzz(func(t *testing.T, s string, n int) {
		if len(s) > 20_000 {
			t.Skip("a page or two is enough")
		}
		d := exporttest.DocumentFilledWith(s, n)
		if err := export.CheckGlyphs(d); err != nil {
			var glyphs *export.GlyphError
			if !errors.As(err, &glyphs) || len(glyphs.Missing) == 0 {
				t.Fatalf("CheckGlyphs = %v, want a GlyphError with characters", err)
			}
			if strings.Contains(glyphs.Sentence()[lang.Vietnamese], "%!") {
				t.Fatalf("%v", err)
			}
		}
		if !typeface.InMainFont(typeface.CleanText(s)) { // FuzzPDFFallback checks the text
			exporttest.UncompressedPDF(t, d)
			return
		}
		// A row that splits across pages reorders its words, so compare the
		// characters in any order.
		// Tick boxes are not in the main font; TestPDF_PrintsAnyText checks them.
		want := strings.NewReplacer("☐", "", "☑", "", "☒", "").Replace(exporttest.WithoutSpaces(export.Text(d)))
		if r, lacks := firstMissingRune(exporttest.ExtractPDFText(exporttest.UncompressedPDF(t, d)), want); lacks {
			t.Fatalf("%q of %q is not on the pages", r, s)
		}
	})
}

func TestPDF_SplitsRowTallerThanPage(t *testing.T) {
	t.Parallel()
	long := strings.TrimSpace(strings.Repeat("một đoạn dài trong ô ", 600))
	d := paper.Document{Body: []document.Block{document.Table{
		Columns: []document.Column{{Title: "A", Width: 1}, {Title: "B", Width: 1}},
		Rows:    [][]string{{"1", "2"}, {long, "ngắn"}, {"3", "4"}},
	}}}
	file := exporttest.UncompressedPDF(t, d)
	if r, lacks := firstMissingRune(exporttest.ExtractPDFText(file), exporttest.WithoutSpaces(export.Text(d))); lacks {
		t.Errorf("%q is lacking", r)
	}
	low := layout.MMToPoints(exporttest.DecreePage.Bottom)
	for _, m := range exporttest.TextOperation.FindAllSubmatch(file, -1) {
		if y := parseFloat(t, m[2]); y < low {
			t.Errorf("text is only %.1f points above the edge", y)
		}
	}
	if pages := bytes.Count(file, []byte("/Type /Page\n")); pages < 3 {
		t.Errorf("%d pages", pages)
	}
}

func TestPDF_KeepsSignatureWithLastLine(t *testing.T) {
	t.Parallel()
	// However long the text is, the signatures share a page with its last line.
	for n := 20; n < 45; n++ { // a page holds about thirty lines
		d := exporttest.SampleProposal()
		d.Body = append(make([]document.Block, 0, n+1), d.Body...)
		for range n {
			d.Body = append(d.Body, document.Text("Một dòng."))
		}
		d.Body = append(d.Body, document.Text("KẾT."))
		for _, text := range pdfPageTexts(t, d) {
			if strings.Contains(text, "Bạch") != strings.Contains(text, "KẾT.") {
				t.Fatalf("after %d lines the signature is alone on its page", n)
			}
		}
	}
}

func TestPDF_PageBreaksAndCutLines(t *testing.T) {
	t.Parallel()
	count := func(body ...document.Block) int {
		return bytes.Count(exporttest.UncompressedPDF(t, paper.Document{Body: body}), []byte("/Type /Page\n"))
	}
	if got := count(document.Break{}, document.Text("a"), document.Break{}, document.Break{},
		document.Text("b")); got != 2 {
		t.Errorf("%d pages", got)
	}
	if file := exporttest.UncompressedPDF(t, exporttest.SampleBallots()); !bytes.Contains(file,
		[]byte("[4.00 3.00] 0.00 d")) {
		t.Error("no line to cut along")
	}
}

func TestPDF_LetterheadColumnsDoNotTouch(t *testing.T) {
	t.Parallel()
	for times := 1; times < 6; times++ {
		agency := strings.TrimSpace(strings.Repeat("BỘ NÔNG NGHIỆP VÀ PHÁT TRIỂN NÔNG THÔN ", times))
		d := paper.Document{Letterhead: document.Letterhead{Superior: agency, Agency: agency}}
		var book struct {
			Pages []exporttest.PrintedPage `xml:"body>doc>page"`
		}
		if err := xml.Unmarshal([]byte(exporttest.PDFToText(t, "-bbox-layout", exporttest.PDFFile(t, d))),
			&book); err != nil {
			t.Fatal(err)
		}
		nation := slices.IndexFunc(book.Pages[0].Words, func(w exporttest.PrintedWord) bool { return w.Text == "CỘNG" })
		for _, w := range book.Pages[0].Words {
			gap := book.Pages[0].Words[nation].XMin - w.XMax
			if w.XMin < layout.MMToPoints(exporttest.DecreePage.Left+60) && gap < 8 {
				t.Errorf("%d times: %q is %.1f points from the nation's name", times, w.Text, gap)
			}
		}
	}
}

func parseFloat(t testing.TB, b []byte) float64 {
	t.Helper()
	return exporttest.NumberAttr(t, &exporttest.XMLElement{Name: "Td", Attrs: map[string]string{"y": string(b)}}, "y")
}

// A row that is nearly as tall as the page must not leave the table header
// alone at the bottom of a page.
func TestPDF_KeepsTableHeaderWithFirstRow(t *testing.T) {
	t.Parallel()
	long := strings.TrimSpace(strings.Repeat("Trung tâm Ứng dụng ", 90))
	for lines := range 40 {
		d := paper.Document{Heading: "BẢNG ĐIỂM", Subject: []string{"Năm 2020"}}
		for range lines {
			d.Body = append(d.Body, document.Text("Một dòng:"))
		}
		d.Body = append(d.Body, document.Table{
			Columns: []document.Column{{Title: "STT", Width: 1}, {Title: "ĐƠN-VỊ", Width: 2}},
			Rows:    [][]string{{"1", long}, {"2", long}, {"3", long}},
		})
		for i, page := range pdfPageTexts(t, d) {
			if strings.HasSuffix(strings.TrimSpace(page), "ĐƠN-VỊ") {
				t.Errorf("%d lines above: page %d ends with the head", lines, i+1)
			}
		}
	}
}

// Each plate takes one page, and no text is too close to the fold or to an
// edge.
func TestPDF_NamePlateClearsFoldAndEdges(t *testing.T) {
	t.Parallel()
	d := paper.Document{File: "bien-ten", Lang: lang.Vietnamese, Unpaged: true, Body: []document.Block{
		document.Plate{Name: "Bà Nguyễn Thị Hồng Hạnh", Below: "Sở Nội vụ"},
		document.Plate{Name: "Vụ Các vấn đề chung về xây dựng pháp luật"},
	}}
	var book struct {
		Pages []exporttest.PrintedPage `xml:"body>doc>page"`
	}
	if err := xml.Unmarshal([]byte(exporttest.PDFToText(t, "-bbox-layout", exporttest.PDFFile(t, d))),
		&book); err != nil {
		t.Fatal(err)
	}
	if len(book.Pages) != len(d.Body) {
		t.Errorf("%d pages", len(book.Pages))
	}
	for _, page := range book.Pages {
		left, fold, edge := 0, page.Width/2, layout.MMToPoints(document.SheetEdge)-1
		for _, w := range page.Words {
			nearEdge := w.XMin < edge || w.XMax > page.Width-edge || w.YMin < edge || w.YMax > page.Height-edge
			nearFold := w.XMin < fold+edge && w.XMax > fold-edge
			if nearEdge || nearFold {
				t.Errorf("%+v", w)
			}
			if w.XMax < fold {
				left++
			}
		}
		if left == 0 || left*2 != len(page.Words) {
			t.Errorf("%d words on the left, %d in all", left, len(page.Words))
		}
	}
}
