package export

import (
	"slices"

	"thuky/meeting/paper"
)

// sheetBottomMargin is the bottom margin, in millimetres, of a page that is cut
// into ballot papers. It is smaller than the margin of each ballot paper, so
// that the width of an extra border or two does not push the last row onto the
// next page.
const sheetBottomMargin = paper.SheetEdge - 4

// isBallotSheetOrNamePlate reports whether the pages of d are cut into ballot papers or
// folded into name plates. Such pages are printed almost to their edges.
func isBallotSheetOrNamePlate(d paper.Document) bool {
	return hasBlock[paper.Sheet](d) || hasBlock[paper.Plate](d)
}

// hasBlock reports whether the body of d has a block of type B.
func hasBlock[B paper.Block](d paper.Document) bool {
	return slices.ContainsFunc(d.Body, func(b paper.Block) bool { _, ok := b.(B); return ok })
}

// showsDraftMark reports whether the renderer prints "DRAFT" on the pages of d.
// It is false for name plates, and for pages of ballot papers, on which each
// ballot paper carries its own mark.
func showsDraftMark(d paper.Document) bool { return d.Draft && !isBallotSheetOrNamePlate(d) }

// ballotLayout returns the layout for the ballot paper in the given column and
// row of s, counted from 0. Its margins cover all of the page except that
// ballot paper's text area.
func (p pageLayout) ballotLayout(s paper.Sheet, column, row int) pageLayout {
	width, height := p.width/float64(s.Across), p.height/float64(s.Down)
	p.left, p.top = float64(column)*width+paper.SheetEdge, float64(row)*height+paper.SheetEdge
	p.right, p.bottom = p.width-float64(column+1)*width+paper.SheetEdge, p.height-float64(row+1)*height+paper.SheetEdge
	return p
}

// cutPositions returns the positions, in millimetres, that divide a length into
// the given number of equal parts. It includes both ends, which it moves
// inwards to the edges of the printable area.
func cutPositions(length float64, parts int) []float64 {
	positions := make([]float64, parts+1)
	for i := range positions {
		positions[i] = length * float64(i) / float64(parts)
	}
	positions[0], positions[parts] = paper.SheetEdge, length-paper.SheetEdge
	return positions
}

// withOneBallotPerSheet returns a document's body with each page of identical
// ballot papers (a paper.Sheet) replaced by the blocks of one ballot paper.
func withOneBallotPerSheet(body []paper.Block) []paper.Block {
	var blocks []paper.Block
	for _, b := range body {
		if s, ok := b.(paper.Sheet); ok {
			blocks = append(blocks, s.Paper...)
		} else {
			blocks = append(blocks, b)
		}
	}
	return blocks
}

// ballotCopies returns the blocks of each ballot paper on the printed page s.
func ballotCopies(s paper.Sheet) [][]paper.Block {
	return slices.Repeat([][]paper.Block{s.Paper}, s.Across*s.Down)
}
