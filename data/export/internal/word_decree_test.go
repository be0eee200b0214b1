package internal_test

import (
	"strings"
	"testing"

	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper/document"
)

func TestDOCX_PageFollowsDecree30(t *testing.T) {
	t.Parallel()
	for _, d := range exporttest.DecreeSamples() {
		section := exporttest.ParseDOCXPart(t, d, "word/document.xml").FindFirst("sectPr")
		margins := section.FindFirst("pgMar")
		exporttest.CheckRange(t, "top margin, mm", exporttest.MillimetreAttr(t, margins, "top"), 20, 25)
		exporttest.CheckRange(t, "bottom margin, mm", exporttest.MillimetreAttr(t, margins, "bottom"), 20, 25)
		exporttest.CheckRange(t, "left margin, mm", exporttest.MillimetreAttr(t, margins, "left"), 29.99, 35)
		exporttest.CheckRange(t, "right margin, mm", exporttest.MillimetreAttr(t, margins, "right"), 15, 20.01)
		exporttest.CheckRange(t, "header, mm", exporttest.MillimetreAttr(t, margins, "header"), 5, 15)
		width, height := 210.0, 297.0
		if d.Landscape {
			width, height = height, width
		}
		exporttest.CheckRange(t, "page width, mm", exporttest.MillimetreAttr(t, section.FindFirst("pgSz"), "w"),
			width-.05, width+.05)
		exporttest.CheckRange(t, "page height, mm", exporttest.MillimetreAttr(t, section.FindFirst("pgSz"), "h"),
			height-.05,
			height+.05)
		first := section.Children[0]
		if first.Name != "headerReference" || first.Attrs["type"] != "first" || len(section.FindAll("titlePg")) != 1 {
			t.Error("the first page has no header of its own")
		}
		if textContent(exporttest.ParseDOCXPart(t, d, "word/header1.xml")) != "" {
			t.Error("the first page carries a number")
		}
		header := exporttest.ParseDOCXPart(t, d, "word/header2.xml")
		if got := strings.TrimSpace(header.FindFirst("fldSimple").Attrs["instr"]); (got == "PAGE") == d.Unpaged {
			t.Errorf("%s: the field in the header is %q", d.File, got)
		}
		if got := strings.Contains(textContent(header), exporttest.DecreePage.Typography.DraftMark); got != d.Draft {
			t.Errorf("%s: a later page says that it is a draft: %v", d.File, got)
		}
	}
}

