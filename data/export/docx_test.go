package export

import (
	"bytes"
	"errors"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting/paper"
)

func TestDOCX_PartsAreInSchemaOrder(t *testing.T) {
	t.Parallel()
	for _, d := range append(allSamples(), paper.Document{}) {
		for _, p := range docxParts(t, d) {
			root, err := parseXML(p.data)
			if err != nil {
				t.Fatalf("%s, %s: %v", d.File, p.name, err)
			}
			if err := checkSchemaOrder(root); err != nil {
				t.Errorf("%s, %s: %v", d.File, p.name, err)
			}
		}
	}
}

func TestDOCX_IsReproducible(t *testing.T) {
	t.Parallel()
	var one, two bytes.Buffer
	if err := errors.Join(DOCX(&one, sampleMinutes()), DOCX(&two, sampleMinutes())); err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(one.Bytes(), two.Bytes()) {
		t.Error("two renderings differ")
	}
	if first := docxParts(t, sampleMinutes())[0].name; first != "[Content_Types].xml" {
		t.Errorf("the archive begins with %s", first)
	}
}

func TestDOCX_DefinesUsedStylesAndRelationships(t *testing.T) {
	t.Parallel()
	for _, d := range allSamples() {
		styles := parseDOCXPart(t, d, "word/styles.xml")
		known := map[string]bool{}
		for _, s := range styles.findAll("style") {
			if known[s.attrs["styleId"]] {
				t.Errorf("style %s is there twice", s.attrs["styleId"])
			}
			known[s.attrs["styleId"]] = true
		}
		for _, p := range docxParts(t, d) {
			root, err := parseXML(p.data)
			if err != nil {
				t.Fatal(err)
			}
			for _, kind := range []string{"pStyle", "rStyle", "tblStyle", "basedOn", "next"} {
				for _, e := range root.findAll(kind) {
					if !known[e.attrs["val"]] {
						t.Errorf("%s: no style %q", p.name, e.attrs["val"])
					}
				}
			}
		}
		relations := map[string]bool{}
		for _, r := range parseDOCXPart(t, d, "word/_rels/document.xml.rels").findAll("Relationship") {
			relations[r.attrs["Id"]] = true
		}
		links := parseDOCXPart(t, d, "word/document.xml").findAll("hyperlink")
		section := parseDOCXPart(t, d, "word/document.xml").findFirst("sectPr")
		for _, h := range slices.Concat(section.findAll("headerReference"), section.findAll("footerReference"), links) {
			if !relations[h.attrs["id"]] {
				t.Errorf("no relation %q", h.attrs["id"])
			}
		}
	}
}

func TestDOCX_TableRepeatsHeaderAndKeepsRowsWhole(t *testing.T) {
	t.Parallel()
	d := sampleMinutes()
	textWidth := mmToTwips(pageLayoutOf(d).textWidth())
	for i, table := range parseDOCXPart(t, d, "word/document.xml").findAll("tbl") {
		rows := table.findAll("tr")
		heads := table.findAll("tblHeader")
		grid := table.findFirst("tblStyle").attrs["val"] == styleGrid
		if len(table.findAll("cantSplit")) != len(rows) {
			t.Errorf("table %d: a row may split", i+1)
		}
		if got := len(heads) == 1 && len(rows[0].findAll("tblHeader")) == 1; got != grid {
			t.Errorf("table %d: its head repeats: %v", i+1, got)
		}
		closing := 0 // the row that contains the closing, and the rows nested in it
		if inner := slices.IndexFunc(rows, func(r *xmlElement) bool { return len(r.findAll("tbl")) > 0 }); inner >= 0 {
			closing = len(rows) - inner
		}
		if grid && len(rows)-closing != 14 {
			t.Errorf("table %d has %d rows", i+1, len(rows))
		}
		if table.findFirst("tblLayout").attrs["type"] != "fixed" {
			t.Errorf("table %d is not of fixed layout", i+1)
		}
		sum := 0.0
		for _, c := range table.findFirst("tblGrid").children {
			sum += numberAttr(t, c, "w")
		}
		checkRange(t, "sum of the columns", sum, float64(textWidth), float64(textWidth))
	}
}

func TestDOCX_BallotPapersHaveEqualSize(t *testing.T) {
	t.Parallel()
	root := parseDOCXPart(t, sampleBallots(), "word/document.xml")
	rows, ballots := 0, 0
	for _, r := range root.findAll("tr") {
		own := &xmlElement{}
		if r.children[0].name == "trPr" && len(r.children[0].findAll("trHeight")) > 0 {
			own = r.children[0].findFirst("trHeight")
		}
		switch cuts := r.findAll("tcMar"); {
		case len(cuts) > 0: // a row of ballot papers: half the page, less the margin
			checkRange(t, "height of a row of papers, mm", millimetreAttr(t, own, "val"), 297./2-paper.SheetEdge-.02,
				297./2-paper.SheetEdge+.02)
			rows, ballots = rows+1, ballots+len(cuts)
		case own.name != "":
			// Three lines of 13 points, plus the cell margins.
			checkRange(t, "height of a row, points", numberAttr(t, own, "val")/twipsPerPoint, 3*13+4, 3*13*1.2+4)
		}
		if own.name != "" && own.attrs["hRule"] != "atLeast" {
			t.Errorf("a row is %q so high", own.attrs["hRule"])
		}
	}
	if rows != 4 || ballots != 8 {
		t.Errorf("%d rows of %d papers", rows, ballots)
	}
	for _, c := range root.findAll("tcMar") {
		for _, side := range c.children {
			margin := millimetreAttr(t, side, "w")
			checkRange(t, "margin at the cut, mm", margin, paper.SheetEdge-.02, paper.SheetEdge+.02)
		}
	}
}

