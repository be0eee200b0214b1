package docx

import (
	"cmp"
	"strings"
)

// runFormat holds the character formatting of a stretch of text, as written in
// the XML. An empty field is inherited from a style.
type runFormat struct {
	bold, italic, hidden, strike, doubleStrike string // "on", "off" or ""
	position                                   string // "superscript", "subscript" or "baseline"
	font                                       string
	colour, highlight, shading, underline      string
}

const on = "on"

// runFormatOf returns the character formatting, such as bold, that a w:rPr XML
// element specifies.
func runFormatOf(properties *element) runFormat {
	setting := func(name string) string {
		switch e := properties.child(name); {
		case e == nil:
			return ""
		case e.isPropertyEnabled():
			return on
		}
		return "off"
	}
	fonts := properties.child("rFonts")
	return runFormat{
		bold: setting("b"), italic: setting("i"), hidden: setting("vanish"),
		strike: setting("strike"), doubleStrike: setting("dstrike"),
		colour: properties.childValue("color"), highlight: properties.childValue("highlight"),
		shading: properties.child("shd").attr("fill"), underline: properties.childValue("u"),
		position: properties.childValue("vertAlign"),
		font:     cmp.Or(fonts.attr("hAnsiTheme"), fonts.attr("hAnsi"), fonts.attr("ascii")),
	}
}

// withDefaultsFrom returns a copy of f in which each empty field has the value from base.
func (f runFormat) withDefaultsFrom(base runFormat) runFormat {
	return runFormat{
		cmp.Or(f.bold, base.bold), cmp.Or(f.italic, base.italic), cmp.Or(f.hidden, base.hidden),
		cmp.Or(f.strike, base.strike), cmp.Or(f.doubleStrike, base.doubleStrike),
		cmp.Or(f.position, base.position), cmp.Or(f.font, base.font),
		cmp.Or(f.colour, base.colour), cmp.Or(f.highlight, base.highlight),
		cmp.Or(f.shading, base.shading), cmp.Or(f.underline, base.underline),
	}
}

// paragraphFormat holds the list numbering, heading level and indents of a Word
// paragraph, as written in the XML. An empty field is inherited from the
// paragraph's named style.
type paragraphFormat struct {
	list, level     string // of its automatic number
	outline         string // "0" to "8" for a heading
	left, firstLine string // indents; firstLine is negative if it hangs
	tabs            []TabStop
}

// paragraphFormatOf returns the paragraph formatting, such as indents, that a
// w:pPr XML element specifies.
func paragraphFormatOf(properties *element) paragraphFormat {
	number, indent := properties.child("numPr"), properties.child("ind")
	f := paragraphFormat{
		list:      number.childValue("numId"),
		level:     number.childValue("ilvl"),
		outline:   properties.childValue("outlineLvl"),
		left:      cmp.Or(indent.attr("left"), indent.attr("start")),
		firstLine: indent.attr("firstLine"),
		tabs:      tabStopsOf(properties.child("tabs")),
	}
	if hanging := indent.attr("hanging"); hanging != "" {
		f.firstLine = "-" + hanging
	}
	return f
}

// withDefaultsFrom returns a copy of f in which each empty field has the value from base.
func (f paragraphFormat) withDefaultsFrom(base paragraphFormat) paragraphFormat {
	return paragraphFormat{
		cmp.Or(f.list, base.list), cmp.Or(f.level, base.level), cmp.Or(f.outline, base.outline),
		cmp.Or(f.left, base.left), cmp.Or(f.firstLine, base.firstLine), inheritTabStops(f.tabs, base.tabs),
	}
}

// firstLineIndent returns the position of the first line, in twentieths of a point.
func (f paragraphFormat) firstLineIndent() int {
	return parseClampedInt(f.left, -widestPage, widestPage) + parseClampedInt(f.firstLine, -widestPage, widestPage)
}

// widestPage is the width of Word's largest page, in twentieths of a point.
const widestPage = 31_680

// headingDepth returns the depth of a heading with the format f, from 1 to 9, or
// 0 if the paragraph is not a heading. A heading style without an outline level,
// such as "Title", has depth 1.
func (f paragraphFormat) headingDepth(styleRole role) int {
	const bodyText, deepest = "9", 8 // outline levels
	switch {
	case f.outline != "" && f.outline != bodyText:
		return 1 + parseClampedInt(f.outline, 0, deepest)
	case styleRole == headingRole, styleRole == titleRole:
		return 1
	}
	return 0
}

// A role is the purpose of a paragraph style, such as heading or quotation.
type role int

const (
	noRole role = iota
	headingRole
	titleRole
	quoteRole
	contentsRole
)

// roleOfBuiltInStyle returns the purpose, such as heading or quotation, of the
// built-in Word or LibreOffice style with the given name. It compares English
// names only, because both programs store these names in English whatever the
// user's language.
func roleOfBuiltInStyle(name string) role {
	switch strings.TrimRight(strings.ToLower(name), " 123456789") {
	case "heading":
		return headingRole
	case "title":
		return titleRole
	case "quote", "intense quote", "block text", "block quotation", "quotations":
		return quoteRole
	case "toc", "contents":
		return contentsRole
	}
	return noRole
}

// A style is a named set of formatting in Word, such as "Heading 1". It applies
// to paragraphs, characters or tables.
type style struct {
	base        string // ID of the style that it inherits from
	role        role
	run         runFormat
	paragraph   paragraphFormat
	marksHeader bool // a table style with a format for the first row
}

// styles holds the named sets of formatting, such as "Heading 1", that a Word
// document defines, and its default formatting.
type styles struct {
	byID     map[string]style
	normal   string    // ID of the default paragraph style
	defaults runFormat // below all styles
}

func readStyles(a *archive, pathInArchive string) styles {
	all := styles{byID: map[string]style{}}
	a.readXMLFile(pathInArchive, func() {
		for e := range a.children() {
			switch e.name {
			case "docDefaults":
				all.defaults = runFormatOf(a.readDescendants(e).child("rPrDefault").child("rPr"))
			case "style":
				all.addStyle(a.readDescendants(e))
			}
		}
	})
	return all
}

func (all *styles) addStyle(e *element) {
	s := style{
		base: e.childValue("basedOn"), role: roleOfBuiltInStyle(e.childValue("name")),
		run: runFormatOf(e.child("rPr")), paragraph: paragraphFormatOf(e.child("pPr")),
	}
	for _, child := range e.children {
		if child.name == "tblStylePr" && child.attr("type") == "firstRow" {
			s.marksHeader = true
		}
	}
	id, isDefault := e.attr("styleId"), e.attr("default")
	if e.attr("type") == "paragraph" && isDefault != "" && !isFalseValue(isDefault) {
		all.normal = id
	}
	if id != "" {
		all.byID[id] = s
	}
}

// styleWithInheritance returns the Word style with the given ID, including the
// formatting that it inherits from its parent styles. It returns the zero value
// if id is unknown.
func (all *styles) styleWithInheritance(id string) (s style) {
	const maxChain = 20 // also ends a cycle
	for range maxChain {
		base, ok := all.byID[id]
		if !ok {
			break
		}
		s.role, s.marksHeader = cmp.Or(s.role, base.role), s.marksHeader || base.marksHeader
		s.run, s.paragraph = s.run.withDefaultsFrom(base.run), s.paragraph.withDefaultsFrom(base.paragraph)
		id = base.base
	}
	return s
}
