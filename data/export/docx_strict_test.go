package export

import (
	"bytes"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"thuky/data/demo"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
)

// Word reports "unreadable content" for mistakes that other readers accept.
// This test looks for them in every part of every demo document, both before
// and after the meeting.
func TestDOCX_PassesStrictChecks(t *testing.T) {
	t.Parallel()
	documents := append(append(allSamples(), demoDocuments()...), paper.Document{})
	m := must(meeting.Fold(must(demo.Planned())))
	for _, k := range paper.Kinds() {
		documents = append(documents, k.Build(m)...)
	}
	documents = append(documents, englishDocuments()...)
	for i, d := range documents {
		checkDOCXStrictly(t, fmt.Sprintf("%d. %s", i+1, d.File), docxParts(t, d))
	}
}

// The minutes of a meeting have a part that [DOCX] does not write.
func TestMinutesDOCX_PassesStrictChecks(t *testing.T) {
	t.Parallel()
	var file bytes.Buffer
	fixture.Must(t, MinutesDOCX(&file, finishedMeeting(), false))
	parts := must(unzip(file.Bytes()))
	if !slices.ContainsFunc(parts, func(p archivePart) bool { return p.name == customPropertiesPart }) {
		t.Errorf("the file lacks %s", customPropertiesPart)
	}
	checkDOCXStrictly(t, "minutes", parts)
}

// checkDOCXStrictly reports every problem in parts that would make Word repair
// the file.
func checkDOCXStrictly(t *testing.T, name string, parts []archivePart) {
	t.Helper()
	roots := map[string]*xmlElement{}
	for _, p := range parts {
		root, err := parseXML(p.data)
		if err == nil {
			err = checkSchemaOrder(root)
		}
		if err != nil {
			t.Fatalf("%s, %s: %v", name, p.name, err)
		}
		if roots[p.name] != nil {
			t.Errorf("%s: the part %s is there twice", name, p.name)
		}
		roots[p.name] = root
		for _, problem := range slices.Concat(attributeProblems(root), tableProblems(root), strayTextProblems(root)) {
			t.Errorf("%s, %s: %s", name, p.name, problem)
		}
	}
	styles := roots["word/styles.xml"]
	problems := slices.Concat(contentTypeProblems(roots), relationshipProblems(roots), styleProblems(styles))
	for _, problem := range problems {
		t.Errorf("%s: %s", name, problem)
	}
}

// Patterns for the WordprocessingML attribute values that this package writes
// (ECMA-376, transitional). Measurements in twips, half-points and eighths of a
// point are bounded integers.
const (
	anyText    = `.+`
	twipsNum   = `\d{1,5}`
	identifier = `[A-Za-z]\w*`
	languages  = "vi-VN|en-GB|en-US"
)

