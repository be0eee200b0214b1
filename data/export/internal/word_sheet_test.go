package internal_test

import (
	"fmt"
	"slices"
	"testing"

	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// heightInWord returns the least height of a table's row, in twips. Word adds the top and bottom margins
// of the cells to a minimum height, and the bottom margin to an exact one. style is that of the table.
func heightInWord(t *testing.T, row, style *exporttest.XMLElement) float64 {
	t.Helper()
	stated := row.Children[0].FindFirst("trHeight")
	if stated.Name == "" {
		return 0
	}
	sides := []string{"bottom", "top"}
	if stated.Attrs["hRule"] == "exact" {
		sides = sides[:1]
	}

	height := exporttest.NumberAttr(t, stated, "val")
	for _, side := range sides {
		widest := 0.0
		for _, cell := range row.Children[1:] {
			margin := cell.Children[0].FindFirst("tcMar").FindFirst(side)
			if margin.Name == "" {
				margin = style.FindFirst("tblCellMar").FindFirst(side)
			}
			widest = max(widest, exporttest.NumberAttr(t, margin, "w"))
		}
		height += widest
	}
	return height
}

func TestDOCX_EverySheetFitsItsPageInWord(t *testing.T) {
	t.Parallel()
	documents := slices.Concat(exporttest.AllSamples(), exporttest.DemoDocuments())
	for down := 1; down <= document.MostPapers; down++ {
		sheet := document.Sheet{Across: 2, Down: down, Paper: []document.Block{document.Text("Phiếu")}}
		documents = append(documents, paper.Document{File: fmt.Sprint("down-", down), Body: []document.Block{sheet}})
	}

	for _, d := range documents {
		if !layout.IsBallotSheetOrNamePlate(d) {
			continue
		}
		body := exporttest.ParseDOCXPart(t, d, "word/document.xml").FindFirst("body")
		styles := exporttest.ParseDOCXPart(t, d, "word/styles.xml")
		margins := body.FindFirst("pgMar")
		room := exporttest.NumberAttr(t, body.FindFirst("pgSz"), "h") -
			exporttest.NumberAttr(t, margins, "top") - exporttest.NumberAttr(t, margins, "bottom")

		tallest := 0.0
		for _, table := range body.Children {
			style, height := styles.FindStyle(table.FindFirst("tblStyle").Attrs["val"]), 0.0
			for _, row := range table.Children {
				if row.Name == "tr" {
					height += heightInWord(t, row, style)
				}
			}
			tallest = max(tallest, height)
		}
		exporttest.CheckRange(t, d.File+": height of a sheet, twips", tallest, room*0.9, room)
	}
}

func TestDOCX_BallotPaperStartsBelowItsCut(t *testing.T) {
	t.Parallel()
	sheet := exporttest.ParseDOCXPart(t, exporttest.SampleBallots(), "word/document.xml").FindFirst("tbl")
	lowerRow := sheet.Children[len(sheet.Children)-1]
	for _, cell := range lowerRow.Children[1:] {
		gap := exporttest.MillimetreAttr(t, cell.Children[1].FindFirst("spacing"), "before")
		exporttest.CheckRange(t, "gap below the cut, mm", gap, document.SheetEdge-.5, document.SheetEdge)
	}
}

func TestDOCX_TallRowHasHeightOfPDFInWord(t *testing.T) {
	t.Parallel()
	d := exporttest.SampleBallots()
	names := exporttest.ParseDOCXPart(t, d, "word/document.xml").FindFirst("tc").FindFirst("tbl")
	style := exporttest.ParseDOCXPart(t, d, "word/styles.xml").FindStyle(layout.StyleGrid)

	got := heightInWord(t, names.Children[len(names.Children)-1], style) / layout.TwipsPerPoint
	const want = 3*13*typeface.LineHeight + 2*layout.CellPaddingY
	exporttest.CheckRange(t, "height of a row of three lines, points", got, want-.2, want+.2)
}
