package export

import (
	"fmt"

	"thuky/meeting/paper"
)

// writeBallotSheet writes a page of ballot papers with dashed lines between
// them. Each ballot paper has a class for every side that will be cut.
func (h htmlWriter) writeBallotSheet(s paper.Sheet) {
	h.writeRaw(fmt.Sprintf("<section class=\"sheet\" style=\"grid-template-columns:repeat(%d,1fr)\">\n", s.Across))
	for n, ballot := range ballotCopies(s) {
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
	if !hasBlock[paper.Sheet](d) {
		return ""
	}
	return fmt.Sprintf(
		`.sheet { display: grid; grid-auto-rows: 1fr; height: %gmm; break-inside: avoid; break-after: page; }
.paper { min-width: 0; border: 0 dashed; }
.paper.left { padding-left: %[2]dmm; }
.paper.right { padding-right: %[2]dmm; border-right-width: .75pt; }
.paper.above { padding-top: %[2]dmm; }
.paper.below { padding-bottom: %[2]dmm; border-bottom-width: .75pt; }
`, pageLayoutOf(d).height-2*paper.SheetEdge, paper.SheetEdge)
}