var wordAttributes = map[string]map[string]string{
	"document":                {},
	"body":                    {},
	"hdr":                     {},
	"ftr":                     {},
	"styles":                  {},
	"settings":                {},
	"docDefaults":             {},
	"rPrDefault":              {},
	"pPrDefault":              {},
	"p":                       {},
	"r":                       {},
	"pPr":                     {},
	"rPr":                     {},
	"br":                      {},
	"tab":                     {"val": "center|right", "pos": twipsNum},
	"t":                       {"space": "preserve"},
	"tbl":                     {},
	"tblPr":                   {},
	"tblGrid":                 {},
	"tr":                      {},
	"trPr":                    {},
	"tc":                      {},
	"tcPr":                    {},
	"tblBorders":              {},
	"tcBorders":               {},
	"pBdr":                    {},
	"tabs":                    {},
	"tblCellMar":              {},
	"tcMar":                   {},
	"sectPr":                  {},
	"compat":                  {},
	"titlePg":                 {},
	"cantSplit":               {},
	"tblHeader":               {},
	"keepNext":                {},
	"pageBreakBefore":         {},
	"widowControl":            {},
	"qFormat":                 {},
	"b":                       {},
	"bCs":                     {},
	"i":                       {},
	"iCs":                     {},
	"doNotExpandShiftReturn":  {},
	"pStyle":                  {"val": identifier},
	"rStyle":                  {"val": identifier},
	"hyperlink":               {"id": identifier},
	"u":                       {"val": "single"},
	"tblStyle":                {"val": identifier},
	"basedOn":                 {"val": identifier},
	"next":                    {"val": identifier},
	"name":                    {"val": anyText},
	"style":                   {"type": "paragraph|table|character", "styleId": identifier, "default": "1", "customStyle": "1"},
	"spacing":                 {"before": twipsNum, "after": twipsNum, "line": twipsNum, "lineRule": "auto|exact"},
	"ind":                     {"left": twipsNum, "right": twipsNum, "firstLine": twipsNum, "hanging": twipsNum},
	"jc":                      {"val": "both|center|right"},
	"tblW":                    {"w": twipsNum, "type": "dxa"},
	"tcW":                     {"w": twipsNum, "type": "dxa"},
	"tblInd":                  {"w": twipsNum, "type": "dxa"},
	"gridCol":                 {"w": twipsNum},
	"gridSpan":                {"val": `[2-9]|\d{2}`},
	"trHeight":                {"val": twipsNum, "hRule": "atLeast|exact"},
	"tblLayout":               {"type": "fixed"},
	"vAlign":                  {"val": "center|bottom"},
	"textDirection":           {"val": "tbRl|btLr"},
	"outlineLvl":              {"val": "[0-8]"},
	"sz":                      {"val": `\d{1,3}`},
	"szCs":                    {"val": `\d{1,3}`},
	"rFonts":                  {"ascii": anyText, "hAnsi": anyText, "eastAsia": anyText, "cs": anyText},
	"lang":                    {"val": languages, "eastAsia": languages, "bidi": "ar-SA"},
	"themeFontLang":           {"val": languages},
	"pgSz":                    {"w": twipsNum, "h": twipsNum, "orient": "landscape"},
	"pgMar":                   {"top": twipsNum, "right": twipsNum, "bottom": twipsNum, "left": twipsNum, "header": twipsNum, "footer": twipsNum, "gutter": "0"},
	"pgNumType":               {"fmt": "decimal", "start": "1"},
	"headerReference":         {"type": "first|default", "id": identifier},
	"footerReference":         {"type": "first|default", "id": identifier},
	"fldSimple":               {"instr": " (PAGE|NUMPAGES) "},
	"ilvl":                    {"val": "[0-8]"},
	"numId":                   {"val": `[1-9]\d*`},
	"nsid":                    {"val": "[0-9A-F]{8}"},
	"lvl":                     {"ilvl": "[0-8]"},
	"start":                   {"val": `\d{1,4}`},
	"numFmt":                  {"val": "bullet|decimal|decimalZero|(lower|upper)(Letter|Roman)"},
	"suff":                    {"val": "space"},
	"lvlText":                 {"val": anyText},
	"zoom":                    {"percent": `\d+`},
	"defaultTabStop":          {"val": twipsNum},
	"characterSpacingControl": {"val": "doNotCompress"},
	"compatSetting":           {"name": "compatibilityMode", "uri": anyText, "val": "15"},
	"decimalSymbol":           {"val": "[,.]"},
	"property":                {"fmtid": `\{D5CDD505-2E9C-101B-9397-08002B2CF9AE\}`, "pid": "2", "name": identifier},
	"listSeparator":           {"val": "[;,]"},
}

// A borderAttributes has a style, a width of 2 to 96 eighths of a point, and a distance
// of up to 31 points from the text. Cell margins use the same element names as
// borders.
var (
	borderAttributes = map[string]string{
		"val":   "single|dashed|dotted|nil",
		"sz":    "[2-9]|[1-8][0-9]|9[0-6]",
		"space": "[0-9]|[12][0-9]|3[01]",
		"color": "auto|[0-9A-F]{6}",
	}
	marginAttributes = map[string]string{"w": twipsNum, "type": "dxa"}
)

// patternCache holds the compiled attribute patterns.
var patternCache sync.Map

func compilePattern(expr string) *regexp.Regexp {
	known, ok := patternCache.Load(expr)
	if !ok {
		known, _ = patternCache.LoadOrStore(expr, regexp.MustCompile(`^(?:`+expr+`)$`))
	}
	return known.(*regexp.Regexp) //nolint:forcetypeassert // only this type is stored
}

func attributeProblems(e *xmlElement) (problems []string) {
	for _, c := range e.children {
		known, ok := wordAttributes[c.name]
		switch {
		case strings.HasSuffix(e.name, "Mar"):
			known, ok = marginAttributes, true
		case strings.HasSuffix(e.name, "Bdr") || strings.HasSuffix(e.name, "Borders"):
			known, ok = borderAttributes, true
		}
		if ok {
			for a, v := range c.attrs {
				if want, has := known[a]; !has || !compilePattern(want).MatchString(v) {
					problems = append(problems, fmt.Sprintf("<%s %s=%q>", c.name, a, v))
				}
			}
		}
		problems = append(problems, attributeProblems(c)...)
	}
	return problems
}

