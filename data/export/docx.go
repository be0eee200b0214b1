package export

import (
	"archive/zip"
	"bufio"
	"fmt"
	"io"
	"strings"
	"time"

	"thuky/data/internal/origin"
	"thuky/meeting/paper"
)

// DOCX writes d to w as an Office Open XML document (ECMA-376, transitional).
// It formats with named styles, so that users can restyle the file. The file
// has no timestamp, so the same Document always produces the same bytes.
//
// If d is malformed, DOCX returns [ErrBlock], [ErrColumns] or [ErrCells] and
// writes nothing. Any other error comes from w.
func DOCX(w io.Writer, d paper.Document) error { return writeDOCX(w, d, origin.Origin{}) }

// writeDOCX is like DOCX, but also stores the origin of d, unless that is zero.
func writeDOCX(w io.Writer, d paper.Document, from origin.Origin) (err error) {
	defer prefixError("docx", &err)
	if err := checkDocument(d); err != nil {
		return err
	}
	z := zip.NewWriter(w)
	x := docxWriter{doc: d, page: pageLayoutOf(d), links: documentLinks(d), origin: from}
	x.linkIDs, x.lists.byStyle = linkIDs(x.links), map[markerStyle]*wordList{}
	for _, p := range x.parts() {
		// Word rejects archives dated before 1980, so use the first day of that
		// year to mean "no date".
		part, err := z.CreateHeader(&zip.FileHeader{
			Name: p.name, Method: zip.Deflate, Modified: time.Date(1980, 1, 1, 0, 0, 0, 0, time.UTC),
		})
		if err != nil {
			return fmt.Errorf("%s: %w", p.name, err)
		}
		// A bufio.Writer returns its first error from Flush, so the writes need
		// no checks.
		x.Writer = bufio.NewWriter(part)
		if !strings.HasSuffix(p.name, ".png") {
			x.writeRaw(xmlDeclaration)
		}
		p.write(&x)
		if err := x.Flush(); err != nil {
			return fmt.Errorf("%s: %w", p.name, err)
		}
	}
	return z.Close()
}

// A docxWriter writes the parts of a DOCX file for one Document.
type docxWriter struct {
	wordMLWriter

	doc   paper.Document
	page  pageLayout
	links []string // the addresses that doc links to
	lists wordLists

	origin origin.Origin
}

// A docxPart is a file in a DOCX archive, with its content type and the
// function that writes it.
type docxPart struct {
	name, contentType string
	write             func(*docxWriter)
}

// parts returns the files of the archive in the order in which they are
// written.
func (x *docxWriter) parts() []docxPart {
	parts := []docxPart{
		{"[Content_Types].xml", "", (*docxWriter).writeContentTypes},
		{"_rels/.rels", "", (*docxWriter).writePackageRelationships},
		{"docProps/core.xml", packageTypes + "core-properties", (*docxWriter).writeCoreProperties},
		{"docProps/app.xml", officeTypes + "extended-properties", (*docxWriter).writeAppProperties},
		{"word/document.xml", officeTypes + "wordprocessingml.document.main", (*docxWriter).writeDocument},
		{"word/_rels/document.xml.rels", "", (*docxWriter).writeDocumentRelationships},
		{"word/styles.xml", officeTypes + "wordprocessingml.styles", (*docxWriter).writeStyles},
		{"word/settings.xml", officeTypes + "wordprocessingml.settings", (*docxWriter).writeSettings},
		{"word/numbering.xml", officeTypes + "wordprocessingml.numbering", (*docxWriter).writeNumbering},
	}
	for _, p := range x.headerFooterParts() {
		contentType := officeTypes + "wordprocessingml." + string(p.edge)
		parts = append(parts, docxPart{"word/" + p.name() + ".xml", contentType, p.write})
	}
	if x.doc.Logo != nil {
		writeImage := func(x *docxWriter) { x.writeRaw(string(x.doc.Logo)) }
		parts = append(parts, docxPart{"word/media/logo.png", "", writeImage})
	}
	return append(parts, x.originParts()...)
}
