package prose

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/slice"
)

// This file converts lines in the grammar of package markup into blocks.

// typedHeadingLevel is the initial level of a typed sub-heading. The section of
// the minutes that contains the heading may change the level.
const typedHeadingLevel = 3

// BlocksFromMarkup parses lines with package markup and returns them as the
// blocks of a document, with their words unchanged.
func BlocksFromMarkup(lines []string) []document.Block {
	return BlocksFromParsedMarkup(markup.Parse(lines))
}

// BlocksFromParsedMarkup converts blocks of package markup to those of a document.
func BlocksFromParsedMarkup(parsed []markup.Block) (blocks []document.Block) {
	for _, b := range parsed {
		switch b.Kind {
		case markup.Heading:
			blocks = append(blocks, document.Heading{Level: typedHeadingLevel, Text: markup.Text(b.Spans)})
		case markup.ListItem:
			blocks = append(blocks, document.Item{Runs: runsFromSpans(b.Spans), Marker: b.Marker, Level: b.Level})
		case markup.TableBlock:
			blocks = append(blocks, tableFromMarkup(b.Table))
		case markup.Paragraph, markup.Quotation:
			blocks = append(blocks, document.Paragraph{Runs: runsFromSpans(b.Spans), Quote: b.Kind == markup.Quotation})
		}
	}
	return blocks
}

func runsFromSpans(spans []markup.Span) []document.Run {
	return slice.Map(spans, func(span markup.Span) document.Run { return document.Run(span) })
}

// tableFromMarkup converts a typed table to a document's Table. Each column is
// as wide as its longest cell, within limits.
func tableFromMarkup(t *markup.Table) document.Table {
	// The narrowest column fits a bold title of three capitals, such as "STT".
	const narrowest, widest, padding = 5, 40, 2
	table := document.Table{Columns: make([]document.Column, len(t.Numeric)), Rows: t.Rows, NoHeader: t.Header == nil}
	table.Merges = t.Merges
	for i := range table.Columns {
		column := &table.Columns[i]
		if t.Header != nil {
			column.Title = t.Header[i]
		}
		if t.Numeric[i] {
			column.Align = document.Right
		}
		longest := utf8.RuneCountInString(column.Title)
		for _, row := range t.Rows {
			longest = max(longest, utf8.RuneCountInString(row[i]))
		}
		column.Width = min(max(longest, narrowest), widest) + padding
	}
	return table
}

// IsMultiline reports whether text has several lines. A motion, decision or
// action with several lines is parsed by package markup, instead of being
// printed as one sentence.
func IsMultiline(text string) bool { return strings.Contains(text, "\n") }

// SplitLines splits text at each newline.
func SplitLines(text string) []string { return strings.Split(text, "\n") }

// ReplacePastedBullets converts bullets pasted from other programs, such as
// Word, into list markers that package markup understands. This is needed
// because motions, decisions and actions are stored as they were pasted, with
// the original bullets.
func ReplacePastedBullets(text string) string {
	lines := SplitLines(text)
	for i, line := range lines {
		bullet := BulletPattern().FindString(line)
		if known, _ := markup.CutMarker(line); known != "" || bullet == "" {
			continue
		}
		marker, _ := markup.CutPastedMarker(strings.TrimSpace(bullet) + "\titem")
		lines[i] = ""
		if item := line[len(bullet):]; item != "" {
			lines[i] = string(cmp.Or(marker, "-")) + " " + item
		}
	}
	return strings.Join(lines, "\n")
}

// WriteMarkup writes text, which may contain markup such as lists and tables.
// If openingWords is not empty, it is put at the start of the first paragraph.
// If text does not start with a paragraph, openingWords gets a paragraph of its
// own.
func (w *BlockWriter) WriteMarkup(openingWords, text string) {
	blocks := BlocksFromMarkup(SplitLines(text))
	openingWords = w.NormaliseProse(openingWords)
	if openingWords != "" && StartsWithParagraph(blocks) {
		blocks[0] = document.Paragraph{
			Runs: slices.Insert(document.RunsOf(blocks[0]), 0, document.Run{Text: openingWords + " "}),
		}
	} else {
		w.WriteParagraph(openingWords)
	}
	w.WriteBlocks(blocks...)
}

