package console_test

import (
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
)

func TestCorrection_SlashMarksAtOnceAndNoteChangesNothing(t *testing.T) {
	t.Parallel()
	line := func(typed string) string {
		s := story.OpenIn(t, lang.English, story.Counting(3, 3, 3, "aad", "aad", "aad"))
		declareAndCorrect(s, "1", "enter", typed)
		return s.LineWith(" 3. [")
	}
	plain := line("1")
	if line("1/") == plain {
		t.Errorf("a slash leaves the line as %q", plain)
	}
	if got := line("1// 3\n"); got != plain {
		t.Errorf("after a note, the line is %q, want %q", got, plain)
	}
}
