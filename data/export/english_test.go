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

// clubMinutes are the minutes of a British club: its parent body, lists, a count of votes, two signatures and copies.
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
			paper.Dash("Members: 12 in all; present 10; apologies 2 (Henry Moss and Joan Lee); absent without apologies 0. The quorum is at least 1/3: 4 of 12. There was a quorum throughout;"),
			paper.Dash("In attendance: Councillor Ruth Adeyemi."),
			paper.Heading{Level: 1, Text: "Proceedings:"},
			paper.Heading{Level: 2, Text: "1. Minutes of the previous meeting"},
			paper.Text("The minutes of 4 March 2025 were approved as a correct record and signed by the Chair."),
			paper.Heading{Level: 2, Text: "2. Accounts"},
			paper.Text("RESOLVED: That the accounts for 2025 be approved. Proposed by Amelia Hart, seconded by Ben Okafor. Carried, 9 for, none against, 1 abstaining."),
			paper.Heading{Level: 2, Text: "3. Elections"},
			paper.Heading{Level: 3, Text: "a) Committee"},
			paper.Text("Seven candidates stood for five seats. The vote was by secret ballot. Papers issued 10; returned 10; valid 9; invalid 1."),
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

// boardLetter is a letter of an American board, on Letter paper.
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
			paper.Text("On the votes taken on March 10, 2026, the Board proposes the Community Service Award for three members, whose work over the past year has kept the library open in the evenings and at weekends."),
			paper.Dash("Amelia Hart;"), paper.Dash("Ben Okafor;"), paper.Dash("Clara Whitfield."),
		},
		Signatures: []paper.Signature{{Office: "PRESIDENT", Name: "Daniel Price"}},
		Receivers:  []string{"The Council of Associations", "File"},
	}
}

// englishScores is a wide table on a page that lies.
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

// englishBallots is a sheet of papers to be cut apart.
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

// conference is the one of the demo in English, finished, with the habits of a country.
func conference(country meeting.Language) *meeting.Meeting {
	m := must(meeting.Fold(must(demo.Conference(lang.English).Finished())))
	m.Info.Locale.Language = country
	return m
}

// english are papers in English: the samples, and all those of a conference, on the paper of either country; the American
// conference only with -long.
var english = sync.OnceValue(func() []paper.Document {
	var all []paper.Document
	for _, country := range []meeting.Language{meeting.Britain, meeting.America} {
		for _, d := range []paper.Document{clubMinutes(), boardLetter(), englishScores(), englishBallots()} {
			d.Letter = country == meeting.America
			all = append(all, d)
		}
		if country == meeting.America && !*fixture.Long {
			continue
		}
		m := conference(country)
		for _, k := range paper.Kinds() {
			of := k.Build(m)
			all = append(all, of[:min(2, len(of))]...) // of an extract for each decision the others are alike
		}
	}
	return slices.Clip(all)
})

func TestAnEnglishPaperIsOnA4OrLetter(t *testing.T) {
	t.Parallel()
	for _, d := range english() {
		width, height, name := 210.0, 297.0, "A4"
		if d.Letter {
			width, height, name = 215.9, 279.4, "Letter"
		}
		lies := " portrait"
		if d.Landscape {
			width, height, lies = height, width, " landscape"
		}
		section := tree(t, d, "word/document.xml").first("sectPr")
		within(t, d.File+".docx: width, mm", millimetres(t, section.first("pgSz"), "w"), width-.05, width+.05)
		within(t, d.File+".docx: height, mm", millimetres(t, section.first("pgSz"), "h"), height-.05, height+.05)
		if !edged(d) {
			for _, side := range []string{"top", "right", "bottom", "left"} {
				within(t, d.File+".docx: margin, mm", millimetres(t, section.first("pgMar"), side), 24.95, 25.05)
			}
		}
		box := fmt.Sprintf("/MediaBox [0 0 %.2f %.2f]", points(width), points(height))
		if file := sheets(t, d); !bytes.Contains(file, []byte(box)) {
			t.Errorf("%s.pdf has no %s", d.File, box)
		}
		if !strings.Contains(hypertextOf(t, d), "@page { size: "+name+lies) {
			t.Errorf("%s.html is not for %s%s", d.File, name, lies)
		}
	}
}

