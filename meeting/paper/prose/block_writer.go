package prose

import (
	"cmp"
	"fmt"
	"strings"

	"thuky/meeting/name"
	"thuky/meeting/paper/document"
)

// BlockWriter accumulates the body of a Document. Its write methods normalise
// text to one line in NFC, without control characters.
type BlockWriter struct {
	Formatter
	Body []document.Block
}

// NormaliseProse returns s as one line, without a second full stop after a
// quotation or an initial. In English it also removes other doubled full stops, and
// in American English it moves punctuation inside quotation marks.
func (w *BlockWriter) NormaliseProse(s string) string {
	s = withoutSecondStops(w.normaliseLine(s))
	if w.IsVietnamese() {
		return s
	}
	s = doubledStopRemover.Replace(s)
	if w.American() {
		return americanQuoteReplacer.Replace(s)
	}
	return s
}

// normaliseLine returns s as one line, with its punctuation unchanged. In
// Vietnamese it replaces letters that only look Vietnamese with the correct
// ones. Old records and custom phrases may contain such letters.
func (w *BlockWriter) normaliseLine(s string) string {
	if w.IsVietnamese() {
		return name.Clean(s)
	}
	return name.Normalize(s)
}

// withoutSecondStops removes each full stop of s that follows the full stop of an
// initial, or a quotation whose sentence has already ended.
func withoutSecondStops(s string) string {
	var out strings.Builder
	for piece := range strings.SplitAfterSeq(s, " ") {
		word := strings.TrimSuffix(piece, " ")
		before, hasStop := strings.CutSuffix(word, ".")
		isQuoted := strings.TrimRight(before, closingQuotes) != before
		if hasStop && endsSentence(before) && (isQuoted || endsWithInitial(strings.TrimSuffix(before, "."))) {
			piece = before + piece[len(word):]
		}
		out.WriteString(piece)
	}
	return out.String()
}

// doubledStopRemover removes a redundant full stop after "6:45 p.m." or a blank
// field.
var doubledStopRemover = strings.NewReplacer("a.m..", "a.m.", "p.m..", "p.m.", BlankField+".", BlankField)

// americanQuoteReplacer moves full stops and commas inside quotation marks, as
// American usage requires.
var americanQuoteReplacer = strings.NewReplacer("?”,", "?”", "!”,", "!”", "”.", ".”", "”,", ",”")

// WriteBlocks appends blocks to the body, unchanged.
func (w *BlockWriter) WriteBlocks(b ...document.Block) { w.Body = append(w.Body, b...) }

// CaptureBlocks calls the given function and returns the blocks that it writes,
// instead of adding them to the document. It returns nil if there are none.
func (w *BlockWriter) CaptureBlocks(write func()) []document.Block {
	body := w.Body
	w.Body = nil
	write()
	written := w.Body
	w.Body = body
	return written
}

// WriteHeading writes a heading of the given level.
func (w *BlockWriter) WriteHeading(level int, text string) {
	w.WriteBlocks(document.Heading{Level: level, Text: w.NormaliseProse(text)})
}

// WriteParagraphf formats and writes a paragraph. It writes nothing if the
// result is empty.
func (w *BlockWriter) WriteParagraphf(format string, args ...any) {
	if s := w.NormaliseProse(fmt.Sprintf(format, args...)); s != "" {
		w.WriteBlocks(document.Text(s))
	}
}

// WriteParagraph writes text as a paragraph, unless it is empty.
func (w *BlockWriter) WriteParagraph(text string) { w.WriteParagraphf("%s", text) }

// WriteItalic writes a paragraph in italics.
func (w *BlockWriter) WriteItalic(s string) {
	w.WriteBlocks(document.Paragraph{Runs: []document.Run{{Text: w.NormaliseProse(s), Italic: true}}})
}

// WriteBlankLine writes a dotted line to fill in by hand. The line is a
// separate paragraph, because so long a word would stretch the justified line
// before it.
func (w *BlockWriter) WriteBlankLine() { w.WriteBlocks(document.Text(blankLine)) }

// WriteCentred writes a centred line.
func (w *BlockWriter) WriteCentred(s string) {
	w.WriteBlocks(Centred(document.Run{Text: w.NormaliseProse(s)}))
}

// WriteCentredItalic writes a centred line in italics.
func (w *BlockWriter) WriteCentredItalic(s string) {
	w.WriteBlocks(Centred(document.Run{Text: w.NormaliseProse(s), Italic: true}))
}

// WriteLabelled writes a paragraph of the form "label: s", with the label in
// bold.
func (w *BlockWriter) WriteLabelled(label, s string) {
	runs := []document.Run{{Text: label + ":", Bold: true}}
	s = w.NormaliseProse(s)
	if s != "" {
		runs = []document.Run{{Text: label + ": ", Bold: true}, {Text: s}}
	}
	w.WriteBlocks(document.Paragraph{Runs: runs})
}

// WriteNote writes plain text. Each non-empty line becomes a sentence: a
// paragraph, or a list item if it starts with a bullet.
func (w *BlockWriter) WriteNote(s string) {
	for line := range strings.Lines(s) {
		line = w.normaliseLine(line)
		item := line[len(BulletPattern().FindString(line)):]
		switch {
		case AsClause(item) == "":
		case item == line:
			w.WriteBlocks(document.Text(PunctuateTypedSentence(item)))
		default:
			w.WriteBlocks(document.Dash(PunctuateTypedListItem(item)))
		}
	}
}

// WriteInRole calls write, and gives role to the text that it writes. Vietnamese
// documents have no roles, because their form is prescribed.
func (w *BlockWriter) WriteInRole(role document.Role, write func()) {
	start := len(w.Body)
	write()
	if !w.IsVietnamese() {
		SetRole(w.Body[start:], role)
	}
}

// SetRole gives role to each paragraph and list item in blocks that has none.
func SetRole(blocks []document.Block, role document.Role) {
	EditBlocks(blocks, func(p *document.Paragraph) { p.Role = cmp.Or(p.Role, role) })
	EditBlocks(blocks, func(item *document.Item) { item.Role = cmp.Or(item.Role, role) })
}

// Centred returns a centred paragraph with one run.
func Centred(run document.Run) document.Paragraph {
	return document.Paragraph{Runs: []document.Run{run}, Center: true}
}
