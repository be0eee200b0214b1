package htmldoc

import (
	"cmp"
	"fmt"
	"unicode"

	"thuky/data/export/internal/layout"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// documentCSS returns the style sheet for d. It shows a page in the middle of
// the window, with the same measurements as the other formats.
func documentCSS(d paper.Document) string {
	p := layout.PlainPageOf(d) // the page header and footer are within the margins
	size := func(id string) int { return p.Typography.Style(id).Size }
	body, align, indent := p.Typography.Style(layout.StyleBody), "left", 0.0
	if body.Align == "both" {
		align = "justify"
	}
	if body.Indented {
		indent = layout.FirstLineIndent
	}
	_, wide := p.TableStyles(document.Table{Columns: make([]document.Column, layout.WideTableColumns)})
	article := fmt.Sprintf("article { width: %gmm; padding: %gmm %gmm %gmm %gmm; }\n",
		p.TextWidth(), p.Top, p.Right, p.Bottom, p.Left)
	base := fmt.Sprintf(baseCSSFormat,
		htmlFont, body.Size, layout.ParagraphGap, align, indent, p.Typography.CSS,
		size(layout.StyleNotice), size(layout.StyleTableText), wide.Size, size(layout.StyleHint),
		p.Typography.Style(layout.StyleSigner).Before, size(layout.StyleRecipientsHeading),
		size(layout.StyleRecipients))
	return printPageCSS(d, p) + article + base + barCSS(p.Typography) +
		extraCSS(d) + pageTextCSS(d) + ballotSheetCSS(d) + namePlateCSS(d)
}

// barCSS returns the rules for the styles of t that have a bar. A box behind the
// text draws the bar and the background, and reaches up to a block of the same style.
func barCSS(t *layout.Typography) (css string) {
	const rules = `.%[1]s { position: relative; z-index: 0; }
.%[1]s::before { content: ""; position: absolute; z-index: -1; inset: -1.5pt 0 -1.5pt -%[2]dpt;
  border-left: %[3]dpt solid #%[4]s; background: #%[5]s; print-color-adjust: exact; }
.%[1]s + .%[1]s::before, .%[1]s + ul > .%[1]s:first-child::before { top: -%[6]dpt; }
ul:has(> .%[1]s:last-child) + .%[1]s::before { top: -%[6]dpt; }
`
	const white = 255
	for _, s := range t.CustomStyles {
		if s.Bar != 0 {
			css += fmt.Sprintf(rules, styleClasses[s.ID], layout.BarGap+layout.BarWidth, layout.BarWidth,
				s.Bar.Hex(), cmp.Or(s.Shade, white).Hex(), layout.ParagraphGap)
		}
	}
	return css
}

// extraCSS returns the CSS rules for annexes, quotations and other features
// that only some documents have. It returns "" if d has none. See
// layout.UsesUncommonFormatting.
func extraCSS(d paper.Document) string {
	if !layout.UsesUncommonFormatting(d) {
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
		"Heading4": ".level4", "Heading5": ".level5", layout.StyleQuote: "blockquote", layout.StyleAnnexTitle: "h2.annex",
	}
	typography := layout.TypographyOf(d)
	for _, s := range typography.ExtraStyles {
		css += fmt.Sprintf("article %s { %s }\n", selectors[s.ID], styleCSS(typography.Style(s.ID)))
	}
	return css
}

// styleCSS returns the CSS declarations for s.
func styleCSS(s layout.Style) string {
	align, indent, weight, slant := cmp.Or(s.Align, "left"), 0.0, "normal", "normal"
	if s.Align == "both" {
		align = "justify"
	}
	if s.Indented {
		indent = layout.FirstLineIndent
	}
	if s.Bold {
		weight = "bold"
	}
	if s.Italic {
		slant = "italic"
	}
	return fmt.Sprintf("margin: %dpt %dpt %dpt; font-size: %dpt; font-weight: %s; font-style: %s; "+
		"text-align: %s; text-indent: %gmm;", s.Before, s.Inset, s.After, s.Size, weight, slant, align, indent)
}

// printPageCSS returns the @page rules for printing: the paper size, the
// margins, and the header or footer.
func printPageCSS(d paper.Document, p layout.Page) string {
	orientation := "portrait"
	if p.Landscape() {
		orientation = "landscape"
	}
	edge, size := "top", p.Typography.Style(p.Typography.HeaderFooterStyle).Size
	if p.Typography.NumberEdge() == layout.FootEdge {
		edge = "bottom"
	}

	boxes := func(margin layout.HeaderFooter) (css string) {
		content := map[document.Align]string{
			document.Left: cssString(margin.Organisation), document.Center: "none", document.Right: "none",
		}
		if margin.Draft != "" {
			content[margin.DraftAlign] = cssString(margin.Draft) + "; font-weight: bold"
		}
		if margin.TotalSeparator != "" {
			content[document.Right] = "counter(page) " + cssString(margin.TotalSeparator) + " counter(pages)"
		} else if margin.Numbered {
			content[document.Center] = "counter(page)"
		}
		for at, side := range []string{document.Left: "left", document.Center: "center", document.Right: "right"} {
			css += fmt.Sprintf(" @%s-%s { font: %dpt %s; content: %s; }", edge, side, size, htmlFont,
				content[document.Align(at)])
		}
		return css
	}

	return fmt.Sprintf("@page { size: %s %s; margin: %gmm %gmm %gmm %gmm;%s }\n@page :first {%s }\n",
		p.Typography.PaperSize.Name, orientation, p.Top, p.Right, p.Bottom, p.Left,
		boxes(layout.HeaderFooterOf(d, false)), boxes(layout.HeaderFooterOf(d, true)))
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
td.right { text-align: right; overflow-wrap: normal; }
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

// pageTextCSS returns the rules for the organisation's header and footer, or ""
// if d has neither. In print they are the header and footer of a table, which
// browsers repeat on every page. Many browsers would omit text in the margins.
func pageTextCSS(d paper.Document) string {
	if !layout.HasPageText(d) {
		return ""
	}
	return fmt.Sprintf(`.page-text { font-size: %dpt; text-align: center; break-inside: avoid; }
.page-text p { overflow-wrap: anywhere; }
header.page-text p { margin: 0 0 %dpt; }
footer.page-text p { margin: %[2]dpt 0 0; }
@media print {
  body article { display: table; table-layout: fixed; width: 100%%; }
  header.page-text { display: table-header-group; }
  footer.page-text { display: table-footer-group; }
}
`, layout.PageTextStyle.Size, layout.ParagraphGap)
}
