package export

import (
	"strconv"
	"strings"
	"testing"

	"thuky/meeting/paper"
)

// checkRange checks that got is between low and high, inclusive. Most of the
// ranges come from Decree 30 (NĐ 30/2020/NĐ-CP, Phụ lục I).
func checkRange(t *testing.T, what string, got, low, high float64) {
	t.Helper()
	if got < low || got > high {
		t.Errorf("%s is %.2f, not within %g to %g", what, got, low, high)
	}
}

func TestDOCX_PageFollowsDecree30(t *testing.T) {
	t.Parallel()
	for _, d := range decreeSamples() {
		section := parseDOCXPart(t, d, "word/document.xml").findFirst("sectPr")
		margins := section.findFirst("pgMar")
		checkRange(t, "top margin, mm", millimetreAttr(t, margins, "top"), 20, 25)
		checkRange(t, "bottom margin, mm", millimetreAttr(t, margins, "bottom"), 20, 25)
		checkRange(t, "left margin, mm", millimetreAttr(t, margins, "left"), 29.99, 35)
		checkRange(t, "right margin, mm", millimetreAttr(t, margins, "right"), 15, 20.01)
		checkRange(t, "header, mm", millimetreAttr(t, margins, "header"), 5, 15)
		width, height := 210.0, 297.0
		if d.Landscape {
			width, height = height, width
		}
		checkRange(t, "page width, mm", millimetreAttr(t, section.findFirst("pgSz"), "w"), width-.05, width+.05)
		checkRange(t, "page height, mm", millimetreAttr(t, section.findFirst("pgSz"), "h"), height-.05, height+.05)
		first := section.children[0]
		if first.name != "headerReference" || first.attrs["type"] != "first" || len(section.findAll("titlePg")) != 1 {
			t.Error("the first page has no header of its own")
		}
		if textContent(parseDOCXPart(t, d, "word/header1.xml")) != "" {
			t.Error("the first page carries a number")
		}
		header := parseDOCXPart(t, d, "word/header2.xml")
		if got := strings.TrimSpace(header.findFirst("fldSimple").attrs["instr"]); (got == "PAGE") == d.Unpaged {
			t.Errorf("%s: the field in the header is %q", d.File, got)
		}
		if got := strings.Contains(textContent(header), vietnamese.draftMark); got != d.Draft {
			t.Errorf("%s: a later page says that it is a draft: %v", d.File, got)
		}
	}
}