func TestDOCX_StylesFollowDecree30(t *testing.T) {
	t.Parallel()
	root := exporttest.ParseDOCXPart(t, exporttest.SampleMinutes(), "word/styles.xml")
	if font := root.FindFirst("rFonts").Attrs["ascii"]; font != "Times New Roman" {
		t.Errorf("the font is %q", font)
	}
	for _, c := range []struct {
		id           string
		low, high    float64 // points
		bold, italic bool
		align        string
	}{
		{layout.StyleNation, 12, 13, true, false, "center"},
		{layout.StyleMotto, 13, 14, true, false, "center"},
		{layout.StyleSuperior, 12, 13, false, false, "center"},
		{layout.StyleAgency, 12, 13, true, false, "center"},
		{layout.StyleNumber, 13, 13, false, false, "center"},
		{layout.StylePlaceDate, 13, 14, false, true, "center"},
		{layout.StyleTitle, 13, 14, true, false, "center"},
		{layout.StyleSubject, 13, 14, true, false, "center"},
		{layout.StyleBody, 13, 14, false, false, "both"},
		{layout.StyleItem, 13, 14, false, false, "both"},
		{"Heading1", 13, 14, true, false, "both"},
		{"Heading2", 13, 14, true, false, "both"},
		{layout.StyleHeader, 13, 14, false, false, ""},
		{layout.StyleTableText, 12, 13, false, false, ""},
		{layout.StyleWideTableText, 12, 13, false, false, ""},
		{layout.StyleTableHead, 12, 13, true, false, "center"},
		{layout.StyleOffice, 13, 14, true, false, "center"},
		{layout.StyleSigner, 13, 14, true, false, "center"},
		{layout.StyleHint, 13, 14, false, true, "center"},
		{layout.StyleRecipientsHeading, 12, 12, true, true, ""},
		{layout.StyleRecipients, 11, 11, false, false, ""},
	} {
		// A style inherits a missing size or alignment from its base styles,
		// and finally from the defaults.
		size, align := float64(0), ""
		for s := root.FindStyle(c.id); s.Name != ""; s = root.FindStyle(s.FindFirst("basedOn").Attrs["val"]) {
			if v := s.FindFirst("sz"); v.Name != "" && size == 0 {
				size = exporttest.NumberAttr(t, v, "val") / 2
			}
			if align == "" {
				align = s.FindFirst("jc").Attrs["val"]
			}
		}
		if size == 0 {
			size = exporttest.NumberAttr(t, root.FindFirst("docDefaults").FindFirst("sz"), "val") / 2
		}
		exporttest.CheckRange(t, "size of "+c.id, size, c.low, c.high)
		own := root.FindStyle(c.id)
		bold, italic := len(own.FindAll("b")) > 0, len(own.FindAll("i")) > 0
		if bold != c.bold || italic != c.italic || align != c.align {
			t.Errorf("%s is bold %v, italic %v, aligned %q", c.id, bold, italic, align)
		}
	}
	body := root.FindStyle(layout.StyleBody)
	exporttest.CheckRange(t, "first line, mm", exporttest.MillimetreAttr(t, body.FindFirst("ind"), "firstLine"), 10,
		12.71)
	spaceAfter := exporttest.NumberAttr(t, body.FindFirst("spacing"), "after") / layout.TwipsPerPoint
	exporttest.CheckRange(t, "space between paragraphs, pt", spaceAfter, 6, 12)
	exporttest.CheckRange(t, "lines", exporttest.NumberAttr(t, root.FindFirst("docDefaults").FindFirst("spacing"),
		"line")/240, 1,
		1.5)
}

func TestDOCX_RulesFollowDecree30(t *testing.T) {
	t.Parallel()
	for _, d := range exporttest.DecreeSamples() {
		x := layout.PageOf(d)
		left, right := x.LetterheadWidths()
		// The nation's name must not wrap.
		nationWidth := typeface.TimesBold.Width(document.StateName,
			exporttest.DecreeSize(layout.StyleNation)) + layout.WidthSlack
		exporttest.CheckRange(t, "width of the nation's name", nationWidth, 0, layout.MMToPoints(right))
		// The rules appear under the agency, the motto and the subject, in that
		// order.
		_, agency := typeface.TimesBold.MeasureWrapped(d.Letterhead.Agency, exporttest.DecreeSize(layout.StyleAgency),
			layout.MMToPoints(left))
		subject := 0.0
		for _, s := range d.Subject {
			subject = max(subject, typeface.TimesBold.NarrowestWidthForSameLineCount(s,
				exporttest.DecreeSize(layout.StyleBody), layout.MMToPoints(x.TextWidth())))
		}
		var lengths []float64
		columnWidths := []float64{layout.MMToPoints(left), layout.MMToPoints(right), layout.MMToPoints(x.TextWidth())}
		for _, p := range exporttest.ParseDOCXPart(t, d, "word/document.xml").FindAll("p") {
			if p.FindFirst("pStyle").Attrs["val"] == layout.StyleRule {
				in := p.FindFirst("ind")
				lengths = append(lengths,
					columnWidths[len(lengths)]-(exporttest.NumberAttr(t, in, "left")+exporttest.NumberAttr(t, in,
						"right"))/layout.TwipsPerPoint)
			}
		}
		if len(lengths) != 3 {
			t.Fatalf("%s has %d rules", d.File, len(lengths))
		}
		m := typeface.TimesBold.Width(document.StateMotto, exporttest.DecreeSize(layout.StyleMotto))
		exporttest.CheckRange(t, "rule of the agency", lengths[0]/agency, 1./3, 1./2)
		exporttest.CheckRange(t, "rule of the motto", lengths[1]/m, .99, 1.01)
		exporttest.CheckRange(t, "rule of the subject", lengths[2]/subject, 1./3, 1./2)
	}
}
