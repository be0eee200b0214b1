package textfile

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/data/fault"
	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/meeting/name"
)

// A builder collects the blocks of a report.
type builder struct {
	blocks       []markup.Block
	doubtful     []int // indexes of the items that may be paragraphs
	dropped      Dropped
	cells        int // in all tables, with short rows filled up
	addressBytes int // of the addresses of links so far
}

// maxLine is the most characters in the text of a line. It leaves room for a
// marker.
const maxLine = meeting.MaxText - 20

// add normalises the text of block and appends it, unless it is empty. Text that
// is too long for one line loses its emphasis and continues in further paragraphs.
func (b *builder) add(block markup.Block) {
	block.Spans = normalizeSpans(block.Spans)
	if len(block.Spans) == 0 {
		return
	}
	if utf8.RuneCountInString(markup.FormatInline(block.Spans)) <= maxLine {
		b.blocks = append(b.blocks, block)
		return
	}
	for rest := []rune(markup.Text(block.Spans)); len(rest) > 0; {
		n := breakPoint(rest)
		block.Spans, rest = plain(strings.TrimSpace(string(rest[:n]))), rest[n:]
		b.blocks = append(b.blocks, block)
		if block.Kind != markup.Quotation {
			block = markup.Block{}
		}
	}
}

// breakPoint returns how much of text goes on one line. It breaks after a space if
// it can.
func breakPoint(text []rune) int {
	if len(text) <= maxLine {
		return len(text)
	}
	for n := maxLine; n > maxLine/2; n-- {
		if text[n-1] == ' ' {
			return n
		}
	}
	return maxLine
}

// addItem appends a list item. An empty marker is a bullet. A marker that the
// grammar lacks, such as "Article 1", starts a paragraph instead.
func (b *builder) addItem(marker string, level int, spans []markup.Span) {
	marker = name.Normalize(marker)
	known, _ := markup.CutMarker(marker + " text")
	if string(known) != marker || len(normalizeSpans(spans)) == 0 {
		b.add(markup.Block{Spans: append(plain(marker+" "), spans...)})
		return
	}
	b.add(markup.Block{Kind: markup.ListItem, Marker: marker, Level: level, Spans: spans})
}

// addTypedItem is like addItem for a marker that was typed as part of the text.
func (b *builder) addTypedItem(marker markup.Marker, level int, spans []markup.Span) {
	if mayBeText(marker, spans) {
		b.doubtful = append(b.doubtful, len(b.blocks))
	}
	b.addItem(string(marker), level, spans)
}

// settleDoubtfulItems turns each doubtful item into a paragraph, unless it is next
// to another item.
func (b *builder) settleDoubtfulItems() {
	isItem := func(i int) bool { return i >= 0 && i < len(b.blocks) && b.blocks[i].Kind == markup.ListItem }
	for _, i := range b.doubtful {
		if isItem(i) && !isItem(i-1) && !isItem(i+1) {
			b.blocks[i] = markup.Block{Spans: append(plain(b.blocks[i].Marker+" "), b.blocks[i].Spans...)}
		}
	}
}

// addTable appends a table of normalised cells. The first row is its header if
// header is true or if it looks like one. If a row is too long for a line, each cell becomes a
// paragraph.
func (b *builder) addTable(rows [][]string, header bool) {
	isFilled := func(row []string) bool { return strings.Join(row, "") != "" }
	if !slices.ContainsFunc(rows, isFilled) {
		return
	}
	widest := slices.MaxFunc(rows, func(a, b []string) int { return len(a) - len(b) })
	b.cells += len(rows) * len(widest)
	if b.cells > maxCells {
		return
	}
	t := &markup.Table{Rows: rows}
	if header || markup.HasHeader(rows) {
		t.Header, t.Rows = rows[0], rows[1:]
	}
	block := markup.Block{Kind: markup.TableBlock, Table: t}
	isLong := func(line string) bool { return utf8.RuneCountInString(line) > meeting.MaxText }
	if !slices.ContainsFunc(markup.Format([]markup.Block{block}), isLong) {
		b.blocks = append(b.blocks, block)
		return
	}
	b.dropped.Grids++
	for _, cell := range slices.Concat(rows...) {
		b.add(markup.Block{Spans: plain(cell)})
	}
}

// appendAddress appends the address of a link in brackets after its label, which
// is spans[start:]. It appends nothing if the label already is the address, or if
// the link stays within the document.
func (b *builder) appendAddress(spans []markup.Span, start int, address string) []markup.Span {
	if address == "" || address[0] == '#' || b.addressBytes > maxAddressBytes {
		return spans
	}
	b.addressBytes += len(address)
	text := markup.Text(spans[start:])
	address = strings.ReplaceAll(strings.TrimPrefix(address, "mailto:"), " ", "%20")
	label := strings.TrimSuffix(strings.TrimSpace(text), "/")
	bare := strings.TrimSuffix(address, "/")
	_, withoutScheme, _ := strings.Cut(bare, "://")
	if label == bare || (label == withoutScheme && strings.HasPrefix(label, "www.")) {
		return spans
	}
	spaces := text[len(strings.TrimRightFunc(text, unicode.IsSpace)):] // which separate the label from the next word
	return append(spans, markup.Span{Text: " (" + address + ")" + spaces})
}

// maxAddressBytes bounds the memory that a small file can take by linking to one
// long address many times. So much text also exceeds MaxCharacters.
const maxAddressBytes = utf8.UTFMax * MaxCharacters

// finish returns the text, or an error if it is empty or too long.
func (b *builder) finish() (Text, error) {
	b.settleDoubtfulItems()
	lines := markup.Format(b.blocks)
	words, characters := 0, 0
	for i, line := range lines {
		lines[i] = name.Normalize(line) // a combining mark may have had a span of its own
		characters += utf8.RuneCountInString(lines[i])
		words += countWords(line)
	}
	switch {
	case words > MaxWords || characters > MaxCharacters || b.addressBytes > maxAddressBytes || b.cells > maxCells:
		return Text{}, fault.ErrReportLong
	case len(lines) == 0:
		return Text{}, fault.ErrReportEmpty
	}
	return Text{lines, b.dropped}, nil
}
