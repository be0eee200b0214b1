package export

import (
	"bytes"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// typedDocument returns an English document whose body is text in the grammar.
func typedDocument(text string) paper.Document {
	return paper.Document{Lang: lang.English, File: "typed", Body: typedBlocks(2, text)}
}

func TestText_PrintsMarkers(t *testing.T) {
	t.Parallel()
	d := typedDocument("- A\n+ B\n* C\n• D\nText\n3. E\n(a) F")
	if got, want := Text(d), "•\u2002A\n–\u2002B\n•\u2002C\n–\u2002D\nText\n3. E\n(a) F"; got != want {
		t.Errorf("English: %q, want %q", got, want)
	}
	d.Lang = lang.Vietnamese
	if got, want := Text(d), "- A\n+ B\n* C\n• D\nText\n3. E\n(a) F"; got != want {
		t.Errorf("Vietnamese: %q, want %q", got, want)
	}
}

func TestLayOutListItem_IndentsEachLevel(t *testing.T) {
	t.Parallel()
	for _, typography := range []*typography{&british, &vietnamese} {
		for _, marker := range []string{"", "+", "9.", "(viii)", "100.10.10.10."} {
			previous := -1.0
			for level := 1; level <= 4; level++ {
				l := typography.layOutListItem(paper.Item{Marker: marker, Level: level})
				start, hangs := l.left+l.firstLine, l.firstLine < 0
				overlaps := l.tabbed && timesRegular.width(marker, 12) >= -l.firstLine
				if start <= previous || hangs == typography.followsDecree30 || overlaps {
					t.Errorf("%s, %q on level %d: %+v", typography.language, marker, level, l)
				}
				previous = start
			}
		}
	}
}

// cmark returns the HTML that GitHub's parser makes of markdown, on one line and
// without paragraph tags or comments.
func cmark(t *testing.T, markdown string) string {
	t.Helper()
	if _, err := exec.LookPath("cmark-gfm"); err != nil {
		t.Skip("not tried: cmark-gfm is not on the PATH")
	}
	cmd := exec.CommandContext(t.Context(), "cmark-gfm", "-e", "table")
	cmd.Stdin = strings.NewReader(markdown)
	return regexp.MustCompile(`\n|</?(p|thead|tbody|tr)>|<!--.*?-->`).ReplaceAllString(string(must(cmd.Output())), "")
}

func TestMarkdown_KeepsMarkersAndNesting(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"1. A\n2. B":        "<ol><li>A</li><li>B</li></ol>",
		"1. A\n3. B\n7. C":  `<ol><li>A</li></ol><ol start="3"><li>B</li></ol><ol start="7"><li>C</li></ol>`,
		"- A\n\n1. B\n2. C": "<ul><li>A</li></ul><ol><li>B</li><li>C</li></ol>",
		"- A\n\na) B":       "<ul><li>A</li></ul><ul><li>a) B</li></ul>",
		"1. A\n\n1. B":      "<ol><li>A</li></ol><ol><li>B</li></ol>",
		"1) A\n2) B":        "<ol><li>A</li><li>B</li></ol>",
		"0. A\n1. B":        `<ol start="0"><li>A</li><li>B</li></ol>`,
		"01. A":             "<ul><li>01. A</li></ul>",
		"- A\n9. B\n10. C":  `<ul><li>A<ol start="9"><li>B</li><li>C</li></ol></li></ul>`,
		"10. A\n- B":        `<ol start="10"><li>A<ul><li>B</li></ul></li></ol>`,
		"\\1. A\n5. B":      `<ol><li>A</li></ol><ol start="5"><li>B</li></ol>`,
		"1. A\n\\5. B":      "<ol><li>A</li></ol>5. B",
		"> A\n> - B\nC":     "<blockquote>A- B</blockquote>C",
		"- A\n> B\n+ C":     "<ul><li>A<blockquote>B</blockquote><ul><li>C</li></ul></li></ul>",
		"1. A\n| x |\n3. B": `<ol><li>A</li></ol><table><th></th><td>x</td></table><ol start="3"><li>B</li></ol>`,
		"1. A\na) B\n- C\n+ D\n2. E": "<ol><li>A<ul><li>a) B<ul><li>C<ul><li>D</li></ul></li></ul></li></ul></li>" +
			"<li>E</li></ol>",
		"1. A\n- B\n| x |\n- C\n2. D": "<ol><li>A<ul><li>B<table><th></th><td>x</td></table></li><li>C</li></ul></li>" +
			"<li>D</li></ol>",
		"Look!www.example.org/a_(b)?c&copy;d": `Look!<a href="https://www.example.org/a_(b)?c&amp;copy;d">` +
			"www.example.org/a_(b)?c&amp;copy;d</a>",
		"**https://example.org/a_b**.": `<strong><a href="https://example.org/a_b">https://example.org/a_b</a></strong>.`,
	} {
		markdown := renderMarkdown(t, typedBlocks(2, text)...)
		if got := cmark(t, markdown); got != want {
			t.Errorf("%q is written as\n%s\n got %s\nwant %s", text, markdown, got, want)
		}
	}
}

