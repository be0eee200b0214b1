package textfile

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/data/fault"
)

// The size limits of a report. A report within them always fits in one event.
// The error messages in package fault state these numbers.
const (
	MaxDocumentSize = 64 << 20 // bytes of a .docx file, which may have many pictures
	maxTextSize     = 4 << 20  // bytes of a .md or .txt file
	MaxWords        = 50_000
	MaxCharacters   = 500_000
)

// A length measures text against the limits of a report.
type length struct{ words, characters int64 }

// add counts text the given number of times.
func (l *length) add(text string, times int) {
	l.words += int64(times) * int64(countWords(text))
	l.characters += int64(times) * int64(utf8.RuneCountInString(text))
}

func (l *length) isTooLong() bool { return l.words > MaxWords || l.characters > MaxCharacters }

// maxCells limits the number of table cells in a report. Short rows are filled
// up with empty cells, which can make a table far larger than its text.
const maxCells = 1_000_000

// checkParsingLimits returns an error if the content of a text file would take too much
// time or memory to parse.
func checkParsingLimits(text string, isMarkdown bool) error {
	if countWords(text) > 2*MaxWords { // some words may be markup
		return fault.ErrReportLong
	}
	rows, columns := 0, 0 // since the last empty line
	for line := range strings.Lines(text) {
		rows, columns = rows+1, max(columns, strings.Count(line, "|")+strings.Count(line, "\t"))
		if strings.Trim(line, " \n") == "" {
			rows, columns = 0, 0
		}
		if rows*columns > maxCells || (isMarkdown && isTooSlowToParse(line)) {
			return fault.ErrReportUnpacked
		}
	}
	return nil
}

// isTooSlowToParse reports whether a line of Markdown may have so many nesting
// levels or links that goldmark, whose time is quadratic in them, would take
// minutes.
func isTooSlowToParse(line string) bool {
	const most = 1000
	markers := len(line) - len(strings.TrimLeft(line, ">-+*.)0123456789 \t"))
	return markers > most || strings.Count(line, "](") > most
}

// countWords returns the number of words in text that have a letter or a digit.
func countWords(text string) (n int) {
	for word := range strings.FieldsSeq(text) {
		if strings.ContainsFunc(word, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }) {
			n++
		}
	}
	return n
}
