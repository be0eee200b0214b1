package typing_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/tui/internal/story/storytest"
)

// pdfSpelling returns a replacer that converts text to its form in storytest.PDFText. A
// character becomes a placeholder only if the warning for d names it. A
// non-breaking hyphen is printed as a hyphen. Joiners have no glyph.
func pdfSpelling(d paper.Document) *strings.Replacer {
	pairs := []string{" ", "", "\u2011", "-", "\u200c", "", "\u200d", ""}
	if warning, ok := errors.AsType[*export.GlyphError](export.CheckGlyphs(d)); ok {
		for _, r := range warning.Chars() {
			pairs = append(pairs, string(r), export.Placeholder)
		}
	}
	return strings.NewReplacer(pairs...)
}

// capitalisedParts returns the parts of d that may be set in capitals: the
// letterhead, the title, the headings, the offices above the signatures,
// ballot papers, and the issuer above the certificate of an extract.
func capitalisedParts(d paper.Document) string {
	parts := fmt.Sprintln(d.Letterhead.Superior, d.Letterhead.Agency, d.Heading, d.Subject)
	for _, s := range d.Signatures {
		parts += fmt.Sprintln(s.Authority, s.Office)
	}
	for _, block := range d.Body {
		switch block := block.(type) {
		case document.Heading:
			parts += fmt.Sprintln(block.Text)
		case document.Sheet: // ballot papers, each with a letterhead and a title
			parts += fmt.Sprintln(block)
		case document.Paragraph:
			if block.Center && strings.HasPrefix(d.File, "trich-bien-ban") {
				parts += fmt.Sprintln(block)
			}
		}
	}
	return parts
}

// printedPattern returns a pattern for the ways in which a document may print
// typed, after spell has converted it for the format. Only these things may change:
//
//   - The first letter may change case, to start or continue a sentence. A word
//     such as iPhone, which has a later capital, may not.
//   - One final full stop, comma, semicolon or colon may be dropped, so that
//     the text fits in a sentence or a table. Three dots, ? and ! may not.
//   - The document's own punctuation may follow.
func printedPattern(typed string, spell func(string) string) *regexp.Regexp {
	if !strings.HasSuffix(typed, "..") && strings.ContainsAny(typed[len(typed)-1:], ".,;:") {
		typed = typed[:len(typed)-1]
	}
	spelt := spell(typed)
	pattern := regexp.QuoteMeta(spelt)
	if word := ordinaryWord.FindStringSubmatchIndex(typed); word != nil {
		at := word[2]
		pattern = regexp.QuoteMeta(spelt[:at]) + "(?i:" + spelt[at:at+1] + ")" + regexp.QuoteMeta(spelt[at+1:])
	}
	return regexp.MustCompile(pattern)
}

var (
	ordinaryWord    = regexp.MustCompile(`^[[:punct:]]*([A-Za-z])\p{Ll}*[[:punct:]]* `)
	doubledFullStop = regexp.MustCompile(`(?:End|END)\.\.(?:[^.]|$)`)
)

// checkDocuments checks that every mention of marker in the documents of m is
// the whole of want, as printedPattern defines it, or is want in capitals in
// one of the capitalisedParts. PDFs are slow to write and read, so without -long
// it checks a random sample of them.
func checkDocuments(t *testing.T, m *meeting.Meeting, field, want string, random *rand.Rand) {
	t.Helper()
	upperMarker := strings.ToUpper(marker)
	for _, kind := range paper.Kinds() {
		for _, d := range kind.Build(m) {
			content := fmt.Sprint(d.Letterhead, d.Heading, d.Subject, d.Notice, d.Body, d.Signatures, d.Receivers,
				d.Annexes)
			if !strings.Contains(strings.ToUpper(content), upperMarker) {
				continue
			}
			if strings.Count(content, upperMarker) != strings.Count(capitalisedParts(d), upperMarker) {
				at := strings.LastIndex(content, upperMarker)
				t.Errorf("%s: %s has capitals outside a heading: %s", field, d.File, content[max(0, at-60):at+6])
			}
			for format, text := range storytest.RenderedText(t, d) {
				checkPrinted(t, field+": "+d.File+"."+format, storytest.Normalise(text), want, storytest.Normalise)
			}
			if random.Uint64N(uint64(fixture.Times(30, 5))) > 0 {
				continue
			}
			if text, ok := storytest.PDFText(t, d); ok {
				checkPrinted(t, field+": "+d.File+".pdf", text, want, pdfSpelling(d).Replace)
			}
		}
	}
}

// checkPrinted checks that the text of a file mentions marker, and only as part
// of want. The function spell converts want for the file's format.
func checkPrinted(t *testing.T, file, text, want string, spell func(string) string) {
	t.Helper()
	if markerIndex(text) < 0 {
		t.Errorf("%s omits %q", file, want)
		return
	}
	rest := printedPattern(want, spell).ReplaceAllString(text, "")
	rest = printedPattern(strings.ToUpper(want), spell).ReplaceAllString(rest, "")
	if at := markerIndex(rest); at >= 0 {
		t.Errorf("%s changes %q: %q", file, want, rest[max(0, at-40):min(len(rest), at+120)])
	}
	if doubled := doubledFullStop.FindString(text); doubled != "" {
		t.Errorf("%s doubles the full stop of %q: %q", file, want, doubled)
	}
}

// markerIndex returns the index of the first marker in text, in any case, or -1
// if there is none.
func markerIndex(text string) int {
	for i := range len(text) - len(marker) + 1 {
		if strings.EqualFold(text[i:i+len(marker)], marker) {
			return i
		}
	}
	return -1
}
