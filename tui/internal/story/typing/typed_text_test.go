package typing_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/parse/line"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// marker is a word that identifies the random text in a record or a document.
const marker = "Zq7x"

// randomText returns text with signs, several scripts and spaces at its ends.
// It contains marker once.
func randomText(random *rand.Rand, language lang.Lang) string {
	starts := []string{
		"", " ", "-£120.50 ", "+£300 ", "–3% ", "#3 ", ">50% ", "*a* ", "=1+1 ", "(x) ", "\u00a0",
		"plan ", "iPhone ", "The plan ", "Việc làm ",
	}
	words := []string{
		"100%", "%s", "%d%", "a(s)", "{members}", "{giờ}", "member", "meeting", "paper", "đơn vị", "Hội nghị",
		"<b>&amp;", "\\n", "[a](b)", "_x_", "`y`", "Việt", "Vie\u0302\u0323t", "Ελένη", "Борис", "王小明",
		"สมชาย", "مريم", "₹500", "✓", "★", "e\u2011mail", "1.", "a)", "-", "+", "•", "2*3*4", "colour",
		"می\u200cروم", "क्\u200dष", "👩\u200d💻",
	}
	if language == lang.English {
		words = append(words, "Guðrún", "Xiǎomíng")
	}
	ends := []string{"", " ", " 5%", " -1", " (b)", " C++", "  ", ".", ",", ";", ":", "?", "!", "…", "..."}
	pick := func(from []string) string { return from[random.IntN(len(from))] }
	return pick(starts) + marker + " " + pick(words) + " " + pick(words) + " " + pick(words) + " End" + pick(ends)
}

// A fieldPath leads to a text field: a form, and the presses of Tab within it.
type fieldPath struct {
	storytest.FormPath
	tabs   int
	label  string
	prose  bool // the field takes several lines of running text
	column int  // the cell of the line, from 0, if the field is a table
}

// findFields returns the text fields that the menu leads to in the meeting
// that start opens. It skips those in seen, and adds the others to it.
func findFields(start func() *story.Story, seen map[string]bool) (paths []fieldPath) {
	const rows, columns, leastFields = 3, 5, 8
	for command := range storytest.MenuLength(start()) {
		if len(paths) >= leastFields && !seeded.InSample(command) {
			continue
		}
		for row, picker := 0, true; picker && row < rows; row++ {
			var form *dialog.Form
			path, s := storytest.FormPath{Command: command, Row: row}, start()
			form, picker = path.Open(s)
			if form == nil {
				continue
			}
			fields := storytest.VisibleFields(s, form)
			for tabs, field := range fields {
				label := fmt.Sprintf("%s (%d of %d)", field.Label[lang.English], tabs+1, len(fields))
				if id := label + field.Hint + fields[0].Label[lang.English]; field.Choice.Options == nil && !seen[id] {
					seen[id] = true
					paths = append(paths, fieldPath{path, tabs, label, field.TextBox.Lines > 1 &&
						!field.TextBox.Tabular, 0})
					for column := 1; field.TextBox.Tabular && column < columns; column++ {
						paths = append(paths,
							fieldPath{path, tabs, fmt.Sprint(label, " cell ", column+1), false, column})
					}
				}
			}
		}
	}
	return paths
}

