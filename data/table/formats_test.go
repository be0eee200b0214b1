package table_test

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"testing"

	"golang.org/x/text/encoding/charmap"

	"thuky/data/fixture"
	data "thuky/data/table"
	"thuky/meeting/roster"
)

const odsType = "application/vnd.oasis.opendocument.spreadsheet"

// newODS returns an ODS file with the given worksheets. more alternates between
// the names and contents of further parts.
func newODS(t testing.TB, tables string, more ...string) []byte {
	t.Helper()
	content := `<document-content><style name="off"><table-properties display="false"/></style>` + tables +
		`</document-content>`
	return zipFiles(t, append([]string{"mimetype", odsType, "content.xml", content}, more...)...)
}

// newDOCX returns a DOCX file with the given body.
func newDOCX(t testing.TB, body string) []byte {
	t.Helper()
	return zipFiles(t, "word/document.xml",
		`<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"><w:body>`+body+
			`</w:body></w:document>`)
}

// wordParagraphs returns a paragraph for each line of text.
func wordParagraphs(text string) string {
	return "<w:p><w:r><w:t>" + strings.ReplaceAll(text, "\n", "</w:t></w:r></w:p><w:p><w:r><w:t>") +
		"</w:t></w:r></w:p>"
}

// wordTable returns a table of rows whose cells are separated by "|".
func wordTable(rows ...string) string {
	var b strings.Builder
	for _, row := range rows {
		b.WriteString("<w:tr>")
		for cell := range strings.SplitSeq(row, "|") {
			b.WriteString("<w:tc>" + wordParagraphs(cell) + "</w:tc>")
		}
		b.WriteString("</w:tr>")
	}
	return "<w:tbl>" + b.String() + "</w:tbl>"
}

func describeLines(s roster.Sheet) string {
	var lines []string
	for _, l := range s.Lines {
		lines = append(lines, fmt.Sprint(l.Number, ":", strings.Join(l.Cells, "|")))
	}
	return strings.Join(lines, " ")
}

const odsSample = `<table name="Old" style-name="off">` +
	`<table-row><table-cell><p>x</p></table-cell></table-row></table>` +
	`<table name="Notes"/><table name="List">` +
	`<table-column number-columns-repeated="3"/><table-column visibility="collapse"/>` +
	`<table-row><table-cell number-columns-spanned="2"><p>Title</p></table-cell><covered-table-cell/></table-row>` +
	`<table-row number-rows-repeated="2"><table-cell number-columns-repeated="16384"/></table-row>` +
	`<table-row><table-cell><annotation><p>Ask</p></annotation><p>Al<span>ma</span><s/>Reed</p></table-cell>` +
	`<table-cell value-type="float" value="912345678"><p>0912 345 678</p></table-cell>` +
	`<table-cell value-type="float" value="9.25" formula="of:=1" number-columns-repeated="2"><p>9,3</p></table-cell>` +
	`<table-cell formula="of:=2"/></table-row>` +
	`<table-row visibility="filter" number-rows-repeated="2"><table-cell><p>a</p><p>b</p></table-cell></table-row>` +
	`<table-row number-rows-repeated="1048000"><table-cell/></table-row></table>`

func TestRead_OpenDocumentSpreadsheet(t *testing.T) {
	const settings = `<settings><config-item name="ActiveTable">List</config-item></settings>`
	sheets, err := data.Parse(newODS(t, odsSample, "settings.xml", settings), data.Auto)
	must(t, err)
	list := sheets[1]
	if got := describeLines(list); got != "1:Title|Title 4:Alma Reed|0912 345 678|9.25|9.25 5:a b 6:a b" {
		t.Error(got)
	}
	row := list.Lines[1]
	got := fmt.Sprint(list.Open, list.HiddenColumns, row.Numbers, row.Computed, row.Uncomputed, list.Lines[3].Hidden,
		sheets[2].Hidden)
	if got != "true [3] [2 3] [2 3] [4] true true" {
		t.Error(got)
	}
}

func TestRead_WordTable(t *testing.T) {
	body := wordTable("SỞ MẪU\nKHỐI 1|Độc lập") + wordParagraphs("Danh sách") +
		wordTable("STT|Đơn vị", "1|Phòng\nMột", "2|Phòng Hai") + wordParagraphs("Hết") +
		wordTable("Nơi nhận\nLưu|Ký tên")
	sheets, err := data.Parse(newDOCX(t, body), data.Auto)
	must(t, err)
	const want = "1:SỞ MẪU 2:KHỐI 1 3:Độc lập 4:Danh sách 5:STT|Đơn vị 6:1|Phòng Một 7:2|Phòng Hai " +
		"9:Hết 10:Nơi nhận 11:Lưu 12:Ký tên"
	if got := describeLines(sheets[0]); got != want || sheets[0].Lines[6].Outside || !sheets[0].Lines[7].Outside {
		t.Error(got)
	}
}

