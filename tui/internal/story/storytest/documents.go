package storytest

import (
	"bytes"
	"fmt"
	"html"
	"io"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"golang.org/x/text/unicode/norm"

	"thuky/data/docxtest"
	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// MinutesAsMarkdown returns the text of the minutes of m.
func MinutesAsMarkdown(t *testing.T, m *meeting.Meeting) string {
	t.Helper()
	return Normalise(MarkdownText(t, paper.Minutes(m)))
}

// WantEntries fails the test unless the recorded minutes have these entries after
// the heading and the times of section. Typed text is given by its lines, and any other entry by
// the type in its key, such as "[vote]".
func WantEntries(s *story.Story, section meeting.SectionID, want ...string) {
	s.T.Helper()
	var got []string
	for _, in := range paper.MinutesSections(s.M()) {
		for _, e := range in.Entries {
			kind, _, _ := strings.Cut(string(e.Key), "/")
			switch {
			case in.ID != section || e.Kind == minutes.HeadingEntry || kind == "times":
			case e.Kind == minutes.TextEntry:
				got = append(got, e.Lines...)
			default:
				got = append(got, "["+kind+"]")
			}
		}
	}
	s.Assert(slices.Equal(got, want), "%s has\n%q, want\n%q", section, got, want)
}

// PrintedMinutes returns the content of the public minutes.
func PrintedMinutes(s *story.Story) string { return fmt.Sprint(paper.Minutes(s.M()).Body) }

// CheckNoMatch reports each line of content that matches forbidden. It ignores
// the label that lists all types of group, and the demo's title.
func CheckNoMatch(t *testing.T, forbidden *regexp.Regexp, where, content string) {
	t.Helper()
	for line := range strings.SplitSeq(ansi.Strip(content), "\n") {
		for _, named := range []lang.Text{text.NewEmulationGroup, text.HomeDemo.Label} {
			line = strings.ReplaceAll(line, named[lang.Vietnamese], "")
		}
		line = strings.TrimSpace(line) // most of a large frame is blank
		if forbidden.MatchString(line) {
			t.Errorf("%s: %s", where, line)
		}
	}
}

// ConferencePattern matches words for a conference of organisations and their
// representatives.
var ConferencePattern = regexp.MustCompile(`(?i)đơn vị|cụm|đại diện|hội nghị|trưởng, phó`)

var (
	blockEnd       = regexp.MustCompile(`^(/(p|td|th|li|h\d)|br)$`)
	markdownEscape = regexp.MustCompile(`\\([[:punct:]])`)
)

// withoutTags returns the text of an HTML file, with a space at the end
// of each block.
func withoutTags(markup []byte) string {
	var plain strings.Builder
	for rest := string(markup); rest != ""; {
		var text, tag string
		text, rest, _ = strings.Cut(rest, "<")
		tag, rest, _ = strings.Cut(rest, ">")
		plain.WriteString(text)
		if blockEnd.MatchString(tag) {
			plain.WriteByte(' ')
		}
	}
	return html.UnescapeString(plain.String())
}

// RenderedText returns the text of d in each format that keeps every character.
func RenderedText(t *testing.T, d paper.Document) map[string]string {
	t.Helper()
	return map[string]string{
		"docx": docxtest.Text(t, fileBytes(t, export.DOCX, d)),
		"html": withoutTags(fileBytes(t, export.HTML, d)),
		"md":   MarkdownText(t, d),
	}
}

// MarkdownText returns d as Markdown, without emphasis or escapes.
func MarkdownText(t *testing.T, d paper.Document) string {
	t.Helper()
	markdown := strings.ReplaceAll(string(fileBytes(t, export.Markdown, d)), "\\\n", " ")
	markdown = strings.NewReplacer(`\*`, `\*`, `\\`, `\\`, "*", "", "<br>", " ").Replace(markdown)
	return markdownEscape.ReplaceAllString(markdown, "$1")
}

func fileBytes(t *testing.T, write func(io.Writer, paper.Document) error, d paper.Document) []byte {
	t.Helper()
	var file bytes.Buffer
	if err := write(&file, d); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

// Normalise returns s in NFC with single spaces. It does not use package name,
// so that the tests notice any other change that the program makes.
func Normalise(s string) string { return norm.NFC.String(strings.Join(strings.Fields(s), " ")) }

// CheckMinutesByLanguage runs a subtest for each language in want. Each opens a
// board of six, calls steps, and checks that the minutes contain that
// language's sentences.
func CheckMinutesByLanguage(t *testing.T, steps func(*story.Story), want map[meeting.Language][]string) {
	t.Helper()
	for l, sentences := range want {
		t.Run(string(l), func(t *testing.T) {
			s := OpenBoardOfSix(t, l)
			steps(s)
			s.WantMinutes(sentences...)
		})
	}
}

// WantPrintedUnder fails the test unless the minutes print the entry key under the
// item with the given number.
func WantPrintedUnder(s *story.Story, key meeting.EntryKey, item int) {
	s.T.Helper()
	section, entry := minutes.FindEntry(paper.MinutesSections(s.M()), key)
	s.Assert(entry != nil && entry.Printed != nil, "the minutes do not print %s", key)
	s.Assert(section.ID.AgendaItemID() == story.ItemID(item), "%s is in the section %s", key, section.ID)
}

// WantNotInMinutes fails the test if the minutes contain any of words.
func WantNotInMinutes(s *story.Story, words ...string) {
	s.T.Helper()
	for _, word := range words {
		s.Assert(!strings.Contains(s.MinutesText(), word), "the minutes have %q:\n%s", word, s.MinutesText())
	}
}

// WantOnceInDocument fails the test unless there is exactly one document, and
// it contains each of texts exactly once.
func WantOnceInDocument(t *testing.T, documents []paper.Document, texts ...string) {
	t.Helper()
	if len(documents) != 1 {
		t.Fatalf("got %d documents, want 1", len(documents))
	}
	body := documents[0].Body
	if sheet, ok := body[0].(document.Sheet); ok {
		body = sheet.Paper
	}
	content := fmt.Sprint(body)
	for _, want := range texts {
		if n := strings.Count(content, want); n != 1 {
			t.Errorf("%q appears %d times in\n%s", want, n, content)
		}
	}
}

// WantDocument checks that the only document in the list contains the texts. Any
// run of spaces counts as one.
func WantDocument(t *testing.T, documents []paper.Document, texts ...string) {
	t.Helper()
	WantInDocument(t, documents[0], texts...)
}

// WantInBothMinutes fails unless the concise minutes and the full record both contain each
// of the given texts.
func WantInBothMinutes(s *story.Story, texts ...string) {
	s.T.Helper()
	for _, document := range []paper.Document{paper.Minutes(s.M()), paper.KindNamed("full-record").Build(s.M())[0]} {
		minutes := strings.Join(strings.Fields(export.Text(document)), " ")
		for _, want := range texts {
			s.Assert(strings.Contains(minutes, want), "the minutes lack %q:\n%s", want, minutes)
		}
	}
}

// WantInDocument checks that the text of a document contains each of the given texts. Any
// run of spaces counts as one.
func WantInDocument(t *testing.T, d paper.Document, texts ...string) {
	t.Helper()
	var out strings.Builder
	if err := export.Markdown(&out, d); err != nil {
		t.Fatal(err)
	}
	got := strings.Join(strings.Fields(out.String()), " ")
	for _, want := range texts {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
}

// PDFText returns the text that pdftotext reads from the PDF of d, without joiners
// and white space, because a line may break within a word. It returns false if
// pdftotext is not installed.
func PDFText(t *testing.T, d paper.Document) (string, bool) {
	t.Helper()
	if _, err := exec.LookPath("pdftotext"); err != nil {
		t.Log("PDF not read: pdftotext is not on the PATH (Debian: poppler-utils)")
		return "", false
	}
	d.Unpaged = true // a page number could interrupt the text
	var file bytes.Buffer
	if err := export.PDF(&file, d); err != nil {
		t.Fatal(err)
	}
	command := exec.CommandContext(t.Context(), "pdftotext", "-raw", "-", "-")
	command.Stdin = &file
	text, err := command.Output()
	if err != nil {
		t.Fatal(err)
	}
	return strings.NewReplacer(" ", "", "\u200c", "", "\u200d", "").Replace(Normalise(string(text))), true
}
