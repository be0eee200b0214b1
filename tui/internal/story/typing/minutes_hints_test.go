package typing_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// hintCount returns the number of lines on the screen that have italics, as the editor's hints do.
func hintCount(s *story.Story) (n int) {
	for line := range strings.Lines(s.View().Content) {
		if strings.Contains(line, "\x1b[3m") {
			n++
		}
	}
	return n
}

func TestEditor_ShowsOneHintOnEmptyPage(t *testing.T) {
	t.Parallel()
	for _, l := range []lang.Lang{lang.English, lang.Vietnamese} {
		s := takeMinutesNow(t, l)
		s.Want(text.EmptyPageHint[l])
		s.Assert(hintCount(s) == 1, "the page has %d hints", hintCount(s))
		s.Press("We met.", "enter").WantNot(text.EmptyPageHint[l])
	}
}

func TestEditor_ShowsEmptyEndWhenCursorReachesIt(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, committeeInSession())
	s.Resize(100, 60)
	s.Press("space").WantRow(s.M().RunningItem().Heading(), "draft")
	s.Assert(hintCount(s) == 1, "the editor has %d hints", hintCount(s))
	s.WantNot("The meeting closed at")
	s.Press("ctrl+end").Want("The meeting closed at", text.SectionNames[meeting.AnnexSection][lang.English])
}

func TestEditor_NumbersAfterEndedBulletsAreNotNested(t *testing.T) {
	t.Parallel()
	s := storytest.OpenEditorIn(t, lang.English)
	s.Press("- Pipes", "enter", "enter", "1. Roof", "enter", "enter", "7.30 PM is the new start.", "esc")
	s.Assert(s.ItemText(0) == "- Pipes\n\n1. Roof\n7.30 PM is the new start.", "the item has %q", s.ItemText(0))
	s.Press("space")
	column := func(words string) int { return strings.Index(s.LineWith(words), words) }
	s.Assert(column("1. Roof") == column("- Pipes"), "the numbered list is nested")
	s.Assert(column("7.30 PM") == column("- Pipes"), "the time is a list item")
}