// storedText returns the payloads of the last events as readable text.
func storedText(steps []meeting.Step) string {
	var stored strings.Builder
	for _, step := range steps {
		fmt.Fprintf(&stored, "%#v\n", step.Body)

		correction, _ := step.Body.(meeting.Revised)
		for _, splice := range correction.Splices {
			for _, e := range splice.Insert {
				body, _ := meeting.DecodeBody(meeting.Event{Kind: e.Kind, Body: e.Body}) // the record has accepted it
				fmt.Fprintf(&stored, "%#v\n", body)
			}
		}
	}
	return strings.NewReplacer(`\\`, `\`, `\u200c`, "\u200c", `\u200d`, "\u200d").Replace(stored.String())
}

// TestForms_StoreAndPrintWhatWasTyped enters random text in every text field
// that the menu leads to. The form must refuse the text as
// keepsRefusing and pasteTwoLines require, or the record and every document that
// prints it must have it whole. In a field that is a table, each column is tried.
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
	for _, language := range seeded.Sample([]lang.Lang{lang.Vietnamese, lang.English}) {
		t.Run(language.String(), func(t *testing.T) {
			t.Parallel()
			random, tried, stored := rand.New(rand.NewPCG(1, uint64(language))), map[string]bool{}, 0
			for _, state := range seeded.Sample([]string{"nominating", "counting", "planned", "closed", "signed"}) {
				bodies := states[state]
				if language == lang.English {
					bodies = story.InEnglish(t, bodies)
				}
				start := func() *story.Story { return story.OpenIn(t, language, bodies) }
				for _, path := range seeded.Sample(findFields(start, tried)) {
					for range story.Repeats(1, 3) {
						e := entry{randomText(random, language), random.IntN(2) == 0}
						if enterRandomText(t, start(), path, e, random) {
							stored++
						}
					}
				}
			}
			t.Logf("%d fields, %d texts stored", len(tried), stored)
			mostRefused := seeded.Exhaustive() && stored < len(tried)/2
			if stored == 0 || mostRefused {
				t.Errorf("only %d texts were stored for %d fields", stored, len(tried))
			}
		})
	}
}

// An entry is a random text, and the way in which it is entered.
type entry struct {
	text  string
	paste bool
}

// enter types or pastes the text.
func (e entry) enter(s *story.Story) {
	if e.paste {
		s.Paste(e.text)
	} else {
		s.Type(e.text)
	}
}

// enterRandomText enters a text in one field of a form, saves the form and
// checks the result. It reports whether the text was stored.
func enterRandomText(t *testing.T, s *story.Story, path fieldPath, e entry, random *rand.Rand) bool {
	t.Helper()
	form, _ := path.Open(s)
	before := len(s.M().Trail())
	s.Press(slices.Repeat([]string{"tab"}, path.tabs)...)
	target, field := form.Focused()
	if dialog.TraitsOf(form).TakesNames {
		pasteTwoNames(s, form, path.label)
		e.paste = e.paste && !strings.Contains(e.text, ";") // that would be a list too
	} else if field.TextBox.Lines <= 1 && !field.TextBox.Markup {
		pasteTwoLines(s, form, path.label)
	}
	s.Press("ctrl+u")
	if path.prose { // the text is then a line of a list
		markers := []string{"", "- ", "+ ", "• ", "7. ", "b) "}
		listMarker := markers[len(e.text)%len(markers)]
		if _, clauses := meeting.Clauses(listMarker + e.text); clauses != nil {
			listMarker = "" // with a bullet in the text, a motion would rightly print as a list of two clauses
		}
		s.Paste("First line:\n" + listMarker)
	}
	if path.prose || field.TextBox.Markup { // *a* means italics
		e.text = strings.Replace(e.text, "*a* ", "*a ", 1)
	}
	if path.column > 0 {
		s.Type("Filler" + strings.Repeat(" | ", path.column))
	}
	e.enter(s)
	want := storytest.Normalise(e.text)
	typed, reading := s.App.Controls().Line()
	if typed != "" && reading == line.Text && s.M().Phase() == meeting.Running {
		endLine(s) // the field takes only an answer, so a sentence goes to the minutes
		stored := storytest.Normalise(storedText(s.M().Trail()[before:]))
		s.Assert(strings.Contains(stored, want), "%s: %q was written as %s", path.label, want, stored)
		return false
	}
	if !storytest.SaveForm(s, form, target) && keepsRefusing(s, form, before, path.label, want) {
		return false
	}
	if strings.Contains(s.Screen(), "“b”") { // the preview asks whether a final "(b)" belongs to the name
		s.Press("end", ",", "enter")
	}
	if s.AsksForVoters() {
		s.ConfirmRows()
	}
	if strings.Contains(s.Screen(), s.App.Controls().Frame().T(text.ReviewTitle)) { // a correction after the close
		s.Press("f4")
	}
	m := s.M()
	if len(m.Trail()) == before {
		hasLeftMeeting := s.App.Controls().NextStep() == ""
		isPreviewed := hasLeftMeeting && strings.Contains(s.Screen(), marker) // as the next meeting's agenda
		s.Assert(isPreviewed || slices.Contains(unrecordedFields, path.label),
			"%s: %q was dropped in silence", path.label, want)
		return false
	}
	stored := storedText(m.Trail()[before:])
	if strings.Contains(stored, `Label:"(x)"`) { // in the agenda, this is the item's number, which has its own column
		want = strings.TrimPrefix(want, "(x) ")
	}
	if field.TextBox.Tabular && strings.Contains(stored, "meeting.Person{") { // a comma separates a name from an office
		want = strings.TrimSuffix(want, ",")
	}
	if strings.Contains(stored, "meeting.GroupsSet{") { // a colon separates a group from its number
		want = strings.TrimSuffix(want, ":")
	}
	if !strings.Contains(stored, want) {
		t.Errorf("%s: %q was stored as %s", path.label, want, stored)
	}
	checkDocuments(t, m, path.label, want, random)
	return true
}

// unrecordedFields are the fields whose text does not belong in the record of
// the open meeting.
var unrecordedFields = []string{
	"Message (1 of 1)", "Text to show (2 of 2)", // shown to the room
	"Folder (1 of 1)", "Rule name (1 of 1)", "List (1 of 1) cell 2", // settings
	"Title (1 of 3)", "Place (3 of 3)", // the next meeting
	"Tên hội nghị (1 of 4)", "Địa điểm (3 of 4)", "Địa danh trên văn bản (4 of 4)",
}

func hasFocus(s *story.Story, form *dialog.Form) bool {
	return dialog.FormIn(s.App.Controls().Dialog()) == form
}

// pasteTwoNames pastes two lines into the focused name field of form. The field must
// keep them apart, or they must be offered as a list.
func pasteTwoNames(s *story.Story, form *dialog.Form, field string) {
	s.T.Helper()
	before := form.AllText()
	s.Paste("One\nTwo")
	if hasFocus(s, form) {
		s.Assert(strings.Contains(form.AllText(), "One, Two"), "%s: the names run together", field)
		return
	}
	s.Want("One", "Two")
	for presses := 0; !hasFocus(s, form); presses++ {
		s.Assert(presses < 2, "%s: Esc does not return to the form", field)
		s.Press("esc")
	}
	s.Assert(form.AllText() == before, "%s: a declined list changed the form", field)
}

// pasteTwoLines pastes two lines into the focused one-line field of form. The
// field must take both, or a message must refuse them and stay until it is
// dismissed.
func pasteTwoLines(s *story.Story, form *dialog.Form, field string) {
	s.T.Helper()
	before := form.AllText()
	s.Paste("One\nTwo")
	message := s.App.Controls().Dialog()
	if hasFocus(s, form) {
		s.Assert(strings.Contains(form.AllText(), "One Two"), "%s: a paste was refused in silence", field)
		return
	}
	s.Press("x", "ctrl+s")
	s.Assert(s.App.Controls().Dialog() == message, "%s: the refusal of a paste did not need dismissing", field)
	s.Press("ctrl+u", "esc")
	s.Assert(hasFocus(s, form) && form.AllText() == before,
		"%s: a refused paste changed the form", field)
}

// keepsRefusing presses Enter and F4 in a form that has refused the text want.
// While the form is open, it must keep the text, show its error, and leave the
// record at its number of events. keepsRefusing reports false if the error was
// a warning that these keys overrule. The caller then checks what was recorded.
func keepsRefusing(s *story.Story, form *dialog.Form, events int, field, want string) bool {
	s.T.Helper()
	for _, keys := range [][]string{nil, {"f4"}, {"f4"}, {"enter", "f4"}, {"enter", "enter", "enter", "f4"}} {
		for _, key := range keys {
			s.Press(key)
			open, recorded := hasFocus(s, form), len(s.M().Trail()) > events
			s.Assert(open != recorded, "%s: after %s, open is %t and recorded is %t", field, key, open, recorded)
			if recorded {
				return false
			}
		}
		s.Assert(strings.Contains(form.AllText(), want), "%s: after %v, the form has lost %q", field, keys, want)
		s.Assert(form.Failed() && errorLine.MatchString(s.Screen()), "%s: after %v, no error is shown", field, keys)
	}
	return true
}

// errorLine matches the start of an error in a dialog or an inline form.
var errorLine = regexp.MustCompile(`(?m)(?:^|│) *! \S`)

// TestEditor_StoresAndPrintsWhatWasTyped enters random text as a paragraph of
// the minutes.
func TestEditor_StoresAndPrintsWhatWasTyped(t *testing.T) {
	for _, language := range []lang.Lang{lang.Vietnamese, lang.English} {
		random, bodies := rand.New(rand.NewPCG(3, uint64(language))), storytest.AtReport()
		if language == lang.English {
			bodies = story.InEnglish(t, bodies)
		}
		for range story.Repeats(15, 200) {
			s := story.OpenIn(t, language, bodies).Show(ui.AgendaScreen).Press("space")
			// A pair of asterisks means italics.
			e := entry{
				text: strings.Replace(randomText(random, language), "*a* ", "*a ", 1), paste: random.IntN(2) == 0,
			}
			e.enter(s)
			s.Press("esc")
			want, stored := storytest.Normalise(e.text), storedText(s.M().Trail()[len(bodies):])
			s.Assert(strings.Contains(stored, want), "%q was stored as %s", want, stored)
			checkDocuments(t, s.M(), "editor", want, random)
		}
	}
}

// TestJoiners_SurviveTypingAndPasting types and pastes words in pieces, so that a joiner
// arrives without the letter before it.
func TestJoiners_SurviveTypingAndPasting(t *testing.T) {
	for _, keys := range [][]string{{story.Show(ui.AgendaScreen), "space"}, {"f5"}} { // the minutes editor and a form
		s := story.Open(t, storytest.AtReport()).Press(keys...)
		s.Type("A\u200cb می\u200cروم کتاب")
		s.Paste("\u200cها 👩")
		s.Paste("\u200d💻")
		s.Press("ctrl+s")
		const want = "Ab می\u200cروم کتاب\u200cها 👩\u200d💻" // a joiner means nothing after a Latin letter
		stored := storedText(s.M().Trail()[len(storytest.AtReport()):])
		s.Assert(strings.Contains(stored, want), "after %v, %q was stored as %s", keys, want, stored)
	}
}

// TestScoreGrid_RefusesText enters random text in every cell of the grid of
// scores, which is the only grid and takes only numbers. A paste is refused in
// a message that must be dismissed. Typed text stays in its cell with an error.
func TestScoreGrid_RefusesText(t *testing.T) {
	const members, criteria = 5, 4
	for _, language := range []lang.Lang{lang.Vietnamese, lang.English} {
		random := rand.New(rand.NewPCG(2, uint64(language)))
		for cell := range int(story.Repeats(members*criteria, 20*members*criteria)) {
			s := story.OpenIn(t, language, story.WithScores(story.Created(members)))
			s.Show(ui.ScoresScreen).Press("ctrl+e")
			grid, ok := s.App.Controls().Dialog().(*dialog.Grid)
			s.Assert(ok, "the grid did not open")
			s.Press(slices.Repeat([]string{"tab"}, cell%(members*criteria))...)
			e := entry{text: randomText(random, language), paste: random.IntN(2) == 0}
			s.WantNoEvents(func() {
				e.enter(s)
				if e.paste {
					s.Assert(s.App.Controls().Dialog() != grid, "no message refuses %q", e.text)
					s.Press("x", "ctrl+s") // these keys must not dismiss it
					s.Assert(s.App.Controls().Dialog() != grid, "the refusal of %q did not need dismissing", e.text)
					s.Want(marker)
					s.Press("enter")
				}
				for _, key := range []string{"enter", "f4", "f4", "enter", "f4"} {
					s.Press(key)
					if !e.paste {
						s.Assert(s.App.Controls().Dialog() == grid, "%s closed the grid with %q", key, e.text)
						s.Assert(errorLine.MatchString(s.Screen()), "%s shows no error for %q", key, e.text)
						s.Want(marker)
					}
				}
			})
		}
	}
}