func TestLinks_LeadOnlyToTheWeb(t *testing.T) {
	t.Parallel()
	for link, want := range map[string]string{
		"https://example.org/a":           "https://example.org/a",
		`http://example.org/é "<b>`:       "http://example.org/%C3%A9%20%22%3Cb%3E",
		"javascript:alert(1)":             "",
		"file://example.org/share":        "",
		"mailto:clerk@example.org":        "",
		"https://":                        "",
		`\\example.org\share`:             "",
		"https://example.org/100%-sure":   "https://example.org/100%25-sure",
		"https://example.org/?a=5%,%41%4": "https://example.org/?a=5%25,%41%254",
		"https://example.org/?a[1]#b#c":   "https://example.org/?a%5B1%5D#b%23c",
	} {
		d := paper.Document{Annexes: []paper.Annex{{Body: []paper.Block{
			paper.Item{Runs: []paper.Run{{Text: "the site", Link: link}}},
		}}}}
		var markdown bytes.Buffer
		if err := Markdown(&markdown, d); err != nil {
			t.Fatal(err)
		}
		for _, format := range []struct{ name, file, pattern string }{
			{"docx", string(docxPartData(t, d, "word/_rels/document.xml.rels")), `Target="([^"]*)" TargetMode="External"`},
			{"pdf", string(uncompressedPDF(t, d)), `/URI /URI \((.*?)\)>>`},
			{"html", renderHTML(t, d), `<a href="(.*)">the site</a>`},
			{"md", markdown.String(), `\[the site\]\((.*)\)`},
		} {
			got := ""
			if match := regexp.MustCompile(format.pattern).FindStringSubmatch(format.file); match != nil {
				got = match[1]
			}
			if got != want {
				t.Errorf("%s: %q links to %q, want %q", format.name, link, got, want)
			}
		}
	}
}

func TestAnnexes_StartPagesAfterTheClosing(t *testing.T) {
	t.Parallel()
	d := subjectGroupMinutes()
	check := func(pages []string) {
		signed, annex := pages[len(pages)-2], pages[len(pages)-1]
		if !strings.Contains(signed, "sửa./.THƯKÝ") || !strings.HasSuffix(signed, "Lưu:tổ.") {
			t.Errorf("the signed page is %q", signed)
		}
		if !strings.HasPrefix(annex, withoutSpaces(d.Annexes[0].Title)) {
			t.Errorf("the last page is %q", annex)
		}
	}
	check(pageBodies(t, d, pdfFile(t, d))) // pageBodies checks the page numbers
	check(pageBodies(t, d, filepath.Join(printWithLibreOffice(t, []paper.Document{d}), d.File+".pdf")))
}