// vietnameseLetter is one with a mark that English has in no word, not even in one from French.
var vietnameseLetter = regexp.MustCompile(`[ĂăĐđĨĩŨũƠơƯưẠ-ỹ]`)

// persons are the three whom the report of the conference names.
var persons = strings.NewReplacer("Bạch Quốc An", "", "Phan Anh Tuấn", "", "Phan Chí Hiếu", "")

// filesOf are all files of a Document, by their names, and the parts of those that are archives.
func filesOf(t *testing.T, d paper.Document) map[string]string {
	t.Helper()
	all := map[string]string{d.File + " as text": Text(d), d.File + ".pdf, its text": said(sheets(t, d))}
	for _, f := range formats {
		for _, file := range f.files(d, Office{}) {
			var b bytes.Buffer
			if err := file.render(&b); err != nil {
				t.Fatal(err)
			}
			parts, err := unpacked(b.Bytes())
			if err != nil { // it is one file
				all[file.name] = b.String()
			}
			for _, p := range parts {
				all[file.name+", "+p.name] = string(p.data)
			}
		}
	}
	return all
}

func TestAnEnglishFileHasNoVietnameseAndSaysItsLanguage(t *testing.T) {
	t.Parallel()
	for _, d := range english() {
		language := "en-GB"
		if d.Letter {
			language = "en-US"
		}
		all := filesOf(t, d)
		for name, content := range all {
			if strings.HasSuffix(name, ".pdf") {
				continue // packed: its text is looked at by itself
			}
			words := name + ": " + persons.Replace(content)
			if at := vietnameseLetter.FindStringIndex(words); at != nil {
				t.Errorf("%s says …%.60q", name, words[max(0, at[0]-30):])
			}
			for _, s := range vietnamese.own {
				if strings.Contains(content, `"`+s.name+`"`) {
					t.Errorf("%s has a style called %s", name, s.name)
				}
			}
			if strings.Contains(content, "vi-VN") || strings.Contains(content, vietnamese.frame) {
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
			if content, written := all[d.File+name]; written && !strings.Contains(content, mark) {
				t.Errorf("%s%s has no %s", d.File, name, mark)
			}
		}
	}
}

func TestAnEnglishMeetingHasEnglishNamesOfFiles(t *testing.T) {
	t.Parallel()
	m, dir := conference(meeting.Britain), t.TempDir()
	m.Info.Title = "Annual General Meeting 2020"
	write := func() []string {
		t.Helper()
		paths, _, err := (Office{}).Meeting(m, dir, []string{"minutes"}, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		for i, p := range paths {
			if paths[i] = filepath.Base(p); !strings.HasPrefix(filepath.Base(filepath.Dir(p)), "annual-general-meeting-2020-") {
				t.Errorf("it lies at %s", p)
			}
		}
		return paths
	}
	if got := write(); !slices.Equal(got, []string{"minutes.docx", "minutes.md", "minutes.pdf", "minutes.html", "thuky-data.json"}) {
		t.Errorf("%q", got)
	}
	if err := os.WriteFile(filepath.Join(dir, MeetingFolder(m), "minutes.md"), []byte("As the secretary has it."), 0o600); err != nil {
		t.Fatal(err)
	}
	if got := write(); !slices.Contains(got, "minutes-edited.md") {
		t.Errorf("an edited paper is kept as one of %q", got)
	}
	m.Info.Title = "…"
	if got := MeetingFolder(m); !strings.HasPrefix(got, "meeting-2020-") {
		t.Errorf("without a title it lies in %s", got)
	}
}

func TestAnEnglishWorkbookHoldsItsNumbers(t *testing.T) {
	t.Parallel()
	for s, want := range map[string]float64{"1,000": 1000, "982.5": 982.5, "-2.5": -2.5, "88.89%": .8889, "1,234.5": 1234.5} {
		if f, ok := british.figure(s); !ok || f.value() != want {
			t.Errorf("%q is %v, %v", s, f, ok)
		}
	}
	if f, ok := british.figure("1.000,5"); ok {
		t.Errorf("a Vietnamese number is %v", f)
	}
	var b bytes.Buffer
	if err := CSV(&b, englishScores().Body[0].(paper.Table)); err != nil || !strings.Contains(b.String(), `,"1,000",982.5,975,10,-2.5,`) {
		t.Errorf("%v: %s", err, b.String())
	}
}
