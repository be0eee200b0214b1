package docx

import (
	"cmp"
	"encoding/hex"
	"slices"
	"strings"

	"thuky/meeting/returned"
)

// Limits that keep the marks of any file small.
const (
	maxCoveredBytes = 4000 // of the text that one comment or mark covers
	maxOpenComments = 50
)

// extendCovered returns covered followed by text. It ends the result with an
// ellipsis once that reaches maxCoveredBytes.
func extendCovered(covered, text string) string {
	switch room := maxCoveredBytes - len(covered); {
	case room <= 0:
		return covered
	case len(text) >= room:
		return covered + strings.ToValidUTF8(text[:room], "") + "…"
	}
	return covered + text
}

// commentRanges collects the words that each comment covers. A range may span
// paragraphs, and overlap others.
type commentRanges struct {
	open    []string          // the IDs of the comments whose ranges have not ended
	covered map[string]string // by ID; nil if the ranges are not wanted
}

// track starts or ends a range, if e is the boundary of one.
func (c *commentRanges) track(e *element) {
	switch {
	case e.name == "commentRangeStart" && c.covered != nil && len(c.open) < maxOpenComments:
		c.open = append(c.open, e.attr("id"))
	case e.name == "commentRangeEnd", e.name == "commentReference":
		c.open = slices.DeleteFunc(c.open, func(id string) bool { return id == e.attr("id") })
	}
}

// cover adds text to the range of every comment that is open.
func (r *bodyReader) cover(text string) {
	for _, id := range r.ranges.open {
		r.countTowardsElementLimit(1 + min(len(text), maxCoveredBytes)/50)
		r.ranges.covered[id] = extendCovered(r.ranges.covered[id], text)
	}
}

// noteMark notes a mark on words, which may be empty, in the current paragraph.
// A paragraph has one mark of each kind, with an ellipsis between separate passages.
func (r *bodyReader) noteMark(kind returned.CommentKind, words string) {
	if r.review == nil {
		return
	}
	at := slices.IndexFunc(r.review.Marks, func(c returned.Comment) bool { return c.Kind == kind })
	if at < 0 {
		at, r.review.Marks = len(r.review.Marks), append(r.review.Marks, returned.Comment{Kind: kind})
	}
	mark := &r.review.Marks[at]
	if r.lastMark != kind && mark.Covers != "" && words != "" {
		words = " … " + words
	}
	mark.Covers, r.lastMark = extendCovered(mark.Covers, words), kind
}

// unmarked is the value of bodyReader.lastMark after text without a mark.
const unmarked = returned.InMargin

// noteText notes what reviewers have done to a piece of visible text.
func (p *paragraphReader) noteText(text string, f runFormat, isLink bool) {
	if p.review == nil {
		return
	}
	p.cover(text)
	if !p.inInsertion {
		p.original.WriteString(text)
	}
	if isLink { // Word itself makes links blue and underlined
		f.colour, f.underline = "", ""
	}
	shading := f.shading
	if p.properties.child("pBdr") == nil { // some programs copy the bar and shading of a decision from its style
		shading = cmp.Or(shading, p.properties.child("shd").attr("fill"))
	}
	switch {
	case p.lastMark == unmarked && strings.TrimSpace(text) == "":
	case isVisible(f.highlight), isVisible(shading), isVisible(f.underline) && f.underline != p.style.run.underline:
		p.noteMark(returned.Highlighted, text)
	case !looksBlack(f.colour):
		p.noteMark(returned.Coloured, text)
	case p.isRunReformatted, p.properties.child("pPrChange") != nil:
		p.noteMark(returned.Reformatted, text)
	default:
		p.lastMark = unmarked
	}
}

// isVisible reports whether a value for highlighting, shading or underlining
// shows on white paper.
func isVisible(value string) bool {
	return !slices.Contains([]string{"", "none", "auto", "white", "ffffff"}, strings.ToLower(value))
}

// looksBlack reports whether a colour, such as "FF0000" or "auto", passes for
// black. Text that is pasted from an email is often a very dark grey.
func looksBlack(colour string) bool {
	rgb, err := hex.DecodeString(colour)
	return err != nil || len(rgb) == 0 || slices.Max(rgb) <= 0x33
}

// readTextBox reads the current element, a text box. In a review it is a remark
// on the paragraph, and otherwise text that follows the paragraph.
func (p *paragraphReader) readTextBox() {
	if p.review == nil {
		blocks := p.readBlocks()
		p.boxes = append(p.boxes, blocks...)
		return
	}
	text, _ := p.readRemark()
	p.countTowardsElementLimit(len(p.review.Marks)) // noteMark searches them
	p.review.Marks = append(p.review.Marks, returned.Comment{Kind: returned.InTextBox, Text: text})
}
