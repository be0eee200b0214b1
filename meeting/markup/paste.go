package markup

import (
	"encoding/csv"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/lazy"
)

// ConvertPastedText converts text from a word processor, a spreadsheet or a text file to
// the markup of this package. Lines with tabs, or with figures in columns, become
// table rows, and indented bullets get the marker of their level. Line breaks must be "\n". Spaces and
// line breaks at the ends are kept, because the text may be pasted into the
// middle of a sentence.
func ConvertPastedText(text string) string {
	if rows := parseQuotedSpreadsheetRows(text); rows != nil {
		return strings.Join(FormatTable(rows, FirstRowLooksLikeHeader(rows)), "\n") +
			text[len(strings.TrimRight(text, "\n")):]
	}
	var (
		lines      = strings.Split(text, "\n")
		converted  []string
		levels     bulletLevels
		plainUntil int // the lines before it are known to have no figures in columns
	)
	for i := 0; i < len(lines); i++ {
		if rows := parseTabbedRows(lines[i:]); rows != nil {
			converted = append(converted, FormatTable(rows, FirstRowLooksLikeHeader(rows))...)
			i += len(rows) - 1
			continue
		}
		if i >= plainUntil {
			c := ColumnsAt(lines[i:])
			if c.JoinsFigures {
				converted = append(converted, c.Format()...)
				i += c.Lines - 1
				continue
			}
			plainUntil = i + c.Lines
		}
		converted = append(converted, levels.convertLineToMarkup(lines[i]))
	}
	return strings.Join(converted, "\n")
}

// SeparateTabbedFigures returns pasted text with [Columns.Texts] in place of any lines that tabs
// line up in unknown columns. A word processor does not copy its tab stops, so a tab may pass
// several columns. Rows with equal numbers of tabs, as from a spreadsheet, are unchanged.
func SeparateTabbedFigures(text string) string {
	if parseQuotedSpreadsheetRows(text) != nil {
		return text
	}
	var separated []string
	for lines := strings.Split(text, "\n"); len(lines) > 0; {
		c := ColumnsAt(lines)
		block := lines[:max(1, c.Lines)]
		lines = lines[len(block):]
		hasOtherTabs := func(line string) bool { return strings.Count(line, "\t") != strings.Count(block[0], "\t") }
		if c.Fit != FitByCount && slices.ContainsFunc(block, hasOtherTabs) {
			block = c.Texts()
		}
		separated = append(separated, block...)
	}
	return strings.Join(separated, "\n")
}

// parseQuotedSpreadsheetRows parses cells that were copied from a spreadsheet, if one of
// them is in quotes because it contains a line break. It returns nil for any
// other text.
func parseQuotedSpreadsheetRows(text string) [][]string {
	if !strings.Contains(text, "\t") || !strings.Contains(text, `"`) {
		return nil
	}
	reader := csv.NewReader(strings.NewReader(text))
	reader.Comma = '\t'
	rows, err := reader.ReadAll()
	hasBreak := func(cell string) bool { return strings.Contains(cell, "\n") }
	if err != nil || !slices.ContainsFunc(slices.Concat(rows...), hasBreak) {
		return nil
	}
	return rows
}

// parseTabbedRows returns the cells of the tab-separated table at the start of
// lines, or nil if there is none.
//
// A line is a row if it has a tab between two pieces of text. A tab that only
// indents the line or follows a bullet is not enough. After the first row, a
// line is also a row if splitting it at every tab gives as many cells as the
// first row has.
func parseTabbedRows(lines []string) (rows [][]string) {
	for i, line := range lines {
		cells := strings.Split(line, "\t")
		_, text := CutPastedMarker(strings.TrimSpace(line))
		isRow := strings.Contains(text, "\t")
		fitsTable := i > 0 && len(cells) == len(rows[0])
		if !isRow && !fitsTable {
			break
		}
		rows = append(rows, cells)
	}
	return rows
}

// wordBullets maps the bullets that Word copies to the depth at which it uses
// them. Most are code points of its symbol fonts.
var wordBullets = map[string]int{"·": 0, "\uf0b7": 0, "o": 1, "◦": 1, "§": 2, "▪": 2, "\uf0a7": 2}