func TestRead_KeepsSingleRowsOfSplitWordTable(t *testing.T) {
	body := wordTable("STT|Đơn vị") + wordTable("1|Vụ A", "2|Vụ B") + wordParagraphs("Trang 2") + wordTable("3|Vụ C")
	sheets, err := data.Parse(newDOCX(t, body), data.Auto)
	must(t, err)
	if got := describeLines(sheets[0]); got != "1:STT|Đơn vị 3:1|Vụ A 4:2|Vụ B 6:Trang 2 7:3|Vụ C" {
		t.Error(got)
	}
}

func TestRows_OmitsParagraphsOutsideWordTables(t *testing.T) {
	body := wordTable("paper|invalid|Ann", "1||x") + wordParagraphs("Page 2") + wordTable("2||x", "3||x") +
		wordParagraphs("Signed by the tellers")
	var firstCells []string
	for line, err := range data.Rows("a.docx", bytes.NewReader(newDOCX(t, body))) {
		must(t, err)
		firstCells = append(firstCells, line.Cells[0])
	}
	if got := strings.Join(firstCells, ", "); got != "paper, 1, 2, 3" {
		t.Errorf("the rows begin with %s", got)
	}
}

func TestRead_TakesStoredValuesOfOpenDocument(t *testing.T) {
	const row = `<table><table-row><table-cell value-type="percentage" value="0.504"><p>50%</p></table-cell>` +
		`<table-cell value-type="float" value="1200"><p>###</p></table-cell>` +
		`<table-cell value-type="string" string-value="Ann"/><table-cell value-type="date" date-value="2026-03-09"/>` +
		`<table-cell value-type="float" value="0"><p>#DIV/0!</p></table-cell></table-row></table>`
	sheets, err := data.Parse(newODS(t, row), data.Auto)
	must(t, err)
	if got := describeLines(sheets[0]); got != "1:50.4%|1200|Ann|2026-03-09|#DIV/0!" {
		t.Error(got)
	}
}

func TestRead_FillsWordCellsMergedDown(t *testing.T) {
	body := strings.Replace(wordTable("Name|Office", "Ann|Legal", "Ben|", "Cara|"),
		"<w:tc>"+wordParagraphs(""), "<w:tc><w:tcPr><w:vMerge/></w:tcPr>", 1)
	body = strings.Replace(body, wordParagraphs("Legal"),
		`<w:tcPr><w:vMerge w:val="restart"/></w:tcPr>`+wordParagraphs("Legal"), 1)
	sheets, err := data.Parse(newDOCX(t, body), data.Auto)
	must(t, err)
	if got := describeLines(sheets[0]); got != "1:Name|Office 2:Ann|Legal 3:Ben|Legal 4:Cara" {
		t.Error(got)
	}
}

func TestRead_RefusesLongWordCellMergedDownManyRows(t *testing.T) {
	rows := strings.Repeat("Legal ", 2000) + "|Ann" + strings.Repeat("\n^|Ben", 300)
	file := fixture.DOCX(t, fixture.WordTable(strings.Split(rows, "\n")...), "", "")
	if _, err := data.Parse(file, data.Auto); !errors.Is(err, data.ErrBomb) {
		t.Errorf("got %v", err)
	}
}

