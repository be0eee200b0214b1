package layout

import (
	"math"

	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/slice"
)

// A Typography defines how one country's documents look: the page, the styles
// and the fixed labels. It keeps country-specific details out of the renderers.
type Typography struct {
	Language           string // BCP 47 tag
	PaperSize          PaperSize
	Margins            Margins
	HeaderFooterStyle  string  // style of the page number: StyleHeader or StyleFooter
	HeaderFooterOffset float64 // distance from the page edge, in millimetres
	FollowsDecree30    bool    // use the layout that Vietnamese law prescribes (NĐ 30/2020/NĐ-CP)
	isParty            bool    // use the Party's variant of that layout
	Bullet             string  // prefix of a list item
	evenBullet         string  // replaces bullet on even levels of a list with hanging markers
	DecimalSeparator   string
	ListSeparator      string // separates values in a formula
	SignatureAlign     string // vertical alignment in a row: "bottom", or empty for top
	DraftMark          string // label of a document that is not ready to sign
	recipientsHeading  string
	TableLabel         string // with a number, names a table without a caption
	FrameStyleName     string // name of the style for borderless layout tables
	CSS                string // extra HTML styles, including the letterhead's

	BodySize      int     // default font size, in points
	BuiltInStyles []Style // styles that Word predefines
	CustomStyles  []Style
	ExtraStyles   []Style // styles that are written only if a document uses them
}

// TypographyOf returns the typography for the language, masthead, paper size
// and Compact setting of d.
func TypographyOf(d paper.Document) *Typography {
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

// A PaperSize is a standard size of paper in portrait orientation.
type PaperSize struct {
	Name          string
	ExcelCode     int     // paper size code in an XLSX file
	Width, Height float64 // in millimetres
}

var (
	a4     = PaperSize{"A4", 9, 210, 297}
	letter = PaperSize{"Letter", 1, 215.9, 279.4}
)

// Margins holds the margins of a page, in millimetres.
type Margins struct{ Top, Right, Bottom, Left float64 }

// A Page holds a page's size and margins, in millimetres, and its
// typography.
type Page struct {
	Margins

	Typography    *Typography
	Width, Height float64
}

// PageOf returns the layout of d, with margins that have space for its
// page header and footer.
func PageOf(d paper.Document) Page {
	p := PlainPageOf(d)
	p.Top = max(p.Top, p.marginForPageText(d, TopEdge))
	p.Bottom = max(p.Bottom, p.marginForPageText(d, FootEdge))
	return p
}

// PlainPageOf returns the layout of d with its usual margins.
func PlainPageOf(d paper.Document) Page {
	typography := TypographyOf(d)
	p := Page{typography.Margins, typography, typography.PaperSize.Width, typography.PaperSize.Height}
	if IsBallotSheetOrNamePlate(d) {
		p.Margins = Margins{document.SheetEdge, document.SheetEdge, sheetBottomMargin, document.SheetEdge}
	}
	if d.Landscape {
		p.Width, p.Height = p.Height, p.Width
	}
	return p
}

// Landscape reports whether p is wider than it is high.
func (p Page) Landscape() bool { return p.Width > p.Height }

// TextWidth returns the width between the margins, in millimetres.
func (p Page) TextWidth() float64 { return p.Width - p.Left - p.Right }

// LetterheadWidths returns the widths of the letterhead's two columns, in
// millimetres. The ratio of 3 to 4 leaves just enough space on a portrait page
// for the country's name, which must not wrap.
func (p Page) LetterheadWidths() (left, right float64) {
	left = p.TextWidth() * 3 / 7
	return left, p.TextWidth() - left
}

// ParagraphGap is the space between two paragraphs, in points.
const ParagraphGap = 6

// Units of length.
const (
	millimetresPerInch = 25.4
	pointsPerInch      = 72.0
	TwipsPerPoint      = 20
)

// MMToPoints converts millimetres to points.
func MMToPoints(mm float64) float64 { return mm * pointsPerInch / millimetresPerInch }

// MMToTwips converts millimetres to twips, which are twentieths of a point.
func MMToTwips(mm float64) int { return int(math.Round(MMToPoints(mm) * TwipsPerPoint)) }

// compactTypography returns t with text one point smaller, tables two points
// smaller, and less space around the title and for signatures. Vietnamese body
// text stays within the sizes that the law prescribes (NĐ 30/2020/NĐ-CP).
func compactTypography(t Typography) Typography {
	t.BodySize--
	t.BuiltInStyles, t.CustomStyles = slice.Map(t.BuiltInStyles, compactStyle), slice.Map(t.CustomStyles, compactStyle)
	return t
}

// compactStyle returns the smaller version of the paragraph style s, which is
// used to fit a document on one page.
func compactStyle(s Style) Style {
	switch s.ID {
	case StyleTableText, StyleWideTableText, styleWideTableHead:
		s.Size = max(s.Size-2, minFontSize)
	case "Heading1", "Heading2", "Heading3":
		if s.Before > ParagraphGap {
			s.Before, s.After = s.Before/2, s.After/2
		}
	case StyleSigner:
		s.Before = s.Before * 3 / 4
	case StyleTitle, StyleNotice, StyleCaption:
		s.Before, s.After = s.Before/3, s.After/2
	}
	return s
}

// minFontSize is the smallest font size of a compact style, in points.
const minFontSize = 10

var (
	compactVietnamese = compactTypography(vietnamese)
	compactParty      = compactTypography(party)
	compactBritish    = compactTypography(british)
	compactAmerican   = compactTypography(american)
)
