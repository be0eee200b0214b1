package textfile

import (
	"bytes"
	"html"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	east "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/text"
	"github.com/yuin/goldmark/v2/util"

	"thuky/meeting/lazy"
	"thuky/meeting/markup"
	"thuky/meeting/name"
)

// addMarkdown appends the content of GitHub Flavored Markdown.
func (b *builder) addMarkdown(markdown string) {
	if settings := frontMatter(markdown); settings != "" {
		b.leaveOut(&b.dropped.Headers)
		markdown = markdown[len(settings):]
	}
	markdown = b.takePrivateLines(withoutAttributeLines(markdown))
	if b.notes == nil { // the private lines of notes are placed by their offsets
		markdown = fenceColumns(markdown)
	}
	c := markdownConverter{builder: b, source: []byte(markdown)}
	c.addChildren(newMarkdownParser().Parse(c.source))
}

// newMarkdownParser returns a parser for GitHub Flavored Markdown.
func newMarkdownParser() parser.Parser {
	// goldmark drops the indentation of a paragraph's lines before it looks for a table. It would then take an
	// empty bullet, as in "Notes\n\t- one\n\t- ", for the rule below a header. So such a line is indented meanwhile.
	const tablePriority = 200
	return parser.New(
		parser.WithExtensions(
			extension.NewTableParser(), extension.NewStrikethroughParser(), extension.NewFootnoteParser(),
		),
		parser.WithParagraphTransformers(
			util.Prioritized[parser.ParagraphTransformer](lineTransformer(indentIfDashes), tablePriority-1),
			util.Prioritized[parser.ParagraphTransformer](lineTransformer(text.Segment.TrimLeftSpace), tablePriority+1),
		),
	)
}

// A lineTransformer replaces each line of a paragraph.
type lineTransformer func(line text.Segment, source []byte) text.Segment

// Transform implements [parser.ParagraphTransformer].
func (replace lineTransformer) Transform(p *ast.Paragraph, r text.Reader, _ parser.Context) {
	for i, line := range p.Source() {
		p.Source()[i] = replace(line, r.Source())
	}
}

// indentIfDashes returns line with the indentation that it has in source, if it has only dashes and colons.
func indentIfDashes(line text.Segment, source []byte) text.Segment {
	if len(bytes.Trim(line.Bytes(source), "-: \t\n")) == 0 {
		line.Start = len(bytes.TrimRight(source[:line.Start], " \t"))
	}
	return line
}

// withoutAttributeLines removes lines such as "{: .note}", which style the block above them
// on a web site.
func withoutAttributeLines(markdown string) string {
	var kept strings.Builder
	for line := range strings.Lines(markdown) {
		if words := strings.Trim(line, "> \n"); !strings.HasPrefix(words, "{:") || !strings.HasSuffix(words, "}") {
			kept.WriteString(line)
		}
	}
	return kept.String()
}

// A markdownConverter adds the nodes of a Markdown document to a builder.
type markdownConverter struct {
	*builder

	source []byte
	level  int  // number of lists around the current node
	quoted bool // the current node is in a quotation
}

func (c markdownConverter) addChildren(parent ast.Node) {
	for n := parent.FirstChild(); n != nil; n = n.NextSibling() {
		c.addNode(n)
	}
}

func (c markdownConverter) addNode(n ast.Node) {
	c.placePrivateLines(n.Pos())
	switch n := n.(type) {
	case *ast.Heading:
		c.addHeading(n)
	case *ast.Paragraph:
		c.addLinesToDocument(c.inlineSpans(n))
	case *ast.CodeBlock:
		c.addLinesToDocument(unstyledSpans(string(n.Value.Bytes(c.source))))
	case *ast.HTMLBlock:
		c.addLinesToDocument(unstyledSpans(c.stripHTMLTags(string(n.Value.Bytes(c.source)))))
	case *ast.Blockquote:
		c.quoted = true
		c.addChildren(n)
	case *ast.ListItem:
		c.level++
		c.addListItem(n)
	case *east.Table:
		c.addTextAboveTable(n)
		c.addMarkdownTable(n)
	case *east.FootnoteDefinition: // footnotes are counted as dropped where they are referred to
	default:
		c.addChildren(n)
	}
}

// addHeading appends n. If it has several lines with figures in columns, it appends them as a
// table, because their underline is the rule above a total.
func (c markdownConverter) addHeading(n *ast.Heading) {
	spans := c.inlineSpans(n)
	title := markup.Text(spans)
	if len(n.Source()) > 1 && slices.ContainsFunc(strings.Split(title, "\n"), hasFiguresInColumns) {
		c.addLinesToDocument(spans)
		return
	}
	c.addBlock(markup.Block{Kind: markup.Heading, Level: n.Level, Spans: unstyledSpans(title)})
}

