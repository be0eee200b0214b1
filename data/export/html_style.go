package export

import (
	"fmt"
	"unicode"

	"thuky/meeting/paper"
)

// styleSheet is the look of an HTML: the measures of the other renderings, on a sheet in the middle of the window.
func styleSheet(d paper.Document) string {
	p := pageOf(d)
	size := func(id string) int { return p.look.style(id).size }
	body, align, indent := p.look.style(styleBody), "left", 0.0
	if body.align == "both" {
		align = "justify"
	}
	if body.indented {
		indent = firstLine
	}
	_, wide := p.tableStyles(paper.Table{Columns: make([]paper.Column, wideTable)})
	return pageRules(d, p) +
		fmt.Sprintf("article { width: %gmm; padding: %gmm %gmm %gmm %gmm; }\n", p.room(), p.top, p.right, p.bottom,
			p.left) +
		fmt.Sprintf(htmlStyle, htmlFont, body.size, gapParagraph, align, indent, p.look.css, size(styleNotice),
			size(styleTableText), wide.size,
			size(styleHint), p.look.style(styleSigner).before, size(styleSentTo), size(styleReceivers)) +
		sheetStyle(d) + plateStyle(d)
}

// pageRules are for whoever prints the HTML: the paper, its margins, and what stands in them.
func pageRules(d paper.Document, p page) string {
	lies := "portrait"
	if p.landscape() {
		lies = "landscape"
	}
	edge, size := "top", p.look.style(p.look.running).size
	if p.look.running == styleFooter {
		edge = "bottom"
	}
	boxes := func(m runningLine) (css string) {
		content := map[paper.Align]string{paper.Left: quoted(m.body), paper.Center: "none", paper.Right: "none"}
		if m.draft != "" {
			content[m.draftAt] = quoted(m.draft) + "; font-weight: bold"
		}
		if m.of != "" {
			content[paper.Right] = "counter(page) " + quoted(m.of) + " counter(pages)"
		} else if m.numbered {
			content[paper.Center] = "counter(page)"
		}
		for at, side := range []string{paper.Left: "left", paper.Center: "center", paper.Right: "right"} {
			css += fmt.Sprintf(" @%s-%s { font: %dpt %s; content: %s; }", edge, side, size, htmlFont,
				content[paper.Align(at)])
		}
		return css
	}
	return fmt.Sprintf("@page { size: %s %s; margin: %gmm %gmm %gmm %gmm;%s }\n@page :first {%s }\n",
		p.look.size.name, lies, p.top, p.right, p.bottom, p.left, boxes(runningOf(d, false)), boxes(runningOf(d, true)))
}

// quoted is any text as a string of a style sheet, which it cannot end.
func quoted(s string) string {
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

// htmlStyle has, in order: the font, the sizes of the body and of the space between paragraphs, how text is aligned and its
// first line indented, the look of the letterhead, the sizes of the notice, tables, wide ones, the hint, the room for a
// signature, the sizes of the receivers' heading and of theirs.
const htmlStyle = `body { margin: 0; background: #ddd; color: #000; font-family: %s; font-size: %dpt; line-height: 1.2; }
article { box-sizing: content-box; max-width: calc(100vw - 50mm); margin: 8mm auto; background: #fff; box-shadow: 0 0 3mm #888; }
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
