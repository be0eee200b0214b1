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

func TestEditor_ShowsPlaceholdersAsQuietHints(t *testing.T) {
	t.Parallel()
	const italic = "\x1b[3m"
	for _, l := range []lang.Lang{lang.English, lang.Vietnamese} {
		s := story.OpenIn(t, l, story.Begun(5, 5))
		s.Resize(100, 60)
		s.Press("space")
		hint := text.SectionHints[meeting.EndSection][l]
		s.Assert(strings.TrimSpace(s.LineWith(hint)) == hint, "the hint is not in plain words")
		s.WantNot("[" + text.SectionNames[meeting.EndSection][l])
		before, _, _ := strings.Cut(s.View().Content, hint)
		s.Assert(strings.Contains(before[strings.LastIndex(before, "\n"):], italic), "the hint is not in italics")
		s.Press("x", "esc")
		s.Assert(!strings.Contains(s.MinutesText(), hint), "the minutes print the hint")
	}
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
