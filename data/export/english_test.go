package export

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"thuky/data/demo"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// clubMinutes returns the minutes of a British club, with a parent
// organisation, lists, a table of votes, two signatures and recipients.
func clubMinutes() paper.Document {
	votes := paper.Table{Caption: "Table 1. Votes for the committee", Columns: []paper.Column{
		{Title: "No.", Width: 2, Align: paper.Right},
		{Title: "Candidate", Width: 12},
		{Title: "For", Width: 4, Align: paper.Right},
		{Title: "Share", Width: 5, Align: paper.Right},
		{Title: "Result", Width: 5},
	}}
	for i, name := range []string{
		"Amelia Hart", "Ben Okafor", "Clara Whitfield", "Daniel Price", "Evelyn Shaw", "Frank Doyle", "Grace Lim",
	} {
		n := []string{"8", "7", "7", "6", "5", "4", "3"}[i]
		share := []string{"88.89%", "77.78%", "77.78%", "66.67%", "55.56%", "44.44%", "33.33%"}[i]
		result := "elected"
		if i > 4 {
			result = "not elected"
		}
		votes.Rows = append(votes.Rows, []string{string(rune('1' + i)), name, n, share, result})
	}
	return paper.Document{
		Lang:       lang.English,
		File:       "minutes",
		Draft:      true,
		Letterhead: paper.Letterhead{Superior: "RIVERSIDE COMMUNITY ASSOCIATION", Agency: "RIVERSIDE CHESS CLUB"},
		Heading:    "MINUTES",
		Subject:    []string{"Annual General Meeting 2026"},
		Notice:     "The figures in this paper are illustrative.",
		Body: []paper.Block{
			paper.Paragraph{Runs: []paper.Run{{Text: "Began: ", Bold: true}, {Text: "7.30 pm on 3 March 2026."}}},
			paper.Paragraph{Runs: []paper.Run{{Text: "Place: ", Bold: true}, {Text: "Village Hall, Mill Lane."}}},
			paper.Heading{Level: 1, Text: "Attendance:"},
			paper.Dash("Members: 12 in all; present 10; apologies 2 (Henry Moss and Joan Lee); " +
				"absent without apologies 0. " +
				"The quorum is at least 1/3: 4 of 12. There was a quorum throughout;"),
			paper.Dash("In attendance: Councillor Ruth Adeyemi."),
			paper.Heading{Level: 1, Text: "Proceedings:"},
			paper.Heading{Level: 2, Text: "1. Minutes of the previous meeting"},
			paper.Text("The minutes of 4 March 2025 were approved as a correct record and signed by the Chair."),
			paper.Heading{Level: 2, Text: "2. Accounts"},
			paper.Text("RESOLVED: That the accounts for 2025 be approved. " +
				"Proposed by Amelia Hart, seconded by Ben Okafor. Carried, 9 for, none against, 1 abstaining."),
			paper.Heading{Level: 2, Text: "3. Elections"},
			paper.Heading{Level: 3, Text: "a) Committee"},
			paper.Text("Seven candidates stood for five seats. The vote was by secret ballot. " +
				"Papers issued 10; returned 10; valid 9; invalid 1."),
			votes,
			paper.Text("The meeting closed at 8.25 pm on 3 March 2026."),
		},
		Signatures: []paper.Signature{
			{Office: "SECRETARY", Hint: "(Signature and full name)", Name: "Grace Lim"},
			{Office: "CHAIR", Hint: "(Signature and full name)"},
		},
		Receivers: []string{"All members", "Riverside Community Association", "File"},
	}
}

// boardLetter returns a letter from an American board, on Letter paper.
func boardLetter() paper.Document {
	return paper.Document{
		Lang: lang.English, Letter: true, File: "proposal",
		Letterhead: paper.Letterhead{
			Agency:    "LAKESIDE ASSOCIATION, BOARD OF DIRECTORS",
			Number:    "No. 5/2026",
			PlaceDate: "Lakeside, March 10, 2026",
		},
		Heading: "PROPOSAL", Subject: []string{"Proposal of the Community Service Award for 2026"},
		Body: []paper.Block{
			paper.Paragraph{Center: true, Runs: []paper.Run{{Text: "To: The Council of Associations"}}},
			paper.Text("On the votes taken on March 10, 2026, the Board proposes the Community Service Award " +
				"for three members, " +
				"whose work over the past year has kept the library open in the evenings and at weekends."),
			paper.Dash("Amelia Hart;"), paper.Dash("Ben Okafor;"), paper.Dash("Clara Whitfield."),
		},
		Signatures: []paper.Signature{{Office: "PRESIDENT", Name: "Daniel Price"}},
		Receivers:  []string{"The Council of Associations", "File"},
	}
}

