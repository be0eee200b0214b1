package docx

import (
	"io"
	"slices"
	"strings"
)

// A Review holds the traces that reviewers left in a paragraph.
type Review struct {
	Revisions  []Revision
	CommentIDs []string // the comments that are anchored in it; see [Comment]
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
	r := bodyReader{archive: a, review: new(Review)}
	var d Reviewed
	if d.Document, err = r.readDocument(); err != nil {
		return Reviewed{}, err
	}
	d.Trailing, d.Comments = *r.review, a.readComments(r.links.linkedFileName("comments"))
	d.PageText, d.HasLogo = r.readPageText(), r.hasLogo
	links := a.linksFrom("")
	d.SavedBy = a.readLastAuthor(links.linkedFileName("core-properties"))
	d.Properties = a.readCustomProperties(links.linkedFileName("custom-properties"))
	if a.err != nil {
		return Reviewed{}, a.err
	}
	return d, nil
}

// revisionElements lists the XML elements that mark a tracked change.
var revisionElements = []string{"ins", "del", "moveFrom", "moveTo", "rPrChange", "pPrChange"}

// noteRevision notes the author of e, the scanner's current element, if it is a
// tracked change. It reads the content of a deletion.
func (r *bodyReader) noteRevision(e *element) {
	if r.review == nil || !slices.Contains(revisionElements, e.name) {
		return
	}
	revision := Revision{Author: e.attr("author")}
	if e.name == "del" || e.name == "moveFrom" {
		revision.Text = r.readRemovedText()
	}
	r.review.Revisions = append(r.review.Revisions, revision)
}

// readRemovedText reads the current element, a tracked deletion, and returns its
// text. It notes the comments that are anchored there.
func (r *bodyReader) readRemovedText() string {
	var text strings.Builder
	r.walk(func(e *element) bool {
		switch e.name {
		case "t", "delText":
			text.WriteString(r.readText())
		case "commentReference":
			r.noteComment(e)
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

// readComments reads the named file of comments.
func (a *archive) readComments(fileName string) (comments []Comment) {
	a.readXMLFile(fileName, func() {
		for e := range a.children() {
			if e.name == "comment" {
				comments = append(comments, Comment{e.attr("id"), e.attr("author"), a.readCommentText()})
			}
		}
	})
	return comments
}

// readCommentText returns the text in the current element, a comment.
func (a *archive) readCommentText() string {
	var text strings.Builder
	a.walk(func(e *element) bool {
		switch e.name {
		case "t":
			text.WriteString(a.readText())
		case "p":
			text.WriteString(" ")
		default:
			text.WriteString(specialText[e.name])
		}
		return true
	})
	return strings.TrimSpace(text.String())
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
