package export

import (
	"bytes"
	"image"
	"image/png"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
)

func TestFitToOnePage_ShortDocuments(t *testing.T) {
	t.Parallel()
	m := finishedMeeting()
	short := slices.Concat(paper.Invitation(m), paper.FollowUps(m), paper.AwardList(m), paper.SignIn(m))
	for _, country := range []meeting.Language{meeting.Britain, meeting.America} {
		english := englishMeeting(country)
		for _, d := range slices.Concat(paper.Invitation(english), paper.SignIn(english)) {
			d.File += "-" + string(country)
			short = append(short, d)
		}
	}
	for _, d := range short {
		if n := len(Pages(d)); n != 1 {
			t.Errorf("%s has %d pages", d.File, n)
		}
	}
	for _, d := range []paper.Document{paper.Minutes(m), paper.Proposal(m)[0]} {
		if fitToOnePage(d).Compact {
			t.Errorf("%s is compact, although that saves no page", d.File)
		}
	}
	short = mapSlice(short, fitToOnePage)
	dir := printWithLibreOffice(t, short)
	for _, d := range short {
		if n := len(pageBodies(t, d, filepath.Join(dir, d.File+".pdf"))); n != 1 {
			t.Errorf("%s.docx has %d pages", d.File, n)
		}
	}
}

func TestEnglishFooter_ShowsOrganisationAndPageCount(t *testing.T) {
	t.Parallel()
	d := paper.Minutes(englishMeeting(meeting.Britain))
	pages := strings.Split(pdftotext(t, "-layout", pdfFile(t, d)), "\f")
	if foot := regexp.MustCompile(d.Letterhead.Agency + ` +2 of \d\s*$`); !foot.MatchString(pages[1]) {
		t.Errorf("the second page is\n%s", pages[1])
	}
	d.Letterhead.Agency = `A "B" </style> ` + strings.Repeat("AND ANOTHER BODY ", 20)
	body := headerFooterOf(d, false).organisation
	if !strings.HasSuffix(body, "…") || strings.Count(renderHTML(t, d), "</style>") != 1 {
		t.Errorf("a long name is %q, or ends the style sheet", body)
	}
}

func TestOfficeMeeting_AddsLogoOnlyWithLetterhead(t *testing.T) {
	t.Parallel()
	var logo bytes.Buffer
	if err := png.Encode(&logo, image.NewGray(image.Rect(0, 0, 30, 20))); err != nil {
		t.Fatal(err)
	}
	paths, _, err := Office{Logo: logo.Bytes()}.Meeting(finishedMeeting(), t.TempDir(), []string{"proposal", "news"},
		[]string{"docx", "pdf", "html"}, nil)
	if err != nil {
		t.Fatal(err)
	}
	holds := map[string]string{
		".docx": "word/media/logo.png", ".pdf": "/Subtype /Image", ".html": "data:image/png;base64,",
	}
	for _, path := range paths {
		headed := strings.Contains(filepath.Base(path), "to-trinh")
		if bytes.Contains(must(os.ReadFile(path)), []byte(holds[filepath.Ext(path)])) != headed {
			t.Errorf("%s: has logo = %t, want %t", path, !headed, headed)
		}
	}
}

func TestOfficeMeeting_ChoosesCSVSeparator(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		m    *meeting.Meeting
		by   Office
		want string
	}{
		{finishedMeeting(), Office{Spreadsheet: true}, "STT;"},
		{finishedMeeting(), Office{}, "STT,"},
		{englishMeeting(meeting.Britain), Office{Spreadsheet: true}, "No.,"},
	} {
		paths, _, err := c.by.Meeting(c.m, t.TempDir(), []string{"programme"}, []string{"csv"}, nil)
		if err != nil {
			t.Fatal(err)
		}
		if file := string(must(os.ReadFile(paths[0]))); !strings.HasPrefix(file, byteOrderMark+c.want) {
			t.Errorf("%+v writes %.30q", c.by, file)
		}
	}
}

func TestHTML_SkipsNoHeadingLevel(t *testing.T) {
	t.Parallel()
	page := renderHTML(t, paper.Minutes(englishMeeting(meeting.Britain)))
	if !strings.Contains(page, `<h2 class="level2">1. `) {
		t.Error("agenda items are not h2, the level below the title")
	}
}

// Some readers, such as exceljs, recognise a workbook's properties only by
// their usual namespace prefixes.
func TestXLSX_PropertiesHaveNamespacePrefixes(t *testing.T) {
	t.Parallel()
	var file bytes.Buffer
	if err := XLSX(&file, sampleScores()); err != nil {
		t.Fatal(err)
	}
	parts := must(unzip(file.Bytes()))
	core := parts[slices.IndexFunc(parts, func(p archivePart) bool { return p.name == "docProps/core.xml" })].data
	if bare := regexp.MustCompile(`<\w+[ >]`).Find(core); bare != nil || !bytes.Contains(core, []byte("<dc:title>")) {
		t.Errorf("%s in %s", bare, core)
	}
}

func TestPDF_StrandsNoSignatureOrHeading(t *testing.T) {
	t.Parallel()
	documents := []paper.Document{paper.Minutes(finishedMeeting()), paper.Minutes(englishMeeting(meeting.Britain))}
	if *fixture.Long {
		documents = nil
		for _, m := range []*meeting.Meeting{
			finishedMeeting(), englishMeeting(meeting.Britain), englishMeeting(meeting.America),
		} {
			for _, k := range paper.Kinds() {
				documents = append(documents, k.Build(m)...)
			}
		}
	}
	for _, d := range mapSlice(slices.DeleteFunc(documents, isBallotSheetOrNamePlate), fitToOnePage) {
		pages := pageBodies(t, d, pdfFile(t, d))
		if words := mapSlice(Pages(d), withoutSpaces); !slices.Equal(words, pages) {
			t.Errorf("the pages of %s are\n%q\nnot\n%q", d.File, words, pages)
		}
		bare := d
		bare.Signatures, bare.Receivers = nil, nil
		closing := len(withoutSpaces(Text(d))) - len(withoutSpaces(Text(bare)))
		if len(pages[len(pages)-1]) <= closing {
			t.Errorf("%s ends in a page of only %s", d.File, pages[len(pages)-1])
		}
		for _, b := range d.Body {
			h, ok := b.(paper.Heading)
			if !ok {
				continue
			}
			endsWithHeading := func(page string) bool { return strings.HasSuffix(page, withoutSpaces(h.Text)) }
			if n := slices.IndexFunc(pages, endsWithHeading); n >= 0 {
				t.Errorf("page %d of %s ends in %q", n+1, d.File, h.Text)
			}
		}
	}
}
