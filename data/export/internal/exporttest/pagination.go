package exporttest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/data/export/internal/layout"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// ClosingCases returns documents of increasing length, so that some of them
// just fill their last page. Some have text, several signatures and recipients.
// The others have wide tables with tall rows, or pages of signatures. together maps
// each file name to strings that must share a page.
func ClosingCases() (documents []paper.Document, together map[string][]string) {
	together = map[string][]string{}
	signed := []document.Signature{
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
			d.Body = append(d.Body, document.Text("Một dòng."))
		}
		d.Body = append(d.Body, document.Text("KẾT."))
		documents, together[d.File] = append(documents, d), []string{"KẾT.", "CHỦ TỌA", "Bạch", "Lưu: VT"}
	}

	for n := 1; n <= 20; n++ {
		t := document.Table{Columns: make([]document.Column, 9), Tall: 2}
		for i := range n {
			t.Rows = append(t.Rows, append([]string{fmt.Sprintf("[%d]", i+1)}, make([]string, 8)...))
		}
		d := paper.Document{
			File:       fmt.Sprint("bang-diem-", n),
			Landscape:  true,
			Letterhead: SampleProposal().Letterhead,
			Heading:    "BẢNG ĐIỂM",
			Subject:    []string{"Năm 2020"},
			Body:       []document.Block{t},
			Signatures: signed,
		}
		documents, together[d.File] = append(documents, d), []string{
			fmt.Sprintf("[%d]", max(n-1, 1)), fmt.Sprintf("[%d]", n), "CHỦ TỌA", "Bạch",
		}

		if n > 2 && n < 10 { // an empty table for guests must not separate the signatures from the rows
			withGuests, spare := d, document.Table{
				Caption: "Khách", Columns: make([]document.Column, 2), Rows: [][]string{{"1", ""}},
			}
			withGuests.File, withGuests.Body = fmt.Sprint("diem-danh-", n), []document.Block{t, spare}
			documents = append(documents, withGuests)
			together[withGuests.File] = append(slices.Clone(together[d.File]), "Khách")
		}
		if n > 2 && n < 10 { // nor must a final sentence
			withSentence := d
			withSentence.File, withSentence.Body = fmt.Sprint("thong-bao-", n), []document.Block{
				t, document.Text("KẾT."),
			}
			documents = append(documents, withSentence)
			together[withSentence.File] = append(slices.Clone(together[d.File]), "KẾT.")
		}
	}

	for _, parties := range []int{13, 40} {
		d := paper.Document{
			File: fmt.Sprint("giao-uoc-", parties), Body: []document.Block{document.Text("KẾT.")},
			SignatureCaption: "[KÝ]",
		}
		party := document.Signature{Office: "SỞ A", Hint: "(Ký)", InGrid: true}
		d.Signatures = append(slices.Repeat([]document.Signature{party}, parties), signed...)
		documents, together[d.File] = append(documents, d), []string{"KẾT.", "(Ký)"}
	}
	return documents, together
}

// CheckClosing checks that the strings in together share a page, that each page
// with signatures has their caption, and that the first page of a table has more
// than a letterhead.
func CheckClosing(t *testing.T, d paper.Document, pages, together []string) {
	t.Helper()
	CheckOnSamePage(t, pages, [][]string{together})
	for i, page := range pages {
		if strings.Contains(page, "(Ký)") && !strings.Contains(page, d.SignatureCaption) {
			t.Errorf("%s: page %d has signatures without their caption", d.File, i+1)
		}
	}
	hasContent := strings.Contains(pages[0], "[1]") && strings.Contains(pages[0], "Năm 2020")
	if d.Landscape && !hasContent {
		t.Errorf("%s: its first page has not even a row", d.File)
	}
}

// PaginationCases returns a Document with groups of blocks that must stay on
// one page, and the markers in each group. It repeats the groups after
// different numbers of lines, so that a page break falls at every position.
func PaginationCases() (d paper.Document, together [][]string) {
	d = paper.Document{File: "giu-lien"}
	for n := 22; n <= 36; n++ { // a page holds about thirty lines
		mark := func(s string) string { return fmt.Sprintf("[%d%s]", n, s) }
		rows := func(kind string, count int) (rows [][]string) {
			for i := range count {
				rows = append(rows, []string{mark(fmt.Sprint(kind, i+1)), "một"})
			}
			return rows
		}
		head := func(s string) []document.Column { return []document.Column{{Title: mark(s)}, {Title: "Số"}} }

		for _, blocks := range [][]document.Block{
			{
				document.Heading{Level: 2, Text: mark("a")},
				document.Text(mark("b")),
				document.Heading{Level: 3, Text: mark("c")},
				document.Text(mark("d") + ":"), document.Dash(mark("e")),
			},
			{
				document.Text(mark("f") + ":"),
				document.Table{Columns: head("g"), Rows: rows("h", layout.SmallTableRows)},
			},
			{
				document.Item{Marker: "A.", Level: 1, Runs: []document.Run{{Text: mark("m") + ".", Bold: true}}},
				document.Item{Marker: "1.", Level: 2, Runs: []document.Run{{Text: mark("n")}}},
				document.Paragraph{Runs: []document.Run{{Text: mark("o"), Italic: true}}},
				document.Text(mark("P")), document.Text(mark("q") + "."),
			},
			{document.Table{Columns: head("k"), Rows: rows("l", layout.SmallTableRows+3)}},
		} {
			for range n {
				d.Body = append(d.Body, document.Text("Một dòng."))
			}
			d.Body = append(append(d.Body, blocks...), document.Break{})
		}

		small := []string{mark("f"), mark("g")}
		for i := range layout.SmallTableRows {
			small = append(small, mark(fmt.Sprint("h", i+1)))
		}
		together = append(together, []string{mark("a"), mark("b"), mark("c"), mark("d"), mark("e")}, small,
			[]string{mark("m"), mark("n"), mark("o"), mark("P"), mark("q")},
			[]string{mark("l1"), mark("l2")}, []string{mark("l8"), mark("l9")})
	}

	d.Body = append(d.Body, document.Text("Hết."))
	return d, together
}

// CheckOnSamePage checks that all markers of each group are on one page.
func CheckOnSamePage(t *testing.T, pages []string, together [][]string) {
	t.Helper()
	for _, marks := range together {
		home := slices.IndexFunc(pages, func(p string) bool { return strings.Contains(p, marks[0]) })
		if home < 0 {
			t.Fatalf("%s is on no page", marks[0])
		}
		for _, m := range marks[1:] {
			if !strings.Contains(pages[home], m) {
				t.Errorf("%s is on another page than %s", m, marks[0])
			}
		}
	}
}