// tableProblems reports tables whose rows do not match their grid, or whose
// columns do not add up to their width.
func tableProblems(root *xmlElement) (problems []string) {
	for _, tbl := range root.findAll("tbl") {
		var grid []string
		sum := 0
		for _, c := range tbl.findFirst("tblGrid").children {
			w, err := strconv.Atoi(c.attrs["w"])
			if err != nil || w <= 0 {
				problems = append(problems, fmt.Sprintf("a column is %q wide", c.attrs["w"]))
			}
			sum += w
			grid = append(grid, c.attrs["w"])
		}
		if own := tbl.findFirst("tblW").attrs["w"]; own != strconv.Itoa(sum) {
			problems = append(problems, fmt.Sprintf("a table is %s wide, its columns %d", own, sum))
		}
		rows := 0
		for _, tr := range tbl.children {
			if tr.name != "tr" {
				continue
			}
			var cells []string
			for _, tc := range tr.children {
				if tc.name != "tc" {
					continue
				}
				w := tc.children[0].findFirst("tcW").attrs["w"]
				span := tc.children[0].findFirst("gridSpan").attrs["val"]
				remaining := sum
				for _, width := range cells {
					remaining -= must(strconv.Atoi(width))
				}
				if span == strconv.Itoa(len(grid)-len(cells)) && w == strconv.Itoa(remaining) {
					cells = append(cells, grid[len(cells):]...) // the cell spans the remaining columns
					continue
				}
				cells = append(cells, w)
			}
			rows++
			if !slices.Equal(cells, grid) {
				problems = append(problems, fmt.Sprintf("row %d has cells %v in a grid of %v", rows, cells, grid))
			}
		}
		if rows == 0 {
			problems = append(problems, "a table without rows")
		}
	}
	return problems
}

// strayTextProblems reports text in elements that may not contain any.
func strayTextProblems(e *xmlElement) (problems []string) {
	textElements := []string{"t", "title", "creator", "language", "Application", "lpwstr"}
	if s := strings.TrimSpace(e.text); s != "" && !slices.Contains(textElements, e.name) {
		problems = append(problems, fmt.Sprintf("text in <%s>: %q", e.name, s))
	}
	for _, c := range e.children {
		problems = append(problems, strayTextProblems(c)...)
	}
	return problems
}

// contentTypeProblems reports parts without a content type, duplicate types,
// and types for missing parts.
func contentTypeProblems(roots map[string]*xmlElement) (problems []string) {
	types := roots["[Content_Types].xml"]
	named, defaults := map[string]bool{}, map[string]bool{}
	for _, c := range types.children {
		switch part := strings.TrimPrefix(c.attrs["PartName"], "/"); {
		case c.name == "Default":
			defaults[c.attrs["Extension"]] = true
		case named[part] || roots[part] == nil || c.attrs["PartName"] == part:
			problems = append(problems,
				fmt.Sprintf("the content type of %q is a duplicate, or its part is missing", c.attrs["PartName"]))
		default:
			named[part] = true
		}
	}
	for p := range roots {
		hasDefault := path.Ext(p) == ".rels" && defaults["rels"]
		if !named[p] && !hasDefault && p != "[Content_Types].xml" {
			problems = append(problems, fmt.Sprintf("the part %s has no type of its own", p))
		}
	}
	return problems
}

// relationshipProblems reports duplicate IDs, missing targets and unreachable
// parts.
func relationshipProblems(roots map[string]*xmlElement) (problems []string) {
	reached := map[string]bool{"[Content_Types].xml": true}
	for _, r := range []struct{ part, base string }{{"_rels/.rels", ""}, {"word/_rels/document.xml.rels", "word"}} {
		ids := map[string]bool{}
		reached[r.part] = true
		for _, c := range roots[r.part].children {
			target := path.Join(r.base, c.attrs["Target"])
			knownType := strings.HasPrefix(c.attrs["Type"], "http://schemas.openxmlformats.org/")
			exists := roots[target] != nil || c.attrs["TargetMode"] == "External"
			if ids[c.attrs["Id"]] || !exists || !knownType {
				problems = append(problems, fmt.Sprintf("%s: relation %v", r.part, c.attrs))
			}
			ids[c.attrs["Id"]], reached[target] = true, true
		}
	}
	for p := range roots {
		if !reached[p] {
			problems = append(problems, fmt.Sprintf("nothing leads to the part %s", p))
		}
	}
	headers := map[string]bool{}
	section := roots["word/document.xml"].findFirst("sectPr")
	for _, h := range append(section.findAll("headerReference"), section.findAll("footerReference")...) {
		kind := h.attrs["type"] + " " + h.name
		if headers[kind] {
			problems = append(problems, "more than one "+kind)
		}
		headers[kind] = true
	}
	return problems
}

