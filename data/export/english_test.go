package export_test

import (
	"bytes"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/layout"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
)

func TestEnglishDocuments_UseA4OrLetter(t *testing.T) {
	t.Parallel()
	for i, d := range exporttest.EnglishDocuments() {
		if !d.Letter && !seeded.InSample(i) {
			continue
		}
		width, height, name := 210.0, 297.0, "A4"
		if d.Letter {
			width, height, name = 215.9, 279.4, "Letter"
		}
		orientation := " portrait"
		if d.Landscape {
			width, height, orientation = height, width, " landscape"
		}
		section := exporttest.ParseDOCXPart(t, d, "word/document.xml").FindFirst("sectPr")
		size, margins := section.FindFirst("pgSz"), section.FindFirst("pgMar")
		exporttest.CheckRange(t, d.File+".docx: width, mm", exporttest.MillimetreAttr(t, size, "w"), width-.05,
			width+.05)
		exporttest.CheckRange(t, d.File+".docx: height, mm", exporttest.MillimetreAttr(t, size, "h"), height-.05,
			height+.05)
		if !layout.IsBallotSheetOrNamePlate(d) {
			for _, side := range []string{"top", "right", "bottom", "left"} {
				exporttest.CheckRange(t, d.File+".docx: margin, mm", exporttest.MillimetreAttr(t, margins, side), 24.95,
					25.05)
			}
		}
		box := fmt.Sprintf("/MediaBox [0 0 %.2f %.2f]", layout.MMToPoints(width), layout.MMToPoints(height))
		if file := exporttest.UncompressedPDF(t, d); !bytes.Contains(file, []byte(box)) {
			t.Errorf("%s.pdf has no %s", d.File, box)
		}
		if !strings.Contains(exporttest.RenderHTML(t, d), "@page { size: "+name+orientation) {
			t.Errorf("%s.html is not for %s%s", d.File, name, orientation)
		}
	}
}

// vietnameseLetter matches Vietnamese letters that never occur in English, even
// in French loanwords.
var vietnameseLetter = regexp.MustCompile(`[ĂăĐđĨĩŨũƠơƯưẠ-ỹ]`)

// removeVietnameseNames removes the three names that appear in the English
// demo.
var removeVietnameseNames = strings.NewReplacer("Bạch Quốc An", "", "Phan Anh Tuấn", "", "Phan Chí Hiếu", "")

// renderAllFormats returns the content of every file exported for d, by name.
// It unpacks archives into their parts.
func renderAllFormats(t *testing.T, d paper.Document) map[string]string {
	t.Helper()
	contents := map[string]string{
		d.File + " as text":       export.Text(d),
		d.File + ".pdf, its text": exporttest.ExtractPDFText(exporttest.UncompressedPDF(t, d)),
	}
	for _, format := range export.Formats() {
		for _, file := range export.RenderFiles(t, d, format) {
			parts, err := exporttest.Unzip(file.Content)
			if err != nil { // not an archive
				contents[file.Name] = string(file.Content)
			}
			for _, p := range parts {
				contents[file.Name+", "+p.Name] = string(p.Data)
			}
		}
	}
	return contents
}

func TestEnglishFiles_DeclareLanguageAndHaveNoVietnamese(t *testing.T) {
	t.Parallel()
	for _, d := range seeded.Sample(exporttest.EnglishDocuments()) {
		language := "en-GB"
		if d.Letter {
			language = "en-US"
		}
		contents := renderAllFormats(t, d)
		for name, content := range contents {
			if strings.HasSuffix(name, ".pdf") {
				continue // compressed; its text has a separate entry
			}
			words := name + ": " + removeVietnameseNames.Replace(content)
			if at := vietnameseLetter.FindStringIndex(words); at != nil {
				t.Errorf("%s says …%.60q", name, words[max(0, at[0]-30):])
			}
			for _, s := range exporttest.DecreePage.Typography.CustomStyles {
				if strings.Contains(content, `"`+s.Name+`"`) {
					t.Errorf("%s has a style called %s", name, s.Name)
				}
			}
			if strings.Contains(content, "vi-VN") ||
				strings.Contains(content, exporttest.DecreePage.Typography.FrameStyleName) {
				t.Errorf("%s is marked as Vietnamese", name)
			}
		}
		for name, mark := range map[string]string{
			".docx, word/styles.xml":   `<w:lang w:val="` + language + `"`,
			".docx, docProps/core.xml": "<dc:language>" + language,
			".html":                    `<html lang="` + language + `">`,
			".pdf":                     "/Lang (" + language + ")",
			".xlsx, docProps/core.xml": "<dc:language>" + language,
		} {
			if content, written := contents[d.File+name]; written && !strings.Contains(content, mark) {
				t.Errorf("%s%s has no %s", d.File, name, mark)
			}
		}
	}
}

func TestEnglishFooter_ShowsOrganisationAndPageCount(t *testing.T) {
	t.Parallel()
	d := paper.Minutes(exporttest.EnglishMeeting(meeting.Britain))
	pages := strings.Split(exporttest.PDFToText(t, "-layout", exporttest.PDFFile(t, d)), "\f")
	if foot := regexp.MustCompile(d.Letterhead.Agency + ` +2 of \d\s*$`); !foot.MatchString(pages[1]) {
		t.Errorf("the second page is\n%s", pages[1])
	}
	d.Letterhead.Agency = `A "B" </style> ` + strings.Repeat("AND ANOTHER BODY ", 20)
	body := layout.HeaderFooterOf(d, false).Organisation
	if !strings.HasSuffix(body, "…") || strings.Count(exporttest.RenderHTML(t, d), "</style>") != 1 {
		t.Errorf("a long name is %q, or ends the style sheet", body)
	}
}
