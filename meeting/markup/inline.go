package markup

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/lazy"
)

// A Span is a piece of text in one style.
type Span struct {
	Text         string
	Bold, Italic bool
	Link         string // the address that Text leads to, or ""
}

// Text returns the text of spans without styles.
func Text(spans []Span) string {
	var text strings.Builder
	for _, span := range spans {
		text.WriteString(span.Text)
	}
	return text.String()
}

// ParseInline splits one line into spans of plain text, bold or italic text,
// and web addresses. Pairs of asterisks mark bold and italics. An unpaired
// asterisk stays in the text.
//
// A backslash at the start of the line keeps all asterisks as text. The
// backslash itself is removed only if the line has a pair of asterisks to
// escape.
func ParseInline(line string) []Span {
	runs := findEmphasisAsterisks(line)
	if len(runs) > 0 && line[0] == '\\' {
		return appendTextWithLinks(nil, line[1:], Span{})
	}
	var (
		spans []Span
		style Span
		start int
	)
	for _, run := range runs {
		spans = appendTextWithLinks(spans, line[start:run.at], style)
		style.Bold = style.Bold != (run.length >= 2)
		style.Italic = style.Italic != (run.length != 2)
		start = run.at + run.length
	}
	return appendTextWithLinks(spans, line[start:], style)
}

// An asteriskRun is one to three adjacent asterisks.
type asteriskRun struct {
	at, length int
	paired     bool
}

// findEmphasisAsterisks returns, in order, the groups of asterisks in a line
// that start or end bold or italic text. An opening group is closed by a later
// group of the same length.
func findEmphasisAsterisks(line string) []asteriskRun {
	const longest = 3
	var (
		runs []asteriskRun
		open [longest + 1]int // by length: 1 + the index of the open run, or 0
	)
	for at := 0; at < len(line); at++ {
		if line[at] != '*' {
			continue
		}

		length := len(line[at:]) - len(strings.TrimLeft(line[at:], "*"))
		before, _ := utf8.DecodeLastRuneInString(" " + line[max(0, at-utf8.UTFMax):at])
		after, _ := utf8.DecodeRuneInString(line[at+length:min(len(line), at+length+utf8.UTFMax)] + " ")
		run := asteriskRun{at: at, length: length}
		at += length - 1
		switch {
		case length > longest:
			continue
		case open[length] > 0 && !unicode.IsSpace(before) && !isWordRune(after):
			runs[open[length]-1].paired, run.paired, open[length] = true, true, 0
		case !isWordRune(before) && !unicode.IsSpace(after):
			open[length] = len(runs) + 1
		}
		runs = append(runs, run)
	}

	paired := runs[:0]
	for _, run := range runs {
		if run.paired {
			paired = append(paired, run)
		}
	}
	return paired
}

func isWordRune(r rune) bool { return unicode.In(r, unicode.L, unicode.M, unicode.N) }

var webAddress = lazy.Regexp(`\b(?:https?://|www\.)[^\s<>"“”]+`)

// appendTextWithLinks appends text to spans in the given style. Each web address gets a
// span of its own.
func appendTextWithLinks(spans []Span, text string, style Span) []Span {
	add := func(text, link string) {
		if text != "" {
			spans = append(spans, Span{text, style.Bold, style.Italic, link})
		}
	}
	start := 0
	if strings.Contains(text, "://") || strings.Contains(text, "www.") {
		for _, match := range webAddress().FindAllStringIndex(text, -1) {
			address := trimURLPunctuation(text[match[0]:match[1]])
			link := address
			if !strings.HasPrefix(address, "http") {
				link = "https://" + address
			}
			add(text[start:match[0]], "")
			add(address, link)
			start = match[0] + len(address)
		}
	}
	add(text[start:], "")
	return spans
}

// trimURLPunctuation removes the punctuation of the surrounding sentence from the end
// of a web address. A bracket that the address itself opened stays.
func trimURLPunctuation(address string) string {
	const punctuation = ".,;:!?'’]"
	address = strings.TrimRight(address, punctuation)
	for surplus := strings.Count(address, ")") - strings.Count(address, "("); surplus > 0; surplus-- {
		address = strings.TrimRight(strings.TrimSuffix(address, ")"), punctuation)
	}
	return address
}
