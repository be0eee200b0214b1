package export

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/slice"
)

// Placeholder is printed in a PDF for each character that no font can print.
const Placeholder = typeface.Placeholder

// GlyphError is a warning that PDFs show a [Placeholder] for some characters.
// The PDFs were written, and the other formats have the full text.
type GlyphError struct{ Missing []MissingGlyph }

// MissingGlyph describes a character that a PDF cannot print, and its first
// occurrence in a Document.
type MissingGlyph struct {
	File  string // the Document's file name, without extension
	Char  rune
	Count int // occurrences in the Document
	Place Place
}

// Place is a position in a Document. Numbers count from 1, and are 0 if they do
// not apply.
type Place struct {
	Part   Part
	Annex  int    // number of the annex that Part belongs to
	Block  int    // block number in the body or annex
	Row    int    // table row, not counting the header
	Column string // column title, or its number if the table has no header
	Near   string // the surrounding text
}

// Part names a part of a Document.
type Part string

// The parts of a Document.
const (
	PartHead       Part = "head"       // the letterhead
	PartTitle      Part = "title"      // the title, subject or notice
	PartBody       Part = "body"       // a paragraph, a heading or an item
	PartTable      Part = "table"      // a table in the body
	PartSignatures Part = "signatures" // the signature blocks
	PartReceivers  Part = "receivers"  // the list of recipients
	PartPageText   Part = "page-text"  // the page header or footer
)

func (e *GlyphError) Error() string { return e.Sentence()[lang.English] }

// Warning always returns true. It lets a caller that does not import this
// package tell that e is a warning and not a failure.
func (e *GlyphError) Warning() bool { return true }

// Chars returns each character that got a placeholder, once, in order of first
// appearance.
func (e *GlyphError) Chars() []rune {
	var chars []rune
	seen := map[rune]bool{}
	for _, m := range e.Missing {
		if !seen[m.Char] {
			seen[m.Char], chars = true, append(chars, m.Char)
		}
	}
	return chars
}

// Sentence returns the warning for the user. It first suggests using the DOCX
// files, and then names the missing characters and their first occurrence.
func (e *GlyphError) Sentence() lang.Text {
	if len(e.Missing) == 0 {
		return lang.Text{}
	}
	const maxChars, maxFiles = 30, 5
	var pdfs, docxs []string
	for _, m := range e.Missing {
		if !slices.Contains(pdfs, m.File+".pdf") {
			pdfs, docxs = append(pdfs, m.File+".pdf"), append(docxs, m.File+".docx")
		}
	}
	return lang.Text{
		"PDF không in được một số ký tự. Hãy dùng bản Word: %[5]s (xuất thêm nếu chưa có). " +
			"Trong %[3]s, dấu %[1]s thay cho %[2]s. Chỗ đầu tiên %[4]s.",
		"The PDF cannot print some characters. Use the Word version instead: %[5]s (export it if necessary). " +
			"In %[3]s, %[1]s replaces %[2]s. The first is %[4]s.",
	}.With(
		Placeholder, joinWithLimit(slice.Map(e.Chars(), charWithCodePoint), maxChars),
		joinWithLimit(pdfs, maxFiles), e.Missing[0].Place.describe(), joinWithLimit(docxs, maxFiles),
	)
}

// charWithCodePoint returns r with its code point, so that a console that
// cannot show the character still identifies it.
func charWithCodePoint(r rune) string {
	if !unicode.IsGraphic(r) {
		return fmt.Sprintf("%U", r)
	}
	return fmt.Sprintf("“%c” (%U)", r, r)
}

// joinWithLimit joins items with commas. If there are more than the limit, it
// says how many more there are instead of listing them.
func joinWithLimit(items []string, limit int) lang.Text {
	if len(items) <= limit {
		return lang.Same(strings.Join(items, ", "))
	}
	return lang.Text{"%s và %d mục khác", "%s and %d more"}.With(strings.Join(items[:limit], ", "), len(items)-limit)
}

// describe returns a phrase that locates p, for use in a sentence.
func (p Place) describe() lang.Text {
	inTable := lang.Text{"ở bảng (đoạn %d), cột “%s”", "in the table (paragraph %d), column “%s”"}
	where := map[Part]lang.Text{
		PartHead:       {"ở phần đầu văn bản", "in the letterhead"},
		PartTitle:      {"ở tên hoặc trích yếu", "in the title"},
		PartBody:       lang.Text{"ở đoạn %d", "in paragraph %d"}.With(p.Block),
		PartTable:      inTable.With(p.Block, p.Column),
		PartSignatures: {"ở phần ký", "in the signatures"},
		PartReceivers:  {"ở nơi nhận", "in the list of recipients"},
		PartPageText:   {"ở đầu trang hoặc chân trang", "in the page header or footer"},
	}[p.Part]
	if p.Part == PartTable && p.Row > 0 {
		where = lang.Text{"%s, dòng %d", "%s, row %d"}.With(where, p.Row)
	}
	if p.Annex > 0 {
		where = lang.Text{"%s của phụ lục %d", "%s of annex %d"}.With(where, p.Annex)
	}
	return lang.Same("%s: “%s”").With(where, p.Near)
}

// CheckGlyphs returns a [*GlyphError] with the characters of d that [PDF]
// prints as a [Placeholder], or nil if there are none.
func CheckGlyphs(d paper.Document) error {
	if missing := missingGlyphs(d, typeface.NewFontSet()); len(missing) > 0 {
		return &GlyphError{missing}
	}
	return nil
}

