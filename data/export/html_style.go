package export

import (
	"cmp"
	"fmt"
	"unicode"

	"thuky/meeting/paper"
)

// documentCSS returns the style sheet for d. It shows a page in the middle of
// the window, with the same measurements as the other formats.
func documentCSS(d paper.Document) string {
	p := plainPageLayoutOf(d) // the page header and footer are within the margins
	size := func(id string) int { return p.typography.style(id).size }
	body, align, indent := p.typography.style(styleBody), "left", 0.0
	if body.align == "both" {
		align = "justify"
	}
	if body.indented {
		indent = firstLineIndent
	}
	_, wide := p.tableStyles(paper.Table{Columns: make([]paper.Column, wideTableColumns)})
	article := fmt.Sprintf("article { width: %gmm; padding: %gmm %gmm %gmm %gmm; }\n",
		p.textWidth(), p.top, p.right, p.bottom, p.left)
	base := fmt.Sprintf(baseCSSFormat,
		htmlFont, body.size, paragraphGap, align, indent, p.typography.css,
		size(styleNotice), size(styleTableText), wide.size, size(styleHint),
		p.typography.style(styleSigner).before, size(styleRecipientsHeading), size(styleRecipients))
	return printPageCSS(d, p) + article + base + extraCSS(d) + pageTextCSS(d) + ballotSheetCSS(d) + namePlateCSS(d)
}

// extraCSS returns the CSS rules for annexes, quotations and other features
// that only some documents have. It returns "" if d has none. See
// usesUncommonFormatting.
func extraCSS(d paper.Document) string {
	if !usesUncommonFormatting(d) {
		return ""
	}
	css := `article { overflow-wrap: break-word; }
a { color: inherit; }
.marker { display: inline-block; text-indent: 0; white-space: pre; }
h5, h6 { break-after: avoid; }
hr.annex { margin: 24pt 0; border: 0; border-top: .75pt dashed #888; }
@media print { hr.annex { margin: 0; border: 0; break-before: page; } }
`
	selectors := map[string]string{
		"Heading4": ".level4", "Heading5": ".level5", styleQuote: "blockquote", styleAnnexTitle: "h2.annex",
	}
	typography := typographyOf(d)
	for _, s := range typography.extraStyles {
		css += fmt.Sprintf("article %s { %s }\n", selectors[s.id], typography.style(s.id).css())
	}
	return css
}

// css returns the CSS declarations for s.
func (s style) css() string {
	align, indent, weight, slant := cmp.Or(s.align, "left"), 0.0, "normal", "normal"
	if s.align == "both" {
		align = "justify"
	}
	if s.indented {
		indent = firstLineIndent
	}
	if s.bold {
		weight = "bold"
	}
	if s.italic {
		slant = "italic"
	}
	return fmt.Sprintf("margin: %dpt %dpt %dpt; font-size: %dpt; font-weight: %s; font-style: %s; "+
		"text-align: %s; text-indent: %gmm;", s.before, s.inset, s.after, s.size, weight, slant, align, indent)
}

// printPageCSS returns the @page rules for printing: the paper size, the
// margins, and the header or footer.
func printPageCSS(d paper.Document, p pageLayout) string {
	orientation := "portrait"
	if p.landscape() {
		orientation = "landscape"
	}
	edge, size := "top", p.typography.style(p.typography.headerFooterStyle).size
	if p.typography.numberEdge() == footEdge {
		edge = "bottom"
	}
	boxes := func(margin headerFooter) (css string) {
		content := map[paper.Align]string{
			paper.Left: cssString(margin.organisation), paper.Center: "none", paper.Right: "none",
		}
		if margin.draft != "" {
			content[margin.draftAlign] = cssString(margin.draft) + "; font-weight: bold"
		}
		if margin.totalSeparator != "" {
			content[paper.Right] = "counter(page) " + cssString(margin.totalSeparator) + " counter(pages)"
		} else if margin.numbered {
			content[paper.Center] = "counter(page)"
		}
		for at, side := range []string{paper.Left: "left", paper.Center: "center", paper.Right: "right"} {
			css += fmt.Sprintf(" @%s-%s { font: %dpt %s; content: %s; }", edge, side, size, htmlFont,
				content[paper.Align(at)])
		}
		return css
	}
	return fmt.Sprintf("@page { size: %s %s; margin: %gmm %gmm %gmm %gmm;%s }\n@page :first {%s }\n",
		p.typography.paperSize.name, orientation, p.top, p.right, p.bottom, p.left,
		boxes(headerFooterOf(d, false)), boxes(headerFooterOf(d, true)))
}

