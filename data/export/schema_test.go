package export

import (
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
)

// schemaOrder gives the order of children that ECMA-376 (wml.xsd, transitional)
// requires for each element that this package writes, omitting tracked changes.
// Word reports a file with a different order as damaged.
var schemaOrder = map[string]string{
	"document":    "background body",
	"hdr":         "p",
	"ftr":         "p",
	"styles":      "docDefaults latentStyles style",
	"docDefaults": "rPrDefault pPrDefault",
	"rPrDefault":  "rPr",
	"pPrDefault":  "pPr",
	"style": "name aliases basedOn next link autoRedefine hidden uiPriority semiHidden unhideWhenUsed qFormat locked personal " +
		"personalCompose personalReply rsid pPr rPr tblPr trPr tcPr tblStylePr",
	"pPr": "pStyle keepNext keepLines pageBreakBefore framePr widowControl numPr suppressLineNumbers pBdr shd tabs " +
		"suppressAutoHyphens kinsoku wordWrap overflowPunct topLinePunct autoSpaceDE autoSpaceDN bidi adjustRightInd snapToGrid " +
		"spacing ind contextualSpacing mirrorIndents suppressOverlap jc textDirection textAlignment textboxTightWrap outlineLvl " +
		"divId cnfStyle rPr sectPr",
	"rPr": "rStyle rFonts b bCs i iCs caps smallCaps strike dstrike outline shadow emboss imprint noProof snapToGrid vanish " +
		"webHidden color spacing w kern position sz szCs highlight u effect bdr shd fitText vertAlign rtl cs em lang " +
		"eastAsianLayout specVanish oMath",
	"numbering":   "abstractNum num",
	"abstractNum": "nsid multiLevelType tmpl name styleLink numStyleLink lvl",
	"lvl":         "start numFmt lvlRestart pStyle isLgl suff lvlText lvlPicBulletId legacy lvlJc pPr rPr",
	"num":         "abstractNumId lvlOverride",
	"numPr":       "ilvl numId",
	"pBdr":        "top left bottom right between bar",
	"tabs":        "tab",
	"tbl":         "tblPr tblGrid tr",
	"tblGrid":     "gridCol",
	"tblPr": "tblStyle tblpPr tblOverlap bidiVisual tblStyleRowBandSize tblStyleColBandSize tblW jc tblCellSpacing tblInd " +
		"tblBorders shd tblLayout tblCellMar tblLook tblCaption tblDescription",
	"tblBorders": "top left bottom right insideH insideV",
	"tblCellMar": "top left bottom right",
	"tr":         "tblPrEx trPr tc",
	"tcPr":       "cnfStyle tcW gridSpan hMerge vMerge tcBorders shd noWrap tcMar textDirection tcFitText vAlign hideMark",
	"tcBorders":  "top left bottom right insideH insideV tl2br tr2bl",
	"tcMar":      "top left bottom right",
	"sectPr": "headerReference footerReference footnotePr endnotePr type pgSz pgMar paperSrc pgBorders lnNumType pgNumType cols " +
		"formProt vAlign noEndnote titlePg textDirection bidi rtlGutter docGrid printerSettings",
	"settings": "writeProtection view zoom removePersonalInformation mirrorMargins defaultTabStop autoHyphenation evenAndOddHeaders " +
		"characterSpacingControl footnotePr endnotePr compat docVars rsids mathPr attachedSchema themeFontLang clrSchemeMapping " +
		"decimalSymbol listSeparator",
	"compat":         "doNotExpandShiftReturn compatSetting",
	"fldSimple":      "r",
	"hyperlink":      "r",
	"Types":          "Default Override",
	"Relationships":  "Relationship",
	"Properties":     "Application property",
	"property":       "lpwstr",
	"coreProperties": "title creator language",
}

// unorderedChildren lists the children of elements that allow any order.
var unorderedChildren = map[string]string{
	"body": "p tbl sectPr",
	"p":    "pPr r fldSimple hyperlink",
	"tc":   "tcPr tbl p",
	"trPr": "cantSplit trHeight tblHeader",
	"r":    "rPr t br tab",
}

// An xmlElement is a parsed XML element, with its attributes by local name.
type xmlElement struct {
	name     string
	attrs    map[string]string
	text     string
	children []*xmlElement
}

func (e *xmlElement) findAll(name string) []*xmlElement {
	var found []*xmlElement
	for _, c := range e.children {
		if c.name == name {
			found = append(found, c)
		}
		found = append(found, c.findAll(name)...)
	}
	return found
}

func (e *xmlElement) findFirst(name string) *xmlElement {
	if found := e.findAll(name); len(found) > 0 {
		return found[0]
	}
	return &xmlElement{}
}

// findStyle returns the style with the given identifier, or an empty element if
// there is none.
func (e *xmlElement) findStyle(id string) *xmlElement {
	for _, s := range e.findAll("style") {
		if s.attrs["styleId"] == id {
			return s
		}
	}
	return &xmlElement{}
}

// parseXML returns the root element of data, or an error if it is not
// well-formed.
func parseXML(data []byte) (*xmlElement, error) {
	root := &xmlElement{}
	open := []*xmlElement{root}
	d := xml.NewDecoder(bytes.NewReader(data))
	for {
		token, err := d.Token()
		if errors.Is(err, io.EOF) && len(root.children) == 1 {
			return root.children[0], nil
		}
		if err != nil {
			return nil, err
		}
		top := open[len(open)-1]
		switch token := token.(type) {
		case xml.StartElement:
			e := &xmlElement{name: token.Name.Local, attrs: map[string]string{}}
			seen := map[xml.Name]bool{}
			for _, a := range token.Attr {
				if seen[a.Name] {
					return nil, fmt.Errorf("<%s> has the attribute %s twice", e.name, a.Name.Local)
				}
				seen[a.Name], e.attrs[a.Name.Local] = true, a.Value
				if a.Name.Space == "xmlns" || a.Name.Local == "xmlns" {
					delete(e.attrs, a.Name.Local)
				}
			}
			top.children = append(top.children, e)
			open = append(open, e)
		case xml.EndElement:
			open = open[:len(open)-1]
		case xml.CharData:
			top.text += string(token)
		}
	}
}

// checkSchemaOrder returns an error if the children of e, or of any descendant,
// are not in schema order.
func checkSchemaOrder(e *xmlElement) error {
	allowed, ordered := schemaOrder[e.name]
	names := strings.Fields(allowed + " " + unorderedChildren[e.name])
	last := 0
	for _, c := range e.children {
		at := slices.Index(names, c.name)
		switch {
		case at < 0:
			return fmt.Errorf("<%s> may not hold <%s>", e.name, c.name)
		case ordered && at < last:
			return fmt.Errorf("in <%s>, <%s> comes after <%s>", e.name, c.name, names[last])
		}
		last = at
		if err := checkSchemaOrder(c); err != nil {
			return err
		}
	}
	switch {
	case e.name == "tc" && (len(e.children) == 0 || e.children[len(e.children)-1].name != "p"):
		return errors.New("a cell that does not end in a paragraph")
	case e.name == "body":
		return checkBodyOrder(e)
	}
	return nil
}

// checkBodyOrder returns an error unless a paragraph follows every table and
// the section properties come last.
func checkBodyOrder(body *xmlElement) error {
	for i, c := range body.children {
		last := i == len(body.children)-1
		switch {
		case c.name == "tbl" && (last || body.children[i+1].name != "p"):
			return errors.New("no paragraph after a table")
		case (c.name == "sectPr") != last:
			return errors.New("<sectPr> is not last in <body>")
		}
	}
	return nil
}
