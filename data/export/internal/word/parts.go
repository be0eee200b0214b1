package word

import (
	"strconv"

	"thuky/data/export/internal/layout"
	"thuky/data/internal/origin"
)

// Identifiers for the Open Packaging Conventions (ECMA-376, part 2).
const (
	officeRelations   = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
	packageRelations  = "http://schemas.openxmlformats.org/package/2006/relationships"
	hyperlinkRelation = officeRelations + "/hyperlink"
	officeTypes       = "application/vnd.openxmlformats-officedocument."
	packageTypes      = "application/vnd.openxmlformats-package."
)

func (x *writer) writeContentTypes() {
	x.writeRaw(`<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">`)
	x.writeRaw(`<Default Extension="rels" ContentType="` + packageTypes + `relationships+xml"/>`)
	x.writeRaw(`<Default Extension="xml" ContentType="application/xml"/>`)
	if x.doc.Logo != nil {
		x.writeRaw(`<Default Extension="png" ContentType="image/png"/>`)
	}
	for _, p := range x.parts() {
		if p.contentType != "" {
			x.writeRaw(`<Override PartName="/` + p.name + `" ContentType="` + p.contentType + `+xml"/>`)
		}
	}
	x.writeRaw(`</Types>`)
}

// A relationship is a reference in a DOCX archive. It leads from the archive or
// its main file to another file in the archive, or to a web address.
type relationship struct{ id, kind, target string }

func (x *writer) writeRelationships(relationships []relationship) {
	x.writeRaw(`<Relationships xmlns="` + packageRelations + `">`)
	for _, r := range relationships {
		x.writeRaw(`<Relationship Id="` + r.id + `" Type="` + r.kind + `" Target="`)
		x.writeEscaped(r.target)
		if r.kind == hyperlinkRelation {
			x.writeRaw(`" TargetMode="External`)
		}
		x.writeRaw(`"/>`)
	}
	x.writeRaw(`</Relationships>`)
}

func (x *writer) writePackageRelationships() {
	x.writeRelationships(x.withOriginRelationship([]relationship{
		{"rId1", officeRelations + "/officeDocument", "word/document.xml"},
		{"rId2", packageRelations + "/metadata/core-properties", "docProps/core.xml"},
		{"rId3", officeRelations + "/extended-properties", "docProps/app.xml"},
	}))
}

func (x *writer) writeDocumentRelationships() {
	relationships := []relationship{
		{"rId1", officeRelations + "/styles", "styles.xml"},
		{"rId2", officeRelations + "/settings", "settings.xml"},
		{"rId3", officeRelations + "/numbering", "numbering.xml"},
	}
	for _, p := range x.headerFooterParts() {
		kind := officeRelations + "/" + string(p.edge)
		relationships = append(relationships, relationship{p.name(), kind, p.name() + ".xml"})
	}
	if x.doc.Logo != nil {
		relationships = append(relationships, relationship{logoID, officeRelations + "/image", "media/logo.png"})
	}
	for _, link := range x.links {
		relationships = append(relationships, relationship{x.linkIDs[link], hyperlinkRelation, link})
	}
	x.writeRelationships(relationships)
}

// linkIDs maps each web address to the ID by which the DOCX file refers to it.
func linkIDs(links []string) map[string]string {
	ids := map[string]string{}
	for i, link := range links {
		ids[link] = "link" + strconv.Itoa(i+1)
	}
	return ids
}

func (x *writer) writeCoreProperties() { x.writeRaw(layout.CoreProperties(x.doc)) }

func (x *writer) writeAppProperties() {
	x.writeRaw(`<Properties xmlns="http://schemas.openxmlformats.org/officeDocument/2006/extended-properties">` +
		`<Application>` + layout.Creator + `</Application></Properties>`)
}

func (x *writer) writeSettings() {
	x.writeRaw(`<w:settings ` + wordNamespace + `><w:zoom w:percent="100"/>`)
	x.writeRawf(`<w:defaultTabStop w:val="%d"/>`, layout.MMToTwips(layout.FirstLineIndent))
	x.writeRaw(`<w:characterSpacingControl w:val="doNotCompress"/><w:compat>` +
		// Do not justify a line that ends in a manual break.
		`<w:doNotExpandShiftReturn/>` +
		// Use the layout of Word 2013 and later. Otherwise Word opens the file
		// in compatibility mode.
		`<w:compatSetting w:name="compatibilityMode" w:uri="http://schemas.microsoft.com/office/word" w:val="15"/>` +
		`</w:compat>`)
	x.writeRawf(`<w:themeFontLang w:val="%s"/>`, x.page.Typography.Language)
	x.writeRawf(`<w:decimalSymbol w:val="%s"/>`, x.page.Typography.DecimalSeparator)
	x.writeRawf(`<w:listSeparator w:val="%s"/></w:settings>`, x.page.Typography.ListSeparator)
}

const customPropertiesPart = "docProps/custom.xml"

// originParts returns the file of the archive that holds the document's origin,
// or nil if it has none.
func (x *writer) originParts() []archivePart {
	if x.origin == (origin.Origin{}) {
		return nil
	}
	return []archivePart{{customPropertiesPart, officeTypes + "custom-properties", (*writer).writeOrigin}}
}

// withOriginRelationship returns the relationships of the archive, followed by
// the one that leads to the document's origin if it has any.
func (x *writer) withOriginRelationship(others []relationship) []relationship {
	if x.origin == (origin.Origin{}) {
		return others
	}
	return append(others, relationship{"origin", officeRelations + "/custom-properties", customPropertiesPart})
}

// writeOrigin writes the document's origin as a custom property. The standard
// fixes the format ID of such properties, and numbers them from 2.
func (x *writer) writeOrigin() {
	const schemas = "http://schemas.openxmlformats.org/officeDocument/2006/"
	x.writeRaw(`<Properties xmlns="` + schemas + `custom-properties" xmlns:vt="` + schemas + `docPropsVTypes">`)
	x.writeRaw(`<property fmtid="{D5CDD505-2E9C-101B-9397-08002B2CF9AE}" pid="2" name="` + origin.Property + `">`)
	x.writeRaw(`<vt:lpwstr>` + x.origin.String() + `</vt:lpwstr></property></Properties>`)
}
