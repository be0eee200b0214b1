package table_test

import (
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"unicode/utf8"

	data "thuky/data/table"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/roster"
)

// checkParseResult checks that Parse returned either normalised sheets within
// the limits, or an ErrInput with a one-line message.
func checkParseResult(t *testing.T, sheets []roster.Sheet, err error) {
	t.Helper()
	var r roster.Roster
	if err == nil {
		for _, s := range sheets {
			checkSheet(t, s)
		}
		r, err = roster.Find(sheets, "")
	}
	if err != nil {
		message, ok := lang.Sentence(err)
		if !ok || !errors.Is(err, data.ErrInput) {
			t.Fatalf("%v is not an ErrInput with a message for the user", err)
		}
		for _, s := range message {
			if !utf8.ValidString(s) || strings.Contains(s, "\n") || !strings.HasSuffix(s, ".") {
				t.Fatalf("the message is not a single sentence: %q", s)
			}
		}
		return
	}
	ids := 0
	p := roster.NewPlan(&meeting.Meeting{}, r, func() string { ids++; return "x" + strconv.Itoa(ids) })
	for _, b := range p.Bodies() {
		if _, err := meeting.EncodeBody(b); err != nil {
			t.Fatalf("%+v: %v", b, err)
		}
	}
	if p.Count(roster.New)+p.Count(roster.Refused) != len(r.Rows) {
		t.Fatalf("%+v", p)
	}
}

func checkSheet(t *testing.T, s roster.Sheet) {
	t.Helper()
	if len(s.Lines) > roster.MaxLines || name.Normalize(s.Name) != s.Name {
		t.Fatalf("%d lines of %q", len(s.Lines), s.Name)
	}
	last := 0
	for _, l := range s.Lines {
		if l.Number <= last || len(l.Cells) > roster.MaxColumns {
			t.Fatalf("line %d after %d, of %d cells", l.Number, last, len(l.Cells))
		}
		last = l.Number
		for _, c := range l.Cells {
			if name.Normalize(c) != c || utf8.RuneCountInString(c) > roster.MaxCell {
				t.Fatalf("cell is too long or not normalised: %q", c)
			}
		}
	}
}

// FuzzCSV parses arbitrary bytes with a specified or detected encoding.
func FuzzCSV(f *testing.F) {
	for i, s := range []string{
		"Đơn vị,Họ và tên\nVụ A,\"Ông \"\"B\"\"\"\n",
		"sep=;\r\nSTT;Đơn vị;Điểm (20 điểm)\r\n1;A;=cmd|' /C calc'!A0\r\n;Cộng;\r\n", "Unit\tPhone\nA\t912345678\n",
		"\xff\xfeU\x00n\x00i\x00t\x00\n\x00A\x00\n\x00", "\xfe\xff\x00U\x00n\x00i\x00t", "PK\x03\x04", "%PDF-",
		"Unit\n\x1b[31mA\u202e\n\"",
	} {
		f.Add([]byte(s), byte(i))
	}
	for _, enc := range data.Encodings() {
		if raw, err := os.ReadFile(filepath.Join("testdata", enc+".csv")); err == nil {
			f.Add(raw, byte(0))
		}
	}
	f.Fuzz(func(t *testing.T, raw []byte, chosen byte) {
		encodings := data.Encodings()
		sheets, err := data.Parse(raw, data.Encoding(encodings[int(chosen)%len(encodings)]))
		checkParseResult(t, sheets, err)
	})
}

// FuzzXLSX parses workbooks with arbitrary XML for the worksheet, shared
// strings and styles.
func FuzzXLSX(f *testing.F) {
	const (
		head   = `<worksheet xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"><sheetData>`
		shared = `<sst xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"><si><t>Đơn vị</t></si>` +
			`<si><r><t>Vụ </t></r><r><t>A</t></r></si></sst>`
		styles = `<styleSheet xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main">` +
			`<numFmts count="1"><numFmt numFmtId="164" formatCode="#,##0.0&quot; điểm&quot;"/></numFmts>` +
			`<cellXfs count="2"><xf numFmtId="0"/><xf numFmtId="164" applyNumberFormat="1"/></cellXfs></styleSheet>`
	)
	f.Add(head+`<row r="1"><c r="A1" t="s"><v>0</v></c><c r="B1" t="inlineStr"><is><t>Điểm</t></is></c></row>`+
		`<row r="3"><c r="A3" t="s"><v>1</v></c><c r="B3" s="1"><f>1+1</f><v>97.5</v></c></row></sheetData>`+
		`<mergeCells><mergeCell ref="A3:A4"/></mergeCells></worksheet>`,
		shared, styles)
	f.Add(head+`<row><c t="s"><v>0</v></c></row><row><c><f t="shared" si="0" ref="A2:A3">B2</f></c></row>`+
		`<row r="3"><c t="e"><v>#REF!</v></c></row></sheetData></worksheet>`,
		shared, "")
	f.Add(head+`<row r="1048576"><c r="XFD1048576" t="b"><v>1</v></c></row><row r="1"><c r="A1" t="d">`+
		`<v>2020-12-18</v></c></row></sheetData></worksheet>`,
		"", styles)
	f.Fuzz(func(t *testing.T, sheet, shared, styles string) {
		sheets, err := data.Parse(workbookFromXML(t, sheet, shared, styles), data.Auto)
		checkParseResult(t, sheets, err)
	})
}

// workbookFromXML returns a workbook with the given XML for its worksheet,
// shared strings and styles.
func workbookFromXML(t testing.TB, sheet, shared, styles string) []byte {
	t.Helper()
	return zipFiles(t,
		"[Content_Types].xml",
		`<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"><Override PartName="/xl/workbook.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.main+xml"/><Override PartName="/xl/worksheets/sheet1.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.worksheet+xml"/><Override PartName="/xl/sharedStrings.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.sharedStrings+xml"/><Override PartName="/xl/styles.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.styles+xml"/></Types>`,
		"_rels/.rels",
		`<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"><Relationship Id="rId1" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/officeDocument" Target="xl/workbook.xml"/></Relationships>`,
		"xl/workbook.xml",
		`<workbook xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"><sheets><sheet name="Danh sách" sheetId="1" r:id="rId1"/></sheets></workbook>`,
		"xl/_rels/workbook.xml.rels",
		`<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"><Relationship Id="rId1" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/worksheet" Target="worksheets/sheet1.xml"/><Relationship Id="rId2" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/sharedStrings" Target="sharedStrings.xml"/><Relationship Id="rId3" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/styles" Target="styles.xml"/></Relationships>`,
		"xl/worksheets/sheet1.xml", sheet, "xl/sharedStrings.xml", shared, "xl/styles.xml", styles)
}
