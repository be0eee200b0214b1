package randomtest

import (
	"slices"
	"strings"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/screen/ui"
)

// checkLinesIn checks that content, which is named place, has each line once if wanted
// returns true for it, and otherwise not at all. It must have no erased text.
func (s *session) checkLinesIn(place, content string, wanted func(*pageLine) bool) {
	found := s.markersIn(content)
	for _, m := range found {
		s.expect(!m.erased, wholeLines, "%s still has the erased %s", place, m.word)
	}
	for _, l := range s.lines {
		count, want := len(filter(found, func(m *marker) bool { return m == l.marker })), 0
		if wanted(l) {
			want = 1
		}
		s.expect(count == want, wholeLines, "%s has %q %d times, want %d", place, s.textOf(l), count, want)
	}
}

// checkMinutes is like checkLinesIn for a text that has the lines as they were typed.
// It may also have a list of the decisions, without their labels.
func (s *session) checkMinutes(place, content string, wanted func(*pageLine) bool) {
	var typed string
	for _, l := range s.lines {
		typed += strings.Repeat(l.word+" ", strings.Count(content, s.textOf(l)))
		content = strings.ReplaceAll(content, s.textOf(l), "")
	}
	s.checkLinesIn(place, typed, wanted)
	s.checkLinesIn("the rest of "+place, content, func(l *pageLine) bool {
		return wanted(l) && l.states(label.Decision) && strings.Contains(content, l.word)
	})
}

// checkPage checks the whole text in the editor. If the room sees the screen, which
// then hides the text, it uses a copy of the program without a projector.
func (s *session) checkPage() {
	const wholePage, headerRows, footerRows = 600, 2, 2
	reader := s
	if s.plan.projector == mirrored {
		reader = s.startCopy("copy", ui.PrivateNotesDraftKey)
	}
	reader.goTo(ui.AgendaScreen)
	reader.press("ctrl+f", "esc", "ctrl+home")
	reader.Resize(80, wholePage)
	rows := strings.Split(reader.Screen(), "\n")
	page := strings.Join(rows[headerRows:len(rows)-footerRows], "\n")
	s.checkMinutes("the page", page, func(*pageLine) bool { return true })
	reader.Resize(s.plan.width, s.plan.height)
	reader.press("esc")
}

func (l *pageLine) states(kind label.Kind) bool { return l.label == kind && !l.isText }

// checkListedLines checks the decisions and actions of the record.
func (s *session) checkListedLines() {
	if len(s.lines) == 0 && !slices.ContainsFunc(s.markers, func(m *marker) bool { return m.erased }) {
		return
	}
	var decisions, actions string
	for _, d := range s.record.Decisions {
		decisions += d.Text + "\n"
		s.checkItemOfFact(d.Text, d.Item)
	}
	for _, a := range s.record.Actions {
		actions += a.Text + "\n"
		s.checkItemOfFact(a.Text, a.Item)
	}
	s.checkLinesIn("the list of decisions", decisions, func(l *pageLine) bool { return l.states(label.Decision) })
	s.checkLinesIn("the list of actions", actions, func(l *pageLine) bool { return l.states(label.Action) })
}

// checkItemOfFact checks that a decision or action belongs to the item of its line.
func (s *session) checkItemOfFact(words string, item meeting.ID) {
	for _, l := range filter(s.lines, func(l *pageLine) bool { return strings.Contains(words, l.word) }) {
		s.expect(item == s.plan.items[l.item].ID, wholeLines, "%s is not listed under item %d", l.word, l.item+1)
	}
}

// checkPrintedLines checks the lines in every document and in the JSON export.
func (s *session) checkPrintedLines() {
	isPublic := func(l *pageLine) bool { return l.saved && !s.confidential[l.item] }
	isPublicFact := func(kind label.Kind) func(*pageLine) bool {
		return func(l *pageLine) bool { return isPublic(l) && l.states(kind) }
	}
	var closedSessions string // each has its own document
	for _, d := range s.documents {
		switch d.kind {
		case "minutes", "full-record", "draft":
			s.checkMinutes(d.kind, d.text, isPublic)
		case "reading": // the minutes, with some lines left out
			s.checkMinutes(d.kind, d.text, func(l *pageLine) bool {
				return isPublic(l) && strings.Contains(d.text, l.word)
			})
		case paper.ConfidentialKind:
			closedSessions += d.text
		case "conclusions":
			s.checkLinesIn(d.kind, d.text, func(l *pageLine) bool {
				return isPublicFact(label.Decision)(l) || (isPublic(l) && strings.Contains(d.text, l.word))
			})
		case "JSON": // it has a line both as text and as a fact
			for _, m := range s.markersIn(d.text) {
				s.expect(!m.erased, wholeLines, "the JSON still has the erased %s", m.word)
			}
		default: // it may leave a line out
			s.checkLinesIn(d.kind, d.text, func(l *pageLine) bool { return strings.Contains(d.text, l.word) })
		}
	}
	s.checkMinutes(paper.ConfidentialKind, closedSessions, func(l *pageLine) bool { return l.saved && !isPublic(l) })
	var decisions, actions string
	data := export.DataOf(s.record)
	for _, d := range data.Decisions {
		decisions += d.Text + "\n"
	}
	for _, d := range data.Actions {
		actions += d.Text + "\n"
	}
	s.checkLinesIn("decisions in the JSON", decisions, isPublicFact(label.Decision))
	s.checkLinesIn("directives in the JSON", actions, isPublicFact(label.Action))
}

// checkNotesUnrecorded checks that no event has the words of a private note.
func (s *session) checkNotesUnrecorded(e meeting.Event) {
	for _, m := range s.markersIn(string(e.Body)) {
		s.expect(m == nil || !m.unrecorded, keptSecrets, "the record has the private note in %s", e.Body)
	}
}
