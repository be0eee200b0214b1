package textfile

import (
	"slices"
	"strings"

	"thuky/data/fault"
	"thuky/data/internal/docx"
	"thuky/meeting/markup"
)

// ReadNotes is like [Read] for the secretary's own notes. It returns the lines as
// she would have typed them, and no outline.
//
// A text or Markdown file keeps its lines, which are not joined, escaped or
// normalised. In a Word document, the top-level headings get "#" and the others
// "##". A private line, which starts with "//", gets a plain line of its own.
func ReadNotes(path string) (Text, error) { return readAndConvert(path, convertNotes) }

// convertNotes converts the content of notes with the given extension.
func convertNotes(raw []byte, extension string) (Text, error) {
	document, text, err := decode(raw, extension)
	switch {
	case err != nil:
		return Text{}, err
	case document != nil:
		return convertWordNotes(*document)
	case strings.TrimSpace(text) == "":
		return Text{}, fault.ErrReportEmpty
	case isMarkdown(extension):
		return Text{Lines: closeUpLists(strings.Split(text, "\n"))}, nil
	}
	return Text{Lines: strings.Split(text, "\n")}, nil
}

// closeUpLists removes the blank lines that Markdown allows above a list item. On
// the page, they would separate a list from its label.
func closeUpLists(lines []string) (closed []string) {
	for _, line := range lines {
		marker, _ := markup.CutMarker(strings.TrimSpace(line))
		for marker != "" && len(closed) > 0 && strings.TrimSpace(closed[len(closed)-1]) == "" {
			closed = closed[:len(closed)-1]
		}
		closed = append(closed, line)
	}
	return closed
}

// privateMark starts a private line. Alone, it holds the place of such a line while
// the others are formatted, because escaping the line would make it public.
const privateMark = "//"

// wordNotes holds the lines of a Word document that bypass the formatting of a report.
type wordNotes struct {
	private  []string // in order
	placed   int      // how many private lines have a place among the blocks
	headings []wordHeading
}

// A wordHeading is a heading of a Word document.
type wordHeading struct {
	depth        int
	number, text string // number is Word's automatic numbering, if any
}

// convertWordNotes converts notes that were written in Word.
func convertWordNotes(d docx.Document) (Text, error) {
	c := documentConverter{builder: &builder{}, notes: &wordNotes{}}
	c.addDocument(d)
	text, err := c.finish()
	private, headings := c.notes.private, c.notes.headingLines()
	for i, line := range text.Lines {
		switch {
		case line == privateMark && len(private) > 0:
			text.Lines[i], private = private[0], private[1:]
		case markup.IsHeading(line) && len(headings) > 0:
			text.Lines[i], headings = headings[0], headings[1:]
		}
	}
	return Text{Lines: text.Lines, Dropped: text.Dropped, gaps: text.gaps}, err
}

// headingLines returns the line for each heading, with any number that Word gave it.
func (n *wordNotes) headingLines() (lines []string) {
	if len(n.headings) == 0 {
		return nil
	}
	top := slices.MinFunc(n.headings, func(a, b wordHeading) int { return a.depth - b.depth }).depth
	for _, h := range n.headings {
		mark := "## "
		if h.depth == top {
			mark = "# "
		}
		lines = append(lines, mark+strings.TrimSpace(h.number+" "+h.text))
	}
	return lines
}

// takePrivateLines moves the private lines of a paragraph to n, and returns the rest.
func (n *wordNotes) takePrivateLines(spans []markup.Span) (rest []markup.Span) {
	for _, line := range splitLines(spans) {
		text := plainText(line)
		if _, item := markup.CutMarker(text); strings.HasPrefix(item, privateMark) {
			n.private = append(n.private, text)
			continue
		}
		if len(rest) > 0 {
			rest = append(rest, markup.Span{Text: "\n"})
		}
		rest = append(rest, line...)
	}
	return rest
}

// placePrivateNotes holds a place for each private line of the paragraph or table that
// was just added. It does nothing in a report.
func (c *documentConverter) placePrivateNotes() {
	for ; c.notes != nil && c.notes.placed < len(c.notes.private); c.notes.placed++ {
		c.addBlock(markup.Block{Spans: unstyledSpans(privateMark)})
	}
}

// addParagraphOfNotes appends p, whose public text is spans, if notes treat it
// differently from a report. It reports whether they do. The title of the document
// is not an item, and a "#" that the author typed makes a heading.
func (c *documentConverter) addParagraphOfNotes(p docx.Paragraph, spans []markup.Span) bool {
	text := plainText(spans)
	switch {
	case text == "": // a list item that was private leaves no number behind
	case p.IsTitle:
		c.addBlock(markup.Block{Spans: []markup.Span{{Text: text, Bold: true}}})
	case isHeading(p):
		c.addHeadingOfNotes(wordHeading{p.Heading, p.Marker, text})
	case p.Bullet || p.Marker != "":
		return false
	default:
		for _, line := range splitLines(spans) {
			c.addLineOfNotes(p, line)
		}
	}
	return true
}

// addLineOfNotes appends one line of the paragraph p, which has no automatic number.
func (c *documentConverter) addLineOfNotes(p docx.Paragraph, line []markup.Span) {
	text := plainText(line)
	if markup.IsHeading(text) {
		mark, heading, _ := strings.Cut(text, " ")
		c.addHeadingOfNotes(wordHeading{depth: len(mark), text: heading})
	} else {
		c.addLine(p, line)
	}
}

// addHeadingOfNotes appends h. Its line is written once all depths are known.
func (c *documentConverter) addHeadingOfNotes(h wordHeading) {
	c.notes.headings = append(c.notes.headings, h)
	c.blocks = append(c.blocks, markup.Block{Kind: markup.Heading, Spans: unstyledSpans(h.text)})
}
