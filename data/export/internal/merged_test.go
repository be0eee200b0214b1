package internal_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/pdf"
	"thuky/data/export/internal/sheet"
	"thuky/data/fixture"
	"thuky/meeting/markup"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// schoolList returns a table of people below a heading of two rows. Each school is merged down span rows.
func schoolList(people, span int) paper.Document {
	lines := []string{"| Name | Born |<< | School |", "|---|", "|^^ Name | Men | Women |^^ School |"}
	for i := range people {
		lines = append(lines, fmt.Sprintf("| Person %d | | 1980 |^^ Green River %d |", i, i/span))
	}
	return exporttest.TypedDocument(strings.Join(lines, "\n"))
}

func TestPDF_EachPageHasMergedCellAndWholeHeading(t *testing.T) {
	t.Parallel()
	file, people := exporttest.UncompressedPDF(t, pdf.FitToPages(schoolList(200, 200))), 0
	pages := bytes.Split(file, []byte("<</Type /Page\n"))[1:]
	for i, page := range pages {
		text := exporttest.ExtractPDFText(page)
		people += strings.Count(text, "Person")
		if strings.Count(text, "Green") != 1 || strings.Count(text, "Women") != 1 {
			t.Errorf("page %d has %q", i+1, text)
		}
	}
	if people != 200 || len(pages) < 2 {
		t.Errorf("%d pages have %d people", len(pages), people)
	}
}

func TestPDF_SplitTableBreaksNoSpanningTitle(t *testing.T) {
	t.Parallel()
	for _, lead := range []string{"| a ", "| a | b "} { // one of these splits the table within a title
		text := lead + strings.Repeat("| Commendations |<< ", 12) + "\n|---|\n" + lead + strings.Repeat("| 1 ", 24)
		file := exporttest.UncompressedPDF(t, pdf.FitToPages(exporttest.TypedDocument(text)))
		for _, operation := range exporttest.TextOperation.FindAll(file, -1) {
			if line := exporttest.ExtractPDFText(operation); strings.HasPrefix(line, "C") && line != "Commendations" {
				t.Errorf("a title breaks after %q", line)
			}
		}
	}
}

func TestMergedCell_PrintsOnceInMarkdown(t *testing.T) {
	t.Parallel()
	d := pdf.FitToPages(schoolList(3, 3))
	var markdown strings.Builder
	fixture.Must(t, export.Markdown(&markdown, d))
	if got := markdown.String(); strings.Count(got, "Green") != 1 || strings.Count(got, "↑") != 2 {
		t.Errorf("the Markdown is\n%s", got)
	}
}

func TestMergedCell_SpreadsheetRepeatsTextButNoNumber(t *testing.T) {
	t.Parallel()
	d := exporttest.TypedDocument("| Award | Team | Sum | Grant | Note |\n|---|\n" +
		"| Flag 2 | North | 15,000 | £40 | |\n|^^ Flag 2 | South |^^ 15,000 |^^ £40 |^^ |")
	if got := strings.Join(sheet.Tables(d)[0].Rows[1], "|"); got != "Flag 2|South|||" {
		t.Errorf("the second row is %s", got)
	}
}

func TestMergedCell_SpreadsheetCountsAmountOnce(t *testing.T) {
	t.Parallel()
	for cell, repeats := range map[string]bool{
		"5.000.000 VNĐ": false, "12 Triệu đồng": false, "Khoảng 500.000đ/năm": false,
		"USD 500": false, "£5 each": false, "CHF 500": false, "50p": false, "40 Kg": false,
		"15 học sinh": false, "40 kg gạo": false, "1 200 kg": false, "500 per year": false, "500k/người": false,
		"NZD 500": false, "500 JPY": false, "500.000 vnd": false,
		"1.500.000 (đã chi)": false, "120 m2": false, "Up to 250": false, "c. 3,000": false, "30 Suất": false,
		"USD 50": false, "50K": false, "Khoảng 5 triệu": false,
		"Hội đồng 2": true, "10A1": true, "9A": true, "Lớp 5A": true, "Quý 1 năm 2027": true,
	} {
		d := exporttest.TypedDocument("| Team | Sum |\n|---|\n| North | " + cell + " |\n| South |^^ " + cell + " |")
		if got := sheet.Tables(d)[0].Rows[1][1]; (got == cell) != repeats {
			t.Errorf("%q is followed by %q", cell, got)
		}
	}
}

// Word files that were already sent carry a hash of this encoding.
func TestTable_EncodesNoEmptyMerges(t *testing.T) {
	t.Parallel()
	if got := exporttest.Must(json.Marshal(document.Table{})); bytes.Contains(got, []byte("Merges")) {
		t.Errorf("got %s", got)
	}
}

// Signed text from another computer may have any numbers.
func TestMerges_AnyNumbersGiveValidFiles(t *testing.T) {
	t.Parallel()
	random, numbers := rand.New(rand.NewPCG(1, 2)), []int{0, 0, 1, 1, 1, 2, 2, 2, 3, -1, math.MaxInt}
	pick := func() int { return numbers[random.IntN(len(numbers))] }
	for range 10 {
		table := exporttest.TypedBlocks(1, "|a|b|c|\n|---|\n|d|e|f|\n|g|h|i|\n|j|k|l|")[0].(document.Table)
		for range 20 {
			m := markup.Merge{Row: pick(), Column: pick(), Rows: pick(), Columns: pick()}
			table.Merges = append(table.Merges, m)
		}
		checkMergedDocument(t, paper.Document{Body: []document.Block{table}})
	}
}

// FuzzMergedTable turns each byte into a cell or the end of a row.
func FuzzMergedTable(f *testing.F) {
	f.Add([]byte{0, 0, 3, 7, 1, 0, 0, 6, 5, 3, 2, 6, 5, 3, 4})
	f.Add(bytes.Repeat([]byte{1, 3, 3, 5}, 12))
	pieces := []string{
		"| a ", "|^^ a ", "|^^ ", "|<< ", "|<< b ", "|^^ " + strings.Repeat("long ", 90), "\n", "\n|---|\n",
	}
	f.Fuzz(func(t *testing.T, choices []byte) {
		var text strings.Builder
		for _, choice := range choices[:min(len(choices), 300)] {
			text.WriteString(pieces[int(choice)%len(pieces)])
		}
		checkMergedDocument(t, exporttest.TypedDocument(text.String()))
	})
}

// checkMergedDocument checks that d gives a valid Word file, and that no other format shows a mark.
func checkMergedDocument(t *testing.T, d paper.Document) {
	t.Helper()
	d = pdf.FitToPages(d)
	exporttest.CheckDOCXStrictly(t, "merged", exporttest.DOCXParts(t, d))

	var markdown strings.Builder
	fixture.Must(t, export.Markdown(&markdown, d))
	all := markdown.String() + exporttest.RenderHTML(t, d) + exporttest.ExtractPDFText(exporttest.UncompressedPDF(t, d))
	if strings.Contains(all, "^^") || strings.Contains(all, "<<") {
		t.Errorf("a mark is printed:\n%s", all)
	}
}

// BenchmarkPDFMergedRows fits and writes a table with many short merges, and one with a single long merge.
func BenchmarkPDFMergedRows(b *testing.B) {
	for _, size := range []struct{ rows, span int }{{500, 5}, {5000, 5}, {500, 500}, {5000, 5000}} {
		b.Run(fmt.Sprintf("rows=%d/span=%d", size.rows, size.span), func(b *testing.B) {
			benchmarkFittedPDF(b, schoolList(size.rows, size.span))
		})
	}
}
