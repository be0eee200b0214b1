package export

import (
	"archive/zip"
	"bufio"
	"fmt"
	"io"
	"strings"
	"time"

	"thuky/meeting/paper"
)

// DOCX writes d to w as an Office Open XML document (ECMA-376, transitional). The look is in named styles, so that an
// office can restyle it. The same Document always gives the same bytes: the file carries no date.
//
// A Document that cannot be shown in full is refused with [ErrBlock], [ErrColumns] or [ErrCells] before anything is
// written; any other error is w's.
func DOCX(w io.Writer, d paper.Document) (err error) {
	defer in("docx", &err)
	if err := check(d); err != nil {
		return err
	}
	z := zip.NewWriter(w)
	x := docx{doc: d, page: pageOf(d)}
	for _, p := range x.parts() {
		// Word opens no archive whose times lie before 1980; the first day of that year says "no date".
		part, err := z.CreateHeader(&zip.FileHeader{
			Name: p.name, Method: zip.Deflate, Modified: time.Date(1980, 1, 1, 0, 0, 0, 0, time.UTC),
		})
		if err != nil {
			return fmt.Errorf("%s: %w", p.name, err)
		}
		// A bufio.Writer keeps its first error for Flush: nothing between here and there need look.
		x.markup = markup{bufio.NewWriter(part)}
		if !strings.HasSuffix(p.name, ".png") {
			x.put(xmlHead)
		}
		p.write(&x)
		if err := x.Flush(); err != nil {
			return fmt.Errorf("%s: %w", p.name, err)
		}
	}
	return z.Close()
}

// docx writes the parts of one Document.
type docx struct {
	markup

	doc  paper.Document
	page page
}

// docxPart is a file in the archive: its name, the type of what is in it, and what writes it.
type docxPart struct {
	name, kind string
	write      func(*docx)
}

// parts are the files in the archive, in the order in which they are written.
func (x *docx) parts() []docxPart {
	running := x.running()
	parts := []docxPart{
		{"[Content_Types].xml", "", (*docx).contentTypes},
		{"_rels/.rels", "", (*docx).packageRelations},
		{"docProps/core.xml", packageTypes + "core-properties", (*docx).coreProperties},
		{"docProps/app.xml", officeTypes + "extended-properties", (*docx).appProperties},
		{"word/document.xml", officeTypes + "wordprocessingml.document.main", (*docx).document},
		{"word/_rels/document.xml.rels", "", (*docx).documentRelations},
		{"word/styles.xml", officeTypes + "wordprocessingml.styles", (*docx).styles},
		{"word/settings.xml", officeTypes + "wordprocessingml.settings", (*docx).settings},
		{"word/" + running + "1.xml", officeTypes + "wordprocessingml." + running, (*docx).firstRunning},
		{"word/" + running + "2.xml", officeTypes + "wordprocessingml." + running, (*docx).laterRunning},
	}
	if x.doc.Logo != nil {
		parts = append(parts, docxPart{"word/media/logo.png", "", func(x *docx) { x.put(string(x.doc.Logo)) }})
	}
	return parts
}
