package tui_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"html"
	"io"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/story"
)

// marker is a word that identifies the random text in a record or a document.
const marker = "Zq7x"

// randomText returns text with signs, several scripts and spaces at its ends.
// It contains marker once.
func randomText(random *rand.Rand, language lang.Lang) string {
	starts := []string{"", " ", "-£120.50 ", "+£300 ", "–3% ", "#3 ", ">50% ", "*a* ", "=1+1 ", "(x) ", "\u00a0"}
	words := []string{
		"100%", "%s", "%d%", "a(s)", "{members}", "{giờ}", "member", "meeting", "paper", "đơn vị", "Hội nghị",
		"<b>&amp;", "\\n", "[a](b)", "_x_", "`y`", "Việt", "Vie\u0302\u0323t", "Ελένη", "Борис", "王小明",
		"สมชาย", "مريم", "₹500", "✓", "★", "e\u2011mail", "1.", "a)", "-", "+", "•", "2*3*4", "colour",
	}
	if language == lang.English {
		words = append(words, "Guðrún", "Xiǎomíng")
	}
	ends := []string{"", " ", " 5%", " -1", " (b)", " C++", "  "}
	pick := func(from []string) string { return from[random.IntN(len(from))] }
	return pick(starts) + marker + " " + pick(words) + " " + pick(words) + " " + pick(words) + " End" + pick(ends)
}

// A formPath leads to a form: the index of a command in the palette, and of a
// row in the picker that the command may open.
type formPath struct{ command, row int }

// open follows the path and returns the form, or nil if it leads to none. It
// also reports whether the command opened a picker.
func (p formPath) open(s *story.Story) (form *dialog.Form, picker bool) {
	choose := func(index int) {
		s.Program.Press(slices.Repeat([]string{"down"}, index)...)
		s.Press("enter")
	}
	s.Press("f2")
	palette := s.App.TopDialog()
	choose(p.command)
	_, picker = s.App.TopDialog().(*dialog.Pick)
	picker = picker && s.App.TopDialog() != palette
	if picker {
		choose(p.row)
	}
	form, _ = s.App.TopDialog().(*dialog.Form)
	return form, picker
}

// A fieldPath leads to a text field: a form, and the presses of Tab within it.
type fieldPath struct {
	formPath
	tabs  int
	label string
	prose bool // the field takes several lines of running text
}

// findFields returns the text fields that the palette leads to in the meeting
// that start opens. It skips those in seen, and adds the others to it.
func findFields(start func() *story.Story, seen map[string]bool) (paths []fieldPath) {
	const commands, rows = 100, 3 // the palette has fewer commands
	for command := range commands {
		for row, picker := 0, true; picker && row < rows; row++ {
			var form *dialog.Form
			path, s := formPath{command, row}, start()
			form, picker = path.open(s)
			if form == nil {
				continue
			}
			fields := visibleFields(s, form)
			for tabs, field := range fields {
				label := fmt.Sprintf("%s (%d of %d)", field.Label[lang.English], tabs+1, len(fields))
				if id := label + field.Hint + fields[0].Label[lang.English]; field.Choices == nil && !seen[id] {
					seen[id] = true
					paths = append(paths, fieldPath{path, tabs, label, field.Lines > 1 && !field.Tabular})
				}
			}
		}
	}
	return paths
}

// visibleFields returns the fields of form in the order that Tab visits them,
// and leaves the focus where it was.
func visibleFields(s *story.Story, form *dialog.Form) (fields []dialog.Field) {
	start, _ := form.Focused()
	for at := -1; at != start; at, _ = form.Focused() {
		_, field := form.Focused()
		fields = append(fields, field)
		s.Press("tab")
	}
	return fields
}

// saveForm saves form, filling in any other field that it insists on. It reports
// false if the form still refuses.
func saveForm(s *story.Story, form *dialog.Form, target int) bool {
	filled := map[int]bool{target: true}
	for range 6 {
		s.Press("ctrl+s")
		if _, asks := s.App.TopDialog().(*dialog.Confirm); asks {
			s.Press("enter")
		}
		if s.App.TopDialog() != form {
			return true
		}
		if at, field := form.Focused(); !filled[at] && field.Value == "" {
			filled[at] = true
			s.Type("Filler")
		}
	}
	return false
}

