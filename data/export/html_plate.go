package export

import (
	"fmt"

	"thuky/meeting/paper"
)

// writeNamePlate writes a page to be folded into a name plate.
func (h htmlWriter) writeNamePlate(b paper.Plate) {
	texts, _ := h.typography.paperSize.layOutNamePlate(b)
	h.writeRaw("<section class=\"plate\">\n")
	for range 2 {
		h.writeRaw("<div>\n")
		for _, t := range texts {
			tag := "p"
			if t.runs[0].Bold {
				tag = "h2"
			}
			h.writeRaw(fmt.Sprintf(`<%s style="font-size:%dpt">`, tag, t.size))
			h.writeEscaped(t.runs[0].Text)
			h.writeRaw("</", tag, ">\n")
		}
		h.writeRaw("</div>\n")
	}
	h.writeRaw("</section>\n")
}

// namePlateCSS returns the styles for name plates, or "" if d has none. They
// rotate the text on both sides so that its top faces the fold.
func namePlateCSS(d paper.Document) string {
	if !hasBlock[paper.Plate](d) {
		return ""
	}
	return fmt.Sprintf(
		`.plate { display: grid; grid-template-columns: 1fr 1fr; height: %gmm; break-inside: avoid; break-after: page; }
.plate div { writing-mode: vertical-rl; display: flex; flex-direction: column; justify-content: center; `+
			`padding-right: %[2]dmm; border-right: .5pt dotted; }
.plate div + div { transform: rotate(180deg); border: 0; }
.plate h2, .plate p { margin: 0 %[3]dpt 0 0; text-align: center; text-indent: 0; `+
			`text-wrap: balance; line-height: 1.15; }
`, pageLayoutOf(d).height-2*paper.SheetEdge, paper.SheetEdge, plateGap)
}