// englishScores returns a wide table on a landscape page.
func englishScores() paper.Document {
	t := paper.Table{
		Columns: []paper.Column{{Title: "No.", Width: 2, Align: paper.Right}, {Title: "Member", Width: 12}},
	}
	for _, s := range []string{"Standard", "Own score", "Checked", "Bonus", "Deducted", "Total", "Rank"} {
		t.Columns = append(t.Columns, paper.Column{Title: s, Width: 4, Align: paper.Right})
	}
	t.Rows = [][]string{
		{"1", "Northgate Branch", "1,000", "982.5", "975", "10", "-2.5", "982.5", "1"},
		{"2", "Southbank Branch", "1,000", "975.25", "960", "0", "0", "960", "2"},
	}
	return paper.Document{
		Lang: lang.English, File: "scores", Landscape: true, Heading: "TABLE OF SCORES", Subject: []string{"2026"},
		Letterhead: paper.Letterhead{Agency: "RIVERSIDE COMMUNITY ASSOCIATION"}, Body: []paper.Block{t},
		Signatures: []paper.Signature{{Office: "SECRETARY"}, {Office: "HEAD TELLER"}, {Office: "CHAIR"}},
	}
}

// englishBallots returns one printed page of ballot papers.
func englishBallots() paper.Document {
	t := paper.Table{
		Tall:    3,
		Columns: []paper.Column{{Title: "Candidate", Width: 9}, {Title: "For", Width: 3}, {Title: "Against", Width: 3}},
	}
	t.Rows = [][]string{{"Amelia Hart", "", ""}, {"Ben Okafor", "", ""}}
	title := paper.Paragraph{Runs: []paper.Run{{Text: "BALLOT PAPER", Bold: true}}, Center: true}
	return paper.Document{
		Lang: lang.English, File: "ballot-paper", Name: "Ballot paper", Unpaged: true,
		Body: []paper.Block{paper.Sheet{Across: 2, Down: 2, Paper: []paper.Block{title, t}}},
	}
}

// englishMeeting returns the finished English demo meeting, with the
// conventions of country.
func englishMeeting(country meeting.Language) *meeting.Meeting {
	m := must(meeting.Fold(must(demo.Conference(lang.English).Finished())))
	m.Info.Locale.Language = country
	return m
}

// englishDocuments returns the English samples and the documents of the English
// demo, on both A4 and Letter paper. It includes the American demo only with
// -long.
var englishDocuments = sync.OnceValue(func() []paper.Document {
	var documents []paper.Document
	for _, country := range []meeting.Language{meeting.Britain, meeting.America} {
		for _, d := range []paper.Document{clubMinutes(), boardLetter(), englishScores(), englishBallots()} {
			d.Letter = country == meeting.America
			documents = append(documents, d)
		}
		if country == meeting.America && !*fixture.Long {
			continue
		}
		m := englishMeeting(country)
		for _, k := range paper.Kinds() {
			built := k.Build(m)
			documents = append(documents, built[:min(2, len(built))]...) // further extracts look alike
		}
	}
	return slices.Clip(documents)
})