// addLinesToDocument splits spans into lines, and adds each line to the
// document. Inside a block quote, each line becomes a quotation. Elsewhere it
// becomes a paragraph, except that a line that starts with a label such as "a)"
// becomes a list item, although Markdown itself has no such lists.
func (c markdownConverter) addLinesToDocument(spans []markup.Span) {
	var lines []sourceLine
	for _, line := range splitLines(spans) {
		lines = append(lines, sourceLine{text: markup.Text(line), add: func() { c.addLine(line) }})
	}
	c.addLinesOrTables(lines)
}

func (c markdownConverter) addLine(line []markup.Span) {
	switch marker, rest := cutListMarker(line); {
	case c.quoted:
		c.addBlock(markup.Block{Kind: markup.Quotation, Spans: line})
	case marker != "" && !marker.IsBullet():
		c.addItemWithMarker(string(marker), c.level+1, rest)
	default:
		c.addBlock(markup.Block{Spans: line})
	}
}

// writtenNumber matches the number of a list item in the source.
var writtenNumber = lazy.Regexp(`\A[ \t]*(\d+[.)])`)

// addListItem appends a Markdown list item and its nested content to the
// converted document. A numbered item keeps the number that it has in the
// source.
func (c markdownConverter) addListItem(item *ast.ListItem) {
	marker := ""
	if match := writtenNumber().FindSubmatch(c.source[min(max(item.Pos(), 0), len(c.source)):]); match != nil {
		marker = string(match[1])
	}
	lines, next := make([][]markup.Span, 1), item.FirstChild()
	if next != nil && next.Kind() == ast.KindParagraph {
		lines, next = splitLines(c.inlineSpans(next)), next.NextSibling()
	}
	c.addLinesOrTables([]sourceLine{
		{text: marker + " " + markup.Text(lines[0]), add: func() { c.addItemWithMarker(marker, c.level, lines[0]) }},
	})
	for _, line := range lines[1:] {
		c.addLinesToDocument(line)
	}
	for ; next != nil; next = next.NextSibling() {
		c.addNode(next)
	}
}

// addTextAboveTable corrects a mistake of goldmark. If a table is directly between
// a paragraph and a line "---", the parser makes the paragraph a heading and puts
// it after the table.
func (c markdownConverter) addTextAboveTable(t *east.Table) {
	if heading, ok := t.NextSibling().(*ast.Heading); ok && heading.Pos() < t.FirstChild().Pos() {
		c.addLinesToDocument(c.inlineSpans(heading))
		t.Parent().RemoveChild(heading)
	}
}

func (c markdownConverter) addMarkdownTable(t *east.Table) {
	rows := [][]string{c.cellsOf(t.FirstChild())}
	if body := t.FirstChild().NextSibling(); body != nil {
		for row := body.FirstChild(); row != nil; row = row.NextSibling() {
			rows = append(rows, c.cellsOf(row))
		}
	}

	if strings.Join(rows[0], "") == "" { // an empty header is how Markdown writes a table without one
		c.addTable(rows[1:], false)
	} else {
		c.addTable(rows, true)
	}
}

// cellsOf returns the text of each cell in a row of a table, or in its header.
func (c markdownConverter) cellsOf(row ast.Node) (cells []string) {
	for cell := row.FirstChild(); cell != nil; cell = cell.NextSibling() {
		cells = append(cells, plainText(c.inlineSpans(cell)))
	}
	return append(cells, c.cellsBeyondHeader(row)...)
}

// cellsBeyondHeader returns the extra cells of a Markdown table row that has
// more cells than the header. The goldmark parser drops them.
func (c markdownConverter) cellsBeyondHeader(row ast.Node) (cells []string) {
	last, ok := row.LastChild().(*east.TableCell)
	if !ok || len(last.Source()) == 0 {
		return nil
	}
	rest, _, _ := bytes.Cut(c.source[last.Source()[0].Stop:], []byte("\n"))
	_, surplus, _ := strings.Cut(strings.TrimRight(string(rest), "| \t"), "|")
	if surplus != "" {
		for cell := range strings.SplitSeq(surplus, "|") {
			cells = append(cells, name.Normalize(cell))
		}
	}
	return cells
}

