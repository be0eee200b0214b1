package minutes

import (
	"slices"
	"strings"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/slice"
)

// BlocksToMarkup returns blocks as lines in the grammar of package markup,
// which an event can store. It keeps all the words, and as much formatting as
// the grammar can express.
func BlocksToMarkup(blocks []document.Block) []string {
	var lines []string
	for _, b := range blocks {
		if t, ok := b.(document.Table); ok { // even an empty caption separates it from a preceding table
			lines = append(lines, markup.Escape(t.Caption))
		}
		if converted, ok := toMarkupBlock(b); ok {
			lines = append(lines, markup.Format([]markup.Block{converted})...)
		}
	}
	return normaliseLinesForStorage(lines, nil)
}

// toMarkupBlock converts b to a block of package markup. It reports false if b
// has no equivalent there, like a page break.
func toMarkupBlock(b document.Block) (markup.Block, bool) {
	switch b := b.(type) {
	case document.Heading:
		return markup.Block{Kind: markup.Heading, Spans: []markup.Span{{Text: b.Text}}}, true
	case document.Paragraph:
		if b.Quote {
			return markup.Block{Kind: markup.Quotation, Spans: spansFromRuns(b.Runs)}, true
		}
		return markup.Block{Kind: markup.Paragraph, Spans: spansFromRuns(b.Runs)}, true
	case document.Item:
		return markup.Block{Kind: markup.ListItem, Spans: spansFromRuns(b.Runs), Marker: markerForListLevel(b)}, true
	case document.Table:
		table := markup.Table{Rows: b.Rows, Merges: b.Merges}
		if !b.NoHeader {
			for _, column := range b.Columns {
				table.Header = append(table.Header, column.Title)
			}
		}
		return markup.Block{Kind: markup.TableBlock, Table: &table}, true
	}
	return markup.Block{}, false
}

func spansFromRuns(runs []document.Run) []markup.Span {
	return slice.Map(runs, func(run document.Run) markup.Span { return markup.Span(run) })
}

// markerForListLevel returns the bullet or number to write before a list item.
// The default is "-".
//
// A nested item gets "–" (an en dash) instead of "-". Generated outer lists use
// "-", and the markup parser would put items with the same bullet on the same
// level.
func markerForListLevel(item document.Item) string {
	switch {
	case item.Marker == "":
		return "-"
	case item.Marker == "-" && item.Level > 1:
		return "–"
	}
	return item.Marker
}

// normaliseLinesForStorage prepares lines of the minutes for saving in an
// event. It normalises their text, splits any line longer than meeting.MaxText,
// and removes empty lines at both ends.
//
// savedLines is the previously saved version. Unchanged lines are not processed
// again, which saves work on a long text.
func normaliseLinesForStorage(lines, savedLines []string) []string {
	out := make([]string, 0, len(lines))
	for i, typed := range lines {
		if i < len(savedLines) && savedLines[i] == typed {
			out = append(out, typed)
			continue
		}
		for line := range strings.SplitSeq(name.NormalizeText(typed), "\n") {
			out = append(out, splitLongLine(line)...)
		}
	}
	first := slices.IndexFunc(out, func(line string) bool { return line != "" })
	if first < 0 {
		return nil
	}
	for out[len(out)-1] == "" {
		out = out[:len(out)-1]
	}
	return out[first:]
}

// splitLongLine splits line into pieces of at most meeting.MaxText runes, at a
// space if there is one.
func splitLongLine(line string) (pieces []string) {
	for len(line) > meeting.MaxText && utf8.RuneCountInString(line) > meeting.MaxText {
		piece := string([]rune(line)[:meeting.MaxText])
		if space := strings.LastIndexByte(piece, ' '); space > 0 {
			piece = piece[:space]
		}
		pieces, line = append(pieces, piece), strings.TrimLeft(line[len(piece):], " ")
	}
	return append(pieces, line)
}