func TestEnglishDocuments_UseA4OrLetter(t *testing.T) {
	t.Parallel()
	for _, d := range englishDocuments() {
		width, height, name := 210.0, 297.0, "A4"
		if d.Letter {
			width, height, name = 215.9, 279.4, "Letter"
		}
		orientation := " portrait"
		if d.Landscape {
			width, height, orientation = height, width, " landscape"
		}
		section := parseDOCXPart(t, d, "word/document.xml").findFirst("sectPr")
		size, margins := section.findFirst("pgSz"), section.findFirst("pgMar")
		checkRange(t, d.File+".docx: width, mm", millimetreAttr(t, size, "w"), width-.05, width+.05)
		checkRange(t, d.File+".docx: height, mm", millimetreAttr(t, size, "h"), height-.05, height+.05)
		if !isBallotSheetOrNamePlate(d) {
			for _, side := range []string{"top", "right", "bottom", "left"} {
				checkRange(t, d.File+".docx: margin, mm", millimetreAttr(t, margins, side), 24.95, 25.05)
			}
		}
		box := fmt.Sprintf("/MediaBox [0 0 %.2f %.2f]", mmToPoints(width), mmToPoints(height))
		if file := uncompressedPDF(t, d); !bytes.Contains(file, []byte(box)) {
			t.Errorf("%s.pdf has no %s", d.File, box)
		}
		if !strings.Contains(renderHTML(t, d), "@page { size: "+name+orientation) {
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
		d.File + " as text": Text(d), d.File + ".pdf, its text": extractPDFText(uncompressedPDF(t, d)),
	}
	for _, f := range formats {
		for _, file := range f.files(d, Office{}) {
			var b bytes.Buffer
			if err := file.render(&b); err != nil {
				t.Fatal(err)
			}
			parts, err := unzip(b.Bytes())
			if err != nil { // not an archive
				contents[file.name] = b.String()
			}
			for _, p := range parts {
				contents[file.name+", "+p.name] = string(p.data)
			}
		}
	}
	return contents
}

func TestEnglishFiles_DeclareLanguageAndHaveNoVietnamese(t *testing.T) {
	t.Parallel()
	for _, d := range englishDocuments() {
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
			for _, s := range vietnamese.customStyles {
				if strings.Contains(content, `"`+s.name+`"`) {
					t.Errorf("%s has a style called %s", name, s.name)
				}
			}
			if strings.Contains(content, "vi-VN") || strings.Contains(content, vietnamese.frameStyleName) {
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

func TestOfficeMeeting_UsesEnglishFileNames(t *testing.T) {
	t.Parallel()
	m, dir := englishMeeting(meeting.Britain), t.TempDir()
	m.Info.Title = "Annual General Meeting 2020"
	write := func() []string {
		t.Helper()
		paths, _, err := (Office{}).Meeting(m, dir, []string{"minutes"}, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		for i, p := range paths {
			paths[i] = filepath.Base(p)
			if !strings.HasPrefix(filepath.Base(filepath.Dir(p)), "annual-general-meeting-2020-") {
				t.Errorf("%s is in the wrong folder", p)
			}
		}
		return paths
	}
	want := []string{"minutes.docx", "minutes.md", "minutes.pdf", "minutes.html", "thuky-data.json"}
	if got := write(); !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
	path := filepath.Join(dir, MeetingFolder(m), "minutes.md")
	if err := os.WriteFile(path, []byte("Edited by the secretary."), 0o600); err != nil {
		t.Fatal(err)
	}
	if got := write(); !slices.Contains(got, "minutes-edited.md") {
		t.Errorf("minutes-edited.md is not among %q", got)
	}
	m.Info.Title = "…"
	if got := MeetingFolder(m); !strings.HasPrefix(got, "meeting-2020-") {
		t.Errorf("the folder of an untitled meeting is %s", got)
	}
}

func TestParseNumber_EnglishSeparators(t *testing.T) {
	t.Parallel()
	for s, want := range map[string]float64{
		"1,000": 1000, "982.5": 982.5, "-2.5": -2.5, "88.89%": .8889, "1,234.5": 1234.5,
	} {
		if f, ok := british.parseNumber(s); !ok || f.value() != want {
			t.Errorf("%q is %v, %v", s, f, ok)
		}
	}
	if f, ok := british.parseNumber("1.000,5"); ok {
		t.Errorf("a Vietnamese number is %v", f)
	}
	var b bytes.Buffer
	err := CSV(&b, englishScores().Body[0].(paper.Table))
	if err != nil || !strings.Contains(b.String(), `,"1,000",982.5,975,10,-2.5,`) {
		t.Errorf("%v: %s", err, b.String())
	}
}
