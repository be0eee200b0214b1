package export

import (
	"bufio"
	"fmt"
	"html"
	"io"
	"slices"
	"strings"

	"thuky/meeting/paper"
)

// HTML writes d to w as one file that needs no other: its style is inside, it loads nothing, it runs nothing. On a
// screen it is a sheet of paper; printed it has the margins and sizes of NĐ 30/2020/NĐ-CP, Phụ lục I, repeated table
// heads and, where the browser can, page numbers from page 2. The same Document always gives the same bytes. Errors
// are those of [DOCX].
func HTML(w io.Writer, d paper.Document) (err error) {
	defer in("html", &err)
	if err := check(d); err != nil {
		return err
	}
	h := hypertext{bufio.NewWriter(w), typographyOf(d), levelsOf(d)} // the writer keeps its first error for Flush
	h.document(d)
	return h.Flush()
}

// hypertext writes HTML. Its errors wait in the bufio.Writer until Flush.
type hypertext struct {
	*bufio.Writer

	look   *typography
	levels []int // that its headings have, from the highest
}

func levelsOf(d paper.Document) (levels []int) {
	for _, b := range d.Body {
		if h, ok := b.(paper.Heading); ok {
			levels = append(levels, min(max(h.Level, 1), 3))
		}
	}
	slices.Sort(levels)
	return slices.Compact(levels)
}

// put writes markup of our own, never text from outside.
func (h hypertext) put(s ...string) {
	for _, part := range s {
		_, _ = h.WriteString(part)
	}
}

// putf writes markup with numbers of our own in it.
func (h hypertext) putf(format string, args ...any) { _, _ = fmt.Fprintf(h, format, args...) }

// text writes any text as characters, its line breaks kept.
func (h hypertext) text(s string) {
	h.put(strings.ReplaceAll(html.EscapeString(clean(s)), "\n", "<br>"))
}

// element writes text within a tag of a class; nothing where there is no text.
func (h hypertext) element(tag, class, s string) {
	if s == "" {
		return
	}
	h.open(tag, class)
	h.text(s)
	h.put("</", tag, ">\n")
}

func (h hypertext) open(tag, class string) {
	h.put("<", tag)
	if class != "" {
		h.put(` class="`, class, `"`)
	}
	h.put(">")
}

func (h hypertext) document(d paper.Document) {
	h.put("<!DOCTYPE html>\n<html lang=\"", h.look.language, "\">\n<head>\n<meta charset=\"utf-8\">\n",
		`<meta name="viewport" content="width=device-width, initial-scale=1">`, "\n",
		// Were a text to get through the escaping, nothing could come of it.
		`<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src data:">`,
		"\n",
		`<meta name="generator" content="`, creator, `">`, "\n<title>")
	h.text(title(d))
	h.put("</title>\n<style>\n", styleSheet(d), "</style>\n</head>\n<body>\n<article>\n")
	if headedDraft(d) {
		h.element("p", "draft", h.look.draft)
	}
	h.logo(d)
	h.letterhead(letterheadRows(d))
	h.lines(titleLines(d))
	h.body(d.Body)
	h.closing(d)
	h.put("</article>\n</body>\n</html>\n")
}

// letterhead writes columns that stand side by side as the cells of a grid.
func (h hypertext) letterhead(rows [][]textColumn) {
	if len(rows) == 0 {
		return
	}
	h.put("<header class=\"letterhead\">\n")
	for _, c := range slices.Concat(rows...) {
		if len(rows[0]) == 1 {
			h.lines(c.lines)
		} else {
			h.division("", c.lines)
		}
	}
	h.put("</header>\n")
}

// division writes lines that belong together, within a div of a class.
func (h hypertext) division(class string, lines []line) {
	h.open("div", class)
	h.put("\n")
	h.lines(lines)
	h.put("</div>\n")
}

// classes are those of the styles of lines.
var classes = map[string]string{
	styleSuperior: "superior", styleAgency: "agency", styleNation: "nation", styleMotto: "motto", styleNumber: "number",
	stylePlaceDate: "place", styleSubject: "subject", styleNotice: "notice",
	styleOffice: "office", styleHint: "hint", styleSigner: "signer", styleSentTo: "to",
}

// lines writes those that have a text. Rules are drawn by the style sheet.
func (h hypertext) lines(lines []line) {
	for i, l := range lines {
		switch class := classes[l.style]; {
		case l.style == styleTitle:
			h.element("h1", "", l.text)
		case l.style == styleSubject && (i == len(lines)-1 || lines[i+1].style != styleSubject):
			h.element("p", class+" ruled", l.text)
		case l.style == styleSigner && l.text == "": // it keeps the room for the signature
			h.open("p", class)
			h.put("</p>\n")
		default:
			h.element("p", class, l.text)
		}
	}
}

// body writes the blocks; items that follow one another are one list.
func (h hypertext) body(blocks []paper.Block) {
	inList := false
	for _, b := range blocks {
		_, item := b.(paper.Item)
		if item != inList {
			h.put(map[bool]string{true: "<ul>\n", false: "</ul>\n"}[item])
		}
		h.block(b)
		inList = item
	}
	if inList {
		h.put("</ul>\n")
	}
}

func (h hypertext) block(b paper.Block) {
	switch b := b.(type) {
	case paper.Heading:
		// Who listens to a page goes by its headings, so no level is left out; the class keeps the look.
		level := min(max(b.Level, 1), 3)
		h.element(fmt.Sprintf("h%d", max(0, slices.Index(h.levels, level))+2), fmt.Sprintf("level%d", level), b.Text)
	case paper.Paragraph:
		class := ""
		if b.Center {
			class = "centred"
		}
		h.open("p", class)
		h.runs(b.Runs)
		h.put("</p>\n")
	case paper.Item:
		h.put("<li>", h.look.dash) // as words, since a marker is not copied
		h.runs(b.Runs)
		h.put("</li>\n")
	case paper.Table:
		h.table(b)
	case paper.Sheet:
		h.sheet(b)
	case paper.Plate:
		h.plate(b)
	case paper.Break:
		h.put("<hr class=\"page\">\n")
	}
}

func (h hypertext) runs(runs []paper.Run) {
	for _, r := range runs {
		if r.Text == "" {
			continue
		}
		open, closing := tags(r)
		h.put(open)
		h.text(r.Text)
		h.put(closing)
	}
}
