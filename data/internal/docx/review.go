package docx

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"thuky/meeting/returned"
)

// A Review holds the traces that reviewers left in a paragraph.
type Review struct {
	Revisions  []Revision
	CommentIDs []string           // the comments that are anchored in it; see [Comment]
	Marks      []returned.Comment // highlighting, text boxes and the like
	Original   string             // the text before its tracked changes
}

// A Revision is a tracked change.
type Revision struct {
	Author string
	Text   string // the text that was deleted; empty for any other change
}

// A Comment is a remark in the margin.
type Comment struct {
	ID, Author string
	Text       string // its paragraphs, separated by spaces
	Covers     string // the words that were selected; may be empty
	Resolved   bool
}

// A Reviewed is a document with its comments and the properties of its file.
type Reviewed struct {
	Document
	Comments   []Comment
	Trailing   Review            // the traces after the last paragraph that has text
	SavedBy    string            // the person who saved the file last; may be empty
	Properties map[string]string // the custom properties, by name

	// PageText holds the words of the page headers and footers, sorted and without
	// duplicates. It lacks the text that Word generates, such as page numbers.
	PageText []string
	// HasLogo is true if a picture is named "Logo", as in an exported letterhead.
	HasLogo bool
}

// ReadReviewed is like [Read], but also returns the comments and the properties
// of the file, and fills in the Review of each paragraph. The traces in a
// paragraph that was deleted or is empty go to the next paragraph.
func ReadReviewed(in io.ReaderAt, size int64) (Reviewed, error) {
	a, err := openArchive(in, size)
	if err != nil {
		return Reviewed{}, err
	}
	r := bodyReader{archive: a, review: new(Review), ranges: commentRanges{covered: map[string]string{}}}
	var d Reviewed
	if d.Document, err = r.readDocument(); err != nil {
		return Reviewed{}, err
	}
	d.Trailing, d.Comments = *r.review, r.readComments()
	d.PageText, d.HasLogo = r.readPageText(), r.hasLogo
	links := a.linksFrom("")
	d.SavedBy = a.readLastAuthor(links.linkedFileName("core-properties"))
	transitional, strict := links.linkedFileName("custom-properties"), links.linkedFileName("customProperties")
	d.Properties = a.readCustomProperties(cmp.Or(transitional, strict))
	if a.err != nil {
		return Reviewed{}, a.err
	}
	return d, nil
}

// revisionElements lists the XML elements that mark a tracked change.
var revisionElements = []string{"ins", "del", "moveFrom", "moveTo", "rPrChange", "pPrChange"}

// noteRevision notes the author of e, the scanner's current element, if it is a
// tracked change. It reads and returns the text of a deletion.
func (r *bodyReader) noteRevision(e *element) (deleted string) {
	if r.review == nil || !slices.Contains(revisionElements, e.name) {
		return ""
	}
	revision := Revision{Author: e.attr("author")}
	if e.name == "del" || e.name == "moveFrom" {
		revision.Text = r.readRemovedText()
	}
	r.review.Revisions = append(r.review.Revisions, revision)
	return revision.Text
}

// readRemovedText reads the current element, a tracked deletion, and returns its
// text. It notes the comments that are anchored there.
func (r *bodyReader) readRemovedText() string {
	var text strings.Builder
	r.walk(func(e *element) bool {
		switch e.name {
		case "t", "delText":
			words := r.readText()
			text.WriteString(words)
			r.cover(words)
		case "commentReference":
			r.noteComment(e)
		default:
			r.ranges.track(e)
		}
		return true
	})
	return text.String()
}

// noteRevisionsIn notes the tracked changes among the properties of a paragraph
// or run, which have been read. It returns properties.
func (r *bodyReader) noteRevisionsIn(properties *element) *element {
	if r.review == nil {
		return properties
	}
	for _, child := range properties.children {
		if slices.Contains(revisionElements, child.name) {
			r.review.Revisions = append(r.review.Revisions, Revision{Author: child.attr("author")})
		}
		r.noteRevisionsIn(child)
	}
	return properties
}

// noteComment notes the comment that e refers to.
func (r *bodyReader) noteComment(e *element) {
	r.ranges.track(e)
	if r.review != nil {
		r.review.CommentIDs = append(r.review.CommentIDs, e.attr("id"))
	}
}

// takeReview returns and forgets the traces that were noted since its last call.
func (r *bodyReader) takeReview() (taken Review) {
	if r.review != nil {
		taken, *r.review = *r.review, Review{}
	}
	return taken
}

// readComments reads the comments. The body must have been read.
func (r *bodyReader) readComments() (comments []Comment) {
	resolved := map[string]bool{} // by the ID of a comment's last paragraph
	r.readXMLFile(r.links.linkedFileName("commentsExtended"), func() {
		for e := range r.children() {
			resolved[e.attr("paraId")] = !isFalseValue(cmp.Or(e.attr("done"), "0"))
		}
	})
	r.readXMLFile(r.links.linkedFileName("comments"), func() {
		for e := range r.children() {
			if e.name == "comment" {
				id := e.attr("id")
				text, last := r.readRemark()
				comments = append(comments, Comment{id, e.attr("author"), text, r.ranges.covered[id], resolved[last]})
			}
		}
	})
	return comments
}

// readRemark returns the text in the current element, a comment or a text box,
// and the ID of its last paragraph.
func (a *archive) readRemark() (_, paragraphID string) {
	var text strings.Builder
	a.walk(func(e *element) bool {
		switch e.name {
		case "t":
			text.WriteString(a.readText())
		case "p":
			paragraphID = e.attr("paraId")
			text.WriteString(" ")
		default:
			text.WriteString(specialText[e.name])
		}
		return true
	})
	return strings.TrimSpace(text.String()), paragraphID
}

// readPageText returns the value of [Reviewed.PageText].
func (r *bodyReader) readPageText() (words []string) {
	for _, part := range append(r.links.linkedFileNames("header"), r.links.linkedFileNames("footer")...) {
		r.readXMLFile(part, func() { words = append(words, strings.Fields(r.readTextOutsideFields())...) })
	}
	slices.Sort(words)
	return slices.Compact(words)
}

// readTextOutsideFields returns the text in the current element, with a space for
// each field and before each paragraph.
func (a *archive) readTextOutsideFields() string {
	var text strings.Builder
	openFields := 0
	a.walk(func(e *element) bool {
		switch {
		case e.attr("fldCharType") == "begin":
			openFields++
		case e.attr("fldCharType") == "end":
			openFields = max(0, openFields-1)
		case e.name == "t" && openFields == 0:
			text.WriteString(a.readText())
		default:
			text.WriteString(specialText[e.name])
		}
		if e.name == "p" || e.name == "fldSimple" || e.name == "fldChar" {
			text.WriteString(" ")
		}
		return e.name != "fldSimple"
	})
	return text.String()
}

// readLastAuthor returns who saved the document last, according to the named file
// of core properties.
func (a *archive) readLastAuthor(fileName string) (author string) {
	a.readXMLFile(fileName, func() {
		for e := range a.children() {
			if e.name == "lastModifiedBy" {
				author = a.readText()
			}
		}
	})
	return author
}

// readCustomProperties reads the named file of custom properties.
func (a *archive) readCustomProperties(fileName string) map[string]string {
	properties := map[string]string{}
	a.readXMLFile(fileName, func() {
		for e := range a.children() {
			properties[e.attr("name")] = a.readText()
		}
	})
	return properties
}
