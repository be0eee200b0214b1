package editor

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
)

const tenWords = "The north tap has leaked again since the October frost. "

// newSessionWithPassage returns a session with one saved text of the given length, in
// paragraphs of 50 words. The cursor is in the middle of the text.
func newSessionWithPassage(tb testing.TB, words int) *session {
	s := newPageSession(tb)
	s.InsertPastedText(strings.Repeat(strings.Repeat(tenWords, 5)+"\n", words/50))
	s.FinishLines(true)
	s.save()
	s.placeCursor(s.endOfRow(s.cursor.row - words/100))
	return s
}

// typeForMinutes adds a paragraph of 30 words for each minute, and saves it. It returns the
// number of bytes that the payloads add to the record.
func (s *session) typeForMinutes(minutes int) (added int) {
	start := len(s.m.Trail())
	for range minutes {
		s.press("enter", strings.Repeat(tenWords, 3))
		s.save()
	}
	for _, step := range s.m.Trail()[start:] {
		added += len(step.Event.Body)
	}
	return added
}

func TestDivideLongTexts_MakesLaterEditsSmall(t *testing.T) {
	t.Parallel()
	s := newSessionWithPassage(t, 5000)
	s.typeForMinutes(1)
	if added := s.typeForMinutes(1); added > 3*partSize {
		t.Errorf("one paragraph added %d bytes", added)
	}
	s.press("ctrl+a", "ctrl+a")
	if got := len(strings.Fields(s.SelectedText())); got != 5060 || !s.CanJoinLines() {
		t.Errorf("the passage has %d words, want 5060 that can be joined", got)
	}
}

func TestDivideLongTexts_PrintsTheSame(t *testing.T) {
	t.Parallel()
	for length := range 8 { // so that the parts end at different lines
		s, words := newPageSession(t), strings.Repeat(tenWords, length+1)
		const pattern = "…\n\n- …\n+ …\n\n1. …\na) …\n| … |\n| … |\n"
		s.InsertPastedText(strings.Repeat(strings.ReplaceAll(pattern, "…", words), 20))
		s.save()
		want := fmt.Sprint(paper.Minutes(s.m).Body)
		s.press("space")
		s.save()
		parts := s.m.TypedTextsInSection(meeting.ItemSection("two"))
		if got := fmt.Sprint(paper.Minutes(s.m).Body); got != want || len(parts) < 2 {
			t.Fatalf("%d parts print\n%s, want\n%s", len(parts), got, want)
		}
		if slices.ContainsFunc(parts, func(p meeting.Text) bool { return p.Key.Whole() != parts[0].Key }) {
			t.Error("the parts are not of one text")
		}
	}
}

// BenchmarkHourInPassage measures what an hour's typing adds to the record. A passage
// of 20,000 words should add at most twice as much as one of 2,000. An annex costs
// more, because it is always stored whole.
func BenchmarkHourInPassage(b *testing.B) {
	for b.Loop() {
		short := float64(newSessionWithPassage(b, 2000).typeForMinutes(60))
		long := float64(newSessionWithPassage(b, 20_000).typeForMinutes(60))
		b.ReportMetric(short/1000, "KB-in-2000")
		b.ReportMetric(long/1000, "KB-in-20000")
		b.ReportMetric(long/short, "ratio")
	}
}
