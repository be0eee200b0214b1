// Package word writes a document as a DOCX file with named styles.
//
// Its tests are in data/export/internal/word*_test.go.
package word

import (
	"archive/zip"
	"bufio"
	"fmt"
	"io"
	"strings"
	"time"

	"thuky/data/export/internal/layout"
	"thuky/data/internal/origin"
	"thuky/meeting/paper"
)

// Write writes d to w as a DOCX file, with its origin unless that is zero.
// It writes nothing if d is malformed.
func Write(w io.Writer, d paper.Document, from origin.Origin) error {
	if err := layout.CheckDocument(d); err != nil {
		return err
	}
	z := zip.NewWriter(w)
	x := writer{doc: d, page: layout.PageOf(d), links: layout.DocumentLinks(d), origin: from}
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
			x.writeRaw(layout.XMLDeclaration)
		}
		p.write(&x)
		if err := x.Flush(); err != nil {
			return fmt.Errorf("%s: %w", p.name, err)
		}
	}
	return z.Close()
}

// A writer writes the parts of a DOCX file for one Document.
type writer struct {
	wordMLWriter

	doc   paper.Document
	page  layout.Page
	links []string // the addresses that doc links to
	lists wordLists

	origin origin.Origin
}

// An archivePart is a file in a DOCX archive, with its content type and the
// function that writes it.
type archivePart struct {
	name, contentType string
	write             func(*writer)
}

// parts returns the files of the archive in the order in which they are
// written.
func (x *writer) parts() []archivePart {
	parts := []archivePart{
		{"[Content_Types].xml", "", (*writer).writeContentTypes},
		{"_rels/.rels", "", (*writer).writePackageRelationships},
		{"docProps/core.xml", packageTypes + "core-properties", (*writer).writeCoreProperties},
		{"docProps/app.xml", officeTypes + "extended-properties", (*writer).writeAppProperties},
		{"word/document.xml", officeTypes + "wordprocessingml.document.main", (*writer).writeDocument},
		{"word/_rels/document.xml.rels", "", (*writer).writeDocumentRelationships},
		{"word/styles.xml", officeTypes + "wordprocessingml.styles", (*writer).writeStyles},
		{"word/settings.xml", officeTypes + "wordprocessingml.settings", (*writer).writeSettings},
		{"word/numbering.xml", officeTypes + "wordprocessingml.numbering", (*writer).writeNumbering},
	}
	for _, p := range x.headerFooterParts() {
		contentType := officeTypes + "wordprocessingml." + string(p.edge)
		parts = append(parts, archivePart{"word/" + p.name() + ".xml", contentType, p.write})
	}
	if x.doc.Logo != nil {
		writeImage := func(x *writer) { x.writeRaw(string(x.doc.Logo)) }
		parts = append(parts, archivePart{"word/media/logo.png", "", writeImage})
	}
	return append(parts, x.originParts()...)
}
