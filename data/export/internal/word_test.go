package internal_test

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"testing"
	"unicode"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/word"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

func TestDOCX_PartsAreInSchemaOrder(t *testing.T) {
	t.Parallel()
	for _, d := range append(exporttest.AllSamples(), paper.Document{}) {
		for _, p := range exporttest.DOCXParts(t, d) {
			root, err := exporttest.ParseXML(p.Data)
			if err != nil {
				t.Fatalf("%s, %s: %v", d.File, p.Name, err)
			}
			if err := exporttest.CheckSchemaOrder(root); err != nil {
				t.Errorf("%s, %s: %v", d.File, p.Name, err)
			}
		}
	}
}

func TestDOCX_IsReproducible(t *testing.T) {
	t.Parallel()
	var one, two bytes.Buffer
	if err := errors.Join(export.DOCX(&one, exporttest.SampleMinutes()),
		export.DOCX(&two, exporttest.SampleMinutes())); err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(one.Bytes(), two.Bytes()) {
		t.Error("two renderings differ")
	}
	if first := exporttest.DOCXParts(t, exporttest.SampleMinutes())[0].Name; first != "[Content_Types].xml" {
		t.Errorf("the archive begins with %s", first)
	}
}

func TestDOCX_DefinesUsedStylesAndRelationships(t *testing.T) {
	t.Parallel()
	for _, d := range exporttest.AllSamples() {
		styles := exporttest.ParseDOCXPart(t, d, "word/styles.xml")
		known := map[string]bool{}
		for _, s := range styles.FindAll("style") {
			if known[s.Attrs["styleId"]] {
				t.Errorf("style %s is there twice", s.Attrs["styleId"])
			}
			known[s.Attrs["styleId"]] = true
		}
		for _, p := range exporttest.DOCXParts(t, d) {
			root, err := exporttest.ParseXML(p.Data)
			if err != nil {
				t.Fatal(err)
			}
			for _, kind := range []string{"pStyle", "rStyle", "tblStyle", "basedOn", "next"} {
				for _, e := range root.FindAll(kind) {
					if !known[e.Attrs["val"]] {
						t.Errorf("%s: no style %q", p.Name, e.Attrs["val"])
					}
				}
			}
		}
		relations := map[string]bool{}
		for _, r := range exporttest.ParseDOCXPart(t, d, "word/_rels/document.xml.rels").FindAll("Relationship") {
			relations[r.Attrs["Id"]] = true
		}
		links := exporttest.ParseDOCXPart(t, d, "word/document.xml").FindAll("hyperlink")
		section := exporttest.ParseDOCXPart(t, d, "word/document.xml").FindFirst("sectPr")
		for _, h := range slices.Concat(section.FindAll("headerReference"), section.FindAll("footerReference"), links) {
			if !relations[h.Attrs["id"]] {
				t.Errorf("no relation %q", h.Attrs["id"])
			}
		}
	}
}

func TestDOCX_TableRepeatsHeaderAndKeepsRowsWhole(t *testing.T) {
	t.Parallel()
	d := exporttest.SampleMinutes()
	textWidth := layout.MMToTwips(layout.PageOf(d).TextWidth())
	for i, table := range exporttest.ParseDOCXPart(t, d, "word/document.xml").FindAll("tbl") {
		rows := table.FindAll("tr")
		heads := table.FindAll("tblHeader")
		grid := table.FindFirst("tblStyle").Attrs["val"] == layout.StyleGrid
		if len(table.FindAll("cantSplit")) != len(rows) {
			t.Errorf("table %d: a row may split", i+1)
		}
		if got := len(heads) == 1 && len(rows[0].FindAll("tblHeader")) == 1; got != grid {
			t.Errorf("table %d: its head repeats: %v", i+1, got)
		}
		closing := 0 // the row that contains the closing, and the rows nested in it
		if inner := slices.IndexFunc(rows, func(r *exporttest.XMLElement) bool {
			return len(r.FindAll("tbl")) > 0
		}); inner >= 0 {
			closing = len(rows) - inner
		}
		if grid && len(rows)-closing != 14 {
			t.Errorf("table %d has %d rows", i+1, len(rows))
		}
		if table.FindFirst("tblLayout").Attrs["type"] != "fixed" {
			t.Errorf("table %d is not of fixed layout", i+1)
		}
		sum := 0.0
		for _, c := range table.FindFirst("tblGrid").Children {
			sum += exporttest.NumberAttr(t, c, "w")
		}
		exporttest.CheckRange(t, "sum of the columns", sum, float64(textWidth), float64(textWidth))
	}
}