func TestAnnexes_LeaveNoPageEmpty(t *testing.T) {
	t.Parallel()
	for lines := range 12 {
		for rows := 28; rows < 42; rows++ {
			body := typedBlocks(2, strings.Repeat("Text\n", lines)+strings.Repeat("| Row |\n", rows))
			d := paper.Document{
				Lang: lang.English, Body: body, Annexes: []paper.Annex{{Title: "A", Body: body}, {Title: "B"}},
			}
			if slices.Contains(pageTexts(d), "") {
				t.Errorf("%d lines and %d rows leave a page empty", lines, rows)
			}
		}
	}
}

func TestFitToOnePage_IgnoresAnnexes(t *testing.T) {
	t.Parallel()
	compacted := 0
	for lines := 30; lines < 42; lines++ {
		d := typedDocument(strings.Repeat("Text\n", lines))
		want := fitToOnePage(d).Compact
		d.Annexes = foundationMinutes().Annexes
		if got := fitToOnePage(d); got.Compact != want || len(got.Annexes) != 2 {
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

func TestCheckDocument_CoversAnnexes(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		block paper.Block
		want  error
	}{
		{nil, ErrBlock},
		{paper.Plate{}, ErrBlock},
		{paper.Table{Columns: make([]paper.Column, 2), Rows: [][]string{{""}}}, ErrCells},
	} {
		err := checkDocument(fitTablesToPage(paper.Document{
			Annexes: []paper.Annex{{}, {Body: []paper.Block{c.block}}},
		}))
		if !errors.Is(err, c.want) || !strings.HasPrefix(err.Error(), "annex 2, block 1") {
			t.Errorf("%T: %v", c.block, err)
		}
	}
}

func TestCheckGlyphs_CoversAnnexesAndMarkers(t *testing.T) {
	t.Parallel()
	d := paper.Document{Annexes: []paper.Annex{{Title: "ב", Body: typedBlocks(2, "| a | ג |\nא) text")}}}
	glyphs, _ := errors.AsType[*GlyphError](CheckGlyphs(d))
	got := mapSlice(glyphs.Missing, func(m MissingGlyph) string { return m.Place.describe()[lang.English] })
	want := []string{
		"in the title of annex 1: “ב”",
		"in the table (paragraph 1), column “2”, row 1 of annex 1: “ג”",
		"in paragraph 2 of annex 1: “א)”",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSpreadsheets_TablesWithoutHeaderAndInAnnexes(t *testing.T) {
	t.Parallel()
	d := foundationMinutes()
	book := openAsWorkbook(t, d)
	var got []string
	for _, sheet := range book.GetSheetList() {
		got = append(got, fmt.Sprint(sheet, must(book.GetRows(sheet))[0], must(book.GetPanes(sheet)).Freeze))
	}
	for _, file := range csvFiles(d, Office{}) {
		var text strings.Builder
		if err := file.render(&text); err != nil {
			t.Fatal(err)
		}
		first, _, _ := strings.Cut(strings.TrimPrefix(text.String(), byteOrderMark), "\r\n")
		got = append(got, first)
	}
	want := []string{
		"Received by 31 March[Growers £1,500.20] false", "Events[Date Place Event] true",
		`Growers,"£1,500.20"`, "Date,Place,Event",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// numberedWords returns n distinct words, separated by sep.
func numberedWords(prefix string, n int, sep string) string {
	words := make([]string, n)
	for i := range words {
		words[i] = fmt.Sprintf("%s%dx", prefix, i)
	}
	return strings.Join(words, sep)
}

// awkwardTables returns signed documents whose tables strain the page. Every
// word that ends in x is unique.
func awkwardTables() (documents []paper.Document) {
	row := func(prefix string, n int) string { return "|" + numberedWords(prefix, n, "|") + "\n" }
	for name, text := range map[string]string{
		"wide":        row("Month", 14) + "|---|\n" + row("£1,500.", 14) + row("b", 14),
		"wider":       row("a", 70) + row("b", 70),
		"one-column":  "|" + numberedWords("a", 90, "\n|"),
		"only-header": row("a", 2) + "|---|",
		"long-word":   "| a1x | " + strings.Repeat("W", 400) + " | b1x |",
		"tall-row":    "| a1x | b1x |\n|---|\n| c1x | " + numberedWords("d", 1500, " ") + "\n| e1x | f1x |",
		"tall-header": "| a1x | " + numberedWords("b", 1500, " ") + "\n|---|\n| c1x | d1x |",
		"tall-after":  row("a", 2) + numberedWords("b", 1500, " "),
	} {
		d := typedDocument(text)
		d.File, d.Signatures = name, []paper.Signature{{Office: "Chair", Name: "z1x"}}
		documents = append(documents, fitToPages(d))
	}
	return documents
}

// checkAllWordsPrinted checks that the PDF file has each unique word of d in one
// piece, and all its letters W.
func checkAllWordsPrinted(t *testing.T, d paper.Document, file string) {
	t.Helper()
	printed := pdftotext(t, "-raw", file) // which omits text beyond the page
	words := strings.Fields(printed)
	for word := range strings.FieldsSeq(Text(d)) {
		if strings.HasSuffix(word, "x") && !slices.Contains(words, word) {
			t.Errorf("%s: %q is missing or broken", d.File, word)
			return
		}
	}
	if strings.Count(printed, "W") != strings.Count(Text(d), "W") {
		t.Errorf("%s: the long word is cut off", d.File)
	}
}

func TestPDF_PrintsAwkwardTablesInFull(t *testing.T) {
	t.Parallel()
	for _, d := range awkwardTables() {
		checkAllWordsPrinted(t, d, pdfFile(t, d))
	}
}

func TestPDF_StartsTallRowBelowItsHeader(t *testing.T) {
	t.Parallel()
	d := typedDocument("Before\n| Header |\n|---|\n| " + numberedWords("a", 1500, " "))
	if first := pageTexts(d)[0]; !strings.HasPrefix(first, "Before Header a0x") {
		t.Errorf("the first page is %.80q", first)
	}
}

func TestDOCX_PrintsAwkwardTablesInFull(t *testing.T) {
	t.Parallel()
	empty := paper.Document{File: "empty", Signatures: make([]paper.Signature, 1), Body: []paper.Block{
		paper.Table{Columns: make([]paper.Column, 1), NoHeader: true},
	}}
	for _, d := range append(awkwardTables(), empty) {
		checkDOCXStrictly(t, d.File, docxParts(t, d))
	}
	dir := printWithLibreOffice(t, awkwardTables())
	for _, d := range awkwardTables() {
		checkAllWordsPrinted(t, d, filepath.Join(dir, d.File+".pdf"))
	}
}

func TestFitTables_SplitsOnlyThePrintedTable(t *testing.T) {
	t.Parallel()
	d := fitTablesToPage(typedDocument("| Name |" + numberedWords("September", 20, "|")))
	if len(d.Body) < 2 {
		t.Fatal("the table was not split")
	}
	for _, b := range d.Body {
		if part, _ := b.(paper.Table); part.Rows[0][0] != "Name" {
			t.Errorf("a part starts with %q", part.Rows[0][0])
		}
	}
	if tables := dataTables(d); len(tables) != 1 || len(tables[0].Columns) != 21 {
		t.Errorf("a spreadsheet gets %+v", tables)
	}
}

func TestFitTables_SplitsTooManyColumnsWithWidths(t *testing.T) {
	t.Parallel()
	wide := paper.Table{Columns: slices.Repeat([]paper.Column{{Title: "A", Width: 1}}, 200)}
	if err := checkDocument(fitTablesToPage(paper.Document{Body: []paper.Block{wide}, Landscape: true})); err != nil {
		t.Error(err)
	}
}
