package export

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/meeting/paper"
)

// paginationCases returns a Document with groups of blocks that must stay on
// one page, and the markers in each group. It repeats the groups after
// different numbers of lines, so that a page break falls at every position.
func paginationCases() (d paper.Document, together [][]string) {
	d = paper.Document{File: "giu-lien"}
	for n := 22; n <= 36; n++ { // a page holds about thirty lines
		mark := func(s string) string { return fmt.Sprintf("[%d%s]", n, s) }
		rows := func(kind string, count int) (rows [][]string) {
			for i := range count {
				rows = append(rows, []string{mark(fmt.Sprint(kind, i+1)), "một"})
			}
			return rows
		}
		head := func(s string) []paper.Column { return []paper.Column{{Title: mark(s)}, {Title: "Số"}} }
		for _, blocks := range [][]paper.Block{
			{
				paper.Heading{Level: 2, Text: mark("a")},
				paper.Text(mark("b")),
				paper.Heading{Level: 3, Text: mark("c")},
				paper.Text(mark("d") + ":"), paper.Dash(mark("e")),
			},
			{paper.Text(mark("f") + ":"), paper.Table{Columns: head("g"), Rows: rows("h", smallTableRows)}},
			{
				paper.Item{Marker: "A.", Level: 1, Runs: []paper.Run{{Text: mark("m") + ".", Bold: true}}},
				paper.Item{Marker: "1.", Level: 2, Runs: []paper.Run{{Text: mark("n")}}},
				paper.Paragraph{Runs: []paper.Run{{Text: mark("o"), Italic: true}}},
				paper.Text(mark("P")), paper.Text(mark("q") + "."),
			},
			{paper.Table{Columns: head("k"), Rows: rows("l", smallTableRows+3)}},
		} {
			for range n {
				d.Body = append(d.Body, paper.Text("Một dòng."))
			}
			d.Body = append(append(d.Body, blocks...), paper.Break{})
		}
		small := []string{mark("f"), mark("g")}
		for i := range smallTableRows {
			small = append(small, mark(fmt.Sprint("h", i+1)))
		}
		together = append(together, []string{mark("a"), mark("b"), mark("c"), mark("d"), mark("e")}, small,
			[]string{mark("m"), mark("n"), mark("o"), mark("P"), mark("q")},
			[]string{mark("l1"), mark("l2")}, []string{mark("l8"), mark("l9")})
	}
	d.Body = append(d.Body, paper.Text("Hết."))
	return d, together
}

// checkOnSamePage checks that all markers of each group are on one page.
func checkOnSamePage(t *testing.T, pages []string, together [][]string) {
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

func TestPDF_KeepsRelatedBlocksTogether(t *testing.T) {
	t.Parallel()
	d, together := paginationCases()
	var pages []string
	for p := range strings.SplitSeq(string(uncompressedPDF(t, d)), "endstream") {
		pages = append(pages, extractPDFText([]byte(p)))
	}
	checkOnSamePage(t, pages, together)
	// A table repeats its header on each page that it continues on.
	for _, p := range pages {
		for n := 22; n <= 36; n++ {
			if strings.Contains(p, fmt.Sprintf("[%dl9]", n)) && !strings.Contains(p, fmt.Sprintf("[%dk]", n)) {
				t.Errorf("after %d lines, a table continues without its header", n)
			}
		}
	}
}

func TestDOCX_KeepsRelatedBlocksTogether(t *testing.T) {
	t.Parallel()
	d, together := paginationCases()
	dir := printWithLibreOffice(t, []paper.Document{d})
	checkOnSamePage(t, strings.Split(pdftotext(t, "-raw", filepath.Join(dir, d.File+".pdf")), "\f"), together)
}

// This checks the keepNext properties directly, so it does not need
// LibreOffice.
func TestDOCX_SetsKeepNext(t *testing.T) {
	t.Parallel()
	row := func(s string) []string { return []string{s} }
	d := paper.Document{Body: []paper.Block{
		paper.Text("Trước."),
		paper.Heading{Level: 2, Text: "1."},
		paper.Text("Từ 15 giờ."),
		paper.Heading{Level: 3, Text: "a)"},
		paper.Text("Giữ."), paper.Text("Ý kiến:"), paper.Dash("một:"), paper.Dash("hai"), paper.Text("…………"),
		paper.Text("…"), paper.Text("…a"),
		paper.Heading{Level: 2, Text: "2."},
		paper.Text("Chỉ thế."),
		paper.Heading{Level: 2, Text: "3."},
		paper.Text("Bảng:"),
		paper.Table{
			Columns: []paper.Column{{}}, Rows: [][]string{row("r1"), row("r2"), row("r3")},
		},
		paper.Text("Sau:"),
		paper.Break{},
		paper.Table{
			Columns: []paper.Column{{}},
			Rows:    [][]string{row("s1"), row("s2"), row("s3"), row("s4"), row("s5"), row("s6"), row("s7")},
		},
	}}
	var kept []string
	for _, p := range parseDOCXPart(t, d, "word/document.xml").findAll("p") {
		if len(p.findAll("keepNext")) > 0 {
			kept = append(kept, textContent(p))
		}
	}
	want := []string{"Từ 15 giờ.", "Giữ.", "Ý kiến:", "- một:", "…………", "…", "Bảng:", "r1", "r2", "s1", "s6"}
	if !slices.Equal(kept, want) {
		t.Errorf("kept: %q", kept)
	}
}

func TestRowPagination_SplitsTallTable(t *testing.T) {
	t.Parallel()
	high := paper.Table{Columns: []paper.Column{{}}, Rows: make([][]string, 4), Tall: 12}
	for i := range high.Rows {
		high.Rows[i] = []string{"x"}
	}
	page := pageLayoutOf(paper.Document{})
	if got := rowKeepWithNextFlags(high, page, false); !slices.Equal(got, []bool{true, false, true, false}) {
		t.Errorf("%v", got)
	}
	low := high
	low.Tall = 0
	if got := rowKeepWithNextFlags(low, page, false); !slices.Equal(got, []bool{true, true, true, false}) {
		t.Errorf("%v", got)
	}
	// The signatures stay with the last two rows, not with the whole table.
	if got := rowKeepWithNextFlags(low, page, true); !slices.Equal(got, []bool{true, false, true, true}) {
		t.Errorf("%v", got)
	}
}

// In vote-count minutes that are filled in by hand, the whole conclusion is on
// the page with the signatures.
func TestPDF_BlankCountKeepsConclusionWithSignatures(t *testing.T) {
	t.Parallel()
	seen := 0
	for _, d := range demoDocuments() {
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

func TestKeepWithNextFlags_ClosingAndHandwritingLines(t *testing.T) {
	t.Parallel()
	d := paper.Document{Signatures: make([]paper.Signature, 1), Body: []paper.Block{
		paper.Text("Trước."), paper.Text("Kết luận, theo thứ tự số phiếu."), paper.Text("……"), paper.Dash("một"),
		paper.Dash("hai"),
		paper.Text("Hết."),
	}}
	if got := keepWithNextFlags(d); !slices.Equal(got, []bool{false, true, true, false, true, true}) {
		t.Errorf("%v", got)
	}
}
