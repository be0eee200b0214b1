package wordcopy

import (
	"slices"
	"strings"
	"unicode"

	"thuky/data/internal/docx"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/meeting/returned"
)

// A flattener lists the paragraphs and table rows of a Word document.
type flattener struct {
	paragraphs []returned.Paragraph
	unplaced   map[string]docx.Comment // by ID
	pending    returned.Paragraph      // the revisions and comments for the next paragraph
}

// flatten returns the paragraphs and rows of d that have text, in reading order.
// The last one also gets the comments that have no other place.
func flatten(d docx.Reviewed) []returned.Paragraph {
	f := flattener{unplaced: map[string]docx.Comment{}}
	for _, c := range d.Comments {
		f.unplaced[c.ID] = c
	}
	f.addBlocks(d.Blocks)
	if len(f.paragraphs) == 0 {
		return nil
	}
	f.note(d.Trailing)
	for _, c := range d.Comments {
		f.note(docx.Review{CommentIDs: []string{c.ID}})
	}
	last := &f.paragraphs[len(f.paragraphs)-1]
	last.Revisions = append(last.Revisions, f.pending.Revisions...)
	last.Comments = append(last.Comments, f.pending.Comments...)
	return f.paragraphs
}

// note keeps the revisions and comments of r for the next paragraph.
func (f *flattener) note(r docx.Review) {
	for _, revision := range r.Revisions {
		f.pending.Revisions = append(f.pending.Revisions,
			returned.Revision{Author: name.Normalize(revision.Author), Text: name.Normalize(revision.Text)})
	}
	for _, id := range r.CommentIDs {
		if c, ok := f.unplaced[id]; ok {
			delete(f.unplaced, id)
			f.pending.Comments = append(f.pending.Comments,
				returned.Comment{Author: name.Normalize(c.Author), Text: name.Normalize(c.Text)})
		}
	}
}

// add appends p, unless it has no text.
func (f *flattener) add(p returned.Paragraph) {
	if strings.TrimSpace(textOf(p)) == "" {
		return
	}
	p.Revisions, p.Comments = f.pending.Revisions, f.pending.Comments
	f.paragraphs, f.pending = append(f.paragraphs, p), returned.Paragraph{}
}

func (f *flattener) addBlocks(blocks []docx.Block) {
	for _, block := range blocks {
		switch block := block.(type) {
		case docx.Paragraph:
			f.addParagraph(block)
		case docx.Table:
			for _, row := range block.Rows {
				f.addRow(row)
			}
		}
	}
}

// addParagraph appends each line of p as a paragraph.
func (f *flattener) addParagraph(p docx.Paragraph) {
	f.note(p.Review)
	line := returned.Paragraph{Marker: name.Normalize(p.Marker), Heading: p.Heading > 0}
	if p.Bullet {
		line.Marker = "-"
	}
	finishLine := func() {
		line.Spans = normaliseSpans(line.Spans)
		f.add(line)
		line.Spans, line.Marker = nil, ""
	}
	for _, run := range p.Runs {
		for i, text := range strings.Split(run.Text, "\n") {
			if i > 0 {
				finishLine()
			}
			line.Spans = append(line.Spans, markup.Span{Text: text, Bold: run.Bold, Italic: run.Italic})
		}
	}
	finishLine()
}

// addRow appends a table row. A row that only holds other content together, such
// as the end of the minutes, gives way to that content.
func (f *flattener) addRow(row []docx.Cell) {
	blocks := slices.Concat(row...)
	hasTable := slices.ContainsFunc(blocks, func(b docx.Block) bool { _, ok := b.(docx.Table); return ok })
	if hasTable || (len(blocks) > 1 && len(blocks) == len(row[0])) {
		f.addBlocks(blocks)
		return
	}
	cells := make([]string, len(row))
	for i, cell := range row {
		var texts []string
		for _, block := range cell {
			p, _ := block.(docx.Paragraph)
			f.note(p.Review)
			texts = append(texts, p.Text())
		}
		cells[i] = name.Normalize(strings.Join(texts, " "))
	}
	f.add(returned.Paragraph{Cells: cells})
}

// normaliseSpans returns spans with their text normalised as a whole, as by
// [name.Normalize]. Adjacent spans of the result differ in emphasis.
func normaliseSpans(spans []markup.Span) (normal []markup.Span) {
	space := ""
	for len(spans) > 0 {
		span, n := spans[0], 1
		for n < len(spans) && spans[n].Bold == span.Bold && spans[n].Italic == span.Italic {
			n++
		}
		raw := markup.Text(spans[:n])
		spans, span.Text = spans[n:], name.Normalize(raw)
		if len(normal) > 0 && raw != strings.TrimLeftFunc(raw, unicode.IsSpace) {
			space = " "
		}
		if span.Text == "" {
			continue
		}
		normal, space = appendSpan(normal, space, span), ""
		if raw != strings.TrimRightFunc(raw, unicode.IsSpace) {
			space = " "
		}
	}
	return normal
}

// appendSpan adds a separator to the last of spans, and then appends next. It
// joins the two if they have the same emphasis.
func appendSpan(spans []markup.Span, separator string, next markup.Span) []markup.Span {
	if len(spans) > 0 {
		last := &spans[len(spans)-1]
		last.Text += separator
		if last.Bold == next.Bold && last.Italic == next.Italic {
			last.Text += next.Text
			return spans
		}
	}
	return append(spans, next)
}
