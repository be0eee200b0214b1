package export

import (
	"bytes"
	"encoding/xml"
	"errors"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf16"

	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// uncompressedPDF renders a Document as a PDF with uncompressed pages.
var uncompressedPDF = cacheRendering(func(d paper.Document) ([]byte, error) {
	p := newPDFRenderer(d)
	p.canvas.SetCompression(false)
	p.render()
	var b bytes.Buffer
	err := p.canvas.Output(&b)
	return b.Bytes(), err
})

// textOperation matches an operation that draws text, and captures its position
// and content.
var textOperation = regexp.MustCompile(`(?s)BT ([0-9.-]+) ([0-9.-]+) Td \(((?:\\.|[^\\()])*)\) Tj ET`)

var escapeSequence = regexp.MustCompile(`(?s)\\(.)`)

// extractPDFText returns all text in an uncompressed PDF, in drawing order.
func extractPDFText(file []byte) string {
	var text strings.Builder
	for _, m := range textOperation.FindAllSubmatch(file, -1) {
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
	for _, s := range []string{
		"", "Hội nghị", "a & b < c > d \"e\" 'f' (g) \\h", "\x00\x01\xff\xfe", "dòng 1\ndòng 2\r\n\n\ttab\u2028",
		"  giữ   khoảng trắng  ",
		"\u202eđảo", "😀", "☐ đồng ý ☑ không☒", "Ho\u0301a", strings.Repeat("CỤM ", 300), strings.Repeat("Ư", 2000),
		strings.Repeat("dài ", 1000),
		strings.Repeat("\n", 200), "số\u00a01", "-", strings.Repeat("☐", 300),
	} {
		f.Add(s, len(s)%9)
	}
	f.Fuzz(func(t *testing.T, s string, n int) {
		if len(s) > 20_000 {
			t.Skip("a page or two is enough")
		}
		d := documentFilledWith(s, n)
		if err := CheckGlyphs(d); err != nil {
			var glyphs *GlyphError
			if !errors.As(err, &glyphs) || len(glyphs.Missing) == 0 {
				t.Fatalf("CheckGlyphs = %v, want a GlyphError with characters", err)
			}
			if strings.Contains(glyphs.Sentence()[lang.Vietnamese], "%!") {
				t.Fatalf("%v", err)
			}
		}
		if !inMainFont(cleanText(s)) { // FuzzPDFFallback checks the text
			uncompressedPDF(t, d)
			return
		}
		// A row that splits across pages reorders its words, so compare the
		// characters in any order.
		// Tick boxes are not in the main font; TestPDF_PrintsAnyText checks them.
		want := strings.NewReplacer("☐", "", "☑", "", "☒", "").Replace(withoutSpaces(Text(d)))
		if r, lacks := firstMissingRune(extractPDFText(uncompressedPDF(t, d)), want); lacks {
			t.Fatalf("%q of %q is not on the pages", r, s)
		}
	})
}

func TestPDF_SplitsRowTallerThanPage(t *testing.T) {
	t.Parallel()
	long := strings.TrimSpace(strings.Repeat("một đoạn dài trong ô ", 600))
	d := paper.Document{Body: []paper.Block{paper.Table{
		Columns: []paper.Column{{Title: "A", Width: 1}, {Title: "B", Width: 1}},
		Rows:    [][]string{{"1", "2"}, {long, "ngắn"}, {"3", "4"}},
	}}}
	file := uncompressedPDF(t, d)
	if r, lacks := firstMissingRune(extractPDFText(file), withoutSpaces(Text(d))); lacks {
		t.Errorf("%q is lacking", r)
	}
	low := mmToPoints(marginBottom)
	for _, m := range textOperation.FindAllSubmatch(file, -1) {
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
		d := sampleProposal()
		d.Body = append(make([]paper.Block, 0, n+1), d.Body...)
		for range n {
			d.Body = append(d.Body, paper.Text("Một dòng."))
		}
		d.Body = append(d.Body, paper.Text("KẾT."))
		for _, text := range pdfPageTexts(t, d) {
			if strings.Contains(text, "Bạch") != strings.Contains(text, "KẾT.") {
				t.Fatalf("after %d lines the signature is alone on its page", n)
			}
		}
	}
}

func TestPDF_PageBreaksAndCutLines(t *testing.T) {
	t.Parallel()
	count := func(body ...paper.Block) int {
		return bytes.Count(uncompressedPDF(t, paper.Document{Body: body}), []byte("/Type /Page\n"))
	}
	if got := count(paper.Break{}, paper.Text("a"), paper.Break{}, paper.Break{}, paper.Text("b")); got != 2 {
		t.Errorf("%d pages", got)
	}
	if file := uncompressedPDF(t, sampleBallots()); !bytes.Contains(file, []byte("[4.00 3.00] 0.00 d")) {
		t.Error("no line to cut along")
	}
}

func TestPDF_HonoursRowHeight(t *testing.T) {
	t.Parallel()
	low := paper.Table{Columns: []paper.Column{{Title: "A"}}, Rows: [][]string{{"1"}}}
	tall := low
	tall.Tall = 4
	height := func(table paper.Table) float64 {
		p := newPDFRenderer(paper.Document{})
		p.addTable(table, false)
		p.flow.flush()
		return p.flow.y
	}
	checkRange(t, "room for three more lines, points", height(tall)-height(low), 3*sizeTable, 3*sizeTable*1.2)
}

func TestPDFFace_WidthsMatchFpdf(t *testing.T) {
	t.Parallel()
	p := newPDFRenderer(paper.Document{})
	for _, f := range pdfFaces() {
		p.canvas.setFont(f, 10)
		for r := ' '; r < 0x2200; r++ {
			if f.hasGlyph(r) && f.widths[r] > 0 && int(f.widths[r]) != p.canvas.GetStringSymbolWidth(string(r)) {
				t.Errorf("%q in %q is %d wide, for fpdf %d", r, f.name, f.widths[r],
					p.canvas.GetStringSymbolWidth(string(r)))
			}
			if f.hasGlyph(r) != pdfFaces()[0].hasGlyph(r) {
				t.Errorf("%q is not in every face", r)
			}
		}
	}
}

// The font has Hebrew letters, but they would be printed from left to right.
func TestCheckGlyphs_ReportsRightToLeftText(t *testing.T) {
	t.Parallel()
	err := CheckGlyphs(paper.Document{File: "a", Body: []paper.Block{paper.Text("Vụ שלום")}})
	var glyphs *GlyphError
	if !errors.As(err, &glyphs) || len(glyphs.Missing) != 4 {
		t.Errorf("%v", err)
	}
}

func TestPDF_LetterheadColumnsDoNotTouch(t *testing.T) {
	t.Parallel()
	for times := 1; times < 6; times++ {
		agency := strings.TrimSpace(strings.Repeat("BỘ NÔNG NGHIỆP VÀ PHÁT TRIỂN NÔNG THÔN ", times))
		d := paper.Document{Letterhead: paper.Letterhead{Superior: agency, Agency: agency}}
		var book struct {
			Pages []bboxPage `xml:"body>doc>page"`
		}
		if err := xml.Unmarshal([]byte(pdftotext(t, "-bbox-layout", pdfFile(t, d))), &book); err != nil {
			t.Fatal(err)
		}
		nation := slices.IndexFunc(book.Pages[0].Words, func(w bboxWord) bool { return w.Text == "CỘNG" })
		for _, w := range book.Pages[0].Words {
			gap := book.Pages[0].Words[nation].XMin - w.XMax
			if w.XMin < mmToPoints(marginLeft+60) && gap < 2*columnPadding {
				t.Errorf("%d times: %q is %.1f points from the nation's name", times, w.Text, gap)
			}
		}
	}
}

// The bullets that Word pastes become ordinary bullets, and need no
// placeholder.
func TestCleanText_ConvertsWordBullets(t *testing.T) {
	t.Parallel()
	d := paper.Document{
		File: "ghi-chu", Body: []paper.Block{paper.Text("\uf0b7 Hoàn thành trong quý I"), paper.Text("\uf0a7 Mở lớp")},
	}
	if err := CheckGlyphs(d); err != nil {
		t.Error(err)
	}
	if got := Text(d); got != "• Hoàn thành trong quý I\n• Mở lớp" {
		t.Errorf("%q", got)
	}
}

// peakHeapGrowthMB returns the largest growth of the heap, in megabytes, while
// do runs. It samples every few milliseconds.
func peakHeapGrowthMB(do func()) float64 {
	runtime.GC()
	base, most := heapInUse(), uint64(0)
	stop, stopped := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(stopped)
		for {
			select {
			case <-stop:
				return
			case <-time.After(2 * time.Millisecond):
				most = max(most, heapInUse())
			}
		}
	}()
	do()
	close(stop)
	<-stopped
	return (float64(max(most, base)) - float64(base)) / (1 << 20)
}

func parseFloat(t testing.TB, b []byte) float64 {
	t.Helper()
	return numberAttr(t, &xmlElement{name: "Td", attrs: map[string]string{"y": string(b)}}, "y")
}

// A row that is nearly as tall as the page must not leave the table header
// alone at the bottom of a page.
func TestPDF_KeepsTableHeaderWithFirstRow(t *testing.T) {
	t.Parallel()
	long := strings.TrimSpace(strings.Repeat("Trung tâm Ứng dụng ", 90))
	for lines := range 40 {
		d := paper.Document{Heading: "BẢNG ĐIỂM", Subject: []string{"Năm 2020"}}
		for range lines {
			d.Body = append(d.Body, paper.Text("Một dòng:"))
		}
		d.Body = append(d.Body, paper.Table{
			Columns: []paper.Column{{Title: "STT", Width: 1}, {Title: "ĐƠN-VỊ", Width: 2}},
			Rows:    [][]string{{"1", long}, {"2", long}, {"3", long}},
		})
		for i, page := range pdfPageTexts(t, d) {
			if strings.HasSuffix(strings.TrimSpace(page), "ĐƠN-VỊ") {
				t.Errorf("%d lines above: page %d ends with the head", lines, i+1)
			}
		}
	}
}
