package interruptions_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestStrip_PrefersMenuToSignThatNeedsEnter(t *testing.T) {
	s := story.OpenMirrored(t, clubAt(fieldItem), inLanguage(lang.English)).Show(ui.AttendanceScreen)
	s.Resize(80, 24)
	s.WantStrip("F2 menu")
	s.Resize(120, 24)
	s.WantStrip("+ Enter add", "F2 menu")
}

func TestConfidentialTexts_HaveSubItemNameButNotItsPosition(t *testing.T) {
	m := story.Open(t, storytest.AfterClosedSession()).M()
	sub, secrets := m.Item("sub"), m.ConfidentialTexts()
	if slices.ContainsFunc(m.Public().Items, func(it *meeting.Item) bool { return it.Number == sub.Number }) {
		t.Fatalf("a public item also has the position %q", sub.Number)
	}
	if !slices.Contains(secrets, sub.Name) || slices.Contains(secrets, sub.Number) {
		t.Errorf("the secret texts are %q, want %q without %q", secrets, sub.Name, sub.Number)
	}
}

func TestMirroring_NamesKeyBackInTerminalWithoutImages(t *testing.T) {
	for _, l := range []lang.Lang{lang.English, lang.Vietnamese} {
		s := storytest.OpenUnasked(t, "", inLanguage(l))
		s.Send(storytest.NoImages)
		s.Press("ctrl+r", "down", "down").Want(" F9 ")
	}
}
