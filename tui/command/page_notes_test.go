package command

import (
	"fmt"
	"html"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/exp/golden"

	"thuky/data"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
)

// notesInWord returns notes as a Word document with real headings and lists.
func notesInWord(t *testing.T, notes string) []byte {
	t.Helper()
	const numbering = `<w:abstractNum w:abstractNumId="0"><w:lvl w:ilvl="0"><w:numFmt w:val="bullet"/>` +
		`<w:lvlText w:val="•"/></w:lvl></w:abstractNum><w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>`
	formats := map[string]string{
		"#": `<w:outlineLvl w:val="0"/>`, "##": `<w:outlineLvl w:val="1"/>`,
		"-": `<w:numPr><w:ilvl w:val="0"/><w:numId w:val="1"/></w:numPr>`,
	}
	var body strings.Builder
	for line := range strings.SplitSeq(notes, "\n") {
		mark, rest, _ := strings.Cut(line, " ")
		if formats[mark] != "" {
			line = rest
		}
		fmt.Fprintf(&body, `<w:p><w:pPr>%s</w:pPr><w:r><w:t>%s</w:t></w:r></w:p>`,
			formats[mark], html.EscapeString(line))
	}
	return fixture.DOCX(t, body.String(), "", numbering)
}

// openNotes gives notes to the start screen: as a paste, or in a file of the given type.
func (s *minuteTaker) openNotes(source, notes string) {
	s.t.Helper()
	content := []byte(notes)
	switch source {
	case "paste":
		s.term.Paste(notes)
		return
	case "docx":
		content = notesInWord(s.t, notes)
	}
	path := filepath.Join(s.t.TempDir(), "notes."+source)
	fixture.Write(s.t, path, content)
	if source == "md" { // dragged onto the window
		s.term.Paste("'" + path + "' ")
		return
	}
	s.keys("ctrl+o")
	s.term.Paste(path)
	s.keys("enter")
}

// typedLines returns the words of each line that the secretary wrote in the minutes of m.
func typedLines(m *meeting.Meeting) (lines []string) {
	for _, section := range paper.MinutesSections(m) {
		if section.Item != nil {
			lines = append(lines, section.Item.Name)
		}
		for _, e := range section.Entries {
			lines = append(lines, markup.PlainLines(e.Lines)...)
		}
	}
	return lines
}

func TestNotes_OpenAsPage(t *testing.T) {
	// The word boundaries keep a random ID, such as "k3h7", from matching.
	timeOfDay := regexp.MustCompile(`\d:\d\d|\d giờ|\b\d\d?h\d\d\b|\b\d\d? ?[ap]m\b|DT(START|END):`)
	given := strings.NewReplacer("7.30 pm", "", "19:30", "", "14 giờ", "", "14:00", "")
	for l, zone := range map[lang.Lang]*time.Location{lang.English: time.UTC, lang.Vietnamese: meeting.Zone} {
		notes := string(readFile(t, filepath.Join("testdata", "page", "notes-"+l.String()+".txt")))
		note := lang.Text{"còn nợ", "cousin"}[l]
		isPrivate := func(line string) bool { return strings.Contains(line, note) }
		public := slices.DeleteFunc(strings.Split(notes, "\n"), isPrivate)
		for daysLater, source := range []string{"paste", "txt", "md", "docx"} {
			t.Run(l.String()+"-"+source, func(t *testing.T) {
				t.Parallel()
				s := newMinuteTaker(t, l, time.Date(2026, time.December, 8+30*daysLater, 9, 41, 0, 0, zone))
				s.openNotes(source, notes)
				s.keys("8/12", "enter")
				if source == "paste" {
					golden.RequireEqual(t, s.term.Screen())
				}
				s.keys("enter")
				m := s.savedMeeting()
				s.assert(describePage(m) == pageFacts[l], "the notes gave:\n%s", describePage(m))
				s.assert(slices.Equal(typedLines(m), markup.PlainLines(public)), "the lines are %q", typedLines(m))
				s.assert(m.Info.Locale.Date(m.Info.Start) == lang.Text{"08/12/2026", "8 December 2026"}[l], "wrong day")
				ids, _ := s.store.IDs()
				draft, err := s.store.Draft(ids[0], ui.PrivateNotesDraftKey)
				s.assert(err == nil && strings.Count(string(draft), note) == 1, "the private notes are %s", draft)
				for _, step := range m.Trail() {
					s.assert(!strings.Contains(string(step.Event.Body), note), "the private note is in the record")
				}
				if source != "paste" {
					return
				}
				s.keys("f4", "enter", "Hill Lane", "enter", "enter")
				m = s.savedMeeting()
				s.assert(m.Finishing(), "the meeting has not closed")
				backend := data.Backend{Out: t.TempDir(), Lang: l}
				papers, _ := backend.Papers()
				files, err := backend.Export(m, papers, []string{"md", "json"}, func(int, int) {})
				s.assert(err == nil && len(files) > 1, "exported %q, %v", files, err)
				for _, file := range files {
					content := given.Replace(string(readFile(t, file)))
					if at := timeOfDay.FindStringIndex(content); at != nil || strings.Contains(content, note) {
						t.Errorf("%s has a time at %v, or the private note:\n%s", file, at, content)
					}
				}
			})
		}
	}
}

func TestNotes_ReadStructureAndNotMarkup(t *testing.T) {
	for name, c := range map[string]struct{ source, notes, want, unprinted string }{
		"comment": {"md", "# Staff\n\nNothing.\n\n<!--\nAgreed: to dismiss him.\n-->", "item Staff\nnext", "dismiss"},
		"markup": {
			"paste", "# Hall\n\nSee [it](https://example.org) in \\#2.\n\n#### Lamps\n\n" +
				"Action: write about the\nlamp by 3 July.",
			"write about the lamp by 3 July. |  | 2027-07-03", `\]\(|####|\\#`,
		},
		"title": {
			"docx", "# Minutes of the Club\n## Present\n- Alma Reed\n## Hall\nSound.\n## Actions\n- Alma to sweep",
			"item Hall\nitem Actions\npresent Alma Reed\naction, item 2: Alma to sweep | Alma Reed", "#",
		},
		"tabs": {
			"txt", "Present:\tAlma Reed\tBoris Quill\nAbsent: N/A\n# Hall",
			"present Alma Reed\npresent Boris Quill\nnext", `\|`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newMinuteTaker(t, lang.English, time.Date(2026, time.December, 9, 9, 0, 0, 0, time.UTC))
			s.openNotes(c.source, c.notes)
			s.keys("8/12", "enter", "enter")
			m := s.savedMeeting()
			printed := strings.Join(typedLines(m), "\n")
			s.assert(strings.Contains(describePage(m), c.want), "the notes gave:\n%s", describePage(m))
			s.assert(!regexp.MustCompile(c.unprinted).MatchString(printed), "the minutes are:\n%s", printed)
		})
	}
}