func TestDOCX_StylesFollowDecree30(t *testing.T) {
	t.Parallel()
	root := parseDOCXPart(t, sampleMinutes(), "word/styles.xml")
	if font := root.findFirst("rFonts").attrs["ascii"]; font != "Times New Roman" {
		t.Errorf("the font is %q", font)
	}
	for _, c := range []struct {
		id           string
		low, high    float64 // points
		bold, italic bool
		align        string
	}{
		{styleNation, 12, 13, true, false, "center"},
		{styleMotto, 13, 14, true, false, "center"},
		{styleSuperior, 12, 13, false, false, "center"},
		{styleAgency, 12, 13, true, false, "center"},
		{styleNumber, 13, 13, false, false, "center"},
		{stylePlaceDate, 13, 14, false, true, "center"},
		{styleTitle, 13, 14, true, false, "center"},
		{styleSubject, 13, 14, true, false, "center"},
		{styleBody, 13, 14, false, false, "both"},
		{styleItem, 13, 14, false, false, "both"},
		{"Heading1", 13, 14, true, false, "both"},
		{"Heading2", 13, 14, true, false, "both"},
		{styleHeader, 13, 14, false, false, ""},
		{styleTableText, 12, 13, false, false, ""},
		{styleWideTableText, 12, 13, false, false, ""},
		{styleTableHead, 12, 13, true, false, "center"},
		{styleOffice, 13, 14, true, false, "center"},
		{styleSigner, 13, 14, true, false, "center"},
		{styleHint, 13, 14, false, true, "center"},
		{styleRecipientsHeading, 12, 12, true, true, ""},
		{styleRecipients, 11, 11, false, false, ""},
	} {
		// A style inherits a missing size or alignment from its base styles,
		// and finally from the defaults.
		size, align := float64(0), ""
		for s := root.findStyle(c.id); s.name != ""; s = root.findStyle(s.findFirst("basedOn").attrs["val"]) {
			if v := s.findFirst("sz"); v.name != "" && size == 0 {
				size = numberAttr(t, v, "val") / 2
			}
			if align == "" {
				align = s.findFirst("jc").attrs["val"]
			}
		}
		if size == 0 {
			size = numberAttr(t, root.findFirst("docDefaults").findFirst("sz"), "val") / 2
		}
		checkRange(t, "size of "+c.id, size, c.low, c.high)
		own := root.findStyle(c.id)
		bold, italic := len(own.findAll("b")) > 0, len(own.findAll("i")) > 0
		if bold != c.bold || italic != c.italic || align != c.align {
			t.Errorf("%s is bold %v, italic %v, aligned %q", c.id, bold, italic, align)
		}
	}
	body := root.findStyle(styleBody)
	checkRange(t, "first line, mm", millimetreAttr(t, body.findFirst("ind"), "firstLine"), 10, 12.71)
	spaceAfter := numberAttr(t, body.findFirst("spacing"), "after") / twipsPerPoint
	checkRange(t, "space between paragraphs, pt", spaceAfter, 6, 12)
	checkRange(t, "lines", numberAttr(t, root.findFirst("docDefaults").findFirst("spacing"), "line")/240, 1, 1.5)
}

func TestDOCX_RulesFollowDecree30(t *testing.T) {
	t.Parallel()
	for _, d := range decreeSamples() {
		x := pageLayoutOf(d)
		left, right := x.letterheadWidths()
		// The nation's name must not wrap.
		nationWidth := timesBold.width(paper.StateName, sizeNation) + widthSlack
		checkRange(t, "width of the nation's name", nationWidth, 0, mmToPoints(right))
		// The rules appear under the agency, the motto and the subject, in that
		// order.
		_, agency := timesBold.measureWrapped(d.Letterhead.Agency, sizeAgency, mmToPoints(left))
		subject := 0.0
		for _, s := range d.Subject {
			subject = max(subject, timesBold.narrowestWidthForSameLineCount(s, sizeBody, mmToPoints(x.textWidth())))
		}
		var lengths []float64
		columnWidths := []float64{mmToPoints(left), mmToPoints(right), mmToPoints(x.textWidth())}
		for _, p := range parseDOCXPart(t, d, "word/document.xml").findAll("p") {
			if p.findFirst("pStyle").attrs["val"] == styleRule {
				in := p.findFirst("ind")
				lengths = append(lengths,
					columnWidths[len(lengths)]-(numberAttr(t, in, "left")+numberAttr(t, in, "right"))/twipsPerPoint)
			}
		}
		if len(lengths) != 3 {
			t.Fatalf("%s has %d rules", d.File, len(lengths))
		}
		m := timesBold.width(paper.StateMotto, sizeMotto)
		checkRange(t, "rule of the agency", lengths[0]/agency, 1./3, 1./2)
		checkRange(t, "rule of the motto", lengths[1]/m, .99, 1.01)
		checkRange(t, "rule of the subject", lengths[2]/subject, 1./3, 1./2)
	}
}

func numberAttr(t testing.TB, e *xmlElement, attr string) float64 {
	t.Helper()
	n, err := strconv.ParseFloat(e.attrs[attr], 64)
	if err != nil {
		t.Fatalf("<%s %s>: %v", e.name, attr, err)
	}
	return n
}

func millimetreAttr(t testing.TB, e *xmlElement, attr string) float64 {
	t.Helper()
	return numberAttr(t, e, attr) / twipsPerPoint / pointsPerInch * millimetresPerInch
}
