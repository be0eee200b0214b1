package export

import (
	"math"

	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// typography is how the papers of a country look: the page, the styles of all that stands on it, and the words that are
// the same on every paper. The renderers know no country.
type typography struct {
	language string  // of the files, as BCP 47 names it
	size     stock   // of the paper
	margins  margins // of the text
	running  string  // the style of the line with the number of the page: styleHeader, or styleFooter at its foot
	edge     float64 // from the edge of the page to that line, in millimetres
	decree   bool    // laid out as NĐ 30/2020/NĐ-CP has it: see vietnamese
	dash     string  // leads an item of a list
	decimal  string  // parts a whole number from its fraction
	list     string  // parts the values of a list in a formula
	signed   string  // where in their height signatures stand side by side: empty for the top, or "bottom"
	draft    string  // heads what is not to be signed yet
	sentTo   string  // heads the receivers
	table    string  // names a table that has no caption, with its number
	frame    string  // names the style of what stands side by side
	css      string  // the letterhead of an HTML, and what else the country has of its own there

	body    int     // size of all text whose style has none, in points
	builtIn []style // that every Word knows
	own     []style
}

// typographyOf is that of the country whose language and paper a Document has.
func typographyOf(d paper.Document) *typography {
	usual, small := &british, &compactBritish
	switch {
	case d.Lang == lang.Vietnamese:
		usual, small = &vietnamese, &compactVietnamese
	case d.Letter:
		usual, small = &american, &compactAmerican
	}
	if d.Compact {
		return small
	}
	return usual
}

// stock is a size of paper, upright: its name, its number in a workbook, its sides in millimetres.
type stock struct {
	name          string
	number        int
	width, height float64
}

var (
	a4     = stock{"A4", 9, 210, 297}
	letter = stock{"Letter", 1, 215.9, 279.4}
)

// margins are those of a page, in millimetres.
type margins struct{ top, right, bottom, left float64 }

// page is a sheet of paper and the margins of the text on it, in millimetres.
type page struct {
	margins

	look          *typography
	width, height float64
}

func pageOf(d paper.Document) page {
	look := typographyOf(d)
	p := page{look.margins, look, look.size.width, look.size.height}
	if edged(d) {
		p.margins = margins{paper.SheetEdge, paper.SheetEdge, sheetBottom, paper.SheetEdge}
	}
	if d.Landscape {
		p.width, p.height = p.height, p.width
	}
	return p
}

func (p page) landscape() bool { return p.width > p.height }

// room is the width of the text.
func (p page) room() float64 { return p.width - p.left - p.right }

// letterhead shares the room between the agency's block and the nation's. Three parts to four leave the nation's
// name, which may not wrap, just enough on an upright page.
func (p page) letterhead() (left, right float64) {
	left = p.room() * 3 / 7
	return left, p.room() - left
}

// wideTable is the number of columns from which a table on an upright page is set smaller.
const wideTable = 6

// tableStyles are the styles of the head and of the cells of a table.
func (p page) tableStyles(t paper.Table) (head, cell style) {
	if len(t.Columns) >= wideTable && !p.landscape() {
		return p.look.style(styleWideTableHead), p.look.style(styleWideTableText)
	}
	return p.look.style(styleTableHead), p.look.style(styleTableText)
}

// gapParagraph is the space between two paragraphs in points.
const gapParagraph = 6

const (
	millimetresPerInch = 25.4
	pointsPerInch      = 72.0
	twipsPerPoint      = 20
)

// points turns millimetres into points.
func points(mm float64) float64 { return mm * pointsPerInch / millimetresPerInch }

// twips turns millimetres into twentieths of a point.
func twips(mm float64) int { return int(math.Round(points(mm) * twipsPerPoint)) }