// missingGlyphs returns the characters of d that neither the main font nor
// the fallback fonts can print.
func missingGlyphs(d paper.Document, fonts *typeface.FontSet) []MissingGlyph {
	c := missingGlyphFinder{fonts: fonts, file: d.File, index: map[rune]int{}}
	c.findInDocument(d)
	return c.missing
}

// A missingGlyphFinder collects, in reading order, the characters of a Document
// that no font can print. A PDF shows a [Placeholder] for them.
type missingGlyphFinder struct {
	fonts   *typeface.FontSet
	file    string
	missing []MissingGlyph
	index   map[rune]int // position of each character in missing
}

func (c *missingGlyphFinder) findInDocument(d paper.Document) {
	h := d.Letterhead
	c.findInTexts(Place{Part: PartHead}, h.Superior, h.Agency, h.Number, h.PlaceDate)
	c.findInTexts(Place{Part: PartHead}, d.Masthead()...)
	c.findInTexts(Place{Part: PartPageText}, layout.PageText(d, layout.TopEdge), layout.PageText(d, layout.FootEdge))
	c.findInTexts(Place{Part: PartTitle}, d.Heading)
	c.findInTexts(Place{Part: PartTitle}, d.Subject...)
	c.findInTexts(Place{Part: PartTitle}, d.Notice)
	for i, b := range d.Body {
		c.findInBlock(Place{Part: PartBody, Block: i + 1}, b)
	}
	c.findInTexts(Place{Part: PartSignatures}, d.SignatureCaption)
	for _, s := range d.Signatures {
		c.findInTexts(Place{Part: PartSignatures}, s.Authority, s.Office, s.Hint, s.Post, s.Name)
	}
	c.findInTexts(Place{Part: PartReceivers}, d.Receivers...)
	for n, annex := range d.Annexes {
		c.findInTexts(Place{Part: PartTitle, Annex: n + 1}, annex.Title)
		for i, b := range annex.Body {
			c.findInBlock(Place{Part: PartBody, Annex: n + 1, Block: i + 1}, b)
		}
	}
}

func (c *missingGlyphFinder) findInBlock(body Place, b document.Block) {
	switch b := b.(type) {
	case document.Heading:
		c.findInTexts(body, b.Text)
	case document.Paragraph:
		c.findInRuns(body, b.Runs)
	case document.Item:
		c.findInTexts(body, b.Marker)
		c.findInRuns(body, b.Runs)
	case document.Sheet:
		for _, ballot := range layout.BallotCopies(b) {
			for _, b := range ballot {
				c.findInBlock(body, b)
			}
		}
	case document.Plate:
		c.findInTexts(body, b.Name, b.Below)
	case document.Table:
		c.findInTexts(body, b.Caption)
		c.findInTable(body, b)
	}
}

// findInTable records the unprintable characters in the header and the rows of
// t, which is at the given place.
func (c *missingGlyphFinder) findInTable(place Place, t document.Table) {
	place.Part = PartTable
	scanRow := func(cells []string) {
		for i, s := range cells {
			place.Column = typeface.OneLine(t.Columns[i].Title)
			if t.NoHeader {
				place.Column = strconv.Itoa(i + 1)
			}
			c.findInTexts(place, s)
		}
	}
	if !t.NoHeader {
		scanRow(layout.ColumnTitles(t))
	}
	for _, row := range t.Rows {
		place.Row++
		scanRow(row)
	}
}

func (c *missingGlyphFinder) findInTexts(place Place, texts ...string) {
	for _, s := range texts {
		s = typeface.CleanText(s)
		c.findInSubstring(place, s, 0, len(s))
	}
}

// findInRuns records the unprintable characters in runs. It examines each run
// separately, as layout does, but quotes the surrounding text from all of them.
func (c *missingGlyphFinder) findInRuns(place Place, runs []document.Run) {
	texts := slice.Map(runs, func(r document.Run) string { return typeface.CleanText(r.Text) })
	whole, start := strings.Join(texts, ""), 0
	for _, s := range texts {
		c.findInSubstring(place, whole, start, start+len(s))
		start += len(s)
	}
}

// findInSubstring records each character of s[start:end] that no font can
// print. For a character's first occurrence, it stores the given place and the
// surrounding text. Later occurrences only increase its count.
func (c *missingGlyphFinder) findInSubstring(place Place, s string, start, end int) {
	if typeface.InMainFont(s[start:end]) {
		return
	}
	for _, span := range c.fonts.SplitByFont(s[start:end]) {
		if span.Missing == 0 {
			continue
		}
		if at, known := c.index[span.Missing]; known {
			c.missing[at].Count++
			continue
		}
		c.index[span.Missing] = len(c.missing)
		place.Near = textAround(s, start+span.Offset)
		c.missing = append(c.missing, MissingGlyph{File: c.file, Char: span.Missing, Count: 1, Place: place})
	}
}

// textAround returns a short excerpt around byte i of s, on one line.
func textAround(s string, i int) string {
	const maxChars = 15                         // characters on either side
	const window = (maxChars + 2) * utf8.UTFMax // enough bytes to exceed maxChars
	before, after := []rune(s[max(0, i-window):i]), []rune(s[i:min(len(s), i+window)])
	start, end := "", ""
	if len(before) > maxChars {
		before, start = before[len(before)-maxChars:], "…"
	}
	if len(after) > maxChars {
		after, end = after[:maxChars], "…"
	}
	return start + strings.ReplaceAll(string(before)+string(after), "\n", " ") + end
}
