package export

import "thuky/meeting/paper"

// A plateText is a centred paragraph on one side of a name plate. Lengths are
// in points.
type plateText struct {
	runs   []paper.Run
	size   int
	width  float64 // width at which the text wraps into balanced lines
	gap    int     // space above and below
	height float64 // including both gaps
}

// Font sizes and spacing for name plates, in points. A name wraps if it would
// have to be smaller than plateOneLine to fit on one line.
const (
	plateLargest      = 80
	plateOneLine      = 56
	plateSmallest     = 10
	plateBelowMaxSize = 36  // maximum size of the text below the name
	plateBelowRatio   = 0.6 // that text's maximum size as a fraction of the name's
	plateGap          = 6   // space between the name and that text
)

// layOutNamePlate returns the paragraphs for one side of the name plate b, and
// their total height. It uses the largest font size that fits.
func (s paperSize) layOutNamePlate(b paper.Plate) (texts []plateText, height float64) {
	length, maxHeight := s.namePlateArea()
	size := plateLargest
	oneLineSize := int((length - 2*columnPadding) / max(timesBold.width(cleanText(b.Name), 1), 1))
	if oneLineSize >= plateOneLine {
		size = min(size, oneLineSize)
	}
	for ; ; size -= 2 {
		name, fits := wrapNamePlateText(paper.Run{Text: b.Name, Bold: true}, size, length)
		texts, height = []plateText{name}, name.height
		if b.Below != "" {
			belowSize := min(plateBelowMaxSize, int(plateBelowRatio*float64(size)))
			below, belowFits := wrapNamePlateText(paper.Run{Text: b.Below}, belowSize, length)
			// An equal gap on both sides keeps the text centred even if
			// LibreOffice swaps the space before and after.
			below.gap = plateGap
			below.height += 2 * plateGap
			texts, height, fits = append(texts, below), height+below.height, fits && belowFits
		}
		fits = fits && height <= maxHeight
		if fits || size <= plateSmallest {
			return texts, height
		}
	}
}

// namePlateArea returns the printable size of one side of a name plate, in
// points: its length along the fold and its height below the fold.
func (s paperSize) namePlateArea() (length, height float64) {
	return mmToPoints(s.height - 2*paper.SheetEdge), mmToPoints(s.width/2 - 2*paper.SheetEdge)
}

// wrapNamePlateText wraps text for a name plate at the given font size. It
// reports whether the longest word fits in the given length, in points.
func wrapNamePlateText(r paper.Run, size int, length float64) (t plateText, fits bool) {
	metrics, fontSize, maxWidth := timesRegular, float64(size), length-2*columnPadding
	if r.Bold {
		metrics = timesBold
	}
	r.Text = cleanText(r.Text)
	lines, widest := metrics.measureWrapped(r.Text, fontSize, maxWidth)
	t = plateText{runs: []paper.Run{r}, size: size, width: length, height: float64(lines) * pdfLineHeight * fontSize}
	if lines > 1 {
		t.width = metrics.narrowestWidthForSameLineCount(r.Text, fontSize, maxWidth) + 2*columnPadding
	}
	return t, widest < maxWidth
}