// storedText returns the payloads of the last events as readable text.
func storedText(steps []meeting.Step) string {
	var stored strings.Builder
	for _, step := range steps {
		fmt.Fprintf(&stored, "%#v\n", step.Body)
	}
	return strings.NewReplacer(`\\`, `\`, `\u2011`, "\u2011").Replace(stored.String())
}

var (
	blockEnd       = regexp.MustCompile(`</(w:p|p|td|th|li|h\d)>|<w:br/>|<br>`)
	markupTag      = regexp.MustCompile(`<[^>]*>`)
	markdownEscape = regexp.MustCompile(`\\([[:punct:]])`)
)

// renderedText returns the text of d in each format that keeps every character.
// The tests of package export compare the PDF with the document.
func renderedText(t *testing.T, d paper.Document) map[string]string {
	t.Helper()
	render := func(write func(io.Writer, paper.Document) error) []byte {
		var file bytes.Buffer
		if err := write(&file, d); err != nil {
			t.Fatal(err)
		}
		return file.Bytes()
	}
	plain := func(markup []byte) string {
		return html.UnescapeString(string(markupTag.ReplaceAll(blockEnd.ReplaceAll(markup, []byte(" ")), nil)))
	}
	docx := render(export.DOCX)
	archive, err := zip.NewReader(bytes.NewReader(docx), int64(len(docx)))
	if err != nil {
		t.Fatal(err)
	}
	part, err := archive.Open("word/document.xml")
	if err != nil {
		t.Fatal(err)
	}
	body, err := io.ReadAll(part)
	if err != nil {
		t.Fatal(err)
	}
	markdown := strings.ReplaceAll(string(render(export.Markdown)), "\\\n", " ")
	markdown = strings.NewReplacer(`\*`, `\*`, `\\`, `\\`, "*", "", "<br>", " ").Replace(markdown)
	return map[string]string{
		"docx": plain(body), "html": plain(render(export.HTML)), "md": markdownEscape.ReplaceAllString(markdown, "$1"),
	}
}

// checkDocuments checks that every mention of marker in the documents of m is
// the whole of want. Case is ignored, because headings are printed in capitals.
func checkDocuments(t *testing.T, m *meeting.Meeting, field, want string) {
	t.Helper()
	fold := func(s string) string { return strings.ToUpper(name.Normalize(s)) }
	for _, kind := range paper.Kinds() {
		for _, d := range kind.Build(m) {
			content := fmt.Sprint(d.Letterhead, d.Heading, d.Subject, d.Notice, d.Body, d.Signatures, d.Receivers)
			if !strings.Contains(fold(content), fold(marker)) {
				continue
			}
			for format, text := range renderedText(t, d) {
				text = fold(text)
				at := strings.Index(text, fold(marker))
				if at < 0 || strings.Count(text, fold(want)) != strings.Count(text, fold(marker)) {
					t.Errorf("%s: %s.%s changes %q: %q", field, d.File, format, want,
						text[max(0, at-40):min(len(text), at+120)])
				}
			}
		}
	}
}

// TestForms_StoreAndPrintWhatWasTyped enters random text in every text field
// that the command palette leads to. The form must refuse the text and stay
// open, or the record and every document that prints it must have it whole.
func TestForms_StoreAndPrintWhatWasTyped(t *testing.T) {
	counted := story.Counting(5, 5, 3, "aa-", "a-a")
	states := map[string][]meeting.Body{
		"planned":    story.WithScores(story.Created(5)),
		"nominating": append(story.SpeakersQueued(), story.Nominated(5, 5, 3)[3:5]...),
		"counting":   counted,
		"closed": append(story.Begun(5, 5), meeting.DecisionMade{ID: "d1", Text: "Agreed"},
			meeting.Closed{Draft: true}),
		"signed": append(story.Begun(5, 5), meeting.Closed{}),
	}
	for _, language := range []lang.Lang{lang.Vietnamese, lang.English} {
		t.Run(language.String(), func(t *testing.T) {
			t.Parallel()
			random, tried, stored := rand.New(rand.NewPCG(1, uint64(language))), map[string]bool{}, 0
			for _, state := range []string{"nominating", "counting", "planned", "closed", "signed"} {
				bodies := states[state]
				if language == lang.English {
					bodies = story.InEnglish(t, bodies)
				}
				start := func() *story.Story { return story.OpenIn(t, language, bodies) }
				for _, path := range findFields(start, tried) {
					for range story.Repeats(1, 20) {
						if enterRandomText(t, start(), path, randomText(random, language), random.IntN(2) == 0) {
							stored++
						}
					}
				}
			}
			t.Logf("%d fields, %d texts stored", len(tried), stored)
			if stored < len(tried)/2 {
				t.Errorf("only %d texts were stored for %d fields", stored, len(tried))
			}
		})
	}
}

// enterRandomText types or pastes text into one field of a form, saves the form
// and checks the result. It reports whether the text was stored.
func enterRandomText(t *testing.T, s *story.Story, path fieldPath, text string, paste bool) bool {
	t.Helper()
	form, _ := path.open(s)
	before, label := len(s.M().Trail()), path.label
	s.Press(slices.Repeat([]string{"tab"}, path.tabs)...)
	target, _ := form.Focused()
	s.Press("ctrl+u")
	if path.prose { // the text is then a line of a list
		markers := []string{"", "- ", "+ ", "• ", "7. ", "b) "}
		listMarker := markers[len(text)%len(markers)]
		s.Paste("First line:\n" + listMarker)
		text = strings.Replace(text, "*a* ", "*a ", 1) // in text of several lines, a pair means italics
	}
	if paste {
		s.Paste(text)
	} else {
		s.Type(text)
	}
	if !saveForm(s, form, target) {
		s.Assert(form.Failed(), "%s: the form refuses %q without a reason", label, text)
		return false
	}
	m, want := s.M(), name.Normalize(text)
	if len(m.Trail()) == before { // the form changes a setting, or leads to another step
		return false
	}
	if stored := storedText(m.Trail()[before:]); !strings.Contains(stored, want) {
		t.Errorf("%s: %q was stored as %s", label, want, stored)
	}
	checkDocuments(t, m, label, want)
	return true
}
