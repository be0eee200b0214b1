package boxes_test

import (
	"strings"
	"testing"

	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// wantCount fails the test unless s has so many ballot papers, and exactly the given text under their item.
func wantCount(s *story.Story, papers int, minuted string) {
	s.T.Helper()
	got := len(s.M().Round("r1").Papers)
	s.Assert(got == papers, "%d ballot papers were recorded, want %d", got, papers)
	s.Assert(strings.TrimSpace(s.ItemText(3)) == minuted, "the minutes have %q, want %q", s.ItemText(3), minuted)
}

func TestWriteIn_WaitsUntilClearedOrMinuted(t *testing.T) {
	t.Parallel()
	s := typeLines(atPaper(t), "1 Zoe Quill")
	s.WantError(text.ErrWriteInOnPaper)
	kill(s)
	typeLines(s, "1 2", "10 Minute Recess", "The rope broke.", "13")
	kill(s)
	s.Want("“1 Zoe Quill”, “10 Minute Recess”")
	wantCount(s, 2, "The rope broke.")

	s.Press("f4", "f4", "enter", "esc", "f4", "ctrl+n").WantNot("đang chờ")
	wantCount(s, 2, "The rope broke.\n10 Minute Recess")
}

func TestWriteIn_IsHiddenOnMirroredScreen(t *testing.T) {
	t.Parallel()
	s := atPaper(t)
	s.UseOneScreen()
	typeLines(s, "1 Zoe Quill").WantNot("Quill")
	typeLines(s, "1 2").WantNot("Quill")
	s.Want("Dòng đang chờ: 1")
	s.Press("f4").WantNot("Quill")
}

func TestWriteIn_IsNotMinutedAfterDeclaration(t *testing.T) {
	t.Parallel()
	s := typeLines(atPaper(t), "1 Zoe Quill", "12", "12", "12", "12", "13").Press("enter", "enter", "f4", "f4", "enter")
	kill(s)
	typeLines(s.Press("f4", "f4"), "The rope broke.").Want("“1 Zoe Quill”")
	wantCount(s.Press("esc"), 5, "The rope broke.")
}