func TestRowHeight_StaysWithinWordLimits(t *testing.T) {
	t.Parallel()
	for _, lines := range []float64{-1, 0, 1 << 40} {
		got := rowHeight(lines, sizeTable)
		wantAutomatic := lines <= 0
		if got < 0 || got > 1584*twipsPerPoint {
			t.Errorf("rowHeight(%g) = %d twips, which Word does not accept", lines, got)
		}
		if wantAutomatic && got != 0 {
			t.Errorf("rowHeight(%g) = %d twips, want 0", lines, got)
		}
	}
}

func TestColumnWidths_DividesProportionally(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ widths, want []int }{
		{[]int{1}, []int{100}},
		{[]int{1, 1, 1}, []int{33, 33, 34}},
		{[]int{1, 3}, []int{25, 75}},
		{[]int{0, -5}, []int{50, 50}},
		{[]int{1 << 62, 1 << 62}, []int{50, 50}},
	} {
		var columns []paper.Column
		for _, w := range c.widths {
			columns = append(columns, paper.Column{Width: w})
		}
		for i, got := range columnWidths(columns, 100) {
			if got != c.want[i] {
				t.Errorf("%v: column %d is %d wide, not %d", c.widths, i+1, got, c.want[i])
			}
		}
	}
}

func TestDOCXAndMarkdown_RejectMalformedDocument(t *testing.T) {
	t.Parallel()
	two := []paper.Column{{Title: "a"}, {Title: "b"}}
	for _, c := range []struct {
		block paper.Block
		want  error
	}{
		{nil, ErrBlock},
		{&paper.Heading{}, ErrBlock},
		{paper.Table{}, ErrColumns},
		{paper.Table{Columns: make([]paper.Column, 64)}, ErrColumns},
		{paper.Table{Columns: two, Rows: [][]string{{"1", "2"}, {"1"}}}, ErrCells},
		{paper.Table{Columns: two, Rows: [][]string{{"1", "2", "3"}}}, ErrCells},
	} {
		var b bytes.Buffer
		d := paper.Document{Body: []paper.Block{c.block}}
		if err := DOCX(&b, d); !errors.Is(err, c.want) || b.Len() > 0 {
			t.Errorf("DOCX of %T: %v, after %d bytes", c.block, err, b.Len())
		}
		if err := Markdown(&b, d); !errors.Is(err, c.want) || b.Len() > 0 {
			t.Errorf("Markdown of %T: %v, after %d bytes", c.block, err, b.Len())
		}
	}
}

func TestDOCXAndMarkdown_ReportWriteErrors(t *testing.T) {
	t.Parallel()
	for capacity := range 40 {
		w := &limitedWriter{capacity: capacity * 500}
		if err := DOCX(w, sampleMinutes()); w.full && !errors.Is(err, errFull) {
			t.Errorf("DOCX with %d bytes of capacity left: %v", w.capacity, err)
		}
		w = &limitedWriter{capacity: capacity * 100}
		if err := Markdown(w, sampleMinutes()); w.full && !errors.Is(err, errFull) {
			t.Errorf("Markdown with %d bytes of capacity left: %v", w.capacity, err)
		}
	}
}

var errFull = errors.New("full")

// A limitedWriter returns errFull once a write exceeds its remaining capacity.
type limitedWriter struct {
	capacity int
	full     bool
}

func (n *limitedWriter) Write(p []byte) (int, error) {
	if len(p) > n.capacity {
		n.full = true
		return 0, errFull
	}
	n.capacity -= len(p)
	return len(p), nil
}

// parseDOCXPart parses a file in the DOCX of d. The properties of each list item
// become text: the first marker of its level, with any number in digits.
func parseDOCXPart(t testing.TB, d paper.Document, part string) *xmlElement {
	t.Helper()
	root, err := parseXML(docxPartData(t, d, part))
	if err != nil {
		t.Fatalf("%s: %v", part, err)
	}
	if items := root.findAll("numPr"); items != nil {
		lists := parseDOCXPart(t, d, "word/numbering.xml").findAll("abstractNum")
		for _, item := range items {
			value := func(name string) int { return must(strconv.Atoi(item.findFirst(name).attrs["val"])) }
			level := lists[value("numId")-1].findAll("lvl")[value("ilvl")]
			pattern, start := level.findFirst("lvlText").attrs["val"], level.findFirst("start").attrs["val"]
			item.name, item.text = "t", strings.ReplaceAll(pattern, "%"+strconv.Itoa(value("ilvl")+1), start)+" "
		}
	}
	return root
}

// textContent returns the text of all runs in e.
func textContent(e *xmlElement) string {
	var b strings.Builder
	for _, c := range e.findAll("t") {
		b.WriteString(c.text)
	}
	return b.String()
}
