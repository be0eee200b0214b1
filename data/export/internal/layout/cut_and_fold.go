package layout

import (
	"slices"

	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// sheetBottomMargin is the bottom margin, in millimetres, of a page that is cut
// into ballot papers. It is smaller than the margin of each ballot paper, so
// that the width of an extra border or two does not push the last row onto the
// next page.
const sheetBottomMargin = document.SheetEdge - 4

// IsBallotSheetOrNamePlate reports whether the pages of d are cut into ballot papers or
// folded into name plates. Such pages are printed almost to their edges.
func IsBallotSheetOrNamePlate(d paper.Document) bool {
	return HasBlock[document.Sheet](d) || HasBlock[document.Plate](d)
}

// HasBlock reports whether the body of d has a block of type B.
func HasBlock[B document.Block](d paper.Document) bool {
	return slices.ContainsFunc(d.Body, func(b document.Block) bool { _, ok := b.(B); return ok })
}

// ShowsDraftMark reports whether the renderer prints "DRAFT" on the pages of d.
// It is false for name plates, and for pages of ballot papers, on which each
// ballot paper carries its own mark.
func ShowsDraftMark(d paper.Document) bool { return d.Draft && !IsBallotSheetOrNamePlate(d) }

// BallotLayout returns the layout for the ballot paper in the given column and
// row of s, counted from 0. Its margins cover all of the page except that
// ballot paper's text area.
func (p Page) BallotLayout(s document.Sheet, column, row int) Page {
	width, height := p.Width/float64(s.Across), p.Height/float64(s.Down)
	p.Left, p.Top = float64(column)*width+document.SheetEdge, float64(row)*height+document.SheetEdge
	p.Right, p.Bottom = p.Width-float64(column+1)*width+document.SheetEdge, p.Height-float64(row+1)*height+
		document.SheetEdge
	return p
}

// CutPositions returns the positions, in millimetres, that divide a length into
// the given number of equal parts. It includes both ends, which it moves
// inwards to the edges of the printable area.
func CutPositions(length float64, parts int) []float64 {
	positions := make([]float64, parts+1)
	for i := range positions {
		positions[i] = length * float64(i) / float64(parts)
	}
	positions[0], positions[parts] = document.SheetEdge, length-document.SheetEdge
	return positions
}

// withOneBallotPerSheet returns a document's body with each page of identical
// ballot papers (a document.Sheet) replaced by the blocks of one ballot paper.
func withOneBallotPerSheet(body []document.Block) []document.Block {
	var blocks []document.Block
	for _, b := range body {
		if s, ok := b.(document.Sheet); ok {
			blocks = append(blocks, s.Paper...)
		} else {
			blocks = append(blocks, b)
		}
	}
	return blocks
}

// BallotCopies returns the blocks of each ballot paper on the printed page s.
func BallotCopies(s document.Sheet) [][]document.Block {
	return slices.Repeat([][]document.Block{s.Paper}, s.Across*s.Down)
}

// A PlateText is a centred paragraph on one side of a name plate. Lengths are
// in points.
type PlateText struct {
	Runs   []document.Run
	Size   int
	Lines  int     // how many lines the text is expected to take
	Width  float64 // width at which the text wraps into balanced lines
	Gap    int     // space above and below
	height float64 // including both gaps
}

// Font sizes and spacing for name plates, in points. A name wraps if it would
// have to be smaller than PlateOneLine to fit on one line.
const (
	plateLargest      = 80
	PlateOneLine      = 56
	plateSmallest     = 10
	plateBelowMaxSize = 36  // maximum size of the text below the name
	plateBelowRatio   = 0.6 // that text's maximum size as a fraction of the name's
	PlateGap          = 6   // space between the name and that text
)

// LayOutNamePlate returns the paragraphs for one side of the name plate b, and
// their total height. It uses the largest font size that fits.
func (s PaperSize) LayOutNamePlate(b document.Plate) (texts []PlateText, height float64) {
	length, maxHeight := s.NamePlateArea()
	size := plateLargest
	oneLineSize := int((length - 2*columnPadding) / max(typeface.TimesBold.Width(typeface.CleanText(b.Name), 1), 1))
	if oneLineSize >= PlateOneLine {
		size = min(size, oneLineSize)
	}
	for ; ; size -= 2 {
		name, fits := wrapNamePlateText(document.Run{Text: b.Name, Bold: true}, size, length)
		texts, height = []PlateText{name}, name.height
		if b.Below != "" {
			belowSize := min(plateBelowMaxSize, int(plateBelowRatio*float64(size)))
			below, belowFits := wrapNamePlateText(document.Run{Text: b.Below}, belowSize, length)
			// An equal gap on both sides keeps the text centred even if
			// LibreOffice swaps the space before and after.
			below.Gap = PlateGap
			below.height += 2 * PlateGap
			texts, height, fits = append(texts, below), height+below.height, fits && belowFits
		}
		fits = fits && height <= maxHeight
		if fits || size <= plateSmallest {
			return texts, height
		}
	}
}

// NamePlateArea returns the printable size of one side of a name plate, in
// points: its length along the fold and its height below the fold.
func (s PaperSize) NamePlateArea() (length, height float64) {
	return MMToPoints(s.Height - 2*document.SheetEdge), MMToPoints(s.Width/2 - 2*document.SheetEdge)
}

// wrapNamePlateText wraps text for a name plate at the given font size. It
// reports whether the longest word fits in the given length, in points.
func wrapNamePlateText(r document.Run, size int, length float64) (t PlateText, fits bool) {
	metrics, fontSize, maxWidth := typeface.TimesRegular, float64(size), length-2*columnPadding
	if r.Bold {
		metrics = typeface.TimesBold
	}
	r.Text = typeface.CleanText(r.Text)
	lines, widest := metrics.MeasureWrapped(r.Text, fontSize, maxWidth)
	t = PlateText{Runs: []document.Run{r}, Size: size, Lines: lines, Width: length}
	t.height = float64(lines) * typeface.LineHeight * fontSize
	if lines > 1 {
		t.Width = metrics.NarrowestWidthForSameLineCount(r.Text, fontSize, maxWidth) + 2*columnPadding
	}
	return t, widest < maxWidth
}
