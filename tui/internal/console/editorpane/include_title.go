package editorpane

import (
	"slices"
	"strings"

	"thuky/meeting/lazy"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/letterhead"
)

// A report is a document of its own, divided into the parts that an annex keeps and omits.
type report struct {
	title               string // on one line; empty if it has none
	body                []string
	letterhead, closing []string
}

// These patterns match text converted by name.Search.
var (
	letterheadLine = lazy.Regexp(`cong hoa xa hoi chu nghia|dang cong san viet nam$|doc lap tu do hanh phuc`)
	referenceLine  = lazy.Regexp(`^so \d|^so$|ngay (?:\d+ )?thang (?:\d+ )?nam(?: \d+)?$`)
	documentType   = lazy.Regexp(`^(?:bao cao|to trinh|ke hoach|tham luan|de an|quy che)`)
)

// divideReport divides the lines of a file. outline holds the same lines with the depth of
// their headings.
func divideReport(lines, outline []string) (r report) {
	start := letterheadLength(lines)
	r.letterhead, lines, outline = lines[:start], lines[start:], outline[start:]
	end := titleLength(lines, outline)
	end += subjectLength(lines[:end], lines[end:])
	r.title = joinTitle(markup.PlainLines(lines[:end]))
	r.body, r.closing = cutClosingBlock(rankHeadings(withHeadingDepths(lines, outline)[end:]), start > 0)
	return r
}

// letterheadLength returns the number of lines at the start of a report that form its letterhead.
// That is a table of the usual shape, the lines around the national motto, or the lines in
// capitals above the type of document.
func letterheadLength(lines []string) int {
	const maxBlocks = 12
	blocks := markup.Parse(lines)
	blocks = blocks[:min(len(blocks), maxBlocks)]
	words := func(i int) string {
		return name.Search(strings.Join(markup.PlainLines(lines[blocks[i].Line:][:1]), ""))
	}
	end := 0
	for i, b := range blocks[:max(0, len(blocks)-1)] {
		switch {
		case documentType().MatchString(words(i)) && b.Table == nil:
			above := strings.Join(slices.DeleteFunc(markup.PlainLines(lines[:b.Line]), isReference), " ")
			if end > 0 || (documentType().FindString(words(i)) == words(i) && isIssuer(above)) {
				end = b.Line
			}
			return end
		case i == 0 && isLetterhead(b), letterheadLine().MatchString(words(i)),
			end > 0 && end == b.Line && isReference(words(i)),
			i == 0 && b.Kind == markup.Paragraph && letterhead.IsOrnament(words(i)):
			end = blocks[i+1].Line
		case b.IsNumbered() || strings.HasSuffix(markup.Text(b.Spans), "."):
			return end
		}
	}
	return end
}

// isReference reports whether a line of a letterhead is the document's number or date, or an ornament.
func isReference(line string) bool {
	return referenceLine().MatchString(name.Search(line)) || letterhead.IsOrnament(line)
}

// isIssuer reports whether the words above a report's title name who issued it. They do if they are
// in capitals, unless they call it a draft or an annex.
func isIssuer(words string) bool {
	isLabel := strings.Contains(name.Search(words), "du thao") || markup.HasAnnexLabel(words)
	return words == strings.ToUpper(words) && !isLabel
}

// subjectLength returns 1 if the first line of rest belongs to the title, and otherwise 0. It
// does if it is a short phrase, and title is empty or names only the type of document.
func subjectLength(title, rest []string) int {
	const maxTypeWords, maxWords = 2, 25
	blocks := markup.Parse(rest)
	if len(blocks) < 2 || len(plainWords(title)) > maxTypeWords || blocks[0].Kind != markup.Paragraph {
		return 0
	}
	phrase := markup.Text(blocks[0].Spans)
	isPhrase := len(strings.Fields(phrase)) <= maxWords && strings.TrimRight(phrase, ".:;,!?") == phrase
	isField := strings.Contains(phrase, ": ") && !markup.HasAnnexLabel(phrase)
	if !isPhrase || blocks[0].LeadingMarker() != "" || isField {
		return 0
	}
	return blocks[1].Line
}

// joinTitle returns the lines of a title as one. A Vietnamese type of document in capitals and the
// subject below it become one phrase: "Báo cáo tổng kết năm".
func joinTitle(lines []string) string {
	lines = slices.DeleteFunc(slices.Clone(lines), letterhead.IsOrnament)
	if len(lines) < 2 || strings.ToUpper(lines[1]) == lines[1] {
		return strings.Join(lines, " ")
	}
	if documentType().FindString(name.Search(lines[0])) != name.Search(lines[0]) {
		return lines[0] + " – " + strings.Join(lines[1:], " ")
	}
	subject := strings.Fields(strings.Join(lines[1:], " "))
	if subject[0] == name.Capitalise(strings.ToLower(subject[0])) { // it is no abbreviation
		subject[0] = strings.ToLower(subject[0])
	}
	return name.Capitalise(strings.ToLower(lines[0])) + " " + strings.Join(subject, " ")
}
