package editor

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/tui/internal/widget"
)

// A look is a set of flags that say how a cell differs from the rest of its row.
type look uint8

const (
	lookBold   look = 1 << iota
	lookItalic      // emphasis, or a hint
	lookMarkup      // a mark that is shown only in the cursor's row
	lookRule        // part of the lines of a table
	lookSelected
	lookUnknown // part of a word that the spelling check does not know
)

// quotationIndent is the number of cells before the mark of a quotation.
const quotationIndent = 2

// A shape says how the start of a row lays it out as a paragraph.
type shape struct {
	mark    int    // the length in bytes of the markup that starts the row
	lead    string // replaces that markup when it is hidden
	words   int    // the offset from which asterisks mark emphasis
	indent  int    // cells before the first line
	hang    int    // further cells before the other lines
	ruled   bool   // each line starts with a rule while the markup is hidden
	literal bool   // asterisks are text
}

// shapeOfRow returns the shape of the row at index.
func (l *layout) shapeOfRow(index int) shape {
	r := l.rows[index]
	prefix := markup.Scan(r.text)
	switch {
	case r.origin == generated && strings.HasPrefix(l.markedText(index), `\`):
		return shape{literal: true}
	case r.heads != "":
		mark := min(len(headingMark), len(r.text))
		if it := l.loadedItem(r.heads); it != nil && it.Label != "" { // the secretary's number is part of the text
			return shape{mark: mark, words: mark}
		}
		return shape{mark: mark, words: mark, lead: l.itemNumber(r.heads)}
	case r.origin != generated && len(r.text) > 1 && r.text[0] == '\\':
		return shape{mark: 1, literal: true}
	case r.isHeading():
	case prefix.Kind == markup.ListItem && l.listLevel(index) > 0:
		indent := levelIndent * (l.listLevel(index) - 1)
		return shape{words: prefix.End, indent: indent, hang: widget.Width(prefix.Mark) + 1}
	case prefix.Kind == markup.Quotation:
		return shape{mark: prefix.End, words: prefix.End, indent: quotationIndent, hang: prefix.End, ruled: true}
	case prefix.Kind == markup.Heading:
		return shape{mark: prefix.End, words: prefix.End}
	case prefix.Kind == markup.TableBlock:
		return shape{hang: len("| "), literal: true}
	}
	return shape{}
}

// itemNumber returns the text that the minutes print before the name of the item
// with the given section, such as "2. ". It returns "" if the item is not saved yet.
func (b *Buffer) itemNumber(section meeting.SectionID) string {
	if it := b.loadedItem(section); it != nil {
		return strings.TrimSuffix(it.Heading(), it.Name)
	}
	return ""
}

// markedText returns the text of the row at index with its markup, which the text
// of a generated row lacks.
func (l *layout) markedText(index int) string {
	r := l.rows[index]
	if r.origin != generated {
		return r.text
	}
	first, known := l.firstRows[r.entry]
	if !known {
		first, _ = l.rowRangeOfEntry(index)
		l.firstRows[r.entry] = first
	}
	if lines := r.read.GeneratedLines; index-first < len(lines) && withoutEmphasis(lines[index-first]) == r.text {
		return lines[index-first]
	}
	return r.text
}

// styledCells returns the characters of the row at index, which has the shape s.
// They include its markup only if showsMarkup is true.
func (l *layout) styledCells(index int, s shape, showsMarkup bool) []cell {
	r := l.rows[index]
	cells := splitCharacters(r.text)
	if marked := l.markedText(index); !s.literal && strings.Contains(marked, "*") {
		if r.origin == generated {
			s.words = 0
		}
		applyEmphasis(cells, r.text, s.words, markup.ParseInline(marked[s.words:]))
	}
	for i := 0; i < len(cells) && cells[i].offset+len(cells[i].text) <= s.mark; i++ {
		cells[i].look = lookMarkup
	}
	if showsMarkup {
		return cells
	}
	cells = withoutMarkup(cells)
	if s.lead != "" {
		cells = slices.Insert(cells, 0, decoration(s.lead, 0))
	}
	return cells
}

// applyEmphasis styles cells, the characters of text, from the byte offset from.
// spans is the result of parsing that part. A character in no span is markup.
func applyEmphasis(cells []cell, text string, from int, spans []markup.Span) {
	i := 0
	for i < len(cells) && cells[i].offset < from {
		i++
	}
	for _, span := range spans {
		skipped := strings.Index(text[from:], span.Text)
		if skipped < 0 {
			return
		}
		start := from + skipped
		from = start + len(span.Text)
		for ; i < len(cells) && cells[i].offset < from; i++ {
			cells[i].look = lookOfSpan(span)
			if cells[i].offset+len(cells[i].text) <= start {
				cells[i].look = lookMarkup
			}
		}
	}
	for ; i < len(cells); i++ {
		cells[i].look = lookMarkup
	}
}

func lookOfSpan(span markup.Span) (l look) {
	if span.Bold {
		l |= lookBold
	}
	if span.Italic {
		l |= lookItalic
	}
	return l
}

// withoutMarkup removes the cells that are markup, in place.
func withoutMarkup(cells []cell) []cell {
	return slices.DeleteFunc(cells, func(c cell) bool { return c.look == lookMarkup })
}

// decoration returns a cell that shows text, but is no part of its row.
func decoration(text string, l look) cell {
	return cell{offset: -1, text: text, width: widget.Width(text), look: l}
}

// padding returns a decoration of the given number of spaces.
func padding(width int) cell { return decoration(strings.Repeat(" ", max(0, width)), 0) }

// isTitle reports whether e is the title of the minutes, whose lines are centred.
func (e *entry) isTitle() bool {
	return e.isHeading() && e.section == meeting.HeadSection && e.heads == ""
}

// centre indents each line so that it is in the middle of the given width.
func centre(lines []wrappedLine, width int) {
	for i, line := range lines {
		lines[i].indent = max(0, width-widthOfCells(line.cells)) / 2
	}
}

// withRule starts each line with the rule that marks a quotation, in place.
func withRule(lines []wrappedLine) []wrappedLine {
	for i, line := range lines {
		lines[i].cells = append([]cell{decoration("│ ", lookRule)}, line.cells...)
	}
	return lines
}

func widthOfCells(cells []cell) (width int) {
	for _, c := range cells {
		width += c.width
	}
	return width
}
