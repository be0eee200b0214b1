package exporttest

import (
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/data/export/internal/layout"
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

// An XMLElement is a parsed XML element, with its attributes by local name.
type XMLElement struct {
	Name     string
	Attrs    map[string]string
	Text     string
	Children []*XMLElement
}

// FindAll returns the elements below e that have the given name.
func (e *XMLElement) FindAll(name string) []*XMLElement {
	var found []*XMLElement
	for _, c := range e.Children {
		if c.Name == name {
			found = append(found, c)
		}
		found = append(found, c.FindAll(name)...)
	}
	return found
}

// FindFirst returns the first element below e that has the given name.
func (e *XMLElement) FindFirst(name string) *XMLElement {
	if found := e.FindAll(name); len(found) > 0 {
		return found[0]
	}
	return &XMLElement{}
}

// FindStyle returns the style with the given identifier, or an empty element if
// there is none.
func (e *XMLElement) FindStyle(id string) *XMLElement {
	for _, s := range e.FindAll("style") {
		if s.Attrs["styleId"] == id {
			return s
		}
	}
	return &XMLElement{}
}

// ParseXML returns the root element of data, or an error if it is not
// well-formed.
func ParseXML(data []byte) (*XMLElement, error) {
	root := &XMLElement{}
	open := []*XMLElement{root}
	d := xml.NewDecoder(bytes.NewReader(data))
	for {
		token, err := d.Token()
		if errors.Is(err, io.EOF) && len(root.Children) == 1 {
			return root.Children[0], nil
		}
		if err != nil {
			return nil, err
		}

		top := open[len(open)-1]
		switch token := token.(type) {
		case xml.StartElement:
			e := &XMLElement{Name: token.Name.Local, Attrs: map[string]string{}}
			seen := map[xml.Name]bool{}
			for _, a := range token.Attr {
				if seen[a.Name] {
					return nil, fmt.Errorf("<%s> has the attribute %s twice", e.Name, a.Name.Local)
				}
				seen[a.Name], e.Attrs[a.Name.Local] = true, a.Value
				if a.Name.Space == "xmlns" || a.Name.Local == "xmlns" {
					delete(e.Attrs, a.Name.Local)
				}
			}
			top.Children = append(top.Children, e)
			open = append(open, e)
		case xml.EndElement:
			open = open[:len(open)-1]
		case xml.CharData:
			top.Text += string(token)
		}
	}
}

// CheckSchemaOrder returns an error if the children of e, or of any descendant,
// are not in schema order.
func CheckSchemaOrder(e *XMLElement) error {
	allowed, ordered := schemaOrder[e.Name]
	names := strings.Fields(allowed + " " + unorderedChildren[e.Name])
	last := 0
	for _, c := range e.Children {
		at := slices.Index(names, c.Name)
		switch {
		case at < 0:
			return fmt.Errorf("<%s> may not hold <%s>", e.Name, c.Name)
		case ordered && at < last:
			return fmt.Errorf("in <%s>, <%s> comes after <%s>", e.Name, c.Name, names[last])
		}
		last = at
		if err := CheckSchemaOrder(c); err != nil {
			return err
		}
	}
	switch {
	case e.Name == "tc" && (len(e.Children) == 0 || e.Children[len(e.Children)-1].Name != "p"):
		return errors.New("a cell that does not end in a paragraph")
	case e.Name == "body":
		return checkBodyOrder(e)
	}
	return nil
}

// checkBodyOrder returns an error unless a paragraph follows every table and
// the section properties come last.
func checkBodyOrder(body *XMLElement) error {
	for i, c := range body.Children {
		last := i == len(body.Children)-1
		switch {
		case c.Name == "tbl" && (last || body.Children[i+1].Name != "p"):
			return errors.New("no paragraph after a table")
		case (c.Name == "sectPr") != last:
			return errors.New("<sectPr> is not last in <body>")
		}
	}
	return nil
}

// NumberAttr returns an attribute of e as a number.
func NumberAttr(t testing.TB, e *XMLElement, attr string) float64 {
	t.Helper()
	n, err := strconv.ParseFloat(e.Attrs[attr], 64)
	if err != nil {
		t.Fatalf("<%s %s>: %v", e.Name, attr, err)
	}
	return n
}

// MillimetreAttr converts an attribute of e from twips to millimetres.
func MillimetreAttr(t testing.TB, e *XMLElement, attr string) float64 {
	t.Helper()
	return NumberAttr(t, e, attr) / layout.TwipsPerPoint / layout.MMToPoints(1)
}