// cssString returns s as a quoted CSS string. It escapes everything but letters
// and spaces, so that s cannot end the string or the style sheet.
func cssString(s string) string {
	out := `"`
	for _, r := range s {
		if r == ' ' || unicode.IsLetter(r) {
			out += string(r)
		} else {
			out += fmt.Sprintf(`\%06x `, r)
		}
	}
	return out + `"`
}

const htmlFont = `"Times New Roman", "Liberation Serif", Tinos, serif`

// baseCSSFormat is the format string for the main style sheet. Its arguments
// are:
//
//  1. the font family
//  2. the body font size
//  3. the space between paragraphs
//  4. the text alignment
//  5. the first-line indent
//  6. the typography's own CSS
//  7. the font size of the notice
//  8. the font size of tables
//  9. the font size of wide tables
//  10. the font size of the signing hint
//  11. the space for a signature
//  12. the font size of the recipients' heading
//  13. the font size of the recipients
const baseCSSFormat = `body { margin: 0; background: #ddd; color: #000; ` +
	`font-family: %s; font-size: %dpt; line-height: 1.2; }
article { box-sizing: content-box; max-width: calc(100vw - 50mm); margin: 8mm auto; ` +
	`background: #fff; box-shadow: 0 0 3mm #888; }
p, li, h1, h2, h3, h4 { margin: 0 0 %dpt; font-size: inherit; }
article > p, li, h2, h3, h4 { text-align: %s; text-indent: %gmm; }
h2, h3, h4 { break-after: avoid; }
.level3 { font-style: italic; }
ul { list-style: none; margin: 0; padding: 0; }
h1, article > p.subject, article > p.notice, p.centred, caption { text-align: center; text-indent: 0; }
h1 { margin: 18pt 0 0; }
.subject { margin: 0; font-weight: bold; text-wrap: balance; }
%s.notice { font-size: %dpt; font-style: italic; margin-bottom: 12pt; }
table { width: 100%%; table-layout: fixed; border-collapse: collapse; margin: 0 0 6pt; font-size: %dpt; }
table.wide { font-size: %dpt; }
caption { font-size: %[2]dpt; font-weight: bold; padding: 6pt 0 4pt; break-after: avoid; }
th, td { border: .5pt solid; padding: 2pt 4.25pt; overflow-wrap: anywhere; }
td { text-align: left; }
td.centre { text-align: center; }
td.right { text-align: right; }
thead { display: table-header-group; break-after: avoid; }
tr { break-inside: avoid; }
hr.page { border: 0; margin: 0; break-after: page; }
.signatures { display: grid; grid-auto-columns: 1fr; grid-auto-flow: column; margin: 0 0 6pt; break-inside: avoid; }
.signature { text-align: center; }
.signature p { margin: 0; }
.office { font-weight: bold; }
.signature .office { margin-top: 6pt; }
.hint { font-size: %[10]dpt; font-style: italic; }
.signature .signer { margin-top: %[11]dpt; min-height: 1.2em; font-weight: bold; }
.receivers { break-inside: avoid; font-size: %[13]dpt; }
.receivers p { margin: 0; }
.receivers .to { margin-top: 6pt; font-size: %[12]dpt; font-weight: bold; font-style: italic; }
@media print {
  body { background: none; }
  article { width: auto; max-width: none; margin: 0; padding: 0; box-shadow: none; }
}
`
