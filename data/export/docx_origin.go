package export

import (
	"io"

	"thuky/data/internal/origin"
	"thuky/meeting"
	"thuky/meeting/paper"
)

// MinutesDOCX writes the minutes of m to w as [Office.Meeting] exports them,
// without a logo. If draft is true and m has draft minutes, it writes those.
func MinutesDOCX(w io.Writer, m *meeting.Meeting, draft bool) error {
	kind, d := origin.Minutes, []paper.Document(nil)
	if draft {
		d = documentsOfKind(m, origin.Draft)
	}
	if len(d) > 0 {
		kind = origin.Draft
	} else {
		d = documentsOfKind(m, origin.Minutes)
	}
	return writeDOCX(w, fitTablesToPage(d[0]), origin.Of(m, kind, d[0]))
}

// documentsOfKind returns the documents of m that have the named type.
func documentsOfKind(m *meeting.Meeting, name string) []paper.Document {
	for _, k := range documentKinds {
		if k.Name == name {
			return k.Build(m)
		}
	}
	return nil
}

// docxFiles returns a slice with the DOCX file to export for d.
func docxFiles(d paper.Document, o Office) []outputFile {
	write := func(w io.Writer, d paper.Document) error { return writeDOCX(w, d, o.origin) }
	return singleFileFormat("docx", write)(d, o)
}

const customPropertiesPart = "docProps/custom.xml"

// originParts returns the file of the archive that holds the document's origin,
// or nil if it has none.
func (x *docxWriter) originParts() []docxPart {
	if x.origin == (origin.Origin{}) {
		return nil
	}
	return []docxPart{{customPropertiesPart, officeTypes + "custom-properties", (*docxWriter).writeOrigin}}
}

// withOriginRelationship returns the relationships of the archive, followed by
// the one that leads to the document's origin if it has any.
func (x *docxWriter) withOriginRelationship(others []relationship) []relationship {
	if x.origin == (origin.Origin{}) {
		return others
	}
	return append(others, relationship{"origin", officeRelations + "/custom-properties", customPropertiesPart})
}

// writeOrigin writes the document's origin as a custom property. The standard
// fixes the format ID of such properties, and numbers them from 2.
func (x *docxWriter) writeOrigin() {
	const schemas = "http://schemas.openxmlformats.org/officeDocument/2006/"
	x.writeRaw(`<Properties xmlns="` + schemas + `custom-properties" xmlns:vt="` + schemas + `docPropsVTypes">`)
	x.writeRaw(`<property fmtid="{D5CDD505-2E9C-101B-9397-08002B2CF9AE}" pid="2" name="` + origin.Property + `">`)
	x.writeRaw(`<vt:lpwstr>` + x.origin.String() + `</vt:lpwstr></property></Properties>`)
}
