package console_test

import (
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/story"
)

func TestDisabledReason_FitsAt80x24(t *testing.T) {
	keys := story.Cases([]string{"enter", "+", "delete", "ctrl+r"}, []string{
		"enter", "space", "+", "-", "*", "delete", "ctrl+a", "ctrl+e", "ctrl+n", "ctrl+o", "ctrl+r", "ctrl+x", "ctrl+z",
		"ctrl+y", "ctrl+t",
		"pgup", "pgdown", "f5", "f6", "f8", "1", "esc", "tab",
	})
	for _, v := range seeded.Sample(story.Scenarios()) {
		for _, lang := range story.Cases([]lang.Lang{lang.Vietnamese}, []lang.Lang{lang.Vietnamese, lang.English}) {
			t.Run(v.Name+"/"+lang.String(), func(t *testing.T) {
				t.Parallel()
				for _, key := range keys {
					s := v.Open(t, lang).Press(story.Keys(key)...)
					if s.Ended() {
						continue
					}
					lines := strings.Split(s.View().Content, "\n")
					// The undo hint may be truncated.
					note, _, _ := strings.Cut(ansi.Strip(lines[len(lines)-4]), "  Ctrl+Z ")
					note = strings.TrimRight(note, " ")
					if strings.HasPrefix(note, " ! ") && strings.HasSuffix(note, "…") {
						t.Errorf("%s: %s", key, note)
					}
				}
			})
		}
	}
}