// styleProblems reports duplicate style names and IDs, inheritance cycles, and
// style types without exactly one default.
func styleProblems(root *xmlElement) (problems []string) {
	base, seen, defaults := map[string]string{}, map[string]bool{}, map[string]int{}
	for _, s := range root.findAll("style") {
		id, known := s.attrs["styleId"], "name "+strings.ToLower(s.findFirst("name").attrs["val"])
		if seen[id] || seen[known] {
			problems = append(problems, "a style twice: "+id)
		}
		seen[id], seen[known], base[id] = true, true, s.findFirst("basedOn").attrs["val"]
		if s.attrs["default"] == "1" {
			defaults[s.attrs["type"]]++
		}
	}
	for id := range base {
		steps := 0
		for at := id; at != "" && steps <= len(base); at = base[at] {
			steps++
		}
		if steps > len(base) {
			problems = append(problems, "a style that is based on itself: "+id)
		}
	}
	if defaults["paragraph"] != 1 || defaults["table"] != 1 {
		problems = append(problems, fmt.Sprintf("default styles: %v", defaults))
	}
	return problems
}

func TestStrictChecks_DetectProblems(t *testing.T) {
	t.Parallel()
	for what, c := range map[string]struct {
		xml   string
		finds func(*xmlElement) []string
	}{
		"a width that is no number":  {`<w:body xmlns:w="w"><w:gridCol w:w="1.5"/></w:body>`, attributeProblems},
		"a border too thick":         {`<w:pBdr xmlns:w="w"><w:top w:sz="97"/></w:pBdr>`, attributeProblems},
		"an attribute of no element": {`<w:p xmlns:w="w"><w:pPr w:x="1"/></w:p>`, attributeProblems},
		"fewer cells than columns":   {`<b xmlns:w="w"><w:tbl><w:tblPr><w:tblW w:w="2"/></w:tblPr><w:tblGrid><w:gridCol w:w="1"/><w:gridCol w:w="1"/></w:tblGrid><w:tr><w:tc><w:tcPr><w:tcW w:w="1"/></w:tcPr></w:tc></w:tr></w:tbl></b>`, tableProblems},
		"a table without rows":       {`<b xmlns:w="w"><w:tbl><w:tblPr><w:tblW w:w="1"/></w:tblPr><w:tblGrid><w:gridCol w:w="1"/></w:tblGrid></w:tbl></b>`, tableProblems},
		"text beside the runs":       {`<w:p xmlns:w="w">x</w:p>`, strayTextProblems},
		"a style based on itself":    {`<s xmlns:w="w"><w:style w:styleId="a"><w:name w:val="a"/><w:basedOn w:val="a"/></w:style></s>`, styleProblems},
	} {
		root, err := parseXML([]byte(c.xml))
		if err != nil {
			t.Fatalf("%s: %v", what, err)
		}
		if len(c.finds(root)) == 0 {
			t.Errorf("not found: %s", what)
		}
	}
	if _, err := parseXML([]byte(`<a b="1" b="2"/>`)); err == nil {
		t.Error("not found: an attribute twice")
	}
	for _, s := range []string{
		`<body><tbl/><p/></body>`, `<body><tbl/><sectPr/></body>`, `<body><sectPr/><p/></body>`, `<tc><p/><tbl/></tc>`,
		`<tc/>`,
		`<pPr><jc/><spacing/></pPr>`, `<sectPr><pgSz/><headerReference/></sectPr>`, `<tcPr><vAlign/><tcW/></tcPr>`,
	} {
		root, err := parseXML([]byte(s))
		if err != nil {
			t.Fatal(err)
		}
		if checkSchemaOrder(root) == nil {
			t.Errorf("not found: %s", s)
		}
	}
}
