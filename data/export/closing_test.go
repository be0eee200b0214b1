package export

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/meeting/paper"
)

func TestFormatRecipients_PunctuatesPerDecree30(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ in, want []string }{
		{[]string{"Như trên", "Các đơn vị;", "Lưu: VT"}, []string{"- Như trên;", "- Các đơn vị;", "- Lưu: VT."}},
		{[]string{"Lưu: VT, …"}, []string{"- Lưu: VT, …"}},
		{[]string{"Lưu: VT, HS."}, []string{"- Lưu: VT, HS."}},
		{nil, []string{}},
	} {
		if got := vietnamese.formatRecipients(c.in); !slices.Equal(got, c.want) {
			t.Errorf("%q is %q, want %q", c.in, got, c.want)
		}
	}
}

func TestSignatureRows_AtMostThreePerRow(t *testing.T) {
	t.Parallel()
	for n, want := range map[int]string{0: "", 1: "1", 2: "2", 3: "3", 4: "2 2", 5: "3 2", 7: "3 2 2", 9: "3 3 3"} {
		var got []string
		for _, row := range paper.SignatureRows(make([]paper.Signature, n)) {
			got = append(got, string(rune('0'+len(row))))
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%d signatures form rows of %q, want %q", n, got, want)
		}
	}
}

func TestDOCX_RecipientPositionDependsOnSignatureCount(t *testing.T) {
	t.Parallel()
	before := func(d paper.Document) bool {
		text := textContent(parseDOCXPart(t, d, "word/document.xml"))
		return strings.Index(text, vietnamese.recipientsHeading) < strings.Index(text, "(Ký, ghi rõ họ tên)")
	}
	if before(sampleMinutes()) || !before(sampleProposal()) {
		t.Error("the recipients are in the wrong position")
	}
}

func TestNarrowestWidth_KeepsLineCount(t *testing.T) {
	t.Parallel()
	const s = "BAN TỔ CHỨC HỘI NGHỊ TỔNG KẾT CỤM THI ĐUA SỐ 1"
	lines, widest := timesBold.measureWrapped(s, 12, 195)
	if lines != 2 {
		t.Fatalf("%d lines", lines)
	}
	narrow := timesBold.narrowestWidthForSameLineCount(s, 12, 195)
	if n, w := timesBold.measureWrapped(s, 12, narrow+.01); n != 2 || w > widest {
		t.Errorf("balanced, it is %d lines of %.1f points; %.1f before", n, w, widest)
	}
	// A word that is wider than the column counts as exactly the column's
	// width.
	if got := timesBold.narrowestWidthForSameLineCount(strings.Repeat("Ư", 100), 14, 200); got > 200 {
		t.Errorf("a long word is %.1f points wide", got)
	}
}

// closingCases returns documents of increasing length, so that some of them
// just fill their last page. Some have text, several signatures and recipients.
// The others have wide tables with tall rows. together maps each file name to
// strings that must share a page.
func closingCases() (documents []paper.Document, together map[string][]string) {
	together = map[string][]string{}
	signed := []paper.Signature{
		{Office: "THƯ KÝ", Hint: "(Ký)"}, {Office: "CHỦ TỌA", Hint: "(Ký)", Name: "Bạch Quốc An"},
	}
	for n := 15; n <= 32; n++ {
		d := paper.Document{
			File:       fmt.Sprint("bien-ban-", n),
			Heading:    "BIÊN BẢN",
			Signatures: signed,
			Receivers:  []string{"Như trên", "Lưu: VT"},
		}
		for range n {
			d.Body = append(d.Body, paper.Text("Một dòng."))
		}
		d.Body = append(d.Body, paper.Text("KẾT."))
		documents, together[d.File] = append(documents, d), []string{"KẾT.", "CHỦ TỌA", "Bạch", "Lưu: VT"}
	}
	for n := 1; n <= 20; n++ {
		t := paper.Table{Columns: make([]paper.Column, 9), Tall: 2}
		for i := range n {
			t.Rows = append(t.Rows, append([]string{fmt.Sprintf("[%d]", i+1)}, make([]string, 8)...))
		}
		d := paper.Document{
			File:       fmt.Sprint("bang-diem-", n),
			Landscape:  true,
			Letterhead: sampleProposal().Letterhead,
			Heading:    "BẢNG ĐIỂM",
			Subject:    []string{"Năm 2020"},
			Body:       []paper.Block{t},
			Signatures: signed,
		}
		documents, together[d.File] = append(documents, d), []string{
			fmt.Sprintf("[%d]", max(n-1, 1)), fmt.Sprintf("[%d]", n), "CHỦ TỌA", "Bạch",
		}
		if n > 2 && n < 10 { // an empty table for guests must not separate the signatures from the rows
			withGuests, spare := d, paper.Table{
				Caption: "Khách", Columns: make([]paper.Column, 2), Rows: [][]string{{"1", ""}},
			}
			withGuests.File, withGuests.Body = fmt.Sprint("diem-danh-", n), []paper.Block{t, spare}
			documents = append(documents, withGuests)
			together[withGuests.File] = append(slices.Clone(together[d.File]), "Khách")
		}
		if n > 2 && n < 10 { // nor must a final sentence
			withSentence := d
			withSentence.File, withSentence.Body = fmt.Sprint("thong-bao-", n), []paper.Block{t, paper.Text("KẾT.")}
			documents = append(documents, withSentence)
			together[withSentence.File] = append(slices.Clone(together[d.File]), "KẾT.")
		}
	}
	return documents, together
}

// checkClosing checks that the strings in together share a page, and that the
// first page of a table has more than a letterhead.
func checkClosing(t *testing.T, d paper.Document, pages, together []string) {
	t.Helper()
	checkOnSamePage(t, pages, [][]string{together})
	hasContent := strings.Contains(pages[0], "[1]") && strings.Contains(pages[0], "Năm 2020")
	if d.Landscape && !hasContent {
		t.Errorf("%s: its first page has not even a row", d.File)
	}
}

func TestPDF_KeepsClosingWithEndOfBody(t *testing.T) {
	t.Parallel()
	documents, together := closingCases()
	for _, d := range documents {
		checkClosing(t, d, pdfPageTexts(t, d), together[d.File])
	}
}

func TestDOCX_KeepsClosingWithEndOfBody(t *testing.T) {
	t.Parallel()
	documents, together := closingCases()
	dir := printWithLibreOffice(t, documents)
	for _, d := range documents {
		pages := strings.Split(pdftotext(t, "-raw", filepath.Join(dir, d.File+".pdf")), "\f")
		checkClosing(t, d, pages, together[d.File])
	}
}
