package internal_test

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	"thuky/data/demo"
	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
)

// Word reports "unreadable content" for mistakes that other readers accept.
// This test looks for them in every part of every demo document, both before
// and after the meeting.
func TestDOCX_PassesStrictChecks(t *testing.T) {
	t.Parallel()
	documents := append(append(exporttest.AllSamples(), seeded.Sample(exporttest.DemoDocuments())...), paper.Document{})
	m := exporttest.Must(meeting.Fold(exporttest.Must(demo.Planned())))
	for _, k := range paper.Kinds() {
		documents = append(documents, k.Build(m)...)
	}
	documents = append(documents, seeded.Sample(exporttest.EnglishDocuments())...)
	for i, d := range documents {
		exporttest.CheckDOCXStrictly(t, fmt.Sprintf("%d. %s", i+1, d.File), exporttest.DOCXParts(t, d))
	}
}

// The minutes of a meeting have a part that [DOCX] does not write.
func TestMinutesDOCX_PassesStrictChecks(t *testing.T) {
	t.Parallel()
	var file bytes.Buffer
	fixture.Must(t, export.MinutesDOCX(&file, exporttest.FinishedMeeting(), false))
	parts := exporttest.Must(exporttest.Unzip(file.Bytes()))
	if !slices.ContainsFunc(parts, func(p exporttest.ArchivePart) bool { return p.Name == "docProps/custom.xml" }) {
		t.Errorf("the file lacks %s", "docProps/custom.xml")
	}
	exporttest.CheckDOCXStrictly(t, "minutes", parts)
}

func TestStrictChecks_DetectProblems(t *testing.T) {
	t.Parallel()
	for what, c := range map[string]struct {
		xml   string
		finds func(*exporttest.XMLElement) []string
	}{
		"a width that is no number":  {`<w:body xmlns:w="w"><w:gridCol w:w="1.5"/></w:body>`, exporttest.AttributeProblems},
		"a border too thick":         {`<w:pBdr xmlns:w="w"><w:top w:sz="97"/></w:pBdr>`, exporttest.AttributeProblems},
		"an attribute of no element": {`<w:p xmlns:w="w"><w:pPr w:x="1"/></w:p>`, exporttest.AttributeProblems},
		"fewer cells than columns":   {`<b xmlns:w="w"><w:tbl><w:tblPr><w:tblW w:w="2"/></w:tblPr><w:tblGrid><w:gridCol w:w="1"/><w:gridCol w:w="1"/></w:tblGrid><w:tr><w:tc><w:tcPr><w:tcW w:w="1"/></w:tcPr></w:tc></w:tr></w:tbl></b>`, exporttest.TableProblems},
		"a table without rows":       {`<b xmlns:w="w"><w:tbl><w:tblPr><w:tblW w:w="1"/></w:tblPr><w:tblGrid><w:gridCol w:w="1"/></w:tblGrid></w:tbl></b>`, exporttest.TableProblems},
		"text beside the runs":       {`<w:p xmlns:w="w">x</w:p>`, exporttest.StrayTextProblems},
		"a style based on itself":    {`<s xmlns:w="w"><w:style w:styleId="a"><w:name w:val="a"/><w:basedOn w:val="a"/></w:style></s>`, exporttest.StyleProblems},
	} {
		root, err := exporttest.ParseXML([]byte(c.xml))
		if err != nil {
			t.Fatalf("%s: %v", what, err)
		}
		if len(c.finds(root)) == 0 {
			t.Errorf("not found: %s", what)
		}
	}
	if _, err := exporttest.ParseXML([]byte(`<a b="1" b="2"/>`)); err == nil {
		t.Error("not found: an attribute twice")
	}
	for _, s := range []string{
		`<body><tbl/><p/></body>`, `<body><tbl/><sectPr/></body>`, `<body><sectPr/><p/></body>`, `<tc><p/><tbl/></tc>`,
		`<tc/>`,
		`<pPr><jc/><spacing/></pPr>`, `<sectPr><pgSz/><headerReference/></sectPr>`, `<tcPr><vAlign/><tcW/></tcPr>`,
	} {
		root, err := exporttest.ParseXML([]byte(s))
		if err != nil {
			t.Fatal(err)
		}
		if exporttest.CheckSchemaOrder(root) == nil {
			t.Errorf("not found: %s", s)
		}
	}
}
