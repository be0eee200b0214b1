package voting_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/widget/dialog"
)

// This file has the helpers of the stories about the words that a box reads. Their meetings have the
// twelve members of [storytest.PasteAgenda].

var bothLanguages = []lang.Lang{lang.Vietnamese, lang.English}

// newSitting returns a Vietnamese awards council or an English annual meeting, at its second item.
// That item has the given heading.
func newSitting(t *testing.T, l lang.Lang, heading string) *storytest.Sitting {
	t.Helper()
	first, last := lang.Text{"1. Khai mạc", "1. Welcome"}, lang.Text{"3. Việc khác", "3. Questions"}
	return storytest.PasteAgenda(t, l, lang.Text{"hoi-dong", "annual"}[l], first[l], "2. "+heading, last[l]).Begin(1, 2)
}

// electionSitting returns a [newSitting] that is about to take nominations for one seat.
func electionSitting(t *testing.T, l lang.Lang) *storytest.Sitting {
	t.Helper()
	return newSitting(t, l, lang.Text{"Bình xét Giấy khen (01 người)", "Election of Treasurer"}[l])
}

// debateSitting returns a [newSitting] whose item has no planned business.
func debateSitting(t *testing.T, l lang.Lang) *storytest.Sitting {
	t.Helper()
	return newSitting(t, l, lang.Text{"Sân trường", "Garden"}[l])
}

// openSitting starts the program on h in the meeting's language, in a window of 80 by 24 cells.
func openSitting(t *testing.T, h *storytest.Sitting) *story.Story {
	t.Helper()
	s := (&storytest.Sitting{T: t, M: h.M}).Open()
	s.Restart(func(o *tui.Options) { o.Lang = h.M.Info.Locale.Lang() })
	return s
}

// typeLines types each line, and ends it with Enter.
func typeLines(s *story.Story, lines ...string) *story.Story {
	s.T.Helper()
	for _, line := range lines {
		s.Type(line)
		s.Press("enter")
	}
	return s
}

// typedLines returns the lines that the secretary has typed under the second item.
func typedLines(s *story.Story) []string {
	return strings.FieldsFunc(s.ItemText(1), func(r rune) bool { return r == '\n' })
}

// wantTyped fails the test unless the text under the second item has exactly the given lines.
func wantTyped(s *story.Story, lines ...string) {
	s.T.Helper()
	s.Assert(slices.Equal(typedLines(s), lines), "the minutes have %q, want %q", typedLines(s), lines)
}

// openForm returns the form that has the focus, or nil.
func openForm(s *story.Story) *dialog.Form { return dialog.FormIn(s.App.Controls().Dialog()) }

// wantFormRefused fails the test unless a form shows an error.
func wantFormRefused(s *story.Story) {
	s.T.Helper()
	s.Assert(openForm(s) != nil && openForm(s).Failed(), "no form shows an error")
}

// lastRound returns the latest vote, and fails the test if there is none.
func lastRound(s *story.Story) *meeting.Round {
	s.T.Helper()
	rounds := s.M().Rounds
	s.Assert(len(rounds) > 0, "there is no vote")
	return rounds[len(rounds)-1]
}

// documentText returns the text of the documents of m that have the named type.
func documentText(m *meeting.Meeting, kind string) (content string) {
	for _, k := range paper.Kinds() {
		if k.Name != kind {
			continue
		}
		for _, d := range k.Build(m) {
			content += storytest.PlainText(d)
		}
	}
	return storytest.Normalise(content)
}
