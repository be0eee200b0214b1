package export

import (
	"math"

	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// A typography defines how one country's documents look: the page, the styles
// and the fixed labels. It keeps country-specific details out of the renderers.
type typography struct {
	language           string // BCP 47 tag
	paperSize          paperSize
	margins            margins
	headerFooterStyle  string  // style of the page number: styleHeader or styleFooter
	headerFooterOffset float64 // distance from the page edge, in millimetres
	followsDecree30    bool    // use the layout that Vietnamese law prescribes (NĐ 30/2020/NĐ-CP)
	isParty            bool    // use the Party's variant of that layout
	bullet             string  // prefix of a list item
	evenBullet         string  // replaces bullet on even levels of a list with hanging markers
	decimalSeparator   string
	listSeparator      string // separates values in a formula
	signatureAlign     string // vertical alignment in a row: "bottom", or empty for top
	draftMark          string // label of a document that is not ready to sign
	recipientsHeading  string
	tableLabel         string // with a number, names a table without a caption
	frameStyleName     string // name of the style for borderless layout tables
	css                string // extra HTML styles, including the letterhead's

	bodySize      int     // default font size, in points
	builtInStyles []style // styles that Word predefines
	customStyles  []style
	extraStyles   []style // styles that are written only if a document uses them
}

// typographyOf returns the typography for the language, masthead, paper size
// and Compact setting of d.
func typographyOf(d paper.Document) *typography {
	normal, compact := &british, &compactBritish
	switch {
	case d.Lang == lang.Vietnamese && d.Party:
		normal, compact = &party, &compactParty
	case d.Lang == lang.Vietnamese:
		normal, compact = &vietnamese, &compactVietnamese
	case d.Letter:
		normal, compact = &american, &compactAmerican
	}
	if d.Compact {
		return compact
	}
	return normal
}

// A paperSize is a standard size of paper in portrait orientation.
type paperSize struct {
	name          string
	excelCode     int     // paper size code in an XLSX file
	width, height float64 // in millimetres
}

var (
	a4     = paperSize{"A4", 9, 210, 297}
	letter = paperSize{"Letter", 1, 215.9, 279.4}
)

// margins holds the margins of a page, in millimetres.
type margins struct{ top, right, bottom, left float64 }

// A pageLayout holds a page's size and margins, in millimetres, and its
// typography.
type pageLayout struct {
	margins

	typography    *typography
	width, height float64
}

// pageLayoutOf returns the layout of d, with margins that have space for its
// page header and footer.
func pageLayoutOf(d paper.Document) pageLayout {
	p := plainPageLayoutOf(d)
	p.top = max(p.top, p.marginForPageText(d, topEdge))
	p.bottom = max(p.bottom, p.marginForPageText(d, footEdge))
	return p
}

// plainPageLayoutOf returns the layout of d with its usual margins.
func plainPageLayoutOf(d paper.Document) pageLayout {
	typography := typographyOf(d)
	p := pageLayout{typography.margins, typography, typography.paperSize.width, typography.paperSize.height}
	if isBallotSheetOrNamePlate(d) {
		p.margins = margins{paper.SheetEdge, paper.SheetEdge, sheetBottomMargin, paper.SheetEdge}
	}
	if d.Landscape {
		p.width, p.height = p.height, p.width
	}
	return p
}

func (p pageLayout) landscape() bool { return p.width > p.height }

// textWidth returns the width between the margins, in millimetres.
func (p pageLayout) textWidth() float64 { return p.width - p.left - p.right }

// letterheadWidths returns the widths of the letterhead's two columns, in
// millimetres. The ratio of 3 to 4 leaves just enough space on a portrait page
// for the country's name, which must not wrap.
func (p pageLayout) letterheadWidths() (left, right float64) {
	left = p.textWidth() * 3 / 7
	return left, p.textWidth() - left
}

// wideTableColumns is the number of columns at which a table on a portrait page
// switches to a smaller font.
const wideTableColumns = 6

// tableStyles returns the styles for the header row and the cells of t.
func (p pageLayout) tableStyles(t paper.Table) (head, cell style) {
	if len(t.Columns) >= wideTableColumns && !p.landscape() {
		return p.typography.style(styleWideTableHead), p.typography.style(styleWideTableText)
	}
	return p.typography.style(styleTableHead), p.typography.style(styleTableText)
}

// paragraphGap is the space between two paragraphs, in points.
const paragraphGap = 6

const (
	millimetresPerInch = 25.4
	pointsPerInch      = 72.0
	twipsPerPoint      = 20
)

// mmToPoints converts millimetres to points.
func mmToPoints(mm float64) float64 { return mm * pointsPerInch / millimetresPerInch }

// mmToTwips converts millimetres to twips, which are twentieths of a point.
func mmToTwips(mm float64) int { return int(math.Round(mmToPoints(mm) * twipsPerPoint)) }
