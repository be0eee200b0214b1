package export_test

import (
	"bytes"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/pdf"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

func TestDOCXAndMarkdown_RejectMalformedDocument(t *testing.T) {
	t.Parallel()
	two := []document.Column{{Title: "a"}, {Title: "b"}}
	for _, c := range []struct {
		block document.Block
		want  error
	}{
		{nil, export.ErrBlock},
		{&document.Heading{}, export.ErrBlock},
		{document.Table{}, export.ErrColumns},
		{document.Table{Columns: make([]document.Column, 64)}, export.ErrColumns},
		{document.Table{Columns: two, Rows: [][]string{{"1", "2"}, {"1"}}}, export.ErrCells},
		{document.Table{Columns: two, Rows: [][]string{{"1", "2", "3"}}}, export.ErrCells},
	} {
		var b bytes.Buffer
		d := paper.Document{Body: []document.Block{c.block}}
		if err := export.DOCX(&b, d); !errors.Is(err, c.want) || b.Len() > 0 {
			t.Errorf("DOCX of %T: %v, after %d bytes", c.block, err, b.Len())
		}
		if err := export.Markdown(&b, d); !errors.Is(err, c.want) || b.Len() > 0 {
			t.Errorf("Markdown of %T: %v, after %d bytes", c.block, err, b.Len())
		}
	}
}

func TestDOCXAndMarkdown_ReportWriteErrors(t *testing.T) {
	t.Parallel()
	for capacity := range 40 {
		w := &exporttest.LimitedWriter{Capacity: capacity * 500}
		if err := export.DOCX(w, exporttest.SampleMinutes()); w.Full && !errors.Is(err, exporttest.ErrFull) {
			t.Errorf("DOCX with %d bytes of capacity left: %v", w.Capacity, err)
		}
		w = &exporttest.LimitedWriter{Capacity: capacity * 100}
		if err := export.Markdown(w, exporttest.SampleMinutes()); w.Full && !errors.Is(err, exporttest.ErrFull) {
			t.Errorf("Markdown with %d bytes of capacity left: %v", w.Capacity, err)
		}
	}
}

func TestTable_HeadingRowSpansColumns(t *testing.T) {
	t.Parallel()
	const heading = "Officers whose grade the committee decides"
	d := paper.Document{File: "groups", Body: []document.Block{document.Table{
		Columns:  []document.Column{{Title: "No.", Width: 1}, {Title: "Name", Width: 2}, {Title: "Votes", Width: 9}},
		Rows:     [][]string{{"I", heading, ""}, {"1", "Ann", "5"}},
		Headings: []int{0},
	}}}
	var html, markdown strings.Builder
	if err := errors.Join(export.HTML(&html, d), export.Markdown(&markdown, d)); err != nil {
		t.Fatal(err)
	}
	if want := `<td colspan="2"><strong>` + heading; !strings.Contains(html.String(), want) {
		t.Errorf("the HTML lacks %s", want)
	}
	if want := "| **I** | **" + heading + "** |"; !strings.Contains(markdown.String(), want) {
		t.Errorf("the Markdown lacks %s:\n%s", want, markdown.String())
	}
	exporttest.CheckDOCXStrictly(t, d.File, exporttest.DOCXParts(t, d))
	if spans := exporttest.ParseDOCXPart(t, d, "word/document.xml").FindAll("gridSpan"); len(spans) != 1 {
		t.Errorf("the DOCX has %d spanning cells, want 1", len(spans))
	}
	if got, want := pdf.PageTexts(d)[0], "I "+heading+" 1 Ann 5"; !strings.Contains(got, want) {
		t.Errorf("the PDF has %q, want %q", got, want)
	}
}

func TestPartyMasthead_ReplacesTheStates(t *testing.T) {
	d := paper.Document{
		Party: true, Heading: "BIÊN BẢN", Subject: []string{"Họp chi bộ"},
		Body:       []document.Block{document.Text("Nội dung.")},
		Letterhead: document.Letterhead{Agency: "CHI BỘ 1", Number: "Số 05-BB/CB"},
		Signatures: []document.Signature{{Authority: "T/M CHI ỦY", Office: "BÍ THƯ", Name: "Lê A"}},
	}
	want := "CHI BỘ 1\n*\n" + document.PartyName + "\nSố 05-BB/CB\nBIÊN BẢN\nHọp chi bộ\n-----\nNội dung."
	if got := export.Text(d); !strings.HasPrefix(got, want) {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	var md bytes.Buffer
	if err := export.Markdown(&md, d); err != nil || !strings.Contains(md.String(), "**T/M CHI ỦY**<br>BÍ THƯ") {
		t.Errorf("only the authority should be bold (%v):\n%s", err, &md)
	}
}

// Two roll calls with the same answers are separate tables, each named after
// its motion.
func TestDataTables_KeepsIdenticalVotesSeparate(t *testing.T) {
	t.Parallel()
	answers := document.Table{
		Columns: []document.Column{{Title: "Đơn vị"}, {Title: "Ý kiến"}}, Rows: [][]string{{"Vụ An", "Đồng ý"}},
	}
	d := paper.Document{File: "bien-ban"}
	for _, motion := range []string{"Nội dung một", "Nội dung hai", "Nội dung hai"} {
		answers.Name = motion
		d.Body = append(d.Body, answers)
	}
	var files []string
	for _, f := range export.RenderFiles(t, d, "csv") {
		files = append(files, f.Name)
	}
	want := []string{"bien-ban-noi-dung-mot.csv", "bien-ban-noi-dung-hai.csv", "bien-ban-noi-dung-hai-bang-3.csv"}
	if !slices.Equal(files, want) {
		t.Errorf("%q", files)
	}
	want = []string{"Nội dung một", "Nội dung hai", "Nội dung hai (2)"}
	if sheets := exporttest.OpenAsWorkbook(t, d).GetSheetList(); !slices.Equal(sheets, want) {
		t.Errorf("%q", sheets)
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
		d := paper.Document{Annexes: []document.Annex{{Body: []document.Block{
			document.Item{Runs: []document.Run{{Text: "the site", Link: link}}},
		}}}}
		var markdown bytes.Buffer
		if err := export.Markdown(&markdown, d); err != nil {
			t.Fatal(err)
		}
		for _, format := range []struct{ name, file, pattern string }{
			{"docx", string(exporttest.DOCXPartData(t, d, "word/_rels/document.xml.rels")), `Target="([^"]*)" TargetMode="External"`},
			{"pdf", string(exporttest.UncompressedPDF(t, d)), `/URI /URI \((.*?)\)>>`},
			{"html", exporttest.RenderHTML(t, d), `<a href="(.*)">the site</a>`},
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
	d := exporttest.SubjectGroupMinutes()
	check := func(pages []string) {
		signed, annex := pages[len(pages)-2], pages[len(pages)-1]
		if !strings.Contains(signed, "sửa./.THƯKÝ") || !strings.HasSuffix(signed, "Lưu:tổ.") {
			t.Errorf("the signed page is %q", signed)
		}
		if !strings.HasPrefix(annex, exporttest.WithoutSpaces(d.Annexes[0].Title)) {
			t.Errorf("the last page is %q", annex)
		}
	}
	check(exporttest.PageBodies(t, d, exporttest.PDFFile(t, d))) // exporttest.PageBodies checks the page numbers
	check(exporttest.PageBodies(t, d, filepath.Join(exporttest.PrintWithLibreOffice(t, []paper.Document{d}),
		d.File+".pdf")))
}

func TestSpreadsheets_TablesWithoutHeaderAndInAnnexes(t *testing.T) {
	t.Parallel()
	d := exporttest.FoundationMinutes()
	book := exporttest.OpenAsWorkbook(t, d)
	var got []string
	for _, sheet := range book.GetSheetList() {
		got = append(got, fmt.Sprint(sheet, exporttest.Must(book.GetRows(sheet))[0],
			exporttest.Must(book.GetPanes(sheet)).Freeze))
	}
	for _, file := range export.RenderFiles(t, d, "csv") {
		first, _, _ := strings.Cut(strings.TrimPrefix(string(file.Content), "\ufeff"), "\r\n")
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

func TestFormats_SetDecisionsAndActionsApart(t *testing.T) {
	t.Parallel()
	d := paper.Document{File: "roles", Lang: lang.English, Body: []document.Block{
		document.Paragraph{Runs: []document.Run{{Text: "Mend it."}}, Role: document.DecisionRole, Level: 1},
		document.Item{Runs: []document.Run{{Text: "Ann:", Bold: true}, {Text: " ring."}}, Role: document.ActionRole},
	}}
	exporttest.CheckDOCXStrictly(t, d.File, exporttest.DOCXParts(t, d))
	files := renderAllFormats(t, d)
	files["roles.pdf"] = string(exporttest.UncompressedPDF(t, d))
	for name, wants := range map[string][]string{
		"roles.docx, word/document.xml": {`"Decision"/><w:ind w:left="480"`, `<w:pStyle w:val="Action"/>`},
		"roles.html":                    {`<p class="decision" style="margin-left:24.0pt">`, `<li class="action">`},
		"roles.md":                      {"**Mend it.**", "- **Ann:** ring."},
		"roles.pdf":                     {"0.929 g", "0.600 g"},
	} {
		for _, want := range wants {
			if !strings.Contains(files[name], want) {
				t.Errorf("%s lacks %s", name, want)
			}
		}
	}
}

func TestPages_BreakNoAmount(t *testing.T) {
	t.Parallel()
	const amount = "10,001.50"
	for _, l := range []lang.Lang{lang.English, lang.Vietnamese} {
		for n := 5; n < 15; n++ {
			table := document.Table{
				Columns: slices.Repeat([]document.Column{{Title: "Month", Width: 1}}, n+1),
				Rows:    [][]string{append([]string{"Hall hire and cleaning"}, slices.Repeat([]string{amount}, n)...)},
			}
			text := strings.Join(export.Pages(paper.Document{Lang: l, Body: []document.Block{table}}), " ")
			if strings.Count(text, amount) != n {
				t.Errorf("%d amounts print as %q", n, text)
			}
		}
	}
}