// WriteAndFormatEmphasis calls writeText, and then turns **bold** and *italic*
// in the output into real formatting.
//
// userText is the part of the output that the user typed. The conversion is
// skipped if userText has no asterisk. It is also skipped if userText has
// several lines. Any formatting of such text is left to writeText.
func (w *BlockWriter) WriteAndFormatEmphasis(userText string, writeText func()) {
	start := len(w.Body)
	writeText()
	if IsMultiline(userText) || !strings.Contains(userText, "*") {
		return
	}
	ReplaceRuns(w.Body[start:], withAsterisksAsBoldOrItalic)
}

// ReplaceRuns applies convert to the runs (pieces of styled text) of each
// paragraph and list item in blocks, in place.
func ReplaceRuns(blocks []document.Block, convert func([]document.Run) []document.Run) {
	EditBlocks(blocks, func(p *document.Paragraph) { p.Runs = convert(p.Runs) })
	EditBlocks(blocks, func(item *document.Item) { item.Runs = convert(item.Runs) })
}

// withAsterisksAsBoldOrItalic returns runs (pieces of styled text) with
// **bold** and *italic* turned into real formatting. It splits a run where the
// formatting changes.
func withAsterisksAsBoldOrItalic(runs []document.Run) (styled []document.Run) {
	for _, run := range runs {
		parsed := runsFromSpans(markup.ParseInline(run.Text))
		if !slices.ContainsFunc(parsed, func(r document.Run) bool { return r.Bold || r.Italic }) {
			parsed = []document.Run{run}
		}
		styled = append(styled, parsed...)
	}
	return styled
}

// IndentListItems indents each list item in blocks by one more level, in place, so
// that it is nested under a list item that precedes the blocks. It returns blocks.
func IndentListItems(blocks []document.Block) []document.Block {
	return EditBlocks(blocks, func(item *document.Item) { item.Level = min(item.Level+1, markup.MaxLevel) })
}

// StartsWithParagraph reports whether the first of blocks is a paragraph other
// than a quotation.
func StartsWithParagraph(blocks []document.Block) bool {
	if len(blocks) == 0 {
		return false
	}
	p, ok := blocks[0].(document.Paragraph)
	return ok && !p.Quote
}

// WriteTypedText writes text that the secretary typed, such as a decision or
// the note on a speech. If isMarkup is true, the text is parsed for formatting,
// such as lists and tables. Otherwise each line becomes a sentence, or a list
// item if it starts with a bullet. Bold and italics are then recognised only if
// text is a single line.
func (w *Writer) WriteTypedText(text string, isMarkup bool) {
	if isMarkup {
		w.WriteMarkup("", text)
	} else {
		w.WriteAndFormatEmphasis(text, func() { w.WriteNote(text) })
	}
}

// WithoutMarkup returns typed text for a place that has no formatting, such as a
// table cell. It keeps the lines and their list markers.
func WithoutMarkup(text string) string {
	lines := slices.DeleteFunc(SplitLines(markup.WithoutMergeMarks(text)), markup.IsHeaderRule)
	for i, line := range lines {
		if marker, _ := markup.CutMarker(line); i == 0 || marker != "" {
			lines[i] = document.RunsText(withAsterisksAsBoldOrItalic([]document.Run{{Text: line}}))
		} else {
			lines[i] = strings.Join(markup.PlainLines([]string{line}), " ")
		}
	}
	return strings.Join(lines, "\n")
}

// WasRewordedFrom reports whether the secretary reworded the passage of the minutes with
// the given key while it contained text. Her words may then stand for that text.
func (w *Writer) WasRewordedFrom(key meeting.EntryKey, text string) bool {
	was := w.M.Wording(key).Was
	return len(was) > 0 && strings.Contains(name.Normalize(strings.Join(was, " ")), name.Normalize(text))
}

// EditBlocks calls edit for each of the blocks that has the type T, in place. It returns blocks.
func EditBlocks[T document.Block](blocks []document.Block, edit func(*T)) []document.Block {
	for i, b := range blocks {
		if block, ok := b.(T); ok {
			edit(&block)
			blocks[i] = block
		}
	}
	return blocks
}

// ReplaceText replaces old with text in the paragraphs and list items of blocks, in place. It
// returns blocks.
func ReplaceText(blocks []document.Block, old, text string) []document.Block {
	ReplaceRuns(blocks, func(runs []document.Run) []document.Run {
		runs = slices.Clone(runs)
		for i := range runs {
			runs[i].Text = strings.ReplaceAll(runs[i].Text, old, text)
		}
		return runs
	})
	return blocks
}
