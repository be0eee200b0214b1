package layout

import (
	"strings"

	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper"
)

// Creator is the application name in the properties of exported files.
const Creator = "thuky"

// DocumentTitle returns the title for a file's properties: the name, heading
// and subject of d on one line.
func DocumentTitle(d paper.Document) string {
	var parts []string
	for _, s := range append([]string{d.Name, d.Heading}, d.Subject...) {
		s = strings.Join(strings.Fields(typeface.OneLine(s)), " ")
		if s != "" {
			parts = append(parts, s)
		}
	}
	return strings.Join(parts, " ")
}

// CoreProperties returns the title, creator and language of d as the XML that
// Word and Excel files share. It omits dates, so that a document produces the
// same bytes on any day. The meeting record has the dates.
func CoreProperties(d paper.Document) string {
	return `<cp:coreProperties xmlns:cp="http://schemas.openxmlformats.org/package/2006/metadata/core-properties"` +
		` xmlns:dc="http://purl.org/dc/elements/1.1/"><dc:title>` + XMLEscape.Replace(DocumentTitle(d)) +
		`</dc:title><dc:creator>` + Creator + `</dc:creator>` +
		`<dc:language>` + TypographyOf(d).Language + `</dc:language></cp:coreProperties>`
}

// XMLDeclaration starts each XML part of a Word or Excel file.
const XMLDeclaration = `<?xml version="1.0" encoding="UTF-8" standalone="yes"?>` + "\n"

// XMLEscape escapes text for an XML element or attribute.
var XMLEscape = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;", `"`, "&quot;")
