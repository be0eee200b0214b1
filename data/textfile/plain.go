package textfile

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/markup"
	"thuky/meeting/name"
)

// addPlainText appends the content of a text file. Lists, lines with tabs or bars
// and "> " quotations keep their meaning. Everything else is literal.
func (b *builder) addPlainText(text string) {
	lines := strings.Split(markup.Paste(strings.Join(unwrap(strings.Split(text, "\n")), "\n")), "\n")
	for i, line := range lines {
		lines[i] = name.Normalize(line)
	}
	for _, block := range markup.Parse(lines) {
		line := lines[block.Line]
		switch {
		case block.Kind == markup.TableBlock && block.Table.Header != nil:
			b.addTable(append([][]string{block.Table.Header}, block.Table.Rows...), true)
		case block.Kind == markup.TableBlock:
			b.addTable(block.Table.Rows, false)
		case block.Kind == markup.ListItem:
			b.addTypedItem(markup.Marker(block.Marker), 0, plain(line[len(block.Marker):]))
		case block.Kind == markup.Quotation:
			b.add(markup.Block{Kind: markup.Quotation, Spans: plain(line[len(">"):])})
		case line != ">": // an empty line of a quotation
			b.add(markup.Block{Spans: plain(line)})
		}
	}
}

// unwrap rejoins paragraphs if the text was clearly wrapped at a fixed width: in
// most places where the next word did not fit, the sentence goes on.
func unwrap(lines []string) []string {
	const narrowest, widest = 40, 120
	width := 0
	for _, line := range lines {
		if isProse(line) && !strings.Contains(line, "://") { // an address cannot be wrapped
			width = max(width, lineWidth(line))
		}
	}
	full, midSentence := 0, 0
	for i := 1; i < len(lines); i++ {
		if overflows(lines[i-1], lines[i], width) {
			full++
			if continuesSentence(lines[i-1], lines[i]) {
				midSentence++
			}
		}
	}
	if width < narrowest || width > widest || midSentence < 2 || 2*midSentence < full {
		return lines
	}
	// Without empty lines between paragraphs, a full stop may be the end of one.
	spaced := slices.ContainsFunc(lines[1:len(lines)-1], func(line string) bool {
		return strings.TrimSpace(line) == ""
	})
	var joined strings.Builder
	for i, line := range lines {
		switch {
		case i == 0:
		case overflows(lines[i-1], line, width) && (spaced || !endsSentence(lines[i-1])):
			joined.WriteByte(' ')
			line = strings.TrimSpace(line)
		default:
			joined.WriteByte('\n')
		}
		joined.WriteString(line)
	}
	return strings.Split(joined.String(), "\n")
}

func lineWidth(line string) int { return utf8.RuneCountInString(strings.TrimRight(line, " \t")) }

// isProse reports whether line has words, and is not a row of columns.
func isProse(line string) bool {
	line = strings.TrimSpace(line)
	if marker, rest := markup.CutMarker(strings.Replace(line, "\t", " ", 1)); marker != "" {
		line = rest
	}
	hasColumns := strings.ContainsAny(line, "\t|") || strings.Contains(line, "   ")
	return !hasColumns && strings.ContainsFunc(line, unicode.IsLetter)
}

// overflows reports whether next may continue line, because its first word would
// have made line nearly as wide as width. Wrapping by hand is not exact, so less
// will do in the middle of a sentence.
func overflows(line, next string, width int) bool {
	if !isProse(line) || !isProse(next) {
		return false
	}
	word := strings.Fields(next)[0]
	marker, _ := markup.CutMarker(word + " text")
	startsBlock := marker != "" || word == ">"
	needed := width * 9 / 10
	if continuesSentence(line, next) {
		needed = width * 4 / 5
	}
	return !startsBlock && lineWidth(line)+1+lineWidth(word) > needed
}

func endsSentence(line string) bool {
	last, _ := utf8.DecodeLastRuneInString(strings.TrimSpace(line))
	return strings.ContainsRune(".!?:;", last)
}

// continuesSentence reports whether next starts in the middle of a sentence.
func continuesSentence(line, next string) bool {
	first, _ := utf8.DecodeRuneInString(strings.TrimSpace(next))
	return !endsSentence(line) && unicode.IsLower(first)
}