// slashWithoutSpacePattern matches a number such as "5/" that runs into its text. It does not match
// the number of a document, such as "15/KH".
var slashWithoutSpacePattern = lazy.Regexp(`^(\d{1,2}/)(\p{Lu}\p{Ll})`)

// CutPastedMarker splits a pasted list item into its bullet or number and its
// text. Unlike [CutMarker], it accepts a tab after the marker, and the bullets
// that Microsoft Word uses.
func CutPastedMarker(line string) (marker Marker, text string) {
	line = slashWithoutSpacePattern().ReplaceAllString(line, "$1 $2")
	end := strings.IndexFunc(line, unicode.IsSpace)
	if end < 0 {
		return "", line
	}
	word, text := line[:end], strings.TrimLeftFunc(line[end:], unicode.IsSpace)
	first, size := utf8.DecodeRuneInString(word)
	depth, known := wordBullets[word]
	known = known && (line[end] == '\t' || (word != "o" && word != "§")) // without a tab, "o" and "§" are ordinary text
	if isSymbol := size == len(word) && first >= '\uf020' && first <= '\uf0ff'; known || isSymbol {
		return bullets[depth], text
	}
	if marker, _ := CutMarker(word + " "); marker != "" {
		return marker, text
	}
	return "", line
}

// bulletLevels tracks the nesting while a pasted list is read line by line. It
// holds the indentation and bullet of each level, from the outermost list to
// the current one.
type bulletLevels []bulletLevel

type bulletLevel struct {
	indent        int
	typed, marker Marker
}

// convertLineToMarkup converts a pasted line to this package's markup. The line
// must not be a table row. If a nested list item has the same bullet as an
// outer list, it gets a different bullet.
func (levels *bulletLevels) convertLineToMarkup(line string) string {
	unindented := strings.TrimLeftFunc(line, unicode.IsSpace)
	typed, text := CutPastedMarker(unindented)
	if typed == "" {
		if unindented != "" {
			*levels = nil
		}
		if open := strings.TrimRight(line, "#"); IsHeading(line) && open != line && strings.HasSuffix(open, " ") {
			line = strings.TrimSpace(open) // Markdown may repeat the signs after a heading
		}
		return strings.ReplaceAll(line, "\t", " ")
	}

	text = strings.ReplaceAll(text, "\t", " ")
	if !typed.IsBullet() {
		return string(typed) + " " + text
	}

	indent := len(strings.ReplaceAll(line[:len(line)-len(unindented)], "\t", "    "))
	*levels = slices.DeleteFunc(*levels, func(l bulletLevel) bool { return l.indent > indent })
	isSibling := func(l bulletLevel) bool { return l.indent == indent && l.typed == typed }
	if at := slices.IndexFunc(*levels, isSibling); at >= 0 {
		*levels = (*levels)[:at+1]
		return string((*levels)[at].marker) + " " + text
	}

	marker := typed
	for _, other := range bullets {
		if slices.ContainsFunc(*levels, func(l bulletLevel) bool { return l.marker == marker }) {
			marker = other
		}
	}
	if len(*levels) < MaxLevel {
		*levels = append(*levels, bulletLevel{indent, typed, marker})
	}
	return string(marker) + " " + text
}

// JoinWrappedLines undoes hard line wrapping, as in text copied from a PDF or an e-mail. It
// appends each paragraph line to the line before it. An empty line separates
// paragraphs and is removed. List items, headings, quotations and table rows
// start a new line.
func JoinWrappedLines(lines []string) []string {
	var joined []string
	continues := false
	for _, line := range lines {
		blocks := Parse([]string{line})
		if strings.TrimSpace(line) == "" {
			continues = false
			continue
		}
		kind := TableBlock
		if len(blocks) > 0 {
			kind = blocks[0].Kind
		}
		if kind == Paragraph && continues {
			joined[len(joined)-1] += " " + strings.TrimSpace(line)
			continue
		}
		joined = append(joined, line)
		continues = kind != TableBlock && kind != Heading
	}
	return joined
}