// inlineSpans returns the text in a Markdown block as spans, with "\n" for each
// line break.
func (c markdownConverter) inlineSpans(block ast.Node) []markup.Span {
	return c.appendInline(nil, block, markup.Span{})
}

// appendInline appends the text inside the Markdown node parent to spans. The
// new spans inherit bold and italic from emphasis. Images, footnotes and
// struck-out text are counted as dropped instead.
func (c markdownConverter) appendInline(spans []markup.Span, parent ast.Node, emphasis markup.Span) []markup.Span {
	for n := parent.FirstChild(); n != nil; n = n.NextSibling() {
		span := emphasis
		switch n := n.(type) {
		case *ast.Text:
			span.Text = c.textWithLineBreak(n)
		case *ast.CodeSpan:
			span.Text = n.Value.Value(c.source)
		case *ast.AutoLink:
			span.Text = n.Label.Value(c.source)
		case *ast.RawHTML:
			span.Text = c.stripHTMLTags(n.Value.Value(c.source))
		case *ast.Emphasis:
			span.Italic = true
			spans = c.appendInline(spans, n, span)
		case *ast.Strong:
			span.Bold = true
			spans = c.appendInline(spans, n, span)
		case *ast.Link:
			label := len(spans)
			spans = c.appendLinkAddress(c.appendInline(spans, n, emphasis), label, n.Destination.Value(c.source))
		case *ast.Image:
			c.leaveOut(&c.dropped.Pictures)
		case *east.FootnoteReference:
			c.leaveOut(&c.dropped.Footnotes)
		case *east.Strikethrough:
			c.leaveOut(&c.dropped.Deletions)
		default:
			spans = c.appendInline(spans, n, emphasis)
		}
		spans = append(spans, span)
	}
	return spans
}

// textWithLineBreak returns the text of the Markdown node n, including any line
// break that follows the node. A hard line break becomes "\n". A soft one
// becomes a space, or "\n" if the next line starts with a list marker such as
// "a)".
func (c markdownConverter) textWithLineBreak(n *ast.Text) string {
	value, end := n.Value.Value(c.source), n.Value.Index().Stop
	switch {
	case n.HardLineBreak(), n.SoftLineBreak() && c.notes != nil && isDeliberateBreak(c.linesAround(end)):
		return value + "\n"
	case n.SoftLineBreak() && (letteredLine().Match(c.source[end:]) || c.bordersRow(end)):
		return value + "\n"
	case n.SoftLineBreak():
		return value + " "
	}
	return value
}

// bordersRow reports whether the line at the given offset, or the next, has figures in columns.
func (c markdownConverter) bordersRow(offset int) bool {
	line, next := c.linesAround(offset)
	return hasFiguresInColumns(line) || hasFiguresInColumns(next)
}

// linesAround returns the line of the source that has the given offset, and the next line.
func (c markdownConverter) linesAround(offset int) (line, next string) {
	first, rest, _ := bytes.Cut(c.source[bytes.LastIndexByte(c.source[:offset], '\n')+1:], []byte("\n"))
	second, _, _ := bytes.Cut(rest, []byte("\n"))
	return string(first), string(second)
}

// letteredLine matches a line break followed by a list marker such as "a)" or
// "iv.".
var letteredLine = lazy.Regexp(`\A *\n[ \t]*\(?(?:\p{Ll}|[ivx]+)[.)] `)

// htmlMarkup matches a comment, a style sheet, a script or a common tag. Other text
// in angle brackets, such as <name>, is more likely meant to be read.
var htmlMarkup = lazy.Regexp(`(?is)<!--.*?(?:-->|\z)|<style\b.*?</style>|<script\b.*?</script>|` +
	`</?(a|b|blockquote|br|center|code|details|div|em|font|h[1-6]|hr|i|img|li|ol|p|pre|span|strong|sub|summary|sup|` +
	`table|tbody|td|th|thead|tr|u|ul)(?:\s[^<>]*)?/?>`)

// stripHTMLTags returns the text in a piece of HTML.
func (c markdownConverter) stripHTMLTags(raw string) string {
	return html.UnescapeString(htmlMarkup().ReplaceAllStringFunc(raw, func(match string) string {
		switch strings.ToLower(htmlMarkup().FindStringSubmatch(match)[1]) {
		case "":
			c.leaveOut(&c.dropped.Comments)
		case "img":
			c.leaveOut(&c.dropped.Pictures)
		case "br", "p", "div", "li", "tr", "h1", "h2", "h3", "h4", "h5", "h6":
			return "\n"
		case "td", "th":
			return " "
		}
		return ""
	}))
}
