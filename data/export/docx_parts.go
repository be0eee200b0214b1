package export

import (
	"strings"

	"thuky/meeting/paper"
)

// Names of the Open Packaging Conventions (ECMA-376, part 2).
const (
	officeRelations  = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
	packageRelations = "http://schemas.openxmlformats.org/package/2006/relationships"
	officeTypes      = "application/vnd.openxmlformats-officedocument."
	packageTypes     = "application/vnd.openxmlformats-package."

	firstRunningID = "rId3"
	runningID      = "rId4"
)

func (x *docx) contentTypes() {
	x.put(`<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">`)
	x.put(`<Default Extension="rels" ContentType="` + packageTypes + `relationships+xml"/>`)
	x.put(`<Default Extension="xml" ContentType="application/xml"/>`)
	if x.doc.Logo != nil {
		x.put(`<Default Extension="png" ContentType="image/png"/>`)
	}
	for _, p := range x.parts() {
		if p.kind != "" {
			x.put(`<Override PartName="/` + p.name + `" ContentType="` + p.kind + `+xml"/>`)
		}
	}
	x.put(`</Types>`)
}

// relation is one relationship of the package or of the main part.
type relation struct{ id, kind, target string }

func (x *docx) relations(all []relation) {
	x.put(`<Relationships xmlns="` + packageRelations + `">`)
	for _, r := range all {
		x.put(`<Relationship Id="` + r.id + `" Type="` + r.kind + `" Target="` + r.target + `"/>`)
	}
	x.put(`</Relationships>`)
}

func (x *docx) packageRelations() {
	x.relations([]relation{
		{"rId1", officeRelations + "/officeDocument", "word/document.xml"},
		{"rId2", packageRelations + "/metadata/core-properties", "docProps/core.xml"},
		{"rId3", officeRelations + "/extended-properties", "docProps/app.xml"},
	})
}

func (x *docx) documentRelations() {
	all := []relation{
		{"rId1", officeRelations + "/styles", "styles.xml"},
		{"rId2", officeRelations + "/settings", "settings.xml"},
		{firstRunningID, officeRelations + "/" + x.running(), x.running() + "1.xml"},
		{runningID, officeRelations + "/" + x.running(), x.running() + "2.xml"},
	}
	if x.doc.Logo != nil {
		all = append(all, relation{logoID, officeRelations + "/image", "media/logo.png"})
	}
	x.relations(all)
}

// coreProperties names the paper, its language and its maker. It leaves the dates out: the record has them, and the
// same paper is to give the same bytes on any day.
func (x *docx) coreProperties() {
	x.put(`<cp:coreProperties xmlns:cp="http://schemas.openxmlformats.org/package/2006/metadata/core-properties"` +
		` xmlns:dc="http://purl.org/dc/elements/1.1/"><dc:title>`)
	x.text(title(x.doc))
	x.put(`</dc:title><dc:creator>` + creator + `</dc:creator><dc:language>` + x.page.look.language + `</dc:language>` +
		`</cp:coreProperties>`)
}

func (x *docx) appProperties() {
	x.put(`<Properties xmlns="http://schemas.openxmlformats.org/officeDocument/2006/extended-properties">` +
		`<Application>` + creator + `</Application></Properties>`)
}

func (x *docx) settings() {
	x.put(`<w:settings ` + wordSpace + `><w:zoom w:percent="100"/>`)
	x.putf(`<w:defaultTabStop w:val="%d"/>`, twips(firstLine))
	x.put(`<w:characterSpacingControl w:val="doNotCompress"/><w:compat>` +
		// A line that ends in a break is not stretched to the right margin.
		`<w:doNotExpandShiftReturn/>` +
		// The layout of Word 2013 and later; without it Word opens the file in compatibility mode.
		`<w:compatSetting w:name="compatibilityMode" w:uri="http://schemas.microsoft.com/office/word" w:val="15"/>` +
		`</w:compat><w:themeFontLang w:val="` + x.page.look.language + `"/><w:decimalSymbol w:val="` +
		x.page.look.decimal + `"/>` +
		`<w:listSeparator w:val="` + x.page.look.list + `"/></w:settings>`)
}

// running is where the number of the page stands, as Word calls it: "header" or "footer".
func (x *docx) running() string { return strings.ToLower(x.page.look.running) }

// openRunning begins a header or footer and its only paragraph, as low as can be where the margin is narrow: what does not
// fit into it pushes the text away.
func (x *docx) openRunning() {
	style := x.page.look.running
	if edged(x.doc) {
		style = styleEnd
	}
	x.put(`<w:` + runningTags[x.page.look.running] + ` ` + wordSpace + `><w:p><w:pPr><w:pStyle w:val="` + style +
		`"/></w:pPr>`)
}

func (x *docx) closeRunning() { x.put(`</w:p></w:` + runningTags[x.page.look.running] + `>`) }

// runningTags are the elements that a header and a footer are written as.
var runningTags = map[string]string{styleHeader: "hdr", styleFooter: "ftr"}

func (x *docx) firstRunning() { x.runningLine(runningOf(x.doc, true)) }

func (x *docx) laterRunning() { x.runningLine(runningOf(x.doc, false)) }

// runningLine writes a header or footer: a tab leads to the middle of the page, another to its right end.
func (x *docx) runningLine(m runningLine) {
	const tab = `<w:r><w:tab/></w:r>`
	field := func(name string) {
		x.put(`<w:fldSimple w:instr=" ` + name + ` "><w:r><w:t>2</w:t></w:r></w:fldSimple>`)
	}
	x.openRunning()
	defer x.closeRunning()
	if m.of == "" {
		if x.put(tab); m.numbered {
			field("PAGE")
		}
		if m.draft != "" {
			x.put(tab)
			x.run(paper.Run{Text: m.draft, Bold: true})
		}
		return
	}
	x.run(paper.Run{Text: m.body})
	if timesRegular.width(m.body, float64(x.page.look.style(styleFooter).size)) < points(x.page.room())/2 { // else it is past that stop
		x.put(tab)
	}
	x.run(paper.Run{Text: m.draft, Bold: true})
	x.put(tab)
	field("PAGE")
	x.run(paper.Run{Text: m.of})
	field("NUMPAGES")
}
