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

func TestShortPapersKeepToOnePage(t *testing.T) {
	t.Parallel()
	m := finished()
	short := slices.Concat(paper.Invitation(m), paper.FollowUps(m), paper.AwardList(m), paper.SignIn(m))
	for _, country := range []meeting.Language{meeting.Britain, meeting.America} {
		for _, d := range slices.Concat(paper.Invitation(conference(country)), paper.SignIn(conference(country))) {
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
		if fitted(d).Compact {
			t.Errorf("%s is set smaller for nothing", d.File)
		}
	}
	short = all(short, fitted)
	dir := printed(t, short)
	for _, d := range short {
		if n := len(printedPages(t, d, filepath.Join(dir, d.File+".pdf"))); n != 1 {
			t.Errorf("%s.docx has %d pages", d.File, n)
		}
	}
}

func TestEveryEnglishPageSaysWhoseItIsAndWhichOfHowMany(t *testing.T) {
	t.Parallel()
	d := paper.Minutes(conference(meeting.Britain))
	pages := strings.Split(pdftotext(t, "-layout", pdfFile(t, d)), "\f")
	if foot := regexp.MustCompile(d.Letterhead.Agency + ` +2 of \d\s*$`); !foot.MatchString(pages[1]) {
		t.Errorf("the second page is\n%s", pages[1])
	}
	d.Letterhead.Agency = `A "B" </style> ` + strings.Repeat("AND ANOTHER BODY ", 20)
	if body := runningOf(d, false).body; !strings.HasSuffix(body, "…") || strings.Count(hypertextOf(t, d), "</style>") != 1 {
		t.Errorf("a long name is %q, or ends the style sheet", body)
	}
}

func TestALogoStandsAboveTheLetterhead(t *testing.T) {
	t.Parallel()
	var logo bytes.Buffer
	if err := png.Encode(&logo, image.NewGray(image.Rect(0, 0, 30, 20))); err != nil {
		t.Fatal(err)
	}
	paths, _, err := Office{Logo: logo.Bytes()}.Meeting(finished(), t.TempDir(), []string{"proposal", "news"},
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
			t.Errorf("%s is to have the logo: %t", path, headed)
		}
	}
}

func TestACSVForExcelInVietnameseHasSemicolons(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		m    *meeting.Meeting
		by   Office
		want string
	}{
		{finished(), Office{Spreadsheet: true}, "STT;"},
		{finished(), Office{}, "STT,"},
		{conference(meeting.Britain), Office{Spreadsheet: true}, "No.,"},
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

func TestNoLevelOfHeadingsIsLeftOutInHTML(t *testing.T) {
	t.Parallel()
	page := hypertextOf(t, paper.Minutes(conference(meeting.Britain)))
	if !strings.Contains(page, `<h2 class="level2">1. `) {
		t.Error("the items of the minutes are not the level below their name")
	}
}

// exceljs, for one, knows the properties of a workbook only by their usual prefixes.
func TestTheWorkbooksPropertiesHaveTheirPrefixes(t *testing.T) {
	t.Parallel()
	var file bytes.Buffer
	if err := XLSX(&file, scores()); err != nil {
		t.Fatal(err)
	}
	parts := must(unpacked(file.Bytes()))
	core := parts[slices.IndexFunc(parts, func(p part) bool { return p.name == "docProps/core.xml" })].data
	if bare := regexp.MustCompile(`<\w+[ >]`).Find(core); bare != nil || !bytes.Contains(core, []byte("<dc:title>")) {
		t.Errorf("%s in %s", bare, core)
	}
}

func TestNoPageOfTheDemoIsASignatureAloneOrEndsInAHeading(t *testing.T) {
	t.Parallel()
	papers := []paper.Document{paper.Minutes(finished()), paper.Minutes(conference(meeting.Britain))}
	if *fixture.Long {
		papers = nil
		for _, m := range []*meeting.Meeting{finished(), conference(meeting.Britain), conference(meeting.America)} {
			for _, k := range paper.Kinds() {
				papers = append(papers, k.Build(m)...)
			}
		}
	}
	for _, d := range all(slices.DeleteFunc(papers, edged), fitted) {
		pages := printedPages(t, d, pdfFile(t, d))
		if words := all(Pages(d), pack); !slices.Equal(words, pages) {
			t.Errorf("the pages of %s are\n%q\nnot\n%q", d.File, words, pages)
		}
		bare := d
		bare.Signatures, bare.Receivers = nil, nil
		if closing := len(pack(Text(d))) - len(pack(Text(bare))); len(pages[len(pages)-1]) <= closing {
			t.Errorf("%s ends in a page of only %s", d.File, pages[len(pages)-1])
		}
		for _, b := range d.Body {
			h, ok := b.(paper.Heading)
			if n := slices.IndexFunc(pages, func(p string) bool { return ok && strings.HasSuffix(p, pack(h.Text)) }); n >= 0 {
				t.Errorf("page %d of %s ends in %q", n+1, d.File, h.Text)
			}
		}
	}
}
