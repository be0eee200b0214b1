package word_test

import (
	"strings"
	"testing"

	"thuky/data/export/internal/kit"
	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper"
)

func TestDOCX_PageFollowsDecree30(t *testing.T) {
	t.Parallel()
	for _, d := range kit.DecreeSamples() {
		section := kit.ParseDOCXPart(t, d, "word/document.xml").FindFirst("sectPr")
		margins := section.FindFirst("pgMar")
		kit.CheckRange(t, "top margin, mm", kit.MillimetreAttr(t, margins, "top"), 20, 25)
		kit.CheckRange(t, "bottom margin, mm", kit.MillimetreAttr(t, margins, "bottom"), 20, 25)
		kit.CheckRange(t, "left margin, mm", kit.MillimetreAttr(t, margins, "left"), 29.99, 35)
		kit.CheckRange(t, "right margin, mm", kit.MillimetreAttr(t, margins, "right"), 15, 20.01)
		kit.CheckRange(t, "header, mm", kit.MillimetreAttr(t, margins, "header"), 5, 15)
		width, height := 210.0, 297.0
		if d.Landscape {
			width, height = height, width
		}
		kit.CheckRange(t, "page width, mm", kit.MillimetreAttr(t, section.FindFirst("pgSz"), "w"), width-.05, width+.05)
		kit.CheckRange(t, "page height, mm", kit.MillimetreAttr(t, section.FindFirst("pgSz"), "h"), height-.05,
			height+.05)
		first := section.Children[0]
		if first.Name != "headerReference" || first.Attrs["type"] != "first" || len(section.FindAll("titlePg")) != 1 {
			t.Error("the first page has no header of its own")
		}
		if textContent(kit.ParseDOCXPart(t, d, "word/header1.xml")) != "" {
			t.Error("the first page carries a number")
		}
		header := kit.ParseDOCXPart(t, d, "word/header2.xml")
		if got := strings.TrimSpace(header.FindFirst("fldSimple").Attrs["instr"]); (got == "PAGE") == d.Unpaged {
			t.Errorf("%s: the field in the header is %q", d.File, got)
		}
		if got := strings.Contains(textContent(header), kit.DecreePage.Typography.DraftMark); got != d.Draft {
			t.Errorf("%s: a later page says that it is a draft: %v", d.File, got)
		}
	}
}

func TestDOCX_StylesFollowDecree30(t *testing.T) {
	t.Parallel()
	root := kit.ParseDOCXPart(t, kit.SampleMinutes(), "word/styles.xml")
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
				size = kit.NumberAttr(t, v, "val") / 2
			}
			if align == "" {
				align = s.FindFirst("jc").Attrs["val"]
			}
		}
		if size == 0 {
			size = kit.NumberAttr(t, root.FindFirst("docDefaults").FindFirst("sz"), "val") / 2
		}
		kit.CheckRange(t, "size of "+c.id, size, c.low, c.high)
		own := root.FindStyle(c.id)
		bold, italic := len(own.FindAll("b")) > 0, len(own.FindAll("i")) > 0
		if bold != c.bold || italic != c.italic || align != c.align {
			t.Errorf("%s is bold %v, italic %v, aligned %q", c.id, bold, italic, align)
		}
	}
	body := root.FindStyle(layout.StyleBody)
	kit.CheckRange(t, "first line, mm", kit.MillimetreAttr(t, body.FindFirst("ind"), "firstLine"), 10, 12.71)
	spaceAfter := kit.NumberAttr(t, body.FindFirst("spacing"), "after") / layout.TwipsPerPoint
	kit.CheckRange(t, "space between paragraphs, pt", spaceAfter, 6, 12)
	kit.CheckRange(t, "lines", kit.NumberAttr(t, root.FindFirst("docDefaults").FindFirst("spacing"), "line")/240, 1,
		1.5)
}

func TestDOCX_RulesFollowDecree30(t *testing.T) {
	t.Parallel()
	for _, d := range kit.DecreeSamples() {
		x := layout.PageOf(d)
		left, right := x.LetterheadWidths()
		// The nation's name must not wrap.
		nationWidth := typeface.TimesBold.Width(paper.StateName, kit.DecreeSize(layout.StyleNation)) + layout.WidthSlack
		kit.CheckRange(t, "width of the nation's name", nationWidth, 0, layout.MMToPoints(right))
		// The rules appear under the agency, the motto and the subject, in that
		// order.
		_, agency := typeface.TimesBold.MeasureWrapped(d.Letterhead.Agency, kit.DecreeSize(layout.StyleAgency),
			layout.MMToPoints(left))
		subject := 0.0
		for _, s := range d.Subject {
			subject = max(subject, typeface.TimesBold.NarrowestWidthForSameLineCount(s,
				kit.DecreeSize(layout.StyleBody), layout.MMToPoints(x.TextWidth())))
		}
		var lengths []float64
		columnWidths := []float64{layout.MMToPoints(left), layout.MMToPoints(right), layout.MMToPoints(x.TextWidth())}
		for _, p := range kit.ParseDOCXPart(t, d, "word/document.xml").FindAll("p") {
			if p.FindFirst("pStyle").Attrs["val"] == layout.StyleRule {
				in := p.FindFirst("ind")
				lengths = append(lengths,
					columnWidths[len(lengths)]-(kit.NumberAttr(t, in, "left")+kit.NumberAttr(t, in,
						"right"))/layout.TwipsPerPoint)
			}
		}
		if len(lengths) != 3 {
			t.Fatalf("%s has %d rules", d.File, len(lengths))
		}
		m := typeface.TimesBold.Width(paper.StateMotto, kit.DecreeSize(layout.StyleMotto))
		kit.CheckRange(t, "rule of the agency", lengths[0]/agency, 1./3, 1./2)
		kit.CheckRange(t, "rule of the motto", lengths[1]/m, .99, 1.01)
		kit.CheckRange(t, "rule of the subject", lengths[2]/subject, 1./3, 1./2)
	}
}