func TestRead_WordListWithoutTable(t *testing.T) {
	for text, want := range map[string]string{
		"Members\nAlma Reed\n- J. Quill":              "1:Members 2:Alma Reed 3:J. Quill",
		"Members\n1. Alma Reed\tChair\n2.\tBen Quill": "1:|Members 2:1.|Alma Reed|Chair 3:2.|Ben Quill",
	} {
		sheets, err := data.Parse(newDOCX(t, wordParagraphs(text)), data.Auto)
		must(t, err)
		if got := describeLines(sheets[0]); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestRead_MarksCellsOfSeveralLines(t *testing.T) {
	for format, raw := range map[string][]byte{
		"CSV":  []byte("a,\"120\n450\"\nb,\"7\n\"\n"),
		"XLSX": newWorkbook(t, [][]any{{"a", "120\n450"}, {"b", "7\n"}}),
		"DOCX": newDOCX(t, wordTable("a|120\n450", "b|7\n", "c|8")),
		"ODS": newODS(t, `<table><table-row><table-cell><p>a</p></table-cell><table-cell><p>120</p><p>450</p>`+
			`</table-cell></table-row><table-row><table-cell><p>b</p><p/></table-cell></table-row></table>`),
	} {
		sheets, err := data.Parse(raw, data.Auto)
		must(t, err)
		if got := fmt.Sprint(sheets[0].Lines[0].Joined, sheets[0].Lines[1].Joined); got != "[1] []" {
			t.Errorf("%s: got %s", format, got)
		}
	}
}

func TestRead_NamesLimitOfNestedWordFile(t *testing.T) {
	_, err := data.Parse(newDOCX(t, strings.Repeat("<w:tbl><w:tr><w:tc>", 200)), data.Auto)
	if !errors.Is(err, data.ErrInput) || !strings.Contains(err.Error(), "more than 500 deep") {
		t.Error(err)
	}
}

func TestRead_RefusesBadOfficeFiles(t *testing.T) {
	filled := func(rows, columns int) string {
		return fmt.Sprintf(`<table><table-row number-rows-repeated="%d"><table-cell number-columns-repeated="%d">`+
			`<p>x</p></table-cell></table-row></table>`, rows, columns)
	}
	const locked = `<manifest><encryption-data/></manifest>`
	for name, c := range map[string]struct {
		raw  []byte
		want error
	}{
		"many rows":      {newODS(t, filled(1<<40, 1)), data.ErrManyLines},
		"many columns":   {newODS(t, filled(1, 1<<40)), data.ErrManyColumns},
		"many cells":     {newODS(t, strings.Repeat(filled(20_000, 200), 3)), data.ErrManyCells},
		"many sheets":    {newODS(t, strings.Repeat("<table/>", 2001)), data.ErrManySheets},
		"truncated":      {newODS(t, "<table><table-row"), data.ErrDamaged},
		"password":       {newODS(t, "", "META-INF/manifest.xml", locked), data.ErrLocked},
		"text":           {zipFiles(t, "mimetype", "opendocument.text", "content.xml", ""), data.ErrOpenDocument},
		"no text":        {newDOCX(t, wordParagraphs("")), data.ErrDocument},
		"damaged Word":   {newDOCX(t, "<w:tbl>"), data.ErrDocument},
		"wide Word rows": {newDOCX(t, wordTable("a", strings.Repeat("|x", 200))), data.ErrManyColumns},
	} {
		if _, err := data.Parse(c.raw, data.Auto); !errors.Is(err, c.want) || !errors.Is(err, data.ErrInput) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestRead_DetectsWindows1252WithAdjacentAccents(t *testing.T) {
	for _, member := range []string{"Ana Conceição", "Aino Jääskeläinen", "JOÃO ASSUNÇÃO", "Íñigo Núñez", "Jo Größe"} {
		raw, err := charmap.Windows1252.NewEncoder().String("Name,Role\n" + member + ",Chair\nSeán Reed,Clerk\n")
		must(t, err)
		sheets, err := data.Parse([]byte(raw), data.Auto)
		if err != nil || sheets[0].Lines[1].Cells[0] != member || sheets[0].Lines[2].Cells[0] != "Seán Reed" {
			t.Errorf("%s: %+v, %v", member, sheets, err)
		}
	}
}

// FuzzODS parses spreadsheets with arbitrary XML for the worksheets.
func FuzzODS(f *testing.F) {
	f.Add(odsSample)
	f.Add(`<table><table-cell><p>Name</p></table-cell></table-row><table-row><table-cell><p>A</p></table-cell></table>`)
	f.Fuzz(func(t *testing.T, tables string) {
		sheets, err := data.Parse(newODS(t, tables), data.Auto)
		checkParseResult(t, sheets, err)
	})
}

// FuzzDOCX parses documents with arbitrary XML for the body.
func FuzzDOCX(f *testing.F) {
	f.Add(wordTable("A\nB|C", "|D") + wordParagraphs("List") + wordTable("No|Name", "1|Ann Roy", "2|Ben Day"))
	f.Fuzz(func(t *testing.T, body string) {
		sheets, err := data.Parse(newDOCX(t, body), data.Auto)
		checkParseResult(t, sheets, err)
	})
}
