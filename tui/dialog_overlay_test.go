package tui_test

import (
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/theme"
)

// Under a dialog, the footer has the dialog's keys and the room view's. The
// screen's keys would not work.
func TestFooter_ShowsOnlyDialogKeys(t *testing.T) {
	for _, v := range story.Scenarios() {
		switch v.Name {
		case "agenda-form", "agenda-note", "attendance-pick", "heads-form", "quit", "retime", "declare", "title-form",
			"adjourned":
		default:
			continue
		}
		s := v.Open(t, lang.Vietnamese)
		lines := s.LinesAtSize(80, 45)
		foot := ansi.Strip(strings.Join(lines[len(lines)-4:], "\n"))
		for _, key := range []string{"Space", "Ctrl+E", "Del", "F2"} {
			if strings.Contains(foot, key) {
				t.Errorf("under %s the footer names %s:\n%s", v.Name, key, foot)
			}
		}
		for _, key := range []string{"Enter", "Esc", "F4", "F9", "F12"} {
			if !strings.Contains(foot, key) {
				t.Errorf("under %s the footer does not name %s:\n%s", v.Name, key, foot)
			}
		}
	}
}

func TestDialog_DimsScreenBehindIt(t *testing.T) {
	dim := strings.TrimSuffix(theme.New(theme.Dark, true, theme.TrueColour).Dim.Render("x"), "x\x1b[m")
	for _, v := range story.Scenarios() {
		if v.Name != "quit" {
			continue
		}
		for i, l := range v.Open(t, lang.Vietnamese).LinesAtSize(120, 36)[1:31] {
			if strings.ContainsAny(l, "╭│╰") {
				continue
			}
			for _, part := range strings.Split(l, "\x1b[")[1:] {
				if code := "\x1b[" + part[:strings.IndexByte(part, 'm')+1]; code != dim && code != "\x1b[m" {
					t.Errorf("line %d beneath the dialog is styled %q: %q", i+1, code, l)
				}
			}
		}
	}
}
