package htmldoc

import (
	"fmt"

	"thuky/data/export/internal/layout"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// writeBallotSheet writes a page of ballot papers with dashed lines between
// them. Each ballot paper has a class for every side that will be cut.
func (h writer) writeBallotSheet(s document.Sheet) {
	h.writeRaw(fmt.Sprintf("<section class=\"sheet\" style=\"grid-template-columns:repeat(%d,1fr)\">\n", s.Across))
	for n, ballot := range layout.BallotCopies(s) {
		class, i, j := "paper", n%s.Across, n/s.Across
		for _, side := range []struct {
			name string
			cut  bool
		}{{" left", i > 0}, {" right", i < s.Across-1}, {" above", j > 0}, {" below", j < s.Down-1}} {
			if side.cut {
				class += side.name
			}
		}
		h.openTag("div", class)
		h.writeRaw("\n")
		h.writeBody(ballot)
		h.writeRaw("</div>\n")
	}
	h.writeRaw("</section>\n")
}

// ballotSheetCSS returns the styles for pages of ballot papers, or "" if d has
// none.
func ballotSheetCSS(d paper.Document) string {
	if !layout.HasBlock[document.Sheet](d) {
		return ""
	}
	return fmt.Sprintf(
		`.sheet { display: grid; grid-auto-rows: 1fr; height: %gmm; break-inside: avoid; break-after: page; }
.paper { min-width: 0; border: 0 dashed; }
.paper.left { padding-left: %[2]dmm; }
.paper.right { padding-right: %[2]dmm; border-right-width: .75pt; }
.paper.above { padding-top: %[2]dmm; }
.paper.below { padding-bottom: %[2]dmm; border-bottom-width: .75pt; }
`, layout.PageOf(d).Height-2*document.SheetEdge, document.SheetEdge)
}

// writeNamePlate writes a page to be folded into a name plate.
func (h writer) writeNamePlate(b document.Plate) {
	texts, _ := h.typography.PaperSize.LayOutNamePlate(b)
	h.writeRaw("<section class=\"plate\">\n")
	for range 2 {
		h.writeRaw("<div>\n")
		for _, t := range texts {
			tag := "p"
			if t.Runs[0].Bold {
				tag = "h2"
			}
			h.writeRaw(fmt.Sprintf(`<%s style="font-size:%dpt">`, tag, t.Size))
			h.writeEscaped(t.Runs[0].Text)
			h.writeRaw("</", tag, ">\n")
		}
		h.writeRaw("</div>\n")
	}
	h.writeRaw("</section>\n")
}

// namePlateCSS returns the styles for name plates, or "" if d has none. They
// rotate the text on both sides so that its top faces the fold.
func namePlateCSS(d paper.Document) string {
	if !layout.HasBlock[document.Plate](d) {
		return ""
	}
	return fmt.Sprintf(
		`.plate { display: grid; grid-template-columns: 1fr 1fr; height: %gmm; break-inside: avoid; break-after: page; }
.plate div { writing-mode: vertical-rl; display: flex; flex-direction: column; justify-content: center; `+
			`padding-right: %[2]dmm; border-right: .5pt dotted; }
.plate div + div { transform: rotate(180deg); border: 0; }
.plate h2, .plate p { margin: 0 %[3]dpt 0 0; text-align: center; text-indent: 0; `+
			`text-wrap: balance; line-height: 1.15; }
`, layout.PageOf(d).Height-2*document.SheetEdge, document.SheetEdge, layout.PlateGap)
}