func TestDOCX_BallotPapersHaveEqualSize(t *testing.T) {
	t.Parallel()
	root := exporttest.ParseDOCXPart(t, exporttest.SampleBallots(), "word/document.xml")
	rows, ballots := 0, 0
	for _, r := range root.FindAll("tr") {
		own := &exporttest.XMLElement{}
		if r.Children[0].Name == "trPr" && len(r.Children[0].FindAll("trHeight")) > 0 {
			own = r.Children[0].FindFirst("trHeight")
		}
		switch cuts := r.FindAll("tcMar"); {
		case len(cuts) > 0: // a row of ballot papers: half the page, less the margin
			exporttest.CheckRange(t, "height of a row of papers, mm", exporttest.MillimetreAttr(t, own, "val"),
				297./2-document.SheetEdge-.02,
				297./2-document.SheetEdge+.02)
			rows, ballots = rows+1, ballots+len(cuts)
		case own.Name != "":
			// Three lines of 13 points. Word adds the cell margins.
			exporttest.CheckRange(t, "height of a row, points",
				exporttest.NumberAttr(t, own, "val")/layout.TwipsPerPoint, 3*13, 3*13*1.2)
		}
		if own.Name != "" && own.Attrs["hRule"] != "atLeast" {
			t.Errorf("a row is %q so high", own.Attrs["hRule"])
		}
	}
	if rows != 4 || ballots != 8 {
		t.Errorf("%d rows of %d papers", rows, ballots)
	}
	for _, c := range root.FindAll("tcMar") {
		for _, side := range c.Children {
			margin := exporttest.MillimetreAttr(t, side, "w")
			exporttest.CheckRange(t, "margin at the cut, mm", margin, document.SheetEdge-.02, document.SheetEdge+.02)
		}
	}
}

func TestRowHeight_StaysWithinWordLimits(t *testing.T) {
	t.Parallel()
	for _, lines := range []float64{-1, 0, 1 << 40} {
		got := word.RowHeight(lines, 13)
		wantAutomatic := lines <= 0
		if got < 0 || got > 1584*layout.TwipsPerPoint {
			t.Errorf("rowHeight(%g) = %d twips, which Word does not accept", lines, got)
		}
		if wantAutomatic && got != 0 {
			t.Errorf("rowHeight(%g) = %d twips, want 0", lines, got)
		}
	}
}

// textContent returns the text of all runs in e.
func textContent(e *exporttest.XMLElement) string {
	var b strings.Builder
	for _, c := range e.FindAll("t") {
		b.WriteString(c.Text)
	}
	return b.String()
}

func TestDOCX_RecipientPositionDependsOnSignatureCount(t *testing.T) {
	t.Parallel()
	before := func(d paper.Document) bool {
		text := textContent(exporttest.ParseDOCXPart(t, d, "word/document.xml"))
		return strings.Index(text, "Nơi nhận:") < strings.Index(text, "(Ký, ghi rõ họ tên)")
	}
	if before(exporttest.SampleMinutes()) || !before(exporttest.SampleProposal()) {
		t.Error("the recipients are in the wrong position")
	}
}

func FuzzDOCX(f *testing.F) {
	for _, s := range []string{
		"", "Hội nghị", "a & b < c > d \"e\" 'f' ]]>", "\x00\x01\x08\x0b\x1f\x7f\u0085", "\xff\xfe\xc3(",
		"\x98\xe2\x91", "\ufffe\uffff\U0001fffe",
		"dòng 1\ndòng 2\r\n\n\ttab\u2028\u2029", "  giữ   khoảng trắng  ", "\u202eđảo", "😀 ☐ ☑", "Ho\u0301a", "%d%s",
		"</w:t>",
		strings.Repeat("CỤM ", 300), strings.Repeat("Ư", 2000),
	} {
		f.Add(s, len(s))
	}
	f.Fuzz(func(t *testing.T, s string, n int) {
		d := exporttest.DocumentFilledWith(s, n)
		exporttest.CheckDOCXStrictly(t, "", exporttest.DOCXParts(t, d))
		// The file has every word of the Document, in order.
		got, want := exporttest.WithoutSpaces(textContent(exporttest.ParseDOCXPart(t, d, "word/document.xml"))),
			exporttest.WithoutSpaces(export.Text(d))
		if got != want {
			t.Fatalf("the file says\n%q\nthe Document\n%q", got, want)
		}
		var md bytes.Buffer
		if err := export.Markdown(&md, d); err != nil {
			t.Fatal(err)
		}
		for _, r := range md.String() {
			if r != '\n' && unicode.IsControl(r) {
				t.Fatalf("%U in the Markdown", r)
			}
		}
	})
}
